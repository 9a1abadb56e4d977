import Basics
import Controllers
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// The requirement chains of a node that is lost: until it is marked as not ready, then tainted, and
/// until its pods are evicted.
extension World {
  // MARK: The node

  /// The process whose silence will make a node not ready: its kubelet, whatever keeps it from being
  /// heard, or else the container runtime of a kubelet that is heard. Nil where neither is silent.
  public func silentProcess(ofNode name: String) -> Process? {
    guard let host = host(named: name), let kubelet = process(.kubelet, on: host.id) else {
      return nil
    }
    // A master's kubelet asks the API server beside it.
    let isCutOff = localServer(of: kubelet.id) == nil && !isOpen(host.id, 0)
    if !kubelet.isRunning || isCutOff || overdueHeartbeat(of: host) != nil { return kubelet }
    return process(.containerRuntime, on: host.id).flatMap { $0.isRunning ? nil : $0 }
  }

  /// For how long no heartbeat has come from a machine's node; nil where the next is not overdue.
  private func overdueHeartbeat(of host: Host) -> Span? {
    // Each lease is renewed every 10 s.
    let lease = object(.lease, ObjectKey(namespace: "kube-node-lease", name: host.name))?.lease
    if let age = silence(of: host.id, lease), age > .seconds(15) { return age }
    // Where the node's clock was set back, leases come and don't count: only a later renewTime does.
    let node = ObjectReference(.node, ObjectKey(name: host.name))
    guard let grace = leadingControllerManager?.config.nodeLifecycle.gracePeriod,
      let verdict = next({ $0.topic == .grace && $0.subject == node && !$0.isRoutine })
    else { return nil }
    return now + grace - verdict.due
  }

  /// What is wrong with the silent process of a node: what struck it, or, where it runs, what lies
  /// between it and etcd.
  private func complaint(about silent: Process) -> String {
    guard silent.isRunning, let age = overdueHeartbeat(of: hosts[silent.host]) else {
      return state(of: silent)
    }
    let struck = silencers(of: silent, since: now - age, until: now).first
    return "\(name(of: silent.id)) runs, and no newer heartbeat has come for \(age.brief)"
      + (struck.map { ": " + $0.text(in: self) } ?? "")
  }

  /// That its container runtime is gone a kubelet says itself; one that is silent is marked by the
  /// node lifecycle controller.
  func whyStillReady(_ name: String) -> WhyNot {
    var chain = RequirementChain("why does node \(name) still count as ready?")
    let reference = ObjectReference(.node, ObjectKey(name: name))
    guard let node = object(.node, reference.key)?.node else {
      chain.require("there is such a node", false)
      return chain.answer(WhyNot.Waiter(nil, "no kubelet has registered it"))
    }
    guard node.status.conditions.isTrue("Ready") else {
      chain.require("it does not any more", true)
      return chain.answer(nil)
    }
    guard let silent = silentProcess(ofNode: name) else {
      chain.require("something is wrong with it", false)
      return chain.answer(
        WhyNot.Waiter(nil, "\(name) is well: nothing marks it, and nothing evicts its pods"))
    }
    chain.require("something is wrong with it: \(complaint(about: silent))", true)
    let etcd = whyNoEtcdLeader()
    guard etcd.unmet == nil else {
      chain.require("somebody can write that it is not ready", etcd)
      return chain.answer(etcd.waiter)
    }
    if silent.role == .containerRuntime { return whyNotReported(reference, silent, chain) }
    let election = whyNoLeader("kube-controller-manager")
    guard chain.require("a controller manager leads", election) else {
      return chain.answer(election.waiter)
    }
    chain.require("no heartbeat came for the grace it has", false)
    let grace = next { $0.topic == .grace && $0.subject == reference }
    return chain.answer(
      grace.map { WhyNot.Waiter($0) }
        ?? WhyNot.Waiter("node-lifecycle-controller", "has yet to look at the nodes"))
  }

  /// From a container runtime that is gone to the node's status, which the kubelet computes each 10 s.
  private func whyNotReported(
    _ node: ObjectReference, _ runtime: Process, _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    // pkg/kubelet/kubelet.go, maxWaitForContainerRuntime
    let patience = Span.seconds(30)
    chain.require("its kubelet has missed the container runtime for \(patience.brief)", false)
    if let start = restart(of: runtime) { return chain.answer(start) }
    let kubelet = process(.kubelet, on: runtime.host)
    let look = next { $0.process == kubelet?.id && $0.topic == .status && $0.subject == node }
    // One that is paused has not ended.
    let silentSince = runtime.state == .paused ? suppressor(of: runtime)?.at : runtime.endedAt
    return chain.answer(
      WhyNot.Waiter(
        name(of: kubelet?.id), "posts Ready=False: container runtime is down",
        earliest: silentSince.map { max($0 + patience, look?.due ?? now) }))
  }

