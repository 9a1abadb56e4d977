import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

extension World {
  /// What `kubectl drain` stops on, in its order: it cordons, looks through the pods on the node
  /// and refuses to begin where one of its filters does (`drain/filters.go`), asks for each pod's
  /// eviction, and then waits until all are gone, for ever by default.
  func whyNotDrained(_ name: String) -> WhyNot {
    var chain = RequirementChain("why is node \(name) not drained?")
    let node = object(.node, ObjectKey(name: name))?.node
    guard let node else { return chain.notFound("node") }
    let pods = objects(.pod).compactMap(\.pod).filter { $0.spec.nodeName == name }
    func names(_ pods: [Pod]) -> [String] { pods.map(\.key.text) }
    // DaemonSets' pods stay, with a flag that nobody leaves out; mirror pods do anyway.
    let plan = DrainFilters(ignoresDaemonSets: true).plan(for: pods)
    let wanted = plan.leaving + plan.errors.flatMap(\.pods)
    let staying = wanted.filter { $0.metadata.deletionTimestamp == nil }
    guard node.spec.unschedulable else {
      return chain.blocked(
        "the node is not cordoned, so no drain is in progress", advice: "Run kubectl drain \(name)")
    }
    chain.pass("the node is cordoned")
    let refused = plan.errors.map { error in
      (words: error.words, pods: error.pods.filter { $0.metadata.deletionTimestamp == nil })
    }
    if let error = refused.first(where: { !$0.pods.isEmpty }) {
      return chain.blocked(
        "kubectl cannot delete \(error.words)", names(error.pods),
        advice: "Drain again with that flag, or delete those pods")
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
          ? writes.waiter
          : asked.map { WhyNot.Waiter($0) }
            ?? WhyNot.Waiter(
              nil, "Run kubectl drain \(name) --ignore-daemonsets"))
    }
    let leaving = wanted.filter { $0.metadata.deletionTimestamp != nil }
    chain.require(
      leaving.isEmpty, "the node is drained",
      else: "the drain is waiting for \(Wording.count(leaving.count, "terminating pod"))",
      leaving.prefix(4).map { "\($0.key.text): \(whatHolds($0))" }, cause: stuckCause(of: leaving))
    return chain.answer(lastWaiter(of: leaving))
  }
}
