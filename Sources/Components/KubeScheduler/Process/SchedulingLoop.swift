import Basics
import ControllerRuntime
import KubeAPI

/// The main loop: runs a scheduling cycle for one pod at a time, then binds it
/// (`pkg/scheduler/schedule_one.go`).
extension SchedulerProcess {
  /// Makes it look at its queue.
  public static let turnTimer: TimerID = TimerID(tag: TimerTag.turn)

  public var awaitsTurn: Bool { isInCharge && queue.hasNext }

  private var isInCharge: Bool { isLeading && !isAwaitingLists && !standsAside }
  private var maySchedule: Bool { isInCharge && hasTurn }

  /// Runs cycles while there are pods and the loop is not busy with the last one.
  mutating func runCycles(at time: HostTime, into effects: inout Effects) {
    guard maySchedule else { return }
    let now = time.monotonic
    while now >= busyUntil, let pod = queue.pop() {
      busyUntil = now + config.cycleTime
      scheduleOne(pod, at: time, into: &effects)
      if effects.recordsPasses { effects.end(Pass(on: pod.info.reference)) }
    }
  }

  mutating func armQueueTimers(at time: HostTime, into effects: inout Effects) {
    let now = time.monotonic
    if maySchedule, queue.hasNext, !isCycleArmed {
      isCycleArmed = true
      effects.arm(TimerID(tag: TimerTag.cycle), after: busyUntil - now)
    }
    if let due = queue.nextBackoffFlush(after: now), backoffAlarm.set(for: due) {
      effects.arm(TimerID(tag: TimerTag.backoff), after: due - now)
    }
    if isLeading, queue.unschedulableCount > 0, !isUnschedulableFlushArmed {
      isUnschedulableFlushArmed = true
      effects.arm(
        TimerID(tag: TimerTag.unschedulable), after: unschedulableFlush(after: now) - now)
    }
  }

  /// The first flush of the unschedulable pods after `time`. Flushes run at fixed intervals from
  /// the start of the loop (`PriorityQueue.Run`), regardless of when a pod was rejected.
  func unschedulableFlush(after time: Tick) -> Tick {
    let period = SchedulingQueue.unschedulableFlushPeriod
    let passed = (time - loopBeganAt).microseconds / period.microseconds
    return loopBeganAt + period * (Int(passed) + 1)
  }

  private mutating func scheduleOne(
    _ queued: QueuedPod, at time: HostTime, into effects: inout Effects
  ) {
    let info = queued.info
    if queued.cause != .none { effects.because(queued.cause) }
    if info.isTerminating {
      record(
        info, type: "Warning", reason: "FailedScheduling", action: "Scheduling",
        message: "skip schedule deleting pod: \(info.namespace)/\(info.key.name)", at: time,
        into: &effects)
      return
    }
    // Bound while it waited, by this scheduler or another.
    if cache.pod(info.uid) != nil { return }

    cache.refresh()
    var state = CycleState(info, &cache)
    var prng = randomSource(of: queued)
    let outcome = algorithm.run(&state, &cache, nominator, prng: &prng)
    lastCycle = LastCycle(pod: info, node: nil, message: "", at: time.monotonic)
    switch outcome {
    case .fits(let slot, let total):
      let node = cache.details[Int(slot)].name
      bind(queued, to: node, total, state, at: time, into: &effects)
    case .noNodes:
      fail(
        queued, rejectors: [], message: FitError.noNodes, nomination: "", at: time,
        into: &effects)
    case .rejected(let plugin, let reason):
      let message = FitError(nodeCount: cache.nodeCount).message(
        preFilter: reason, postFilter: "not found")
      fail(
        queued, rejectors: PluginSet(plugin), message: message, nomination: nil, at: time,
        into: &effects)
    case .unschedulable: preempt(queued, &state, at: time, into: &effects)
    }
  }

  /// A separate generator per pod and attempt, so that other pods do not affect the random choices.
  private func randomSource(of queued: QueuedPod) -> PRNG {
    var digest = Digest()
    digest.combine(queued.info.key.namespace)
    digest.combine(queued.info.key.name)
    return PRNG(seed: seed ^ digest.value, stream: UInt64(queued.attempts))
  }

  /// Handles a pod that fits no node: tries preemption and reports the failure.
  private mutating func preempt(
    _ queued: QueuedPod, _ state: inout CycleState, at time: HostTime, into effects: inout Effects
  ) {
    let (rejectors, main) = refusers(of: queued.info)
    var queued = queued
    queued.mainRejector = main
    let basis = CycleBasis.refusal(algorithm.table, state, cache, nominator)
    var prng = randomSource(of: queued)
    let result = DefaultPreemption(budgets: disruptionBudgets, now: time.wall).run(
      &state, algorithm, &cache, nominator, prng: &prng)
    let message = FitError(algorithm.table, state, cache).message(postFilter: result.message)
    lastCycle?.preemption = Decision.Preemption(result, cache)
    if let best = result.best.first {
      let node = cache.details[Int(best.slot)].name
      let ranking = CycleBasis.preemption(of: best, for: queued.info, cache, nominator)
      evict(best.victims, for: queued.info, on: node, basis: ranking, at: time, into: &effects)
      fail(
        queued, rejectors: rejectors, message: message, nomination: node, basis: basis, at: time,
        into: &effects)
    } else {
      // An ineligible pod keeps its nomination. An eligible pod that found no victims loses it.
      fail(
        queued, rejectors: rejectors, message: message,
        nomination: result.ineligible == nil ? "" : nil, basis: basis, at: time, into: &effects)
    }
  }

