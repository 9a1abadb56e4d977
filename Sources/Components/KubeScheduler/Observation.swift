import Basics
import KubeAPI

extension SchedulerProcess {
  /// A snapshot of the scheduler for display.
  public struct Observation: Sendable {
    public struct Waiting: Sendable, Equatable {
      public var pod: ObjectKey
      public var priority: Int32
      public var attempts: Int
      /// When the pod entered the queue.
      public var since: Tick
      /// When its back-off ends.
      public var until: Tick?
      /// The plugins that rejected the last attempt, starting with the one that rejected the most
      /// nodes.
      public var rejectors: [Plugin]
      /// The PreEnqueue plugin that gates the pod, such as SchedulingGates.
      public var gate: Plugin?
    }
    public var isLeader = false
    public var leader = ""
    public var hasSynced = false
    public var nodeCount = 0
    /// The number of pods with a node, including assumed pods.
    public var podCount = 0
    public var activeCount = 0
    public var backoffCount = 0
    public var unschedulableCount = 0
    /// The number of binding requests in flight.
    public var bindingCount = 0
    /// The number of requests delayed by the client's rate limit.
    public var heldBack = 0
    public var boundCount = 0
    public var failedCount = 0
    public var active: [Waiting] = []
    public var backoff: [Waiting] = []
    public var unschedulable: [Waiting] = []
    public var lastDecisionAt: Tick?
    /// The full result of the last cycle.
    public var lastDecision: Decision?
  }

  /// Takes a snapshot of the scheduler, with the first `limit` pods of each queue.
  ///
  /// - Parameter earlier: a previous snapshot, whose node table is reused if no cycle has run
  ///   since.
  public func observe(limit: Int = 20, after earlier: Observation? = nil) -> Observation {
    var view = Observation()
    view.isLeader = isLeading
    view.leader = elector.observedHolder
    view.hasSynced = informers.allSatisfy(\.hasSynced)
    view.nodeCount = cache.nodeCount
    view.podCount = cache.podCount
    view.activeCount = queue.activeCount
    view.backoffCount = queue.backoffCount
    view.unschedulableCount = queue.unschedulableCount
    view.bindingCount = bindings.count
    view.heldBack = client.heldBack
    view.boundCount = boundCount
    view.failedCount = failedCount
    view.active = queue.list(.active, limit: limit).map(Observation.Waiting.init)
    let backingOff =
      queue.list(.backoff, limit: limit) + queue.list(.errorBackoff, limit: limit)
    view.backoff = backingOff.prefix(limit).map(Observation.Waiting.init)
    view.unschedulable = queue.list(.unschedulable, limit: limit).map(Observation.Waiting.init)
    view.lastDecisionAt = lastCycle?.at
    view.lastDecision = earlier.flatMap(lastDecision(knownFrom:)) ?? lastDecision
    return view
  }

  private func lastDecision(knownFrom earlier: Observation) -> Decision? {
    guard let lastCycle, let known = earlier.lastDecision, earlier.lastDecisionAt == lastCycle.at,
      earlier.nodeCount == cache.nodeCount, known.pod == lastCycle.pod.key,
      known.node == lastCycle.node, known.message == lastCycle.message
    else { return nil }
    return known
  }

  /// The last cycle in full: every node's verdict and scores.
  public var lastDecision: Decision? {
    guard let lastCycle else { return nil }
    var decision = Decision(pod: lastCycle.pod.key)
    decision.node = lastCycle.node
    decision.message = lastCycle.message
    decision.preemption = lastCycle.preemption
    var copy = cache
    let state = CycleState(lastCycle.pod, &copy)
    decision.skippedFilters = state.skippedFilters
    decision.read(algorithm.table, state, cache)
    return decision
  }

  /// Dry-runs a scheduling cycle for this pod against the scheduler's cache. Nil if the pod is
  /// unknown or already has a node.
  public func verdicts(for key: ObjectKey) -> Decision? {
    guard let pod = informers[InformerIndex.pods].store[key]?.pod, pod.spec.nodeName.isEmpty else {
      return nil
    }
    var cache = cache
    cache.refresh()
    var algorithm = algorithm
    var prng = PRNG(seed: seed)
    let info = queue[pod.metadata.uid]?.info ?? PodInfo(pod)
    var state = CycleState(info, &cache)
    _ = algorithm.run(&state, &cache, nominator, prng: &prng)
    var decision = Decision(pod: key)
    decision.read(algorithm.table, state, cache)
    return decision
  }

  /// What keeps a waiting pod off one node, if the filter that refuses it has more to say.
  public func objection(to key: ObjectKey, on node: String) -> Objection? {
    guard let pod = informers[InformerIndex.pods].store[key]?.pod else { return nil }
    var cache = cache
    cache.refresh()
    guard let slot = cache.tree.order.map(Int.init).first(where: { cache.details[$0].name == node })
    else { return nil }
    let state = CycleState(PodInfo(pod), &cache)
    return state.objection(of: state.verdict(slot, cache).plugin, on: slot, cache)
  }

  /// The queue status of a waiting pod.
  public func waiting(_ uid: UID) -> Observation.Waiting? {
    queue[uid].map(Observation.Waiting.init)
  }
}

extension SchedulerProcess.Observation.Waiting {
  init(_ pod: QueuedPod) {
    self.pod = pod.info.key
    priority = pod.info.priority
    attempts = pod.attempts
    since = pod.timestamp
    until = pod.backoffUntil
    let refused = pod.rejectors.members
    rejectors =
      refused.filter { $0 == pod.mainRejector } + refused.filter { $0 != pod.mainRejector }
    gate = pod.gate
  }
}
