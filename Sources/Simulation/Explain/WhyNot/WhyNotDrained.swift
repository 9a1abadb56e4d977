import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

extension World {
  /// Why `kubectl drain` has not finished. It cordons the node, aborts if one of its filters
  /// rejects a pod (`drain/filters.go`), requests each pod's eviction, and then waits until all are
  /// gone, by default without a timeout.
  func whyNotDrained(_ name: String) -> WhyNot {
    var chain = RequirementChain("why is node \(name) not drained?")
    guard let node = object(.node, ObjectKey(name: name))?.node else {
      return chain.notFound("node")
    }
    let pods = objects(.pod).compactMap(\.pod).filter { $0.spec.nodeName == name }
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
        "the node is not cordoned, so no drain is in progress", advice: "Run \(drain)")
    }
    chain.pass("the node is cordoned")
    let refused = plan.errors.map { error in
      (words: error.words, pods: error.pods.filter { $0.metadata.deletionTimestamp == nil })
    }
    if let error = refused.first(where: { !$0.pods.isEmpty }) {
      return chain.blocked(
        "kubectl cannot delete \(error.words)", names(error.pods),
        advice: "If you can afford to lose them, run \(drain)")
    }
    let budgets: [PodDisruptionBudget] = objects(.podDisruptionBudget).map(PodDisruptionBudget.init)
    for pod in staying where pod.isSubjectToBudgets {
      let covering: [PodDisruptionBudget] = budgets.filter { $0.covers(pod) }
      guard covering.count <= 1 else {
        return chain.blocked(
          "pod \(pod.key.name) has more than one disruption budget", covering.map(\.key.text),
          advice: "Delete all but one of them")
      }
      if let budget: PodDisruptionBudget = covering.first, budget.objection != nil,
        !budget.exempts(pod)
      {
        return whyNoDisruption(budget, chain)
      }
    }
    chain.require(
      staying.isEmpty, "every pod was evicted",
      else: "\(staying.count) of \(wanted.count) pods have not been evicted",
      names(Array(staying.prefix(4))))
    guard staying.isEmpty else {
      let writes = whyNotCommitted()
      let asked = next { item in
        item.from == processes.user && staying.contains { $0.reference == item.subject }
      }
      return chain.answer(
        writes.unmet != nil
          ? writes.waiter : asked.map { WhyNot.Waiter($0) } ?? .user("Run \(drain)"))
    }
    let leaving = wanted.filter { $0.metadata.deletionTimestamp != nil }
    guard !leaving.isEmpty else { return chain.reached("the node is drained") }
    chain.fail(
      "the drain is waiting for \(Wording.count(leaving.count, "terminating pod"))",
      leaving.prefix(4).map { "\($0.key.text): \(whatHolds($0))" }, behind: stuckCause(of: leaving))
    return chain.answer(lastWaiter(of: leaving))
  }

  func whyNoDisruption(_ budget: PodDisruptionBudget, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    let problem = Obstacle.deletion(.budget(budget.key.name))
    let reason: String = "it " + (budget.objection ?? "")
    guard budget.observedGeneration >= budget.metadata.generation || !budget.conditions.isEmpty
    else {
      chain.fail(problem, cause: "its pods have not been counted yet")
      return chain.answer(whyNotActing("disruption-controller").waiter)
    }
    let pods = livePods(in: budget.key.namespace)
    guard pods.contains(where: budget.covers) else {
      let selector = StringMap(json: budget.spec["selector"]?["matchLabels"] ?? .null)
      return chain.blocked(
        "its selector matches no pod, so it protects nothing", selector.nearestLabels(of: pods))
    }
    guard
      let unready = pods.first(where: { budget.covers($0) && !$0.status.conditions.isTrue("Ready") }
      )
    else {
      return chain.waiting(problem, cause: reason, for: .user("Add a replica, or relax the budget"))
    }
    let pod: WhyNot = whyNotRunning(unready.key)
    chain.fail(
      problem, ["\(unready.key.name): \(whatIsMissing(to: unready))"], cause: reason,
      advice: pod.suggestion)
    return chain.answer(pod.waiter)
  }
}
