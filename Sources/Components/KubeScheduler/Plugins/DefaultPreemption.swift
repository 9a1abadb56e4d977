import Basics
import KubeAPI

/// Finds the least disruptive set of lower-priority pods whose removal lets a pod fit
/// (`defaultpreemption`, `framework/preemption`).
struct DefaultPreemption {
  /// A node and its victims, most important first.
  struct Candidate {
    var slot: Int32
    var victims: [PodInfo]
    var violations: Int
  }

  struct Result {
    /// Why the pod may not preempt; nil if it may.
    var ineligible: String?
    var candidates: [Candidate] = []
    /// The best candidates; more than one if they tie on every rule.
    var best: [Candidate] = []
    /// The text that PostFilter appends to the failure message; empty if there is a candidate.
    var message = ""
  }

  /// 10 % of the nodes and at least 100 are tried (`DefaultPreemptionArgs`).
  static let minCandidateNodesPercentage = 10
  static let minCandidateNodesAbsolute = 100

  let budgets: [DisruptionBudget]
  let now: Timestamp

  /// Runs preemption for a pod that fits no node, using the filter verdicts in the algorithm's
  /// table.
  func run(
    _ state: inout CycleState, _ algorithm: SchedulingAlgorithm, _ cache: inout SchedulerCache,
    _ nominator: Nominator, prng: inout PRNG
  ) -> Result {
    var result = Result()
    if let reason = ineligibility(state.info, algorithm.table, cache) {
      result.ineligible = reason
      result.message = Self.notice + reason
      return result
    }
    var error = FitError(nodeCount: cache.nodeCount)
    let potential = cache.tree.order.filter { algorithm.table.verdicts[Int($0)].isResolvable }
    // If no pod has a lower priority, no node has victims, so skip the search.
    guard let lowest = cache.lowestPriority, lowest < state.info.priority else {
      if !potential.isEmpty { error.add(Self.noVictims, potential.count) }
      result.message = Self.refusal(error, tried: potential.count, cache)
      return result
    }
    let offset = potential.isEmpty ? 0 : prng.index(below: potential.count)
    let wanted = min(
      potential.count,
      max(
        potential.count * Self.minCandidateNodesPercentage / 100, Self.minCandidateNodesAbsolute))
    var tried = 0
    var hasNonViolating = false
    for index in potential.indices {
      let slot = potential[(offset + index) % potential.count]
      tried += 1
      switch select(on: Int(slot), &state, algorithm, &cache, nominator) {
      case .success(let candidate):
        result.candidates.append(candidate)
        if candidate.violations == 0 { hasNonViolating = true }
      case .noVictims: error.add(Self.noVictims, 1)
      case .refused(let verdict):
        for text in state.texts(verdict) { error.add(text, 1) }
      }
      if hasNonViolating && result.candidates.count >= wanted { break }
    }
    if result.candidates.isEmpty {
      result.message = Self.refusal(error, tried: tried, cache)
    } else {
      result.best = Self.pick(result.candidates, now: now)
    }
    return result
  }

  /// The PostFilter of DynamicResources runs first and adds its own failure message.
  private static let notice = "no new claims to deallocate, preemption: "
  private static let noVictims = "No preemption victims found for incoming pod"

  /// The message for when preemption cannot help. `error` holds the reasons from the nodes that
  /// were tried.
  private static func refusal(_ error: FitError, tried: Int, _ cache: SchedulerCache) -> String {
    var error = error
    let others = cache.nodeCount - tried
    if others > 0 { error.add("Preemption is not helpful for scheduling", others) }
    return notice + error.message()
  }

  private func ineligibility(
    _ info: PodInfo, _ table: CycleTable, _ cache: SchedulerCache
  ) -> String? {
    if info.pod.spec.preemptionPolicy == "Never" {
      return "not eligible due to preemptionPolicy=Never."
    }
    // Victims on a deleted node may never terminate, so do not wait for them.
    let nominated = info.nominatedNodeName
    guard !nominated.isEmpty, let slot = cache.slot(of: nominated), cache.rows[slot].exists else {
      return nil
    }
    let verdict = table.verdicts[slot]
    if verdict.isRefusal && !verdict.isResolvable { return nil }
    for other in cache.details[slot].pods
    where other.priority < info.priority && Self.isTerminatingByPreemption(other) {
      return "not eligible due to a terminating pod on the nominated node."
    }
    return nil
  }

