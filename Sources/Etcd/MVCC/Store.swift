import Basics
import PersistentCollections

/// etcd's multi-version store as a value. Every write creates a revision, and earlier revisions can
/// be read until they are compacted.
///
/// It is a pure state machine: the same requests in the same order give the same store on every
/// member.
public struct Store: Sendable {
  /// The keys that exist now, each with its newest revision.
  var live = PersistentMap<Key, KeyValue>()
  /// The tombstones of deleted keys, kept until they are compacted.
  var tombstones = PersistentMap<Key, KeyValue>()
  /// Every change since the last compaction in the order of revisions; the changes of the
  /// compacted revision itself are still here, as a watch may start at it.
  public private(set) var history = PersistentLog<Event>()

  /// The revision of the last write; a new store is at 1.
  public private(set) var revision: Int64 = 1
  /// The last compacted revision; -1 before the first compaction.
  public private(set) var compactRevision: Int64 = -1
  /// The number of writes in the open transaction; 0 outside a transaction.
  private(set) var openChanges: Int32 = 0

  /// The cluster's shared revision cache, borrowed for one step. See `exchange`.
  private var recent = RecentRevisions()

  public internal(set) var leases = PersistentMap<Int64, Lease>()

  /// Bytes of the backend in use, modelled from the sizes of keys and values.
  public private(set) var sizeInUse = Store.emptySize
  /// Bytes of the backend's file: it grows, and shrinks only when defragmented.
  public private(set) var size = Store.emptySize
  /// The size of a new bbolt file with etcd's buckets.
  static let emptySize = 20_480
  static let pageSize = 4096

  public init() {}

  /// How many keys exist.
  public var keyCount: Int { live.count }

  /// The revision that reads in the open transaction see.
  var readRevision: Int64 { openChanges > 0 ? revision + 1 : revision }

  /// The newest revision of `key`; nil if it does not exist.
  public func get(_ key: Key) -> KeyValue? { live[key] }

  /// `key` as it was at `revision`, which must not be compacted.
  public func get(_ key: Key, at revision: Int64) -> KeyValue? {
    newest(key).flatMap { value(of: $0, at: revision) }
  }

  /// Swaps the revision cache with `other`. A cluster lends its cache to each member in turn.
  public mutating func exchange(_ other: inout RecentRevisions) { swap(&recent, &other) }

  /// Saves memory by sharing storage with another member's store wherever the contents are equal.
  public mutating func share(with other: Store) {
    live.share(with: other.live) { $0 === $1 }
    tombstones.share(with: other.tombstones) { $0 === $1 }
    history.share(with: other.history) { $0.kv === $1.kv && $0.before === $1.before }
    // One lease holds all recent Kubernetes Events, so share the equal parts of its large key map.
    for (id, theirs) in other.leases where leases[id]?.keys.isIdentical(to: theirs.keys) == false {
      leases.modify(id) { $0.keys.share(with: theirs.keys) { _, _ in true } }
    }
    leases.share(with: other.leases) { $0.isIdentical(to: $1) }
  }

  // MARK: Writing

  /// Commits the open transaction's writes as one revision.
  mutating func commit() {
    guard openChanges > 0 else { return }
    revision += 1
    openChanges = 0
  }

  /// Writes `value` to `key` in the open transaction. If `expected` is given and is not the key's
  /// mod revision (0 for an absent key), writes nothing and returns false.
  @discardableResult
  mutating func write(
    key: Key, value: Blob, lease: Int64, over expected: Int64? = nil
  ) -> Bool {
    let main = revision + 1
    let sub = openChanges
    var event: Event?
    var recent = RecentRevisions()
    exchange(&recent)
    let isThere = live.modify(key) { newest in
      let previous = newest
      if let expected, expected != previous.modRevision { return }
      newest = recent.shared(
        KeyValueFields(
          key: previous.key, createRevision: previous.createRevision, modRevision: main,
          version: previous.version + 1, value: value, lease: lease, subRevision: sub),
        after: previous)
      event = Event(kv: newest, previous: previous)
    }
    exchange(&recent)
    if event == nil, isThere || expected ?? 0 != 0 { return false }
    let change = event ?? create(key: key, value: value, lease: lease)
    record(change)
    let oldLease = change.previous?.lease ?? 0
    guard oldLease != lease else { return true }
    if oldLease != 0 { leases.modify(oldLease) { $0.keys[key] = nil } }
    if lease != 0 { leases.modify(lease) { $0.keys[change.kv.key] = true } }
    return true
  }

