package struct PersistentVolumeClaim: StorageView {
  package static var kind: ResourceKind { .persistentVolumeClaim }
  package static let protection: String = "kubernetes.io/pvc-protection"
  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var volumeName: String { spec.string("volumeName") }
  package var volumeKey: ObjectKey { ObjectKey(name: volumeName) }
  package var request: Quantity { spec.field("resources", "requests", "storage") }
  package var capacity: Quantity { status.field("capacity", "storage") }
  package var selector: LabelSelector? { spec.field("selector") }
  package var selectedNode: String? { metadata.annotations[StorageAnnotation.selectedNode] }

  /// The provisioner that the binder has asked for a volume.
  package var provisioner: String? { metadata.annotations[StorageAnnotation.provisioner] }

  /// An empty class name counts too: it opts out of the default class.
  package var namesClass: Bool {
    spec["storageClassName"] != nil || metadata.annotations[StorageAnnotation.betaClass] != nil
  }

  package var isBound: Bool {
    !volumeName.isEmpty && metadata.annotations[StorageAnnotation.bindCompleted] != nil
  }

  /// The value for the `claimRef` of a volume that is bound to this claim.
  package var claimRef: JSONValue {
    .fields([
      "apiVersion": "v1", "kind": Self.kind.kind, "name": key.name, "namespace": key.namespace,
      "resourceVersion": String(object.resourceVersion), "uid": metadata.uid,
    ])
  }

  /// The volume reserved for this claim, or else the smallest suitable one. Volumes with fewer access
  /// modes come first.
  package func bestMatch(among volumes: [PersistentVolume]) -> PersistentVolume? {
    let reserved: PersistentVolume? = volumes.first {
      $0.isReserved(for: self) && $0.mismatch(with: self, ignoringClass: true) == nil
    }
    return reserved
      ?? volumes.filter {
        $0.phase == "Available" && $0.claim == nil && $0.mismatch(with: self) == nil
          && selector?.matches($0.metadata.labels) != false
      }.min {
        ($0.accessModes.count, $0.capacity.value) < ($1.accessModes.count, $1.capacity.value)
      }
  }
}

/// A pod's volume that is backed by a claim.
package struct PodClaim: Sendable {
  package let volume: String
  package let key: ObjectKey
  /// Set for a generic ephemeral volume, whose claim is created for the pod.
  package let template: JSONValue?

  package var reference: ObjectReference { ObjectReference(.persistentVolumeClaim, key) }

  /// The error if an ephemeral volume's name is taken by someone else's claim.
  package func ownershipProblem(_ claim: PersistentVolumeClaim, _ pod: Pod) -> String? {
    guard template != nil, claim.metadata.controller?.uid != pod.metadata.uid else { return nil }
    return "PVC \(key.text) was not created for pod \(pod.key.text) (pod is not owner)"
  }
}

extension Pod {
  package var claims: [PodClaim] {
    spec.volumes.compactMap { volume -> PodClaim? in
      let template: JSONValue? = volume.carried["ephemeral"].map { $0.field("volumeClaimTemplate") }
      let name: String? =
        template == nil
        ? volume.carried["persistentVolumeClaim"]?.string("claimName")
        : metadata.name + "-" + volume.name
      guard let name else { return nil }
      return PodClaim(
        volume: volume.name, key: ObjectKey(namespace: metadata.namespace, name: name),
        template: template)
    }
  }

  package func uses(claim: ObjectKey) -> Bool { claims.contains { $0.key == claim } }

  /// Whether this pod blocks deletion of the claim. A pod that has shut down releases its ephemeral
  /// claims, because its own deletion may be waiting for theirs.
  package func holds(_ claim: ObjectKey) -> Bool {
    !spec.nodeName.isEmpty
      && claims.contains {
        $0.key == claim && ($0.template == nil || metadata.deletionGracePeriodSeconds != 0)
      }
  }
}
