import KubeAPI

/// Refuses nodes that cannot reach the pod's bound volumes, or on which its WaitForFirstConsumer
/// claims can be neither bound nor provisioned.
struct VolumeBinding {
  private enum Problem: Int { case affinity, noVolume, noCapacity, volumeMissing }

  /// Indexed by `Problem`.
  static let reasons: [String] = [
    "node(s) didn't match PersistentVolume's node affinity",
    "node(s) didn't find available persistent volumes to bind",
    "node(s) did not have enough free storage",
    "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)",
  ]

  private(set) var rejection: String?
  private let storage: StorageTable
  private var bound: [PersistentVolume?] = []
  /// Smallest first.
  private var delayed: [(claim: PersistentVolumeClaim, candidates: [PersistentVolume])] = []

  init(_ pod: Pod, _ storage: StorageTable) {
    self.storage = storage
    for use in pod.claims {
      guard let claim: PersistentVolumeClaim = storage.view(use.key) else {
        rejection =
          "waiting for ephemeral volume controller to create the persistentvolumeclaim "
          + "\"\(use.key.name)\""
        return
      }
      if let problem: String = Self.problem(with: claim) ?? use.ownershipProblem(claim, pod) {
        rejection = problem
        return
      }
      add(claim)
    }
    delayed.sort { $0.claim.request < $1.claim.request }
  }

  private static func problem(with claim: PersistentVolumeClaim) -> String? {
    let name: String = "persistentvolumeclaim \"\(claim.key.name)\""
    if claim.phase == "Lost" {
      return "\(name) bound to non-existent persistentvolume \"\(claim.volumeName)\""
    }
    return claim.isDeleted ? "\(name) is being deleted" : nil
  }

  private mutating func add(_ claim: PersistentVolumeClaim) {
    if claim.isBound { return bound.append(storage.view(claim.volumeKey)) }
    guard claim.volumeName.isEmpty, storage.storageClass(of: claim)?.waitsForConsumer == true else {
      rejection = "pod has unbound immediate PersistentVolumeClaims"
      return
    }
    guard !delayed.contains(where: { $0.claim.key == claim.key }) else { return }
    let volumes: [PersistentVolume] = storage.all(.persistentVolume).map(PersistentVolume.init)
      .filter { $0.className == claim.className && claim.bestMatch(among: [$0]) != nil }
    let reserved: [PersistentVolume] = volumes.filter { $0.claim != nil }
    delayed.append((claim, claim.selectedNode != nil ? [] : reserved.isEmpty ? volumes : reserved))
  }

  /// A claim that is bound once the node is chosen. Without a volume it is provisioned.
  typealias Choice = (claim: PersistentVolumeClaim, volume: PersistentVolume?)

  func plan(for node: NodeDetail) -> (verdict: Verdict, choices: [Choice]) {
    var problems: [Problem] = []
    if let index: Int = bound.firstIndex(where: { $0?.isAccessible(from: node.labels) != true }) {
      problems.append(bound[index] == nil ? .volumeMissing : .affinity)
    }
    var choices: [Choice] = []
    for (claim, candidates) in delayed {
      let free: [PersistentVolume] = candidates.filter { volume in
        volume.isAccessible(from: node.labels) && !choices.contains { $0.volume?.key == volume.key }
      }
      if free.isEmpty, let problem: Problem = provisioningProblem(claim, node) {
        problems.append(problem)
        break
      }
      choices.append((claim, free.min { $0.capacity < $1.capacity }))
    }
    if problems.isEmpty { return (.feasible, choices) }
    let bits: UInt16 = problems.reduce(0) { $0 | 1 << $1.rawValue }
    return (Verdict(.volumeBinding, reasons: bits, isResolvable: false), [])
  }

  private func provisioningProblem(_ claim: PersistentVolumeClaim, _ node: NodeDetail) -> Problem? {
    guard claim.selectedNode ?? node.name == node.name,
      let storageClass: StorageClass = storage.storageClass(of: claim), storageClass.canProvision,
      storageClass.allows(node.labels)
    else { return .noVolume }
    let driver: APIObject? = storage[.csiDriver, ObjectKey(name: storageClass.provisioner)]
    guard driver?.fields["spec"]?.isTrue("storageCapacity") == true else { return nil }
    let hasCapacity: Bool = storage.all(.csiStorageCapacity).map(\.fields).contains { pool in
      guard pool["storageClassName"] == .string(claim.className),
        let limit: JSONValue = pool["maximumVolumeSize"] ?? pool["capacity"],
        let topology: JSONValue = pool["nodeTopology"]
      else { return false }
      return Quantity(json: limit) >= claim.request
        && LabelSelector(json: topology).matches(node.labels)
    }
    return hasCapacity ? nil : .noCapacity
  }
}
