import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a deleted object still exists. A pod waits for its kubelet to stop it, a namespace waits
/// until it is empty, and every object waits for its finalizers.
struct DeletionDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotGone(_ object: ObjectReference) -> WhyNot {
    var chain = RequirementChain("why is \(object.kind.singular) \(object.key.text) not gone?")
    guard let found = world.object(object.kind, object.key) else {
      return chain.reached("it is gone")
    }
    guard found.metadata.deletionTimestamp != nil else {
      return chain.blocked(
        .deletion(.notRequested), advice: "Delete it with \(object.kubectl("delete"))")
    }
    chain.pass("deletion was requested")
    if found.kind == .namespace {
      let content = content(of: object.key.name)
      guard content.isEmpty else { return whyNotEmptied(object, content, chain) }
      chain.pass("etcd holds nothing in the namespace")
    }
    for wait in ControllerWaits(world).on(object) {
      if let answer = follow(wait, chain) { return answer }
    }
    let finalizers = found.metadata.finalizers + (found.namespace?.spec.finalizers ?? [])
    if let first = finalizers.first {
      let failure = found.json()["status"]?.items("conditions").first {
        $0.string("type").hasSuffix("Failure") && $0.string("status") == "True"
      }
      chain.fail(
        .deletion(.finalizers(finalizers)),
        cause: failure.map { "its controller reports: " + $0.string("message") })
      return chain.answer(waiter(for: first, on: object))
    }
    return found.pod.map { whyNotEnded($0, chain) } ?? chain.answer(nil)
  }

  /// What blocks a pod's deletion, as one line for use in another answer.
  func whatHolds(_ pod: Pod) -> String {
    whyNotGone(pod.reference).unmet?.words ?? "terminating"
  }

  /// What blocks the first of these terminating pods that will not finish by itself.
  func stuckCause(of pods: [Pod]) -> Obstacle? {
    let leaving = pods.lazy.filter { $0.metadata.deletionTimestamp != nil }
    return leaving.map { whyNotGone($0.reference) }.first { $0.waiter?.who == nil }?.rootObstacle
  }

  /// The waiter for the last of these pods to finish. A waiter without a scheduled time counts as
  /// last, because it may never act.
  func lastWaiter(of pods: [Pod]) -> WhyNot.Waiter? {
    let waiters = pods.compactMap { whyNotGone($0.reference).waiter }
    return waiters.first { $0.who == nil } ?? waiters.first { $0.earliest == nil }
      ?? waiters.max { ($0.earliest ?? .zero) < ($1.earliest ?? .zero) }
  }

  /// The scheduled restart of a process that is down, with the fault that affects it.
  func restart(of process: Process) -> WhyNot.Waiter? {
    world.next { $0.topic == .start && $0.process == process.id }.map {
      WhyNot.Waiter($0, suppressor: ProcessDiagnosis(world).suppressor(of: process))
    }
  }

  // MARK: Finalizers

  /// Nil unless the reason is one to keep a finalizer, and still holds.
  private func follow(_ wait: ControllerWait, _ start: RequirementChain) -> WhyNot? {
    var chain = start
    chain.follow(wait)
    switch wait.reason {
    case .volumeBound, .unavailableAPI: return chain.blocked(.waiting(wait))
    case .claimInUse(let key):
      guard let pod = world.object(.pod, key) else { return nil }
      guard pod.metadata.deletionTimestamp == nil else {
        return chain.waiting(.waiting(wait), for: whyNotGone(pod.reference).waiter)
      }
      let delete: Advice = "Delete that pod with \(pod.reference.kubectl("delete"))"
      let advice = pod.metadata.controller == nil ? delete : "Delete that pod or its owner"
      let hasFinished = pod.pod?.isActive == false
      let remark = hasFinished ? ["\(key.name) has finished, but counts until it is deleted"] : []
      return chain.blocked(.waiting(wait), remark, advice: advice)
    case .dependent(let dependent):
      // Objects may own each other, so only a chain that ends in pods is followed.
      let isDownward =
        dependent.kind == .pod || wait.subject.kind == .deployment && dependent.kind == .replicaSet
      guard isDownward,
        world.object(dependent.kind, dependent.key)?.metadata.deletionTimestamp != nil,
        wait.subject.kind != .pod
      else {
        return chain.waiting(.waiting(wait), for: ReconcileDiagnosis(world).nextTurn(of: wait))
      }
      return chain.blocked(wait.long, because: whyNotGone(dependent))
    default: return nil
    }
  }

  private func waiter(for finalizer: String, on object: ObjectReference) -> WhyNot.Waiter? {
    guard
      let (controller, condition) = ControllerDiagnosis(world).controllerHosts.compactMap({
        $0.owner(ofFinalizer: finalizer)
      })
      .first
    else {
      return .user("Remove finalizer \(finalizer); no controller here handles it")
    }
    let idle = ControllerDiagnosis(world).whyNotActing(controller)
    // A controller first needs a leading process to run in.
    guard idle.requirements.first?.isMet ?? false else { return idle.waiter }
    let turn = world.next { $0.subject == object && $0.controller == controller }
    return WhyNot.Waiter(
      controller, "removes finalizer \(finalizer) once \(condition)", earliest: turn?.due,
      item: turn)
  }

  // MARK: Namespaces

  private func content(of namespace: String) -> [APIObject] {
    world.kindsInUse.filter(\.isNamespaced).flatMap { kind in
      world.objects(kind).filter { $0.metadata.namespace == namespace }
    }
  }

  /// Explains what blocks the objects left in a namespace. The controller deletes the pods first,
  /// and everything else once they are gone.
  private func whyNotEmptied(
    _ namespace: ObjectReference, _ content: [APIObject], _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    let pods = content.compactMap(\.pod)
    let held = content.filter { !$0.metadata.finalizers.isEmpty }
    var details = pods.map { "\($0.reference.text): \(whatHolds($0))" }
    if pods.isEmpty {
      details = held.map {
        "\($0.reference.text) has finalizer \($0.metadata.finalizers.joined(separator: ", "))"
      }
    }
    let own = Obstacle.deletion(.namespaceNotEmpty(counts(content)))
    // With no pod left, whatever has a finalizer holds the namespace.
    let finalizers = pods.isEmpty ? held.first?.metadata.finalizers : nil
    chain.fail(
      own, details, behind: stuckCause(of: pods) ?? finalizers.map { .deletion(.finalizers($0)) })
    if !pods.isEmpty, pods.allSatisfy({ $0.metadata.deletionTimestamp != nil }) {
      return chain.answer(lastWaiter(of: pods))
    }
    if pods.isEmpty, let object = held.first, let finalizer = object.metadata.finalizers.first {
      return chain.answer(waiter(for: finalizer, on: object.reference))
    }
    return chain.answer(waiter(for: "kubernetes", on: namespace))
  }

  /// `2 pods, 1 configmap`.
  private func counts(_ objects: [APIObject]) -> String {
    world.kindsInUse.compactMap { kind -> String? in
      let count = objects.count { $0.kind == kind }
      return count == 0 ? nil : "\(count) \(count == 1 ? kind.singular : kind.plural)"
    }.joined(separator: ", ")
  }

  // MARK: Pods

  /// A pod whose Node object is gone is left to the pod garbage collector.
  func whyNotCollected(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    chain.fail(.deletion(.nodeGone))
    return chain.answer(
      WhyNot.Waiter(
        "pod-garbage-collector-controller", "deletes the pod",
        earliest: world.evictionDue(of: pod.key)))
  }

  /// Why the kubelet has not stopped the pod's containers.
  private func whyNotEnded(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    guard let host = world.host(named: pod.spec.nodeName),
      let kubelet = world.process(.kubelet, on: host.id)
    else {
      return whyNotCollected(pod, chain)
    }
    let isHeard = kubelet.isRunning && world.isOpen(host.id, 0)
    guard isHeard else {
      if world.object(.node, ObjectKey(name: host.name)) == nil {
        return whyNotCollected(pod, chain)
      }
      let obstacle = Obstacle.deletion(
        .unconfirmed(
          pod: pod.key.name, node: host.name,
          problem: ProcessDiagnosis(world).problem(with: kubelet),
          isKubelet: host.isPowered && !kubelet.isRunning))
      return chain.waiting(
        obstacle,
        for: .user(obstacle.advice, after: ProcessDiagnosis(world).suppressor(of: kubelet)))
    }
    if let runtime = world.process(.containerRuntime, on: host.id), !runtime.isRunning {
      chain.fail(.deletion(.runtimeDown(problem: ProcessDiagnosis(world).problem(with: runtime))))
      return chain.answer(ProcessDiagnosis(world).recovery(of: runtime))
    }
    let grace: Int = Int(pod.metadata.deletionGracePeriodSeconds ?? 30)
    let preemption = PreemptionHistory(world).preemption { $0 == pod.key }
    let isUntouched = preemption == nil && ClusterFacts(world).real(of: pod) == .running
    chain.fail(
      .deletion(
        isUntouched
          ? .notStopped(node: host.name) : .stopping(graceSeconds: grace, preemption: preemption)))
    let step = world.next {
      $0.subject == pod.reference && world.processes[$0.process].host == host.id
    }
    return chain.answer(
      .next(step, else: world.name(of: kubelet.id), "sees the deletion and stops its containers"))
  }
}
