import KubeAPI

/// Gives a new claim that names no class the default one.
struct DefaultStorageClass: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && kind == .persistentVolumeClaim
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    guard !PersistentVolumeClaim(review.object).namesClass else { return nil }
    guard let classes: [APIObject] = server.policies(.storageClass) else { return .awaitCaches }
    if let chosen: StorageClass = .defaultClass(among: classes.map(StorageClass.init)) {
      review.object = review.object.withFields {
        $0[path: "spec.storageClassName"] = chosen.key.name.json
      }
    }
    return nil
  }
}

/// Adds the protection finalizer to new volumes and claims.
struct StorageObjectInUseProtection: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && (kind == .persistentVolumeClaim || kind == .persistentVolume)
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    let finalizer: String =
      review.object.kind == .persistentVolume
      ? PersistentVolume.protection : PersistentVolumeClaim.protection
    if !review.object.metadata.finalizers.contains(finalizer) {
      review.object = review.object.withMetadata { $0.finalizers.append(finalizer) }
    }
    return nil
  }
}

/// Lets a bound claim grow only if its class allows expansion.
struct PersistentVolumeClaimResize: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .update && kind == .persistentVolumeClaim
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    guard let old: PersistentVolumeClaim = call.current?.view(), old.phase == "Bound",
      old.request < PersistentVolumeClaim(review.object).request
    else { return nil }
    guard let classes: [APIObject] = server.policies(.storageClass) else { return .awaitCaches }
    if classes.contains(where: { $0.key.name == old.className && StorageClass($0).allowsExpansion })
    {
      return nil
    }
    return .refuse(
      .forbidden(
        .persistentVolumeClaim, old.key.name,
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the "
          + "pvc must support resize"))
  }
}
