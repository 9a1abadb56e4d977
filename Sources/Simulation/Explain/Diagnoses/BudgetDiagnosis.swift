import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a disruption budget allows no eviction, by the reason of its controller.
struct BudgetDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNoDisruption(_ budget: PodDisruptionBudget, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    let problem = Obstacle.deletion(.budget(budget.key.name))
    guard let wait = ControllerWaits(world).on(budget.reference).first else {
      let controller = ControllerDiagnosis(world).whyNotActing("disruption-controller")
      return chain.waiting(
        problem.long, behind: .eviction(.budgetNotCounted), for: controller.waiter)
    }
    chain.follow(wait)
    let pods = world.livePods(in: budget.key.namespace)
    switch wait.reason {
    case .tooFewHealthy: break
    case .selectsNoPod:
      let selector = StringMap(json: budget.spec["selector"]?["matchLabels"] ?? .null)
      return chain.blocked(.waiting(wait), selector.nearestLabels(of: pods))
    default: return chain.blocked(problem.long, behind: .waiting(wait))
    }
    guard
      let unready = pods.first(where: { budget.covers($0) && !$0.isReady }
      )
    else {
      // Any other budget's demand grows with the replicas.
      let needsFixedNumber = budget.spec["minAvailable"]?.integerValue != nil
      let advice: Advice =
        needsFixedNumber ? "Add a replica, or relax the budget" : "Relax the budget"
      return chain.waiting(problem, cause: wait.long, for: .user(advice))
    }
    let pod: WhyNot = PodDiagnosis(world).whyNotRunning(unready.key)
    chain.fail(
      problem, ["\(unready.key.name): \(PodDiagnosis(world).whatIsMissing(to: unready))"],
      cause: wait.long,
      advice: pod.suggestion)
    return chain.answer(pod.waiter)
  }
}
