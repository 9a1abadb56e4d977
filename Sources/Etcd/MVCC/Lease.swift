import Basics
import PersistentCollections

/// The replicated state of a lease. Only the leader tracks its expiry (`LeaseClock`).
public struct Lease: Sendable, Equatable, Digestible {
  public let id: Int64
  /// Seconds, at least the cluster's minimum.
  public let grantedTTL: Int64
  /// The attached keys, in order. The map's values are unused.
  public internal(set) var keys = PersistentMap<Key, Bool>()

  /// Seconds: server/lease/lessor.go, MaxLeaseTTL.
  public static let maximumTTL: Int64 = 9_000_000_000

  /// Whether both are equal and keep their keys in the same storage.
  func isIdentical(to other: Lease) -> Bool {
    id == other.id && grantedTTL == other.grantedTTL && keys.isIdentical(to: other.keys)
  }

  public func digest(into digest: inout Digest) {
    digest.combine(Int(id))
    digest.combine(Int(grantedTTL))
    for key in keys.keys { key.digest(into: &digest) }
  }
}

extension Store {
  /// Grants lease `id` for `ttl` seconds, but not for less than `minimumTTL`.
  @discardableResult
  public mutating func leaseGrant(
    id: Int64, ttl: Int64, minimumTTL: Int64
  ) throws(EtcdError) -> Lease {
    guard id != 0 else { throw .leaseNotFound }
    guard ttl <= Lease.maximumTTL else { throw .leaseTTLTooLarge }
    guard !leases.contains(id) else { throw .leaseExists }
    let lease = Lease(id: id, grantedTTL: max(ttl, minimumTTL))
    leases[id] = lease
    return lease
  }

  /// Ends lease `id` and deletes the keys attached to it, in key order, as one revision.
  public mutating func leaseRevoke(id: Int64) throws(EtcdError) {
    guard let lease = leases[id] else { throw .leaseNotFound }
    for key in lease.keys.keys { delete(key) }
    commit()
    leases[id] = nil
  }
}

/// Lease expiry times. Only the leader keeps them, by its own clock, and it discards them when it
/// steps down.
public struct LeaseClock: Sendable {
  private struct Deadline: Comparable, Sendable {
    let at: Tick
    let id: Int64
    static func < (a: Deadline, b: Deadline) -> Bool { a.at != b.at ? a.at < b.at : a.id < b.id }
  }

  private struct Entry: Sendable {
    /// When the lease runs out.
    var expiry: Tick
    /// When the lease is next checked: at its expiry, and then every 3 s until it is revoked.
    var queued: Tick
  }

  /// Whether this member expires leases. Only the leader does.
  public private(set) var isPrimary = false
  private var entries = PersistentMap<Int64, Entry>()
  private var queue = PersistentMap<Deadline, Int64>()

  /// 1000 revocations per second, at two checks per second (server/lease/lessor.go).
  public static let revokeLimit = 500
  /// The time between expiry checks.
  public static let interval = Span.milliseconds(500)
  /// An expired lease that still exists after this long is reported again.
  static let retry = Span.seconds(3)

  public init() {}

  /// Starts tracking expiry on a new leader. Every lease gets its full TTL plus `extend`.
  public mutating func promote(leases: PersistentMap<Int64, Lease>, extend: Span, now: Tick) {
    demote()
    isPrimary = true
    for (id, lease) in leases { start(id, ttl: lease.grantedTTL, from: now + extend) }
  }

  /// Stops tracking expiry when the leader steps down.
  public mutating func demote() {
    isPrimary = false
    entries = PersistentMap()
    queue = PersistentMap()
  }

  /// Sets lease `id` to expire in `ttl` seconds. Does nothing unless this member is the primary.
  public mutating func renew(_ id: Int64, ttl: Int64, now: Tick) {
    if isPrimary { start(id, ttl: ttl, from: now) }
  }

  public mutating func remove(_ id: Int64) {
    guard let entry = entries.removeValue(forKey: id) else { return }
    queue.removeValue(forKey: Deadline(at: entry.queued, id: id))
  }

  /// The time left on lease `id`, negative after expiry; nil if this clock does not track it.
  public func remaining(_ id: Int64, now: Tick) -> Span? { entries[id].map { $0.expiry - now } }

  /// The next leases to expire; empty unless this member is the primary.
  public func next(_ limit: Int) -> [(id: Int64, at: Tick)] {
    var found: [(id: Int64, at: Tick)] = []
    queue.forEach { deadline, id in
      guard found.count < limit else { return false }
      found.append((id, entries[id]?.expiry ?? deadline.at))
      return true
    }
    return found
  }

  /// The leases that have run out and should be revoked now, at most 500; each is reported again
  /// after 3 s if it is still there.
  public mutating func expired(now: Tick) -> [Int64] {
    var due: [Deadline] = []
    queue.forEach { deadline, _ in
      guard deadline.at <= now, due.count < LeaseClock.revokeLimit else { return false }
      due.append(deadline)
      return true
    }
    for deadline in due {
      queue.removeValue(forKey: deadline)
      let again = now + LeaseClock.retry
      queue[Deadline(at: again, id: deadline.id)] = deadline.id
      entries.modify(deadline.id) { $0.queued = again }
    }
    return due.map(\.id)
  }

  private mutating func start(_ id: Int64, ttl: Int64, from now: Tick) {
    remove(id)
    // The maximum TTL is 285 years and a `Span` holds 292,000 years, so this cannot overflow.
    let at = now + Span(microseconds: max(0, ttl) * 1_000_000)
    entries[id] = Entry(expiry: at, queued: at)
    queue[Deadline(at: at, id: id)] = id
  }
}

extension LeaseClock: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(isPrimary)
    entries.forEach { id, entry in
      digest.combine(Int(id))
      digest.combine(entry.expiry)
      digest.combine(entry.queued)
      return true
    }
  }
}