  private static func isTerminatingByPreemption(_ info: PodInfo) -> Bool {
    guard info.isTerminating, let condition = info.pod.status.conditions["DisruptionTarget"] else {
      return false
    }
    return condition.status == "True" && condition.reason == "PreemptionByScheduler"
  }

  private enum Selection {
    case success(Candidate)
    case noVictims
    case refused(Verdict)
  }

  /// `SelectVictimsOnNode`: removes all lower-priority pods, then adds back as many as fit. Pods
  /// protected by a budget are added back first, and each group in order of importance.
  private func select(
    on slot: Int, _ state: inout CycleState, _ algorithm: SchedulingAlgorithm,
    _ cache: inout SchedulerCache, _ nominator: Nominator
  ) -> Selection {
    let priority = state.info.priority
    var potential = cache.details[slot].pods.filter { $0.priority < priority }
    if potential.isEmpty { return .noVictims }
    for pod in potential { state.count(pod, on: slot, sign: -1, &cache) }
    let alone = algorithm.filter(slot, &state, &cache, nominator)
    guard alone.isFeasible else {
      for pod in potential { state.count(pod, on: slot, sign: 1, &cache) }
      return .refused(alone)
    }
    potential.sort { $0.isMoreImportant(than: $1, at: now) }
    let (violating, others) = split(potential)
    var victims: [PodInfo] = []
    var violations = 0
    for (pods, isViolating) in [(violating, true), (others, false)] {
      for pod in pods {
        state.count(pod, on: slot, sign: 1, &cache)
        if algorithm.filter(slot, &state, &cache, nominator).isFeasible { continue }
        state.count(pod, on: slot, sign: -1, &cache)
        victims.append(pod)
        if isViolating { violations += 1 }
      }
    }
    for pod in victims { state.count(pod, on: slot, sign: 1, &cache) }
    if !violating.isEmpty && !others.isEmpty {
      victims.sort { $0.isMoreImportant(than: $1, at: now) }
    }
    return .success(Candidate(slot: Int32(slot), victims: victims, violations: violations))
  }

  /// The pods whose removal would exceed a budget, and the rest, both in the order given.
  private func split(_ pods: [PodInfo]) -> (violating: [PodInfo], others: [PodInfo]) {
    var allowed = budgets.map(\.disruptionsAllowed)
    var violating: [PodInfo] = []
    var others: [PodInfo] = []
    for pod in pods {
      var isViolating = false
      for (index, budget) in budgets.enumerated() where budget.covers(pod) {
        allowed[index] -= 1
        if allowed[index] < 0 { isViolating = true }
      }
      if isViolating { violating.append(pod) } else { others.append(pod) }
    }
    return (violating, others)
  }

  /// `pickOneNodeForPreemption`. Prefers, in order: the fewest budget violations, the lowest
  /// maximum victim priority, the smallest sum of priorities, the fewest victims, and the latest
  /// `earliestStart`.
  private static func pick(_ candidates: [Candidate], now: Timestamp) -> [Candidate] {
    let rules: [(Candidate) -> Int64] = [
      { Int64($0.violations) },
      { Int64($0.victims.first?.priority ?? .min) },
      { $0.victims.reduce(0) { $0 + Int64($1.priority) + Int64(Int32.max) + 1 } },
      { Int64($0.victims.count) },
      { -earliestStart($0.victims, now).microseconds },
    ]
    var left = candidates
    for rule in rules where left.count > 1 {
      let costs = left.map(rule)
      let least = costs.min() ?? 0
      left = zip(left, costs).filter { $0.1 == least }.map(\.0)
    }
    return left
  }

  /// The earliest start among the victims of the highest priority.
  private static func earliestStart(_ victims: [PodInfo], _ now: Timestamp) -> Timestamp {
    let highest = victims.map(\.priority).max() ?? 0
    return victims.filter { $0.priority == highest }.map { $0.startTime(at: now) }.min() ?? now
  }
}
