import Basics

/// A cache of the cluster's latest revisions. All members write the same immutable revisions, so
/// they can share one object for each.
///
/// It only saves memory: on a miss, a store creates its own object.
public struct RecentRevisions: Sendable {
  private struct CachedRevision: Sendable {
    let kv: KeyValue
    /// The value that the transaction wrote. `kv.value` may differ, because it carries the
    /// revision.
    let written: Blob
  }

  /// The first change of each revision, indexed by revision modulo `capacity`.
  private var ring: [CachedRevision?] = []
  /// How many revisions a member may lag behind the fastest one and still get cache hits.
  private static let capacity = 64

  public init() {}

  private static func slot(_ revision: Int64) -> Int { Int(revision & Int64(capacity - 1)) }

  /// Returns the cached revision that equals `kv`, or creates one that shares its unchanged fields
  /// with `previous`.
  mutating func shared(_ kv: KeyValueFields, after previous: KeyValue? = nil) -> KeyValue {
    if kv.subRevision == 0, !ring.isEmpty, let twin = ring[Self.slot(kv.modRevision)],
      twin.kv.replacedRevision == previous?.modRevision ?? 0,
      kv.describes(twin.kv, written: twin.written)
    {
      return twin.kv
    }
    let made = KeyValue(kv, after: previous)
    if kv.subRevision == 0 {
      if ring.isEmpty { ring = Array(repeating: nil, count: Self.capacity) }
      ring[Self.slot(kv.modRevision)] = CachedRevision(kv: made, written: kv.value)
    }
    return made
  }
}

/// The fields from which a `KeyValue` is built.
struct KeyValueFields {
  var key: Key
  var createRevision: Int64
  var modRevision: Int64
  var version: Int64
  var value: Blob
  var lease: Int64
  var subRevision: Int32

  func describes(_ kv: KeyValue, written: Blob) -> Bool {
    kv.modRevision == modRevision && kv.createRevision == createRevision && kv.version == version
      && kv.lease == lease && kv.subRevision == subRevision
      && (value.isIdentical(to: written) || value.isIdentical(to: kv.value)) && kv.key == key
  }
}
