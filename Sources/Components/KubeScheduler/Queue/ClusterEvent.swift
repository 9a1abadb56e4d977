import KubeAPI

/// A change in the cluster that may make an unschedulable pod schedulable (`fwk.ClusterEvent`).
enum ClusterEvent: Sendable {
  case nodeAdded(Node)
  case nodeUpdated(old: Node, new: Node, NodeChange)
  case nodeDeleted(Node)
  /// A pod with an assigned node was added.
  case podAdded(PodInfo)
  case podUpdated(old: PodInfo, new: PodInfo, PodChange)
  /// An assigned, assumed or nominated pod is gone.
  case podDeleted(PodInfo)
  /// An object of one of `StorageTable.kinds` changed.
  case storageChanged(APIObject)
  /// Forces a retry: the pod has waited five minutes, or was activated explicitly.
  case wildcard

  /// The plugins that registered for this event (`EventsToRegister`).
  var interest: PluginSet {
    switch self {
    case .nodeAdded: Self.nodeAddedInterest
    case .nodeUpdated(_, _, let change): change.interest
    case .nodeDeleted: PluginSet(.podTopologySpread)
    case .podAdded: [PluginSet(.podTopologySpread), PluginSet(.interPodAffinity)]
    case .podUpdated(_, _, let change): change.interest
    case .podDeleted: Self.podDeletedInterest
    case .storageChanged: VolumeFilters.plugins
    case .wildcard: PluginSet(rawValue: .max)
    }
  }

  static let nodeAddedInterest: PluginSet = [
    PluginSet(.nodeUnschedulable), PluginSet(.nodeName), PluginSet(.taintToleration),
    PluginSet(.nodeAffinity), PluginSet(.nodePorts), PluginSet(.nodeResourcesFit),
    VolumeFilters.plugins, PluginSet(.podTopologySpread),
    PluginSet(.interPodAffinity), PluginSet(.nodeDeclaredFeatures),
  ]
  static let podDeletedInterest: PluginSet = [
    PluginSet(.nodePorts), PluginSet(.nodeResourcesFit), PluginSet(.podTopologySpread),
    PluginSet(.interPodAffinity), PluginSet(.defaultPreemption), PluginSet(.volumeRestrictions),
    PluginSet(.nodeVolumeLimits),
  ]

}

/// The changes to a node that affect scheduling (`NodeSchedulingPropertiesChange`).
struct NodeChange: OptionSet, Sendable {
  let rawValue: UInt8
  static let allocatable = NodeChange(rawValue: 1)
  static let labels = NodeChange(rawValue: 2)
  static let taints = NodeChange(rawValue: 4)
  static let declaredFeatures = NodeChange(rawValue: 8)

  init(rawValue: UInt8) { self.rawValue = rawValue }

  init(from old: Node, to new: Node) {
    self = []
    if old.status.allocatable != new.status.allocatable { insert(.allocatable) }
    if old.metadata.labels != new.metadata.labels { insert(.labels) }
    if old.spec.taints != new.spec.taints { insert(.taints) }
    if old.spec.unschedulable && !new.spec.unschedulable { insert(.taints) }
    if NodeDeclaredFeatures.declared(by: old) != NodeDeclaredFeatures.declared(by: new) {
      insert(.declaredFeatures)
    }
  }

  /// Plugins that register for added nodes but not for taint changes. A taint change still requeues
  /// their pods, without a hint (`buildQueueingHintMap`), because a new node may have been skipped
  /// for its initial taints.
  static let wokenByTaints = ClusterEvent.nodeAddedInterest.subtracting([
    PluginSet(.nodeUnschedulable), PluginSet(.taintToleration), PluginSet(.podTopologySpread),
  ])

  var interest: PluginSet {
    var plugins: PluginSet = []
    if contains(.allocatable) { plugins.insert(.nodeResourcesFit) }
    if contains(.declaredFeatures) { plugins.insert(.nodeDeclaredFeatures) }
    if contains(.labels) {
      plugins.formUnion([
        PluginSet(.nodeAffinity), PluginSet(.volumeBinding), PluginSet(.volumeZone),
        PluginSet(.podTopologySpread),
        PluginSet(.interPodAffinity),
      ])
    }
    if contains(.taints) { plugins.formUnion(ClusterEvent.nodeAddedInterest) }
    return plugins
  }
}

/// The changes to a pod that affect scheduling (`PodSchedulingPropertiesChange`).
struct PodChange: OptionSet, Sendable {
  let rawValue: UInt8
  static let labels = PodChange(rawValue: 1)
  static let scaledDown = PodChange(rawValue: 2)
  static let tolerations = PodChange(rawValue: 4)
  static let gatesEliminated = PodChange(rawValue: 8)

  init(rawValue: UInt8) { self.rawValue = rawValue }

  init(from old: PodInfo, to new: PodInfo) {
    self = []
    if old.labels != new.labels { insert(.labels) }
    if Self.isLess(new.requests, than: old.requests) { insert(.scaledDown) }
    let (before, after) = (old.pod.spec, new.pod.spec)
    if before.tolerations.count != after.tolerations.count { insert(.tolerations) }
    if !before.schedulingGates.isEmpty && after.schedulingGates.isEmpty {
      insert(.gatesEliminated)
    }
  }

  private static func isLess(_ new: ResourceAmounts, than old: ResourceAmounts) -> Bool {
    new.milliCPU < old.milliCPU || new.memory < old.memory
      || new.ephemeralStorage < old.ephemeralStorage
      || old.scalars.contains { new[scalar: $0.name] < $0.amount }
  }

  var interest: PluginSet {
    var plugins: PluginSet = []
    if contains(.labels) {
      plugins.formUnion([PluginSet(.podTopologySpread), PluginSet(.interPodAffinity)])
    }
    if contains(.scaledDown) { plugins.insert(.nodeResourcesFit) }
    if contains(.tolerations) {
      plugins.formUnion([
        PluginSet(.nodeUnschedulable), PluginSet(.taintToleration), PluginSet(.podTopologySpread),
      ])
    }
    if contains(.gatesEliminated) { plugins.insert(.schedulingGates) }
    return plugins
  }
}
