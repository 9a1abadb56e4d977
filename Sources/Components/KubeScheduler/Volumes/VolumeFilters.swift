import KubeAPI

/// The four volume plugins, which run one after another and only for pods with claims or disks.
struct VolumeFilters: FilterPlugin {
  static let plugins: PluginSet = [
    PluginSet(.volumeRestrictions), PluginSet(.nodeVolumeLimits), PluginSet(.volumeBinding),
    PluginSet(.volumeZone),
  ]

  private var restrictions: VolumeRestrictions
  private let limits: NodeVolumeLimits
  let binding: VolumeBinding
  private let zone: VolumeZone
  /// Pods that preemption or a nomination has added to a node or taken off it, for a trial.
  private var trial: [(pod: PodInfo, slot: Int, sign: Int64)] = []

  init?(_ info: PodInfo, _ cache: SchedulerCache) {
    let pod: Pod = info.pod
    guard !pod.claims.isEmpty || pod.spec.volumes.contains(where: VolumeRestrictions.isDisk) else {
      return nil
    }
    restrictions = VolumeRestrictions(pod, cache)
    limits = NodeVolumeLimits(pod, cache.storage)
    binding = VolumeBinding(pod, cache.storage)
    zone = VolumeZone(pod, cache.storage)
  }

  /// The first PreFilter that rejects the pod for every node.
  var rejection: (plugin: Plugin, reason: String)? {
    if let reason: String = restrictions.rejection { return (.volumeRestrictions, reason) }
    if let reason: String = binding.rejection { return (.volumeBinding, reason) }
    return zone.rejection.map { (.volumeZone, $0) }
  }

  func filter(_ slot: Int, _ cache: SchedulerCache) -> Verdict {
    let node: NodeDetail = cache.details[slot]
    var pods: [PodInfo] = node.pods
    for change in trial where change.slot == slot {
      if change.sign > 0 { pods.append(change.pod) } else { pods.removeAll { $0 === change.pod } }
    }
    var verdict: Verdict = restrictions.filter(beside: pods)
    if verdict.isFeasible { verdict = limits.filter(node.name, beside: pods) }
    if verdict.isFeasible { verdict = binding.plan(for: node).verdict }
    return verdict.isFeasible ? zone.filter(node.labels) : verdict
  }

  mutating func update(_ other: PodInfo, on slot: Int, sign: Int64) {
    restrictions.update(other, sign: sign)
    if let undone: Int = trial.firstIndex(where: { $0.pod === other && $0.sign == -sign }) {
      trial.remove(at: undone)
    } else {
      trial.append((other, slot, sign))
    }
  }

  func texts(_ verdict: Verdict) -> [String] {
    if let rejection { return [rejection.reason] }
    let reasons: [String] =
      switch verdict.plugin {
      case .volumeRestrictions: VolumeRestrictions.reasons
      case .volumeBinding: VolumeBinding.reasons
      case .nodeVolumeLimits: [NodeVolumeLimits.reason]
      default: [VolumeZone.reason]
      }
    return reasons.indices.filter { verdict.reasons >> $0 & 1 == 1 }.map { reasons[$0] }
  }

  /// Whether an event may help a pod that one of these plugins refused.
  static func mayHelp(_ event: ClusterEvent, _ info: PodInfo) -> Bool {
    switch event {
    case .storageChanged(let object) where object.kind == .persistentVolumeClaim:
      info.pod.uses(claim: object.key)
    case .podDeleted(let gone):
      !gone.pod.claims.isEmpty || gone.pod.spec.volumes.contains(where: VolumeRestrictions.isDisk)
    default: true
    }
  }
}
