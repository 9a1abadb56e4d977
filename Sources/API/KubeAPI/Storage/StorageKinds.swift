extension ResourceKind {
  public static let persistentVolume: ResourceKind = named("persistentvolumes")
  public static let persistentVolumeClaim: ResourceKind = named("persistentvolumeclaims")
  public static let storageClass: ResourceKind = named("storageclasses")
  public static let volumeAttachment: ResourceKind = named("volumeattachments")
  public static let csiDriver: ResourceKind = named("csidrivers")
  public static let csiNode: ResourceKind = named("csinodes")
  public static let csiStorageCapacity: ResourceKind = named("csistoragecapacities")
}

/// The annotations through which the scheduler, the binder and provisioners coordinate.
package enum StorageAnnotation {
  package static let bindCompleted: String = "pv.kubernetes.io/bind-completed"
  package static let boundByController: String = "pv.kubernetes.io/bound-by-controller"
  package static let provisionedBy: String = "pv.kubernetes.io/provisioned-by"
  package static let selectedNode: String = "volume.kubernetes.io/selected-node"
  package static let provisioner: String = "volume.kubernetes.io/storage-provisioner"
  package static let betaProvisioner: String = "volume.beta.kubernetes.io/storage-provisioner"
  package static let betaClass: String = "volume.beta.kubernetes.io/storage-class"
  package static let defaultClass: String = "storageclass.kubernetes.io/is-default-class"
  package static let betaDefaultClass: String = "storageclass.beta.kubernetes.io/is-default-class"
}

/// What volumes and claims have in common.
package protocol StorageView: ObjectView {
  /// The finalizer that keeps the object while it is in use.
  static var protection: String { get }
}

extension StorageView {
  package var phase: String { status.string("phase") }
  package var accessModes: [String] { spec.strings("accessModes") }
  package var volumeMode: String { spec["volumeMode"]?.stringValue ?? "Filesystem" }
  package var isDeleted: Bool { metadata.deletionTimestamp != nil }

  package var className: String {
    metadata.annotations[StorageAnnotation.betaClass] ?? spec.string("storageClassName")
  }

  /// Whether only one node may use it at a time.
  package var isSingleNode: Bool { !accessModes.contains { $0.hasSuffix("Many") } }
}

package enum AccessModes {
  private static let known: [(name: String, short: String)] = [
    ("ReadWriteOnce", "RWO"), ("ReadOnlyMany", "ROX"), ("ReadWriteMany", "RWX"),
    ("ReadWriteOncePod", "RWOP"),
  ]

  /// Abbreviates access modes, as in `RWO,ROX`.
  package static func text(_ modes: [String]) -> String {
    known.filter { modes.contains($0.name) }.map(\.short).joined(separator: ",")
  }
}
