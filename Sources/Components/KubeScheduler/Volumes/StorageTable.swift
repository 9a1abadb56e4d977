import KubeAPI
import PersistentCollections

/// The storage objects that the volume plugins read. A binding in progress replaces its volumes and
/// claims here at once, so that the next pod does not pick the same volume.
struct StorageTable: Sendable {
  static let kinds: [ResourceKind] = [
    .persistentVolumeClaim, .persistentVolume, .storageClass, .volumeAttachment, .csiNode,
    .csiDriver, .csiStorageCapacity,
  ]

  private var objects: KindTable<PersistentMap<ObjectKey, APIObject>> = KindTable(
    repeating: PersistentMap())

  subscript(kind: ResourceKind, key: ObjectKey) -> APIObject? {
    get { objects[kind][key] }
    set { objects[kind][key] = newValue }
  }

  func view<View: ObjectView>(_ key: ObjectKey) -> View? { self[View.kind, key].map(View.init) }
  func all(_ kind: ResourceKind) -> [APIObject] { Array(objects[kind].values) }

  func storageClass(of claim: PersistentVolumeClaim) -> StorageClass? {
    view(ObjectKey(name: claim.className))
  }
}
