package struct PersistentVolume: StorageView {
  package static var kind: ResourceKind { .persistentVolume }
  package static let protection: String = "kubernetes.io/pv-protection"
  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var capacity: Quantity { spec.field("capacity", "storage") }
  package var reclaimPolicy: String { spec.string("persistentVolumeReclaimPolicy") }
  package var provisioner: String? { metadata.annotations[StorageAnnotation.provisionedBy] }

  /// The claim that it is bound to or reserved for.
  package var claim: ObjectKey? {
    spec["claimRef"].map { ObjectKey(namespace: $0.string("namespace"), name: $0.string("name")) }
  }

  /// `UID.none` while the volume is only reserved by name.
  package var claimUID: UID { spec.field("claimRef", "uid") }

  package var nodeAffinity: [NodeSelectorTerm]? {
    spec.field("nodeAffinity", "required", "nodeSelectorTerms")
  }

  /// The fields such as `hostPath` or `csi` that say where the data is. A valid volume has one.
  package var sources: [JSONObject.Field] {
    (spec.objectValue?.fields ?? []).filter {
      $0.value.objectValue != nil && !["capacity", "claimRef", "nodeAffinity"].contains($0.key)
    }
  }

  /// The source in the form of a pod's volume.
  package var inlined: Volume {
    var volume: Volume = Volume()
    volume.name = key.name
    for source in sources { volume.carried[source.key] = source.value }
    return volume
  }

  package var csi: CSIVolume? {
    spec["csi"].map { CSIVolume(driver: $0.string("driver"), handle: $0.string("volumeHandle")) }
  }

  package func isReserved(for other: PersistentVolumeClaim) -> Bool {
    claim == other.key && (claimUID.isNone || claimUID == other.metadata.uid)
  }

  package func isAccessible(from labels: StringMap) -> Bool {
    nodeAffinity?.contains { term in
      !(term.matchExpressions.isEmpty && term.matchFields.isEmpty)
        && term.matchExpressions.allSatisfy { $0.matches(labels) }
    } ?? true
  }

  /// Why it cannot satisfy a claim; nil if it can.
  package func mismatch(with claim: PersistentVolumeClaim, ignoringClass: Bool = false) -> String? {
    if isDeleted { return "the volume is marked for deletion \"\(key.name)\"" }
    if capacity < claim.request { return "requested PV is too small" }
    if !ignoringClass, className != claim.className { return "storageClassName does not match" }
    let attributes: String = "volumeAttributesClassName"
    if spec.string(attributes) != claim.spec.string(attributes) {
      return attributes + " does not match"
    }
    if volumeMode != claim.volumeMode { return "incompatible volumeMode" }
    return claim.accessModes.allSatisfy(accessModes.contains) ? nil : "incompatible accessMode"
  }

  /// The volume with its `claimRef` pointing at a claim; the same instance if it does already.
  package func bound(to other: PersistentVolumeClaim) -> APIObject {
    if claim == other.key, claimUID == other.metadata.uid { return object }
    let bound: APIObject = object.withFields { $0[path: "spec.claimRef"] = other.claimRef }
    if isReserved(for: other) { return bound }
    return bound.withMetadata { $0.annotations[StorageAnnotation.boundByController] = "yes" }
  }
}
