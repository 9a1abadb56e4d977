import KubeAPI

/// Refuses nodes outside the zones and regions that the labels of the pod's volumes name.
struct VolumeZone {
  static let reason: String = "node(s) had no available volume zone"
  private static let labels: [(key: String, fallback: String)] = ["zone", "region"].flatMap {
    level in
    let current: String = "topology.kubernetes.io/" + level
    return [(current, current), ("failure-domain.beta.kubernetes.io/" + level, current)]
  }

  private(set) var rejection: String?
  private var volumes: [StringMap] = []

  init(_ pod: Pod, _ storage: StorageTable) {
    for use in pod.claims where use.template == nil {
      guard let claim: PersistentVolumeClaim = storage.view(use.key), !claim.volumeName.isEmpty
      else { continue }
      guard let volume: PersistentVolume = storage.view(claim.volumeKey) else {
        rejection = "persistentvolume \"\(claim.volumeName)\" not found"
        return
      }
      volumes.append(volume.metadata.labels)
    }
  }

  func filter(_ node: StringMap) -> Verdict {
    guard Self.labels.contains(where: { node[$0.key] != nil }) else { return .feasible }
    for volume in volumes {
      for (key, fallback) in Self.labels {
        guard let allowed: [Substring] = volume[key]?.split(separator: "__"), !allowed.isEmpty
        else { continue }
        let value: String = node[key] ?? node[fallback] ?? ""
        if !allowed.contains(value[...]) { return Verdict(.volumeZone, isResolvable: false) }
      }
    }
    return .feasible
  }
}
