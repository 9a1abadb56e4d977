import KubeAPI

/// Refuses nodes that would have more volumes of a CSI driver than their CSINode allows.
struct NodeVolumeLimits {
  static let reason: String = "node(s) exceed max volume count"

  private let pod: Pod
  private let storage: StorageTable

  init(_ pod: Pod, _ storage: StorageTable) {
    self.pod = pod
    self.storage = storage
  }

  func filter(_ node: String, beside pods: [PodInfo]) -> Verdict {
    guard let spec: JSONValue = storage[.csiNode, ObjectKey(name: node)]?.fields["spec"] else {
      return .feasible
    }
    let used: [CSIVolume] = pods.flatMap { volumes(of: $0.pod) }
    let added: [CSIVolume] = volumes(of: pod).filter { !used.contains($0) }
    let attached: [CSIVolume] = storage.all(.volumeAttachment).map(VolumeAttachment.init)
      .filter { $0.node == node }.compactMap {
        (storage.view($0.volumeKey) as PersistentVolume?)?.csi
      }
    for driver in spec.items("drivers") {
      guard let limit: Int64 = driver["allocatable"]?["count"]?.integerValue else { continue }
      func count(_ volumes: [CSIVolume]) -> Int {
        Set(volumes.filter { $0.driver == driver.string("name") }.map(\.handle)).count
      }
      if count(added) > 0, count(added) + count(used + attached) > limit {
        return Verdict(.nodeVolumeLimits, isResolvable: true)
      }
    }
    return .feasible
  }

  /// An unbound claim counts as one volume of its class's provisioner.
  private func volumes(of pod: Pod) -> [CSIVolume] {
    pod.claims.compactMap { use -> CSIVolume? in
      guard let claim: PersistentVolumeClaim = storage.view(use.key) else { return nil }
      if let volume: PersistentVolume = storage.view(claim.volumeKey) { return volume.csi }
      return storage.storageClass(of: claim).map {
        CSIVolume(driver: $0.provisioner, handle: claim.reference.text)
      }
    }
  }
}
