import KubeAPI

/// Keeps two pods from sharing a ReadWriteOncePod claim, or from writing to one disk on a node.
struct VolumeRestrictions {
  /// Indexed by the bits of a verdict.
  static let reasons: [String] = [
    "node(s) had no available disk",
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already "
      + "in-use by another pod",
  ]

  private(set) var rejection: String?
  private let disks: [Volume]
  private var exclusiveClaims: [ObjectKey] = []
  /// How many other pods use the exclusive claims.
  private var users: Int64 = 0

  init(_ pod: Pod, _ cache: SchedulerCache) {
    disks = pod.spec.volumes.filter(Self.isDisk)
    for use in pod.claims where use.template == nil {
      guard let claim: PersistentVolumeClaim = cache.storage.view(use.key) else {
        rejection = "persistentvolumeclaim \"\(use.key.name)\" not found"
        return
      }
      if claim.accessModes.contains("ReadWriteOncePod") { exclusiveClaims.append(use.key) }
    }
    guard !exclusiveClaims.isEmpty else { return }
    for slot in cache.tree.order {
      for other in cache.details[Int(slot)].pods { update(other, sign: 1) }
    }
  }

  mutating func update(_ other: PodInfo, sign: Int64) {
    if exclusiveClaims.contains(where: other.pod.uses(claim:)) { users += sign }
  }

  func filter(beside pods: [PodInfo]) -> Verdict {
    for disk in disks {
      for other in pods where other.pod.spec.volumes.contains(where: { Self.conflict(disk, $0) }) {
        return Verdict(.volumeRestrictions, reasons: 1, isResolvable: true)
      }
    }
    return users > 0 ? Verdict(.volumeRestrictions, reasons: 2, isResolvable: true) : .feasible
  }

  static func isDisk(_ volume: Volume) -> Bool {
    volume.carried.object.fields.contains { identifyingFields(of: $0.key) != nil }
  }

  private static func identifyingFields(of source: String) -> [String]? {
    switch source {
    case "gcePersistentDisk": ["pdName"]
    case "awsElasticBlockStore": ["volumeID"]
    case "iscsi": ["iqn"]
    case "rbd": ["pool", "image"]
    default: nil
    }
  }

  private static func conflict(_ disk: Volume, _ volume: Volume) -> Bool {
    guard let source: JSONObject.Field = disk.carried.object.fields.first,
      let other: JSONValue = volume.carried[source.key],
      identifyingFields(of: source.key)?.allSatisfy({ source.value[$0] == other[$0] }) == true
    else { return false }
    let monitors: [String] = other.strings("monitors")
    if source.key == "rbd", !source.value.strings("monitors").contains(where: monitors.contains) {
      return false
    }
    return source.key == "awsElasticBlockStore"
      || !(source.value.isTrue("readOnly") && other.isTrue("readOnly"))
  }
}
