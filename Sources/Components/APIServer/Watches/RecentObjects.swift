import KubeAPI
import MVCC

/// Recently deleted objects, each with its deletion's revision as its resource version. Servers
/// that see the same deletion share one instance instead of making a copy each. Written objects do
/// not need this, because they already carry their revision.
///
/// This only saves memory: on a miss, a server makes its own copy.
public struct RecentObjects: Sendable {
  private struct Deletion: Sendable {
    let kv: KeyValue
    let object: APIObject
    /// The object before the deletion. Servers may disagree on it, for example after an etcd disk
    /// fault.
    let deleted: APIObject
  }

  /// A ring buffer indexed by revision.
  private var ring: [Deletion?] = []
  /// How many revisions a server may lag behind the fastest one and still share objects.
  private static let capacity = 64

  public init() {}

  /// `previous`, with the deletion's revision as its resource version.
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
