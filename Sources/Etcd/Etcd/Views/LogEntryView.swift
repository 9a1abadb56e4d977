import Basics
import MVCC
import Raft

/// A member's log entries and leases, for display.
extension EtcdMember {
  public struct LogEntry: Sendable {
    private let entry: Entry

    fileprivate init(_ entry: Entry) { self.entry = entry }

    public var index: UInt64 { entry.index }
    public var term: UInt64 { entry.term }
    /// The client operation that the entry holds, until it is applied.
    public var operation: InternalRequest.Operation? {
      guard case .boxed(let content) = entry.data else { return nil }
      return (content as? InternalRequest)?.operation
    }
    /// `put /registry/leases/…`, `txn put …`, `compact 1200`, `(empty)`.
    public var text: String { EtcdMember.text(of: entry) }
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

  fileprivate static func text(of entry: Entry) -> String {
    switch entry.type {
    case .confChange, .confChangeV2: return "change of membership"
    case .normal: break
    }
    guard case .boxed(let content) = entry.data else {
      return entry.data.count == 0 ? "(empty)" : "\(entry.data.count) bytes"
    }
    if let written = content as? KeyValue { return InternalRequest.text(ofPut: written.key) }
    return (content as? InternalRequest)?.text ?? ""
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
  /// The operation in a few words.
  public var text: String {
    switch self {
    case .put(let put): return "put \(put.key.text)"
    case .deleteRange(let delete): return "delete \(delete.key.text)"
    case .txn(let txn):
      for op in txn.success {
        switch op {
        case .put(let put): return "txn put \(put.key.text)"
        case .deleteRange(let delete): return "txn delete \(delete.key.text)"
        case .range, .txn: continue
        }
      }
      return "txn"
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
