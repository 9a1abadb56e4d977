import Basics

/// The revisions that some member of a cluster wrote last, so that the others, who write the very
/// same, can share them: a revision is immutable, and three copies of each are two too many.
///
/// It decides nothing: a store that finds nothing here makes its own.
public struct RecentRevisions: Sendable {
  private struct Made: Sendable {
    let kv: KeyValue
    /// What the transaction wrote; the revision's own value may be that at its revision.
    let written: Blob
  }

  /// By revision, the first change of each.
  private var ring: [Made?] = []
  /// How far a member may lag behind the first and still share.
  private static let capacity = 64

  public init() {}

  private static func slot(_ revision: Int64) -> Int { Int(revision & Int64(capacity - 1)) }

  /// The revision that is `kv` in every field, if somebody has made it; one of its own otherwise,
  /// which shares with the revision of the key before it what is the same.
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
      ring[Self.slot(kv.modRevision)] = Made(kv: made, written: kv.value)
    }
    return made
  }
}

/// What a revision of a key consists of.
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
