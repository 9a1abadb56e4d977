import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// The requirement chains of what is being deleted: a pod goes once its kubelet has ended it, a
/// namespace once it is empty, and nothing before its last finalizer is off.
extension World {
  func whyNotGone(_ object: ObjectReference) -> WhyNot {
    var chain = RequirementChain("why is \(object.kind.singular) \(object.key.text) not gone?")
    guard let found = self.object(object.kind, object.key) else {
      chain.require("it is gone", true)
      return chain.answer(nil)
    }
    let isDeleted = found.metadata.deletionTimestamp != nil
    chain.require("somebody deleted it", isDeleted)
    guard isDeleted else { return chain.answer(WhyNot.Waiter(nil, "nobody has deleted it")) }
    if found.kind == .namespace {
      let content = content(of: object.key.name)
      guard content.isEmpty else { return whyNotEmptied(object, content, chain) }
      chain.require("nothing is left in it", true)
    }
    let finalizers = found.metadata.finalizers + (found.namespace?.spec.finalizers ?? [])
    if let first = finalizers.first {
      chain.require("no finalizer is left: \(finalizers.joined(separator: ", "))", false)
      return chain.answer(waiter(for: first, on: object))
    }
    return found.pod.map { whyNotEnded($0, chain) } ?? chain.answer(nil)
  }

  /// What keeps a pod that is being deleted, in a line of another answer.
  func whatHolds(_ pod: Pod) -> String {
    whyNotGone(pod.reference).unmet?.lack ?? "leaves"
  }

  /// Who ends the last of these pods: whoever has no time of its own may never do it.
  func lastWaiter(of pods: [Pod]) -> WhyNot.Waiter? {
    let waiters = pods.compactMap { whyNotGone($0.reference).waiter }
    return waiters.first { $0.earliest == nil }
      ?? waiters.max { ($0.earliest ?? .zero) < ($1.earliest ?? .zero) }
  }

  /// The start that is to come of a process that is missing, and what keeps it away.
  func restart(of process: Process) -> WhyNot.Waiter? {
    next { $0.topic == .start && $0.process == process.id }.map {
      WhyNot.Waiter($0, suppressor: suppressor(of: process))
    }
  }

  // MARK: Finalizers

  /// Of the finalizers that controllers set: which takes it off, and when.
  private static func owner(
    of finalizer: String
  ) -> (controller: String, condition: String)? {
    switch finalizer {
    case "kubernetes": ("namespace-controller", "the namespace is empty")
    case "foregroundDeletion": ("garbage-collector-controller", "what it owns is gone")
    case "orphan": ("garbage-collector-controller", "what it owns is nobody's")
    case "service.kubernetes.io/load-balancer-cleanup":
      ("service-lb-controller", "its load balancer is gone")
    default: nil
    }
  }

  private func waiter(for finalizer: String, on object: ObjectReference) -> WhyNot.Waiter? {
    guard let (controller, condition) = Self.owner(of: finalizer) else {
      return WhyNot.Waiter(nil, "until whoever set finalizer \(finalizer) takes it off")
    }
    let idle = whyNotActing(controller)
    // What a controller needs first is a process that leads.
    guard idle.requirements.first?.isMet ?? false else { return idle.waiter }
    let turn = next { $0.subject == object && $0.words.contains(controller) }
    return WhyNot.Waiter(
      who: controller, evidence: "takes finalizer \(finalizer) off once \(condition)",
      earliest: turn?.due, item: turn, suppressor: nil)
  }

  // MARK: Namespaces

  private func content(of namespace: String) -> [APIObject] {
    ResourceKind.allCases.filter(\.isNamespaced).flatMap { kind in
      objects(kind).filter { $0.metadata.namespace == namespace }
    }
  }

  /// From what is left in a namespace to who keeps it. The controller deletes the pods first, and all
  /// else once they are gone.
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
    chain.require("nothing is left in it: " + Self.counts(content), false, details)
    if !pods.isEmpty, pods.allSatisfy({ $0.metadata.deletionTimestamp != nil }) {
      return chain.answer(lastWaiter(of: pods))
    }
    if pods.isEmpty, let object = held.first, let finalizer = object.metadata.finalizers.first {
      return chain.answer(waiter(for: finalizer, on: object.reference))
    }
    return chain.answer(waiter(for: "kubernetes", on: namespace))
  }

  /// `2 pods, 1 configmap`.
  private static func counts(_ objects: [APIObject]) -> String {
    ResourceKind.allCases.compactMap { kind -> String? in
      let count = objects.count { $0.kind == kind }
      return count == 0 ? nil : "\(count) \(count == 1 ? kind.singular : kind.plural)"
    }.joined(separator: ", ")
  }

  // MARK: Pods

  /// From the kubelet to the containers.
  private func whyNotEnded(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let canSay = "its node's kubelet can say that it ended"
    guard let host = host(named: pod.spec.nodeName), let kubelet = process(.kubelet, on: host.id)
    else {
      chain.require(canSay, false)
      let collector = next { $0.words.hasPrefix("pod-garbage-collector") }
      return chain.answer(
        collector.map { WhyNot.Waiter($0) } ?? WhyNot.Waiter(nil, "it is on no machine"))
    }
    let isHeard = kubelet.isRunning && isOpen(host.id, 0)
    chain.require(canSay, isHeard, [state(of: kubelet)])
    guard isHeard else {
      return chain.answer(
        WhyNot.Waiter(
          nil, "only its kubelet, or who deletes the node or forces the pod, can finish it",
          suppressor: suppressor(of: kubelet)))
    }
    if let runtime = process(.containerRuntime, on: host.id), !runtime.isRunning {
      chain.require("its container runtime answers", false, [state(of: runtime)])
      return chain.answer(
        restart(of: runtime)
          ?? WhyNot.Waiter(
            nil, "without it the kubelet can neither end its containers nor see them end",
            suppressor: suppressor(of: runtime)))
    }
    chain.require(
      "its containers have ended (grace \(pod.metadata.deletionGracePeriodSeconds ?? 30)s)", false)
    let step = next { $0.subject == pod.reference && processes[$0.process].host == host.id }
    return chain.answer(
      step.map { WhyNot.Waiter($0) }
        ?? WhyNot.Waiter(name(of: kubelet.id), "hears of the deletion and stops its containers"))
  }
}
