import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import MVCC
import SimulationKernel

/// What a finding is about: a workload, a Service or the control plane. Its kind need not be one that
/// the cluster knows.
package struct WorkloadName: Sendable, Hashable {
  package let namespace: String
  package let kind: String
  package let name: String

  static let controlPlane: WorkloadName = WorkloadName(
    namespace: "kube-system", kind: "ControlPlane", name: "")
  static let clusterDNS: WorkloadName = WorkloadName(
    namespace: "kube-system", kind: "Deployment", name: "coredns")

  /// Whether it is a Service or a route.
  var takesRequests: Bool { ["Service", "Ingress", "HTTPRoute"].contains(kind) }

  package var text: String {
    self == .controlPlane
      ? "The control plane" : "\(kind) \(namespace.isEmpty ? "" : namespace + "/")\(name)"
  }
}

extension WorkloadName {
  init(_ object: ObjectReference) {
    self.init(namespace: object.key.namespace, kind: object.kind.kind, name: object.key.name)
  }
}

/// What a trial needs to know about a pod.
struct Replica: Sendable {
  let pod: Pod
  let host: HostID?
  let isReady: Bool

  var isLeaving: Bool { pod.metadata.deletionTimestamp != nil }

  /// Nil if the pod has finished.
  init?(_ pod: Pod, in world: World) {
    guard !pod.isFinished else { return nil }
    self.pod = pod
    host = world.hostNumbers[pod.spec.nodeName]
    isReady = pod.isReady
  }

  /// For a workload without a Service, and for majorities and budgets. A pod stays Ready for a while
  /// after its machine has died.
  func isServing(in world: World) -> Bool { isReady && isOnLiveMachine(in: world) }

  func isOnLiveMachine(in world: World) -> Bool { host.map { world.hosts[$0].isPowered } ?? false }
}

/// A workload that did not start, or a Service or a route that fails before any failure.
package struct Unjudged: Sendable, Equatable {
  package let workload: WorkloadName
  package let reason: String
  let accepted: String?

  var problem: String { workload.takesRequests ? "fails before any failure" : "did not start" }
}

