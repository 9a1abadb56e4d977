import Basics
import KubeAPI
import Testing

@testable import KubeScheduler

/// Node search in large clusters, and random tie-breaking.
@Suite struct SchedulingAlgorithmTests {
  private func cache(_ count: Int) -> SchedulerCache {
    var cache = SchedulerCache()
    for number in 1...count { cache.setNode(makeNode("worker-\(number)")) }
    cache.refresh()
    return cache
  }

  private func info(priority: Int32 = 0, milliCPU: Int64 = 100, uid: UInt64 = 1) -> PodInfo {
    var pod = makePod("web-\(uid)", milliCPU: milliCPU, priority: priority)
    pod.metadata.uid = UID(high: 4, low: uid)
    return PodInfo(pod)
  }

  private func run(
    _ algorithm: inout SchedulingAlgorithm, _ info: PodInfo, _ cache: inout SchedulerCache,
    _ nominator: Nominator = Nominator(), seed: UInt64 = 1
  ) -> String? {
    var prng = PRNG(seed: seed)
    var state = CycleState(info, &cache)
    let outcome = algorithm.run(&state, &cache, nominator, prng: &prng)
    guard case .fits(let slot, _) = outcome else { return nil }
    return cache.details[Int(slot)].name
  }

  @Test func searchGoesOnWhereItEnded() {
    var cache = cache(250)
    var algorithm = SchedulingAlgorithm()
    _ = run(&algorithm, info(), &cache)
    #expect(algorithm.table.feasible.count == 120)
    #expect(algorithm.nextStart == 120)
    #expect(algorithm.table.feasible.first == 0)
    _ = run(&algorithm, info(uid: 2), &cache)
    #expect(algorithm.table.feasible.first == 120)
    #expect(algorithm.nextStart == 240)
    _ = run(&algorithm, info(uid: 3), &cache)
    #expect(algorithm.nextStart == (240 + 120) % 250)
  }

  @Test func equalsHaveEqualChances() {
    var cache = cache(4)
    var algorithm = SchedulingAlgorithm()
    var draws = [0, 0, 0, 0]
    for seed in 0..<400 as Range<UInt64> {
      guard let name = run(&algorithm, info(), &cache, seed: seed), let number = Int(name.suffix(1))
      else { continue }
      draws[number - 1] += 1
    }
    #expect(draws.reduce(0, +) == 400)
    #expect(draws.allSatisfy { $0 > 60 && $0 < 140 })
  }

  @Test func roomIsKeptForTheNominated() {
    var cache = cache(1)
    var algorithm = SchedulingAlgorithm()
    var nominator = Nominator()
    nominator.add(info(priority: 10, milliCPU: 3500, uid: 9), node: "worker-1")
    #expect(run(&algorithm, info(priority: 5, milliCPU: 1000), &cache, nominator) == nil)
    #expect(run(&algorithm, info(priority: 20, milliCPU: 1000), &cache, nominator) == "worker-1")
    // The scheduling attempts leave the cache unchanged.
    #expect(cache.rows[0].requestedMilliCPU == 0)
    #expect(cache.rows[0].podCount == 0)
  }

  private func preempt(_ pod: Pod, _ cache: inout SchedulerCache) -> DefaultPreemption.Result {
    var algorithm = SchedulingAlgorithm()
    var prng = PRNG(seed: 1)
    var state = CycleState(PodInfo(pod), &cache)
    _ = algorithm.run(&state, &cache, Nominator(), prng: &prng)
    return DefaultPreemption(budgets: [], now: .powerOn).run(
      &state, algorithm, &cache, Nominator(), prng: &prng)
  }

  @Test func victimsOnALostNodeAreNotWaitedFor() {
    var cache = cache(2)
    for number: UInt64 in 1...2 {
      var low = makePod("low-\(number)", milliCPU: 3500)
      low.metadata.uid = UID(high: 4, low: number)
      low.spec.nodeName = "worker-\(number)"
      if number == 1 {
        low.metadata.deletionTimestamp = Timestamp.powerOn
        low.status.conditions = [
          Condition(type: "DisruptionTarget", status: "True", reason: "PreemptionByScheduler")
        ]
      }
      cache.addPod(PodInfo(low))
    }
    var high = makePod("high", milliCPU: 3500, priority: 10)
    high.metadata.uid = UID(high: 4, low: 3)
    high.status.nominatedNodeName = "worker-1"
    #expect(
      preempt(high, &cache).ineligible
        == "not eligible due to a terminating pod on the nominated node.")
    cache.removeNode("worker-1")
    cache.refresh()
    let result = preempt(high, &cache)
    #expect(result.ineligible == nil)
    #expect(result.best.map { cache.details[Int($0.slot)].name } == ["worker-2"])
  }

  @Test func assumedPodsCountAndCanBeForgotten() throws {
    var cache = cache(1)
    let pod = info(milliCPU: 1500)
    cache.assume(pod, on: "worker-1")
    #expect(cache.rows[0].requestedMilliCPU == 1500)
    #expect(cache.isAssumed(pod.uid))
    try cache.checkInvariants()
    let (first, second) = (cache.forget(pod.uid), cache.forget(pod.uid))
    #expect(first && !second)
    #expect(cache.rows[0].requestedMilliCPU == 0)
    try cache.checkInvariants()
  }

  @Test func podsOutliveTheirNode() throws {
    var cache = cache(2)
    var pod = makePod("web", milliCPU: 500)
    pod.metadata.uid = UID(high: 4, low: 7)
    pod.spec.nodeName = "worker-1"
    cache.addPod(PodInfo(pod))
    cache.removeNode("worker-1")
    cache.refresh()
    #expect(cache.nodeCount == 1)
    #expect(cache.podCount == 1)
    try cache.checkInvariants()
    cache.setNode(makeNode("worker-1"))
    cache.refresh()
    #expect(cache.rows[cache.slot(of: "worker-1") ?? 0].requestedMilliCPU == 500)
    cache.removeNode("worker-1")
    cache.removePod(pod.metadata.uid)
    #expect(cache.slot(of: "worker-1") == nil)
    try cache.checkInvariants()
  }
}
