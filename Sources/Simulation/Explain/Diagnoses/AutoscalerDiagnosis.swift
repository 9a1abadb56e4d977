import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Follows an autoscaler's reason.
struct AutoscalerDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// Why a HorizontalPodAutoscaler leaves its target at the size that it has.
  func whyNotAutoscaled(_ key: ObjectKey) -> WhyNot {
    var chain: RequirementChain = RequirementChain("why does autoscaler \(key.text) not scale?")
    guard
      let autoscaler: HorizontalPodAutoscaler = world.object(.horizontalPodAutoscaler, key)?.view()
    else { return chain.notFound("autoscaler") }
    if let absence = ControllerDiagnosis(world).absence(of: "horizontal-pod-autoscaler") {
      return chain.blocked(absence)
    }
    let election: WhyNot = CommitDiagnosis(world).whyNoLeader("kube-controller-manager")
    guard chain.require(election, "its controller runs", else: "its controller is not running")
    else { return chain.answer(election.waiter) }
    func waiter(_ topic: Deadline.Topic) -> WhyNot.Waiter? {
      world.next { $0.topic == topic && $0.subject == autoscaler.reference }.map {
        WhyNot.Waiter($0)
      }
    }
    let pods: String =
      "\(counted(Int(autoscaler.desiredReplicas), "pod")) (\(autoscaler.metricsSummary))"
    let size: String = "\(autoscaler.targetName) stays at \(pods)"
    let wait = ControllerWaits(world).on(autoscaler.reference).first
    chain.follow(wait)
    guard let wait else {
      let isRead = !autoscaler.lacksMetrics
      let fact =
        "\(autoscaler.targetName) has the size that its metrics call for (\(autoscaler.metricsSummary))"
      chain.require(isRead, fact, else: .controller(.noMetricsYet))
      return chain.answer(waiter(.poll))
    }
    switch wait.reason {
    case .stabilizing:
      return chain.waiting(size, behind: .waiting(wait), for: waiter(.grace) ?? waiter(.poll))
    case .scalingLimited("TooFewReplicas", _): return chain.excused("\(size), which is its minimum")
    case .scalingLimited("ScaleUpLimit", _), .scalingLimited("ScaleDownLimit", _):
      chain.fail("\(autoscaler.targetName) is limited to \(pods) for now", behind: .waiting(wait))
    case .scalingLimited(let reason, _):
      let isIdle = !world.loads.contains { $0.target.key.namespace == key.namespace }
      let advice: Advice =
        "The pods use that much without any load, so raise their request or the target"
      let isOverWhileIdle = reason == "TooManyReplicas" && isIdle
      chain.fail(
        size + (isOverWhileIdle ? ", above the target without any load," : ""),
        behind: .waiting(wait), advice: isOverWhileIdle ? advice : nil)
    case .cannotScale("FailedGetPodsMetric", _), .cannotScale("FailedGetObjectMetric", _),
      .cannotScale("FailedGetExternalMetric", _):
      chain.fail(.waiting(wait), advice: "Scale on cpu or memory; no other metrics are simulated")
    default: chain.fail(.waiting(wait), strangers(to: autoscaler))
    }
    return chain.answer(waiter(.poll))
  }

  /// An autoscaler counts every pod that its target's selector matches, whoever owns it.
  private func strangers(to autoscaler: HorizontalPodAutoscaler) -> [String] {
    guard let target = autoscaler.target(in: world.registry),
      let selector = world.object(target.kind, target.key)?.workload?.selector
    else { return [] }
    let owners = world.objects(.pod, in: target.key.namespace)
      .filter { selector.matches($0.metadata.labels) }.map(world.workload(of:))
    return owners.unique.filter { $0 != target }.map {
      "the selector \(selector.text) of \(target.key.name) also matches the pods of \($0.kind.kind) \($0.key.name), so they count too"
    }
  }
}