/// The cluster before any failure. All trials start from it.
package struct Baseline: Sendable {
  struct Workload: Sendable {
    let name: WorkloadName
    /// Nil if nothing here replaces its pods.
    let controller: ObjectReference?
    let annotations: StringMap
    var replicas: [Replica] = []
    /// How many replicas work.
    var strength: Int = 0
    /// The labels of its pod template.
    var labels: StringMap = StringMap()
    /// The Services and routes in front of it, as positions in `entrances`.
    var entrances: [Int] = []
    /// The Services among them that send requests to it.
    var services: [Int] = []
    /// `isFloor` is false for a budget that only paces or forbids evictions.
    var budget: (name: String, needed: Int, isFloor: Bool)?
    /// An operator keeps one such pod on each node.
    var isPerNode: Bool = false
    /// How many of a StatefulSet's members may be lost, if the user has said so.
    var mayLose: Int?

    var isDaemonSet: Bool { controller?.kind == .daemonSet }
    var isStatefulSet: Bool { controller?.kind == .statefulSet }
    /// Its controller is an operator, which is not simulated.
    var isOperated: Bool { controller == nil && name.kind != "Pod" }
    var isClusterDNS: Bool { controller.map(Baseline.isClusterDNS) == true }

    func isMeant(by service: Service) -> Bool {
      controller != nil && !service.spec.selector.isEmpty
        && service.spec.selector.isSubset(of: labels)
    }

    /// For a StatefulSet of three or more, unless the user has said that it needs none.
    var majority: Int? {
      guard isStatefulSet, strength >= 3 else { return nil }
      let size = Majority(of: strength).size
      return strength - (mayLose ?? 0) < size ? nil : size
    }
  }

  let world: World
  private(set) var workloads: [Workload] = []
  private(set) var entrances: [Entrance] = []
  private(set) var exempt: [Exempt] = []
  /// How many Services have pods that are only taken to answer.
  private(set) var assumedCount: Int = 0
  /// The UIDs of the cluster's own workloads that are not judged, and of their ReplicaSets.
  private var ignored: Set<UID> = []
  /// Positions in `workloads`, by the UID of the pods' direct owner and by pod.
  private(set) var byOwner: LookupTable<UID, Int> = LookupTable()
  private(set) var byPod: LookupTable<ObjectKey, Int> = LookupTable()
  var unjudged: [Unjudged] = []
  private(set) var shortCount: Int = 0
  /// The hosts of Jobs' pods that outrank another pod.
  private(set) var preemptors: [HostID] = []
  /// The budgets that select no pod.
  private(set) var idleBudgets: [ObjectKey] = []
  /// What the reader of the report should know about this cluster.
  private(set) var notes: [String]
  /// Whether the clients of any Service are taken to try another address.
  private(set) var hasPeerServices: Bool = false
  /// The minimums of the autoscalers that the manifests have, but the cluster does not.
  let skippedFloors: [ReplicaFloor]
  let floors: [ReplicaFloor]
  /// Those of the command line, which count instead of an annotation.
  let allowances: [LossAllowance]
  /// The workloads that `atMinimum` has scaled, in words.
  var scaling: String?

  /// - Parameters:
  ///   - world: a cluster that has come to rest.
  ///   - standIns: what was changed in the manifests that the cluster runs.
  package init(_ world: World, standIns: StandIns? = nil, allowances: [LossAllowance] = []) {
    self.init(
      world, notes: standIns?.notes ?? [], skippedFloors: standIns?.skippedFloors ?? [],
      allowances: allowances)
    unjudged += standIns?.skippedWorkloads ?? []
  }

  init(
    _ world: World, notes: [String], skippedFloors: [ReplicaFloor], allowances: [LossAllowance]
  ) {
    var answering = world
    EntranceSurvey.waitForAnswers(in: &answering)
    self.world = answering
    self.notes = notes
    self.skippedFloors = skippedFloors
    self.allowances = allowances
    floors = ReplicaFloor.all(in: answering) + skippedFloors
    findControllers()
    findAllowances()
    findPods()
    findShortfalls()
    findPreemptors()
    findEntrances()
    findBudgets()
    findPerNodePods()
    noteCustomResources()
    let jobs = [ResourceKind.job, .cronJob].flatMap(world.userObjects).filter {
      $0.metadata.controller == nil
    }
    if !jobs.isEmpty {
      self.notes.append(
        "Jobs are not judged: \(jobs.map { WorkloadName($0.reference).text }.listed(limit: 8)).")
    }
    if !idleBudgets.isEmpty {
      self.notes.append(
        "These disruption budgets select no workload: \(idleBudgets.map(\.text).listed(limit: 5)).")
    }
    if !world.singleFailures.contains(where: { $0.kind == "zone" }) {
      self.notes.append("All machines are in one zone, so the loss of a zone was not tried.")
    }
  }

  private static func isClusterDNS(_ object: ObjectReference) -> Bool {
    object.kind == .deployment && object.key.namespace == "kube-system"
      && ["coredns", "kube-dns"].contains(object.key.name)
  }

  /// kube-proxy goes with its node. The masters of a managed cluster are made up, and so is a CoreDNS
  /// that runs on them or that an import does not have.
  private func isIgnored(_ object: APIObject) -> Bool {
    if let owner = object.metadata.controller, ignored.contains(owner.uid) { return true }
    if object.key == ObjectKey(namespace: "kube-system", name: "kube-proxy") {
      return object.kind == .daemonSet
    }
    guard Self.isClusterDNS(object.reference) else { return false }
    let preload = world.spec.preload
    let isMadeUp =
      !preload.isEmpty && !preload.objects.contains { $0.reference == object.reference }
    let pods = world.objects(.pod, in: "kube-system", prefix: object.key.name).compactMap(\.pod)
    let nodes = pods.filter { object.workload?.selector?.matches($0.metadata.labels) == true }
      .map(\.spec.nodeName)
    return isMadeUp || nodes.allSatisfy(world.managedMachines.contains)
  }

  private mutating func findControllers() {
    let kinds: [ResourceKind] = [
      .deployment, .statefulSet, .daemonSet, .replicationController, .replicaSet,
    ]
    for object in kinds.flatMap(world.objects) {
      if isIgnored(object) {
        ignored.insert(object.metadata.uid)
        continue
      }
      if let parent = object.metadata.controller.flatMap({ byOwner[$0.uid] }) {
        byOwner[object.metadata.uid] = parent
        continue
      }
      byOwner[object.metadata.uid] = workloads.count
      workloads.append(
        Workload(
          name: WorkloadName(object.reference), controller: object.reference,
          annotations: object.metadata.annotations,
          labels: object.workload?.template.metadata.labels ?? StringMap()))
    }
  }

  private mutating func findAllowances() {
    for (index, workload) in workloads.enumerated() where workload.isStatefulSet {
      let written = workload.annotations[LossAllowance.annotation]
      let given = allowances.last { $0.statefulSet == workload.controller?.key }
      workloads[index].mayLose = given?.count ?? written.flatMap(LossAllowance.count)
      guard let written, workloads[index].mayLose == nil else { continue }
      notes.append(
        "\(workload.name.text) has \(LossAllowance.annotation): \"\(written)\", which is no number of "
          + "members, and so does not count.")
    }
  }

  private mutating func findPods() {
    var unmanaged = LookupTable<WorkloadName, Int>()
    for pod in world.objects(.pod).filter({ !isIgnored($0) }).compactMap(\.pod)
    where !pod.isMirror && pod.metadata.controller?.kind != "Job" {
      guard let replica = Replica(pod, in: world) else { continue }
      var index = pod.metadata.controller.flatMap { byOwner[$0.uid] }
      if index == nil {
        let name = Self.name(ofUnmanaged: pod)
        if unmanaged[name] == nil {
          unmanaged[name] = workloads.count
          workloads.append(
            Workload(name: name, controller: nil, annotations: pod.metadata.annotations))
        }
        index = unmanaged[name]
      }
      guard let index else { continue }
      byPod[pod.key] = index
      workloads[index].replicas.append(replica)
      if replica.isServing(in: world), !replica.isLeaving { workloads[index].strength += 1 }
    }
  }

  private mutating func findPreemptors() {
    let pods = world.userObjects(.pod).compactMap(\.pod).filter(\.isActive)
    let lowest = pods.map { $0.spec.priority ?? 0 }.min() ?? 0
    preemptors = pods.filter {
      $0.metadata.controller?.kind == "Job" && $0.spec.priority ?? 0 > lowest
    }
    .compactMap { world.hostNumbers[$0.spec.nodeName] }
  }

  private mutating func findShortfalls() {
    var short: [String] = []
    for (index, workload) in workloads.enumerated() {
      let desired = workload.controller.flatMap(world.desiredReplicas) ?? workload.replicas.count
      workloads[index].strength = min(workload.strength, desired)
      guard workload.strength < desired else { continue }
      let unready = workload.replicas.first { !$0.isReady }?.pod
      if workload.strength > 0 {
        let example = unready.map { "; \($0.key.name) is not ready" } ?? ""
        short.append("\(workload.name.text) (\(workload.strength) of \(desired)\(example))")
        continue
      }
      let goal: WhyNotGoal? =
        unready.map { .running($0.key) }
        ?? workload.controller.map { $0.kind == .deployment ? .rolledOut($0.key) : .reconciled($0) }
      let isImported = unready?.spec.readinessGates.contains(Self.importGate) == true
      unjudged.append(
        Unjudged(
          workload: workload.name,
          reason: isImported
            ? "Its pods were not ready in the dump."
            : goal.map { WhyNot($0, in: world).summary } ?? "",
          accepted: workload.annotations.acceptance(of: "start")))
    }
    shortCount = short.count
    guard !short.isEmpty else { return }
    notes.append(
      "Short of replicas before any failure, and judged only by those that work: "
        + short.listed(limit: 8) + ".")
  }

  private static let importGate: String = "orrery/not-ready-in-dump"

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

  private mutating func findEntrances() {
    let survey = EntranceSurvey(of: world, workloads)
    entrances = survey.entrances
    exempt = survey.exempt
    assumedCount = survey.assumedCount
    hasPeerServices = survey.hasPeerServices
    unjudged += survey.unjudged
    if !survey.unreachedLocations.isEmpty {
      notes.append(
        "Not tried, because Orrery has found no request that the proxy passes on: the location "
          + survey.unreachedLocations.listed(limit: 8) + ".")
    }
    for (place, entrance) in entrances.enumerated() {
      for index in entrance.members {
        workloads[index].entrances.append(place)
        let isOwnService = entrance.object.service?.isAlias == false && entrance.location == nil
        guard isOwnService, entrance.isServed(by: index) else { continue }
        workloads[index].services.append(place)
      }
    }
  }

  /// Only a budget that holds at the start, and is about one workload, says what that workload needs.
  private mutating func findBudgets() {
    for budget in world.objects(.podDisruptionBudget).map(PodDisruptionBudget.init) {
      let covered = workloads.indices.filter {
        workloads[$0].replicas.first.map { budget.covers($0.pod) } == true
      }
      if covered.isEmpty { idleBudgets.append(budget.key) }
      guard covered.count == 1, !workloads[covered[0]].isDaemonSet,
        (1...max(workloads[covered[0]].strength, 1)).contains(Int(budget.desiredHealthy))
      else { continue }
      let needed = Int(budget.desiredHealthy)
      let isFloor =
        budget.minAvailable == .integer(budget.desiredHealthy)
        && needed < workloads[covered[0]].strength
      workloads[covered[0]].budget = (budget.key.name, needed, isFloor)
    }
  }

  /// Pods of one kind of owner that are spread one to a node, over all the workers.
  private mutating func findPerNodePods() {
    let workers = world.runningMachines.filter { $0.role == .worker }.map(\.name)
    let operated = workloads.indices.filter { workloads[$0].isOperated }
    for members in Dictionary(grouping: operated, by: { workloads[$0].name.kind }).values {
      let nodes = members.flatMap { workloads[$0].replicas.map(\.pod.spec.nodeName) }
      guard members.count > 1, members.count == nodes.count, Set(nodes).count == nodes.count,
        Set(nodes).isSuperset(of: workers)
      else { continue }
      for index in members { workloads[index].isPerNode = true }
    }
  }
}

extension StringMap {
  /// The reason that an annotation gives for accepting findings of this kind.
  func acceptance(of kind: String) -> String? {
    (self["orrery/accept." + kind] ?? self["orrery/accept"]).flatMap { $0.isEmpty ? nil : $0 }
  }
}

extension [StringMap] {
  func acceptance(of kind: String) -> String? { lazy.compactMap { $0.acceptance(of: kind) }.first }
}

extension World {
  var managedMachines: [String] { spec.masters.filter(\.isManaged).map(\.name) }

  func desiredReplicas(of controller: ObjectReference) -> Int? {
    object(controller.kind, controller.key)?.workload?.desired.map(Int.init)
  }
}