  // MARK: Its pods

  func whyNotEvicted(_ key: ObjectKey) -> WhyNot {
    var chain = RequirementChain("why is pod \(key.text) not evicted yet?")
    guard let pod = object(.pod, key)?.pod, !pod.spec.nodeName.isEmpty,
      let node = object(.node, ObjectKey(name: pod.spec.nodeName))?.node
    else {
      chain.require("it is bound to a node", false)
      return chain.answer(WhyNot.Waiter(nil, "it is on no node"))
    }
    chain.require("it is bound to a node: \(pod.spec.nodeName)", true)
    if pod.metadata.deletionTimestamp != nil {
      chain.require("its deletion is under way", true)
      return chain.answer(whyNotGone(pod.reference).waiter)
    }
    let election = whyNoLeader("kube-controller-manager")
    guard chain.require("a controller manager leads", election) else {
      return chain.answer(election.waiter)
    }
    let ready = node.status.conditions["Ready"]?.status ?? "Unknown"
    let taints = node.spec.taints.filter { $0.effect == "NoExecute" }
    let isLost = !taints.isEmpty || ready != "True"
    chain.require("its node is known to be not ready: Ready=\(ready)", isLost)
    guard isLost else { return chain.answer(whyStillReady(pod.spec.nodeName).waiter) }
    return taints.isEmpty ? whyNotTainted(node, chain) : whyStillTolerated(pod, taints, chain)
  }

  /// From a node that is marked to its taint, which the rate of its zone may hold back.
  private func whyNotTainted(_ node: Node, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let own = NodeZone.name(of: node.metadata.labels)
    let zones = zoneStates.filter { zone in
      zone.state != .normal && zone.state != .initial && zone.name == own
    }
    chain.require(
      "its node has a NoExecute taint", false,
      zones.flatMap(disruption))
    if let taint = next({ $0.topic == .taint || $0.words.contains("NoExecute") }) {
      return chain.answer(WhyNot.Waiter(taint))
    }
    guard zones.isEmpty,
      let interval = leadingControllerManager?.config.nodeLifecycle.evictionInterval
    else { return chain.answer(WhyNot.Waiter(nil, "its zone's rate lets no node be tainted")) }
    return chain.answer(
      WhyNot.Waiter(
        "node-lifecycle-controller@\(leaders(of: "kube-controller-manager").first ?? "")",
        "has noticed, and taints it next (node-eviction-rate: one each \(interval.brief))"))
  }

  /// How much of a zone is lost, and what follows from that for its taints.
  private func disruption(of zone: ZoneView) -> [String] {
    let figures =
      "zone \"\(zone.name)\" is in state \(zone.state.rawValue): \(zone.notReady) of \(zone.size) "
      + "nodes not ready"
    let limit = leadingControllerManager?.config.nodeLifecycle.largeClusterThreshold
    guard zone.state == .partialDisruption, let limit else { return [figures] }
    return [
      figures,
      "from \(ZoneState.disruptedPercent) % on none is tainted in a zone of at most \(limit) nodes, "
        + "and few in a larger one",
    ]
  }

  /// From the taints to the deletion that is planned.
  private func whyStillTolerated(
    _ pod: Pod, _ taints: [Taint], _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    chain.require(
      "its node has a NoExecute taint: \(taints.map(\.key).joined(separator: ", "))", true)
    let seconds = pod.spec.tolerations.filter { toleration in
      taints.contains { toleration.tolerates($0) }
    }.compactMap(\.tolerationSeconds).min()
    let isTolerated = taints.allSatisfy { taint in
      pod.spec.tolerations.contains { $0.tolerates(taint) }
    }
    let patience =
      seconds.map { " (tolerationSeconds \($0))" }
      ?? (isTolerated ? " (it tolerates for ever)" : ": it has none")
    chain.require("its toleration has run out" + patience, false)
    let due = next { $0.topic == .toleration && $0.subject == pod.reference && !$0.isRoutine }
    if let due { return chain.answer(WhyNot.Waiter(due)) }
    return chain.answer(
      seconds == nil && isTolerated
        ? WhyNot.Waiter(nil, "it tolerates the taint for ever")
        : WhyNot.Waiter(
          "taint-eviction-controller",
          "deletes it; after 5 tries in vain it waits until the node's taints change"))
  }
}
