import Basics
import Engine
import KubeAPI
import KubeProxy
import MVCC
import SimulationKernel

/// A workload as the report names it. Its kind need not be one that the cluster knows.
package struct WorkloadName: Sendable, Hashable {
  package let namespace: String
  package let kind: String
  package let name: String

  package var text: String { "\(kind) \(namespace)/\(name)" }
}

/// What a trial needs to know about a pod.
struct Replica: Sendable {
  let pod: Pod
  let host: HostID?
  let isReady: Bool

  var isLeaving: Bool { pod.metadata.deletionTimestamp != nil }

  /// Nil if the pod has finished.
  init?(_ pod: Pod, in world: World) {
    guard pod.status.phase != "Succeeded", pod.status.phase != "Failed" else { return nil }
    self.pod = pod
    host = world.hostNumbers[pod.spec.nodeName]
    isReady = pod.status.conditions.isTrue("Ready")
  }

  /// A pod stays Ready for a while after its machine has died, but serves nothing.
  func isServing(in world: World) -> Bool { isReady && isOnLiveMachine(in: world) }

  func isOnLiveMachine(in world: World) -> Bool { host.map { world.hosts[$0].isPowered } ?? false }
}

/// The cluster before any failure. All trials start from it.
package struct Baseline: Sendable {
  struct Workload: Sendable {
    let name: WorkloadName
    /// Nil if nothing replaces its pods.
    let controller: ObjectReference?
    var replicas: [Replica] = []
    /// How many replicas work.
    var strength: Int = 0
    /// The first Service that balances requests over its pods.
    var service: (key: ObjectKey, address: Frontend)?

    var isDaemonSet: Bool { controller?.kind == .daemonSet }
  }

  let world: World
  private(set) var workloads: [Workload] = []
  /// Positions in `workloads`, by the UID of the pods' direct owner and by pod.
  private(set) var byOwner: LookupTable<UID, Int> = LookupTable()
  private(set) var byPod: LookupTable<ObjectKey, Int> = LookupTable()
  /// What the reader of the report should know about this cluster.
  private(set) var notes: [String] = []

  /// - Parameter world: a cluster that has come to rest.
  package init(_ world: World) {
    self.world = world
    findControllers()
    findPods()
    findServices()
    noteCustomResources()
    if !world.singleFailures.contains(where: { $0.kind == "zone" }) {
      notes.append("All machines are in one zone, so the loss of a zone was not tried.")
    }
  }

  private mutating func findControllers() {
    let kinds: [ResourceKind] = [
      .deployment, .statefulSet, .daemonSet, .replicationController, .replicaSet,
    ]
    for object in kinds.flatMap(world.userObjects) {
      if let parent = object.metadata.controller.flatMap({ byOwner[$0.uid] }) {
        byOwner[object.metadata.uid] = parent
        continue
      }
      byOwner[object.metadata.uid] = workloads.count
      let name = WorkloadName(
        namespace: object.key.namespace, kind: object.kind.kind, name: object.key.name)
      workloads.append(Workload(name: name, controller: object.reference))
    }
  }

  private mutating func findPods() {
    var unmanaged = LookupTable<WorkloadName, Int>()
    for pod in world.userObjects(.pod).compactMap(\.pod)
    where !pod.isMirror && pod.metadata.controller?.kind != "Job" {
      guard let replica = Replica(pod, in: world) else { continue }
      var index = pod.metadata.controller.flatMap { byOwner[$0.uid] }
      if index == nil {
        let name = Self.name(ofUnmanaged: pod)
        if unmanaged[name] == nil {
          unmanaged[name] = workloads.count
          workloads.append(Workload(name: name, controller: nil))
        }
        index = unmanaged[name]
      }
      guard let index else { continue }
      byPod[pod.key] = index
      workloads[index].replicas.append(replica)
      if replica.isServing(in: world), !replica.isLeaving { workloads[index].strength += 1 }
    }
    var short: [String] = []
    for (index, workload) in workloads.enumerated() {
      let desired = workload.controller.flatMap(world.desiredReplicas) ?? workload.replicas.count
      workloads[index].strength = min(workload.strength, desired)
      if workload.strength < desired {
        short.append("\(workload.name.text) (\(workload.strength) of \(desired))")
      }
    }
    guard !short.isEmpty else { return }
    notes.append(
      "Short of replicas before any failure, and judged only by those that work: "
        + short.listed(limit: 8) + ".")
  }

  private mutating func noteCustomResources() {
    let kinds = world.objects(.customResourceDefinition).compactMap { definition -> String? in
      let group = definition.fields[path: "spec.group"]?.stringValue ?? ""
      let plural = definition.fields[path: "spec.names.plural"]?.stringValue ?? ""
      let stored = try? world.store?.range(
        RangeRequest(prefix: Key("/registry/\(group)/\(plural)/"), serializable: true))
      return stored?.kvs.isEmpty == false ? plural : nil
    }
    guard !kinds.isEmpty else { return }
    notes.append(
      "No operator runs here, so any pods that one would create for \(kinds.listed(limit: 5)) are "
        + "missing. An import of the running cluster has them.")
  }

  private static func name(ofUnmanaged pod: Pod) -> WorkloadName {
    let imported = pod.metadata.annotations[Pod.unknownControllerAnnotation]?
      .split(separator: "/", maxSplits: 1).map(String.init)
    let owner = imported ?? pod.metadata.controller.map { [$0.kind, $0.name] } ?? []
    let (kind, name) = owner.count == 2 ? (owner[0], owner[1]) : ("Pod", pod.key.name)
    return WorkloadName(namespace: pod.key.namespace, kind: kind, name: name)
  }

  private mutating func findServices() {
    guard let rules = world.clientRules else { return }
    for service in world.userObjects(.service).compactMap(\.service)
    where service.spec.internalTrafficPolicy != "Local" {
      guard let port = service.spec.ports.first else { continue }
      let address = Frontend(
        ip: service.spec.clusterIP, port: port.port,
        protocolName: port.protocolName.isEmpty ? "TCP" : port.protocolName)
      for backend in rules.backends(of: address) ?? [] {
        guard let index = backend.target.flatMap({ byPod[$0] }), workloads[index].service == nil
        else { continue }
        workloads[index].service = (service.key, address)
      }
    }
  }
}

extension World {
  /// The rules of the last node that is running, which stands for all clients.
  var clientRules: RuleTable? {
    proxyProcesses.last { hosts[processes[$0].host].isPowered }
      .flatMap { proxyRules(on: processes[$0].host) }
  }

  func desiredReplicas(of controller: ObjectReference) -> Int? {
    object(controller.kind, controller.key)?.workload?.desired.map(Int.init)
  }
}

extension [String] {
  /// `a, b and 3 more`.
  func listed(limit: Int) -> String {
    let shown = count > limit + 1 ? prefix(limit) + ["\(count - limit) more"] : self[...]
    guard shown.count > 1, let last = shown.last else { return joined() }
    return shown.dropLast().joined(separator: ", ") + " and " + last
  }
}
