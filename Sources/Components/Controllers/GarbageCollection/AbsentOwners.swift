import Basics
import KubeAPI

/// The last owners known not to exist (`ReferenceCache`).
///
/// The UID alone is not enough: a reference with a wrong name or namespace finds nothing, although
/// the owner exists for its other dependents.
struct AbsentOwners: Sendable {
  private struct Place: Sendable, Equatable {
    let kind: String
    let key: ObjectKey
  }

  private static let capacity: Int = 500

  private var places: LookupTable<UID, Place> = LookupTable()
  private var order: BoundedQueue<UID> = BoundedQueue(capacity: capacity + 1)

  /// Whether the owner is absent for a dependent in this namespace.
  func contains(_ owner: OwnerReference, in namespace: String) -> Bool {
    guard let place = places[owner.uid] else { return false }
    let isInScope = place.key.namespace.isEmpty || place.key.namespace == namespace
    return isInScope && place.kind == owner.kind && place.key.name == owner.name
  }

  mutating func insert(_ uid: UID, at reference: ObjectReference) {
    if !places.contains(uid) { order.push(uid) }
    places[uid] = Place(kind: reference.kind.kind, key: reference.key)
    if order.count > Self.capacity, let oldest = order.pop() { places.removeValue(forKey: oldest) }
  }

  func digest(into digest: inout Digest) { digest.combine(keys: places.sortedKeys) }
}
