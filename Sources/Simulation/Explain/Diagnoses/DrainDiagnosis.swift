import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import KubeScheduler
import SimulationKernel

/// Why a drain does not finish.
struct DrainDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// A drain that has asked for a pod's eviction had the flags that the pod needs.
  private func wasAskedToLeave(_ pod: Pod) -> Bool {
    let mostRead = 200
    return world.recordedInputs.reversed().prefix(mostRead).contains {
      guard case .request(let request) = $0.input else { return false }
      return request.subresource == .eviction && request.key == pod.key
    }
  }

  /// How the pod's replacement gets onto a cordoned node; nil if it cannot.
  private func bypassOfCordon(by pod: Pod) -> Obstacle.Eviction? {
    let owner = world.workload(of: pod.boxed)
    guard let spec = world.object(owner.kind, owner.key)?.workload?.template.spec else {
      return nil
    }
    if spec.nodeName == pod.spec.nodeName {
      return .namesNode(workload: owner.key.name, node: spec.nodeName)
    }
    let cordon = Taint(key: "node.kubernetes.io/unschedulable", effect: "NoSchedule")
    let isTolerated = TaintToleration.firstUntolerated(spec.tolerations, [cordon]) == nil
    return isTolerated ? .toleratesCordon(workload: owner.key.name) : nil
  }

  /// Why `kubectl drain` has not finished. It cordons the node, aborts if one of its filters
  /// rejects a pod (`drain/filters.go`), requests each pod's eviction, and then waits until all are
  /// gone, by default without a timeout.
  func whyNotDrained(_ name: String) -> WhyNot {
    var chain = RequirementChain("why is node \(name) not drained?")
    guard let node = world.object(.node, ObjectKey(name: name))?.node else {
      return chain.notFound("node")
    }
    let pods = world.objects(.pod).compactMap(\.pod).filter { $0.spec.nodeName == name }
    func names(_ pods: [Pod]) -> [String] { pods.map(\.key.text) }
    // Assume `--ignore-daemonsets`, which everyone passes. Mirror pods are always skipped.
    let plan = DrainFilters(ignoresDaemonSets: true).plan(for: pods)
    let wanted = plan.leaving + plan.errors.flatMap(\.pods)
    let staying = wanted.filter { $0.metadata.deletionTimestamp == nil }
    func refuses(_ filters: DrainFilters) -> Bool { !filters.plan(for: staying).errors.isEmpty }
    let needsForce = refuses(DrainFilters(ignoresDaemonSets: true, deletesEmptyDirData: true))
    let losesData = refuses(DrainFilters(ignoresDaemonSets: true, isForced: true))
    let flags = (needsForce ? ["--force"] : []) + (losesData ? ["--delete-emptydir-data"] : [])
    let drain = Command.kubectl(["drain", name, "--ignore-daemonsets"] + flags)
    guard node.spec.unschedulable else {
      return chain.blocked(
        .eviction(.notCordoned), advice: "Run \(drain)")
    }
    chain.pass("the node is cordoned")
    let refused = plan.errors.map { error in
      (words: error.words, pods: error.pods.filter { $0.metadata.deletionTimestamp == nil })
    }
    if let error = refused.first(where: { !$0.pods.allSatisfy(wasAskedToLeave) }) {
      return chain.blocked(
        .eviction(.refusedByKubectl(pods: error.words)), names(error.pods),
        advice: "If you can afford to lose them, run \(drain)")
    }
    let budgets: [PodDisruptionBudget] = world.objects(.podDisruptionBudget).map(
      PodDisruptionBudget.init)
    for pod in staying where pod.isSubjectToBudgets {
      let covering: [PodDisruptionBudget] = budgets.filter { $0.covers(pod) }
      guard covering.count <= 1 else {
        return chain.blocked(
          .eviction(.severalBudgets(pod: pod.key.name)),
          covering.map { "budget \($0.key.text) selects it" },
          advice: "Change their selectors so that only one matches the pod, or delete the others")
      }
      if let budget: PodDisruptionBudget = covering.first, budget.objection != nil,
        !budget.exempts(pod)
      {
        return BudgetDiagnosis(world).whyNoDisruption(budget, chain)
      }
    }
    let bypasses = staying.compactMap(bypassOfCordon)
    if let first = bypasses.first, bypasses.count == staying.count {
      return chain.blocked(.eviction(first), names(Array(staying.prefix(4))))
    }
    chain.require(
      staying.isEmpty, "every pod was evicted",
      else: .eviction(.notAsked(staying.count, of: wanted.count)),
      names(Array(staying.prefix(4))))
    guard staying.isEmpty else {
      let writes = CommitDiagnosis(world).whyNotCommitted()
      let asked = world.next { item in
        item.from == world.processes.user && staying.contains { $0.reference == item.subject }
      }
      return chain.answer(
        writes.unmet != nil
          ? writes.waiter : asked.map { WhyNot.Waiter($0) } ?? .user("Run \(drain)"))
    }
    let leaving = wanted.filter { $0.metadata.deletionTimestamp != nil }
    guard !leaving.isEmpty else { return chain.reached("the node is drained") }
    chain.fail(
      .eviction(.terminating(leaving.count)),
      leaving.prefix(4).map { "\($0.key.text): \(DeletionDiagnosis(world).whatHolds($0))" },
      behind: DeletionDiagnosis(world).stuckCause(of: leaving))
    return chain.answer(DeletionDiagnosis(world).lastWaiter(of: leaving))
  }
}