  private mutating func create(key: Key, value: Blob, lease: Int64) -> Event {
    let kv = recent.shared(
      KeyValueFields(
        key: key, createRevision: revision + 1, modRevision: revision + 1, version: 1,
        value: value, lease: lease, subRevision: openChanges))
    live.updateValue(kv, forKey: key)
    return Event(kv: kv, previous: tombstones.isEmpty ? nil : tombstones.removeValue(forKey: key))
  }

  /// Deletes `key`, which must exist, in the open transaction.
  mutating func delete(_ key: Key) {
    guard let previous = live.removeValue(forKey: key) else { return }
    let tombstone = recent.shared(
      KeyValueFields(
        key: previous.key, createRevision: 0, modRevision: revision + 1, version: 0, value: .empty,
        lease: 0, subRevision: openChanges), after: previous)
    tombstones.updateValue(tombstone, forKey: previous.key)
    record(Event(kv: tombstone, previous: previous))
    if previous.lease != 0 { leases.modify(previous.lease) { $0.keys[key] = nil } }
  }

  private mutating func record(_ event: Event) {
    history.append(event)
    openChanges += 1
    sizeInUse += event.kv.storedSize
    if sizeInUse > size {
      size = (sizeInUse + Store.pageSize - 1) / Store.pageSize * Store.pageSize
    }
  }

  // MARK: Restoring

  /// Adds a restored revision to the history and to the size in use.
  mutating func restored(_ kv: KeyValue, previous: KeyValue?, inHistory: Bool, isKept: Bool) {
    if inHistory { history.append(Event(kv: kv, previous: previous)) }
    if isKept { sizeInUse += kv.storedSize }
  }

  /// Sets the revisions and the file size of a restored store.
  mutating func settle(revision: Int64, _ compactRevision: Int64) {
    self.revision = revision
    self.compactRevision = compactRevision
    defragment()
  }

  // MARK: Compaction

  /// Discards the data that only reads before `revision` could see. Throws if `revision` is already
  /// compacted or in the future.
  public mutating func compact(_ revision: Int64) throws(EtcdError) {
    guard revision > compactRevision else { throw .compacted }
    guard revision <= self.revision else { throw .futureRevision }
    // Free the values replaced up to `revision`, and the tombstones. The previous compaction has
    // already handled older changes.
    for position in firstPosition(
      atOrAfter: compactRevision + 1)..<firstPosition(
        atOrAfter: revision + 1)
    {
      let change = history[position]
      if let previous = change.previous { sizeInUse -= previous.storedSize }
      guard change.kv.isTombstone else { continue }
      sizeInUse -= change.kv.storedSize
      if tombstones[change.kv.key] === change.kv { tombstones.removeValue(forKey: change.kv.key) }
    }
    compactRevision = revision
    history.dropPrefix(before: firstPosition(atOrAfter: revision))
  }

  /// Rebuilds the backend's file without its free pages.
  public mutating func defragment() {
    size = (sizeInUse + Store.pageSize - 1) / Store.pageSize * Store.pageSize
  }

  /// The index in `history` of the first change at or after `revision`.
  public func firstPosition(atOrAfter revision: Int64) -> Int {
    var low = history.startIndex
    var high = history.endIndex
    // Fast path: most callers want a recent revision.
    if high - low > 8, history[high - 8].kv.modRevision < revision { low = high - 7 }
    while low < high {
      let middle = (low + high) >> 1
      if history[middle].kv.modRevision < revision { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

extension Store: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(Int(revision))
    digest.combine(Int(compactRevision))
    digest.combine(sizeInUse)
    digest.combine(size)
    for map in [live, tombstones] {
      digest.combine(map.count)
      for kv in map.values { kv.digest(into: &digest) }
    }
    for change in history { change.before?.digest(into: &digest) }
    leases.forEach { _, lease in
      lease.digest(into: &digest)
      return true
    }
  }
}
