import KubeAPI
import MVCC

/// The objects that API servers were told last of as deleted, each at the revision that deleted it, so
/// that servers that hear of one revision share one object: it is immutable, and three copies of it
/// are two too many. What was written comes with its revision.
///
/// It decides nothing: a server that finds nothing here makes its own.
public struct RecentObjects: Sendable {
  private struct Deletion: Sendable {
    let kv: KeyValue
    let object: APIObject
    /// What it deleted: a server may hold another, as after a fault of a member's disk.
    let deleted: APIObject
  }

  /// By revision.
  private var ring: [Deletion?] = []
  /// How far a server may lag behind the first and still share.
  private static let capacity = 64

  public init() {}

  /// What this revision deleted, at this revision.
  mutating func object(of kv: KeyValue, deleting previous: APIObject) -> APIObject {
    let slot = Int(kv.modRevision & Int64(Self.capacity - 1))
    if !ring.isEmpty, let known = ring[slot], known.kv === kv, known.deleted === previous {
      return known.object
    }
    let object = previous.at(resourceVersion: kv.modRevision)
    if ring.isEmpty { ring = Array(repeating: nil, count: Self.capacity) }
    ring[slot] = Deletion(kv: kv, object: object, deleted: previous)
    return object
  }
}
