import Basics
import MVCC
import Raft

/// A member's log entries and leases, for display.
extension EtcdMember {
  public struct LogEntry: Sendable {
    private let entry: Entry

    public init(_ entry: Entry) { self.entry = entry }

    public var index: UInt64 { entry.index }
    public var term: UInt64 { entry.term }
    /// The client operation that the entry holds, until it is applied.
    public var operation: InternalRequest.Operation? {
      guard case .boxed(let content) = entry.data else { return nil }
      return (content as? InternalRequest)?.operation
    }
    /// The first key that it puts or deletes.
    public var write: (key: Key, isDeletion: Bool)? {
      guard case .boxed(let content) = entry.data else { return nil }
      return (content as? KeyValue).map { ($0.key, false) } ?? operation?.write
    }
    /// Whether it is the entry with which a leader opens its term.
    public var isEmpty: Bool { entry.type == .normal && entry.data.count == 0 }
    /// `put /registry/leases/…`, `txn put …`, `compact 1200`, `(empty)`.
    public var text: String {
      guard entry.type == .normal else { return "change of membership" }
      guard case .boxed(let content) = entry.data else {
        return isEmpty ? "(empty)" : "\(entry.data.count) bytes"
      }
      if let written = content as? KeyValue { return InternalRequest.text(ofPut: written.key) }
      return (content as? InternalRequest)?.text ?? ""
    }
  }

  public struct LeaseView: Sendable {
    public let id: Int64
    /// Seconds.
    public let grantedTTL: Int64
    /// Nil if this member does not track lease expiry.
    public let remaining: Span?
    public let keys: Int
  }

  /// The entry at `index`; nil if the member does not have it or is not running.
  public func entry(at index: UInt64) -> LogEntry? { entries(index...index)[0] }

  /// The entries in a range. Each is nil if the member does not have it or is not running.
  public func entries(_ range: ClosedRange<UInt64>) -> [LogEntry?] {
    // Copy the node once; otherwise each call below would copy it.
    let node = running?.wrappedValue.node
    return range.map { node?.entry(at: $0).map(LogEntry.init) }
  }

  /// The leases, soonest to expire first. Sorted by ID if this member does not track expiry.
  public func leases(at now: Tick, limit: Int) -> [LeaseView] {
    guard let server = running?.wrappedValue else { return [] }
    let views = server.state.store.leases.map { id, lease in
      LeaseView(
        id: id, grantedTTL: lease.grantedTTL,
        remaining: server.leaseClock.remaining(id, now: now), keys: lease.keys.count)
    }
    let sorted = views.sorted {
      ($0.remaining ?? .zero, $0.id) < ($1.remaining ?? .zero, $1.id)
    }
    return Array(sorted.prefix(limit))
  }
}

extension InternalRequest {
  /// The operation in a few words.
  var text: String {
    switch content {
    case .guardedPut(let put): Self.text(ofPut: put.key)
    case .other(let operation): operation.text
    }
  }

  static func text(ofPut key: Key) -> String { "txn put \(key.text)" }
}

extension InternalRequest.Operation {
  fileprivate var write: (key: Key, isDeletion: Bool)? {
    switch self {
    case .put(let put): return (put.key, false)
    case .deleteRange(let delete): return (delete.key, true)
    case .txn(let txn):
      for op in txn.success {
        if case .put(let put) = op { return (put.key, false) }
        if case .deleteRange(let delete) = op { return (delete.key, true) }
      }
      return nil
    default: return nil
    }
  }

  /// The operation in a few words.
  public var text: String {
    switch self {
    case .put(let put): return "put \(put.key.text)"
    case .deleteRange(let delete): return "delete \(delete.key.text)"
    case .txn:
      return write.map { "txn \($0.isDeletion ? "delete" : "put") \($0.key.text)" } ?? "txn"
    case .compact(let revision): return "compact \(revision)"
    case .leaseGrant(let id, let ttl): return "grant lease \(String(id, radix: 16)) for \(ttl) s"
    case .leaseRevoke(let id): return "revoke lease \(String(id, radix: 16))"
    case .memberAttributes(let member): return "member \(member.name) is up"
    case .alarm(let alarm, let isRaised):
      let kind = alarm.kind.name
      return "\(isRaised ? "raise" : "disarm") alarm \(kind)"
    }
  }
}
