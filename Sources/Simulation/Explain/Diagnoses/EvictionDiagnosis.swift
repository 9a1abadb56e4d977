import Basics
import ControllerRuntime
import Controllers
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a lost node is not yet marked not ready or tainted, or its pods are not yet evicted.
package struct EvictionDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  // MARK: The node

  /// The process whose silence will make a node not ready: the kubelet if it is down or
  /// unreachable, or else the container runtime. Nil if neither is silent.
  package func silentProcess(ofNode name: String) -> Process? {
    guard let host = world.host(named: name), let kubelet = world.process(.kubelet, on: host.id)
    else {
      return nil
    }
    // A master's kubelet uses the local API server.
    let isCutOff = world.localServer(of: kubelet.id) == nil && !world.isOpen(host.id, 0)
    if !kubelet.isRunning || isCutOff || overdueHeartbeat(of: host) != nil { return kubelet }
    return world.process(.containerRuntime, on: host.id).flatMap { $0.isRunning ? nil : $0 }
  }

  /// The time since a node's last heartbeat; nil unless the next one is overdue.
  private func overdueHeartbeat(of host: Host) -> Span? {
    // Each lease is renewed every 10 s.
    let lease = world.object(.lease, ObjectKey(namespace: "kube-node-lease", name: host.name))?
      .lease
    if let age = world.silence(of: host.id, lease), age > .seconds(15) { return age }
    // If the node's clock was set back, its renewals are ignored: only a later renewTime counts.
    let node = ObjectReference(.node, ObjectKey(name: host.name))
    guard let grace = world.leadingControllerManager?.config.nodeLifecycle.gracePeriod,
      let verdict = world.next({ $0.topic == .grace && $0.subject == node && !$0.isRoutine })
    else { return nil }
    return world.now + grace - verdict.due
  }

  /// Describes why a node's process is silent: a fault on the process or, if it is running, on its
  /// path to etcd.
  private func complaint(about silent: Process) -> String {
    guard silent.isRunning, let age = overdueHeartbeat(of: world.hosts[silent.host]) else {
      return ProcessDiagnosis(world).state(of: silent)
    }
    let struck = FaultSearch(world).silencers(of: silent, since: world.now - age, until: world.now)
      .first
    return
      "\(world.name(of: silent.id)) is running, but no new heartbeat has arrived for \(age.brief)"
      + (struck.map { ": " + $0.text(in: world) } ?? "")
  }

  /// The kubelet itself reports a missing container runtime. If the kubelet is silent, the node
  /// lifecycle controller marks the node.
  func whyStillReady(_ name: String) -> WhyNot {
    var chain = RequirementChain("why does node \(name) still count as ready?")
    let reference = ObjectReference(.node, ObjectKey(name: name))
    guard let node = world.object(.node, reference.key)?.node else {
      return chain.notFound("node")
    }
    guard node.isReady else {
      return chain.reached("\(name) is already NotReady")
    }
    guard let silent = silentProcess(ofNode: name) else {
      return chain.excused("\(name) is healthy")
    }
    chain.pass(complaint(about: silent))
    let etcd = CommitDiagnosis(world).whyNoEtcdLeader()
    if etcd.unmet != nil {
      return chain.blocked("the node's status cannot be updated", because: etcd)
    }
    if silent.role == .containerRuntime { return whyNotReported(reference, silent, chain) }
    if let answer = WorkloadDiagnosis(world).requireManager(&chain) { return answer }
    let silence: String =
      silent.isRunning
      ? "\(name) is missing heartbeats" : ProcessDiagnosis(world).problem(with: silent)
    if let absence = ControllerDiagnosis(world).absence(of: "node-lifecycle-controller") {
      return chain.blocked(absence)
    }
    chain.fail(.nodeGracePeriod(silence: silence))
    let grace = world.next { $0.topic == .grace && $0.subject == reference }
    return chain.answer(.next(grace, else: "node-lifecycle-controller", "checks the nodes"))
  }

  /// Why the node's status does not yet report a missing container runtime. The kubelet computes
  /// the status every 10 s.
  private func whyNotReported(
    _ node: ObjectReference, _ runtime: Process, _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    // pkg/kubelet/kubelet.go, maxWaitForContainerRuntime
    let timeout = Span.seconds(30)
    chain.fail(
      .eviction(.runtimeNotReported(ProcessDiagnosis(world).failure(of: runtime), timeout: timeout))
    )
    if let start = DeletionDiagnosis(world).restart(of: runtime) { return chain.answer(start) }
    let kubelet = world.process(.kubelet, on: runtime.host)
    let look = world.next { $0.process == kubelet?.id && $0.topic == .status && $0.subject == node }
    // A paused runtime has no exit time, so use the time of the fault.
    let silentSince =
      runtime.state == .paused
      ? ProcessDiagnosis(world).suppressor(of: runtime)?.at : runtime.endedAt
    return chain.answer(
      WhyNot.Waiter(
        world.name(of: kubelet?.id), "posts Ready=False: container runtime is down",
        earliest: silentSince.map { max($0 + timeout, look?.due ?? world.now) }))
  }

  // MARK: Its pods

  func whyNotEvicted(_ key: ObjectKey) -> WhyNot {
    var chain = RequirementChain("why is pod \(key.text) not evicted yet?")
    guard let pod: Pod = world.object(.pod, key)?.pod else { return chain.notFound("pod") }
    guard !pod.spec.nodeName.isEmpty else {
      return chain.excused("the pod has no node to be evicted from")
    }
    chain.pass("the pod is bound to \(pod.spec.nodeName)")
    if pod.metadata.deletionTimestamp != nil {
      chain.pass("the pod is already being deleted")
      return chain.answer(DeletionDiagnosis(world).whyNotGone(pod.reference).waiter)
    }
    if let answer = WorkloadDiagnosis(world).requireManager(&chain) { return answer }
    guard let node: Node = world.object(.node, ObjectKey(name: pod.spec.nodeName))?.node else {
      return DeletionDiagnosis(world).whyNotCollected(pod, chain)
    }
    let readiness = node.readiness == .unreported ? .unknown : node.readiness
    let taints = node.spec.taints.filter { $0.effect == "NoExecute" }
    let isLost = !taints.isEmpty || !readiness.isReady
    chain.require(
      isLost, "the node has Ready=\(readiness)",
      else: .eviction(.stillReady(node: pod.spec.nodeName)))
    guard isLost else { return chain.answer(whyStillReady(pod.spec.nodeName).waiter) }
    return taints.isEmpty ? whyNotTainted(node, chain) : whyStillTolerated(pod, taints, chain)
  }

  /// Why a node that is not ready has no taint yet. The zone's rate limit may delay it.
  private func whyNotTainted(_ node: Node, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let own = NodeZone.name(of: node.metadata.labels)
    let zones = world.zoneStates.filter { zone in
      // A zone that is wholly down has the usual rate, unless all zones are.
      let isSlowed =
        zone.state == .partialDisruption || zone.state == .fullDisruption && zone.isHeldBack
      return isSlowed && zone.name == own
    }
    chain.fail(
      .eviction(.notTainted(isThrottled: !zones.isEmpty)),
      zones.flatMap(disruption))
    if let taint = world.next({ $0.topic == .taint }) {
      return chain.answer(WhyNot.Waiter(taint))
    }
    guard zones.isEmpty,
      let interval = world.leadingControllerManager?.config.nodeLifecycle.evictionInterval
    else {
      return chain.answer(
        .user("Bring more nodes in the zone back, or delete the pod"))
    }
    return chain.answer(
      WhyNot.Waiter(
        "node-lifecycle-controller@\(world.leaders(of: "kube-controller-manager").first ?? "")",
        "taints it next (node-eviction-rate: one every \(interval.brief))"))
  }

  /// Describes how much of a zone is down, and how that affects tainting.
  private func disruption(of zone: ZoneView) -> [String] {
    let figures =
      "zone \"\(zone.name)\" is in state \(zone.state.rawValue): \(zone.notReady) of \(zone.size) "
      + "nodes not ready"
    let limit = world.leadingControllerManager?.config.nodeLifecycle.largeClusterThreshold
    guard zone.state == .partialDisruption, let limit else { return [figures] }
    return [
      figures,
      "at \(ZoneState.disruptedPercent)% or more, tainting stops in zones of up to \(limit) nodes "
        + "and slows down in larger ones",
    ]
  }

  /// Why a pod on a tainted node is not deleted yet.
  private func whyStillTolerated(
    _ pod: Pod, _ taints: [Taint], _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    chain.pass("it is tainted \(taints.map(\.key).joined(separator: ", "))")
    let controller = "taint-eviction-controller"
    let wait = ControllerWaits(world).of(controller, on: pod.reference)
    chain.follow(wait)
    chain.fail(wait.map(Obstacle.waiting) ?? .eviction(.underWay))
    let due = world.next { $0.topic == .toleration && $0.subject == pod.reference && !$0.isRoutine }
    if let due { return chain.answer(WhyNot.Waiter(due)) }
    if case .endlessToleration? = wait?.reason {
      return chain.answer(.user("Bring the node back, or delete the pod"))
    }
    return chain.answer(
      WhyNot.Waiter(
        controller, "deletes it; after 5 failed attempts it waits until the node's taints change"))
  }
}
