import KubeAPI

/// The per-node numbers that filters and scores read for every pod (`NodeInfo`), updated
/// incrementally. A row holds no references, so all rows form one flat array.
struct NodeRow: Sendable, Equatable {
  var allocatableMilliCPU: Int64 = 0
  var allocatableMemory: Int64 = 0
  var allocatableEphemeralStorage: Int64 = 0
  var allowedPods: Int64 = 0
  var requestedMilliCPU: Int64 = 0
  var requestedMemory: Int64 = 0
  var requestedEphemeralStorage: Int64 = 0
  var podCount: Int64 = 0
  /// Includes the default requests of containers that specify none (`NonZeroRequested`).
  var nonZeroMilliCPU: Int64 = 0
  var nonZeroMemory: Int64 = 0
  /// The node's set of taints, as an index into `TaintTable`.
  var taints: Int32 = 0
  /// The node's cached NodeResourcesBalancedAllocation balance; −1 until it is computed.
  var balance: Int32 = -1
  var isUnschedulable = false
  /// False for a ghost node: pods are bound to it, but there is no Node object.
  var exists = false
}

/// The remaining data of a node, read only for pods that need it.
struct NodeDetail: Sendable {
  var name: String
  var images: [ContainerImage] = []
  /// `status.declaredFeatures`.
  var declaredFeatures: JSONValue?
  var labels = StringMap()
  var allocatable: [ResourceAmounts.Scalar] = []
  var requested = ResourceAmounts()
  var ports: [HostPort] = []
  var pods: [PodInfo] = []
  /// The node's zone key in `NodeTree`; nil for a ghost node.
  var zone: String?

  func allocatable(_ name: String) -> Int64 {
    for scalar in allocatable where scalar.name == name { return scalar.amount }
    return 0
  }
}

/// The distinct sets of taints on nodes, numbered; 0 is the empty set. There are few sets, so
/// tolerations are checked once per set instead of once per node.
struct TaintTable: Sendable {
  private(set) var sets: [[Taint]] = [[]]

  /// The number of this set. Taint timestamps are ignored.
  mutating func handle(of taints: [Taint]) -> Int32 {
    if taints.isEmpty { return 0 }
    let plain = taints.map { Taint(key: $0.key, value: $0.value, effect: $0.effect) }
    if let at = sets.firstIndex(of: plain) { return Int32(at) }
    sets.append(plain)
    return Int32(sets.count - 1)
  }
}