  /// The plugins that refused nodes in this cycle, and the one that refused most of them.
  private func refusers(of info: PodInfo) -> (all: PluginSet, main: Plugin?) {
    var all: PluginSet = []
    var nodes = [Int](repeating: 0, count: Plugin.allCases.count)
    for slot in cache.tree.order {
      guard let plugin = algorithm.table.verdicts[Int(slot)].plugin else { continue }
      all.insert(plugin)
      nodes[Int(plugin.rawValue)] += 1
    }
    if case .names = NodeAffinity.narrowing(info.pod.spec) { all.insert(.nodeAffinity) }
    return (all, all.members.max { nodes[Int($0.rawValue)] < nodes[Int($1.rawValue)] })
  }

  // MARK: Binding

  private mutating func bind(
    _ queued: QueuedPod, to node: String, _ total: Int64, _ state: CycleState,
    at time: HostTime, into effects: inout Effects
  ) {
    let info = queued.info
    lastCycle?.node = node
    let basis = cache.slot(of: node).map {
      CycleBasis.binding(to: $0, total: total, algorithm.table, state, cache, nominator)
    }
    cache.assume(info, on: node)
    nominator.remove(info.uid)
    bindings[info.uid] = Binding(pod: queued, node: node)
    effects.note(
      Note(.decision, info.reference, .nodeChosen(choice(node, score: total)), basis: basis))
    if !bindVolumes(state, on: node, at: time, into: &effects) {
      sendBinding(info, to: node, at: time, into: &effects)
    }
  }

  mutating func sendBinding(
    _ info: PodInfo, to node: String, at time: HostTime, into effects: inout Effects
  ) {
    var request = APIRequest(
      .create, .pod, namespace: info.namespace, name: info.key.name)
    request.subresource = .binding
    request.body = .binding(node: node, uid: info.uid)
    client.call(request, tag: .bind(info.uid), now: time.monotonic, into: &effects)
  }

  /// Summarizes the choice of node for the trace, before the binding request is sent.
  private func choice(_ node: String, score: Int64) -> Note.NodeChoice {
    Note.NodeChoice(
      node: node, feasible: algorithm.table.feasible.count, evaluated: algorithm.table.evaluated,
      total: cache.nodeCount, score: score, tied: algorithm.table.best.count,
      wasNominated: algorithm.table.nominatedNodeUsed)
  }

  /// Handles the response to a binding request.
  mutating func bound(
    _ uid: UID, _ response: APIResponse, at time: HostTime, into effects: inout Effects
  ) {
    guard let binding = bindings.removeValue(forKey: uid) else { return }
    let info = binding.pod.info
    if case .status(let status) = response, status.code == 0 || status.code >= 300 {
      bindingFailed(
        binding, "running Bind plugin \"DefaultBinder\": \(status.message)", at: time,
        into: &effects)
      return
    }
    boundCount += 1
    record(
      info, type: "Normal", reason: "Scheduled", action: "Binding",
      message: "Successfully assigned \(info.namespace)/\(info.key.name) to \(binding.node)",
      at: time, into: &effects)
  }

  mutating func bindingFailed(
    _ binding: Binding, _ message: String, at time: HostTime, into effects: inout Effects
  ) {
    let info = binding.pod.info
    forget(info.uid, now: time.monotonic, cause: effects.cause)
    var queued = binding.pod
    queued.cause = effects.cause
    fail(
      queued, rejectors: [], message: message, reason: "SchedulerError", nomination: "", at: time,
      into: &effects)
  }

  // MARK: Failure

  /// Requeues the pod and reports the reason in an Event and a condition
  /// (`handleSchedulingFailure`). A nil `nomination` keeps the nominated node; an empty one clears
  /// it.
  private mutating func fail(
    _ queued: QueuedPod, rejectors: PluginSet, message: String, reason: String = "Unschedulable",
    nomination: String?, basis: Basis? = nil, at time: HostTime, into effects: inout Effects
  ) {
    failedCount += 1
    let uid = queued.info.uid
    lastCycle?.message = message
    effects.note(
      Note(.failure, queued.info.reference, .unschedulable(message: message), basis: basis))
    var queued = queued
    let current = informers[InformerIndex.pods].store[queued.info.key]?.pod
    if let current, current.spec.nodeName.isEmpty {
      if current.metadata.uid != uid { return }
      queued.info = PodInfo(current, replacing: queued.info)
      if !queue.contains(uid) {
        queue.addUnschedulable(queued, rejectors: rejectors, now: time.monotonic)
      }
      let node = nomination ?? queued.info.nominatedNodeName
      if node.isEmpty { nominator.remove(uid) } else { nominator.add(queued.info, node: node) }
    }
    record(
      queued.info, type: "Warning", reason: "FailedScheduling", action: "Scheduling",
      message: Self.truncated(message),
      at: time, into: &effects)
    patchStatus(
      queued.info, reason: reason, message: message, nomination: nomination, at: time,
      into: &effects)
  }

  /// Events hold 1 KiB of text (`validation.NoteLengthLimit`).
  private static func truncated(_ message: String) -> String {
    guard message.utf8.count > 1024 else { return message }
    return String(decoding: Array(message.utf8.prefix(1020)), as: UTF8.self) + " ..."
  }
}
