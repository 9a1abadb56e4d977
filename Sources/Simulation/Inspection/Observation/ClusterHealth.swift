import Basics
import Engine
import Etcd
import KubeAPI

/// Whether the cluster has converged, what is outstanding, and whether its objects can be trusted.
package struct ClusterHealth: Sendable {
  /// What keeps the cluster from its desired state, most important first, in a few words each.
  package private(set) var outstanding: [String] = []
  /// Why nothing can be written, so that objects show their last known state.
  package private(set) var frozenBy: String?
  /// Components whose caches disagree with etcd after a restore.
  package private(set) var staleCaches: [Process.Role] = []
  package private(set) var isConverged: Bool = false

  /// The results of the two expensive checks are kept until their inputs change.
  private var workloads: (version: [Int], faults: [Fault], outstanding: [String])?
  private var cachesCheckedAt: UInt64?

  package init() {}

  /// Reads a later state of the same branch.
  package mutating func update(_ world: World, _ observation: Observation) {
    let isEtcdOnly: Bool = observation.control.isEmpty && observation.nodes.isEmpty
    let hasServer: Bool =
      isEtcdOnly || observation.control.contains { $0.role == .apiServer && $0.isReady }
    let outage: String? = !observation.hasQuorum ? "no quorum" : hasServer ? nil : "no API server"
    // Before the first node registers, there is no state that could be frozen.
    frozenBy = observation.nodes.contains { $0.age != nil } ? outage : nil
    if cachesCheckedAt != world.trace.total {
      cachesCheckedAt = world.trace.total
      staleCaches = world.staleCaches()
    }
    // In a large cluster, heartbeats raise the revision in every frame. Key the cache on the last
    // non-heartbeat write instead, which is recorded just after etcd applies it.
    let isLarge: Bool = observation.pods.count + observation.nodes.count > 600
    let version: [Int] = [
      isLarge ? Int(world.lastWorkAt.microseconds) : Int(observation.revision),
      observation.nodes.count, observation.nodes.readyCount, observation.pods.readyCount,
      observation.nodes.count { $0.isPowered }, world.machineChanges.phases.sortedKeys.count,
    ]
    if workloads?.version != version || workloads?.faults != observation.faults {
      workloads = (version, observation.faults, Self.objects(world, observation))
    }
    let unmet: [String] =
      isEtcdOnly ? [] : Self.leaders(observation) + (workloads?.outstanding ?? [])
    outstanding = outage.map { [$0] } ?? unmet
    if outage == nil, !staleCaches.isEmpty { outstanding.insert("stale caches", at: 0) }
    if outage == nil,
      !observation.members.contains(where: { $0.state == .running && $0.role == .leader })
    {
      outstanding.insert("no etcd leader", at: 0)
    }
    if let alarm = observation.alarms.first { outstanding.append("alarm \(alarm.kind.name)") }
    isConverged = outstanding.isEmpty && world.now - world.lastWorkAt >= Convergence.quietSpan
  }

  private static func leaders(_ observation: Observation) -> [String] {
    let roles: [(Process.Role, String)] = [
      (.controllerManager, "controller"), (.scheduler, "scheduler"),
    ]
    return roles.compactMap { role, name in
      observation.control.contains { $0.role == role && $0.isLeader } ? nil : "no \(name) leader"
    }
  }

  private static func objects(_ world: World, _ observation: Observation) -> [String] {
    var found: [String] = []
    func addNodes(_ state: String, where matches: (Observation.Node) -> Bool) {
      let nodes: [Observation.Node] = observation.nodes.filter(matches)
      guard let first: Observation.Node = nodes.first else { return }
      found.append("\(nodes.count == 1 ? first.name : "\(nodes.count) nodes") \(state)")
    }
    addNodes("off but Ready") { !$0.isPowered && $0.ready == "True" }
    addNodes("not registered") { $0.isPowered && $0.age == nil }
    addNodes("NotReady") { node in
      guard node.age != nil, node.ready != "True" else { return false }
      // A node that is off is outstanding only until the controllers have reacted with a taint.
      return node.isPowered || !node.taints.contains { $0.key.hasPrefix("node.kubernetes.io/") }
    }
    for deployment in world.userObjects(.deployment).compactMap(\.deployment) {
      let name: String = deployment.metadata.name
      let desired: Int32 = deployment.spec.replicas ?? 1
      // While old pods remain, the number of available ones swings around the desired one.
      if deployment.status.replicas > deployment.status.updatedReplicas {
        found.append("\(name) rolling out")
      } else if deployment.status.availableReplicas != desired {
        found.append("\(name) \(deployment.status.availableReplicas)/\(desired) available")
      } else if deployment.status.updatedReplicas != desired
        || deployment.status.observedGeneration < deployment.metadata.generation
      {
        found.append("\(name) rolling out")
      }
    }
    let dns: ObjectKey = ObjectKey(namespace: "kube-system", name: "coredns")
    if let coreDNS: Deployment = world.object(.deployment, dns)?.deployment,
      coreDNS.status.availableReplicas == 0, coreDNS.spec.replicas != 0
    {
      found.append("CoreDNS unavailable")
    }
    found += world.unsettledWorkloads.map { "\($0.workload.key.name) \($0.state)" }
    let history: [String] = world.failedJobPodStatuses
    for entry in observation.pods.userTally.byStatus where entry.status != "Evicted" {
      let count: Int = entry.count - history.count { $0 == entry.status }
      guard count > 0 else { continue }
      switch PodHealth(status: entry.status, isReady: entry.state.isReady) {
      case .starting, .failing: found.append("\(counted(count, "pod")) \(entry.status)")
      default: break
      }
    }
    return found.isEmpty ? world.unmetGoals() : found
  }
}
