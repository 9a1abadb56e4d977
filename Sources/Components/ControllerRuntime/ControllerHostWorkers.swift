import Basics
import KubeAPI

// The workers, which take keys from the queues, reconcile them, and follow their calls to the end.
extension ControllerHost {
  // MARK: Standing aside

  func standsAside(_ lane: Int) -> Bool {
    !standingAside.isEmpty && standingAside.contains(context.lanes[lane].name)
  }

  mutating func retryHeldTimers() {
    let held = heldTimers
    heldTimers = []
    for timer in held { handle(timer) }
  }

  // MARK: Workers

  mutating func enter(_ lane: Int, _ key: ObjectReference?) {
    context.lane = lane
    context.key = key
    context.decided = key.flatMap { context.lanes[lane].running[$0]?.decided }
  }

  mutating func controllerAnswered(
    _ lane: Int, _ call: ControllerCall, _ response: APIResponse
  ) {
    if call.step == ControllerCall.event {
      return eventAnswered(lane, response)
    }
    enter(lane, call.key)
    if config.recordsSightings, call.verb != .get, let written = response.object {
      context.lanes[lane].sightings.noteWrite(at: written.resourceVersion)
    }
    let outcome = controllers[lane].answered(call, response, &context)
    // A write that has lost a race is settled by the retry.
    if let key = call.key, outcome != .ok, response.refusal?.isConflict == true {
      context.lanes[lane].running[key]?.keepsOutcome = true
    }
    if let key = call.key, let comparison = response.refusal?.comparison {
      context.lanes[lane].running[key]?.refusal = comparison
    }
    settle(lane, call, outcome)
  }

  mutating func settle(_ lane: Int, _ call: ControllerCall, _ outcome: CallOutcome) {
    guard let key = call.key, context.lanes[lane].running.contains(key) else { return }
    context.lanes[lane].running[key]?.outstanding -= 1
    if case .retry(let reason) = outcome { context.lanes[lane].running[key]?.failure = reason }
    proceed(lane, key)
  }

  /// Makes the key's next queued call, or finishes the key. Runs after a reconcile or a response.
  private mutating func proceed(_ lane: Int, _ key: ObjectReference) {
    guard let running = context.lanes[lane].running[key], running.outstanding == 0 else { return }
    if running.failure == nil, let (request, step) = running.next.first {
      context.lanes[lane].running[key]?.next.removeFirst()
      enter(lane, key)
      context.call(request, step: step)
      return
    }
    context.lanes[lane].running.removeValue(forKey: key)
    enter(lane, nil)
    let isFailed = running.failure != nil
    if isFailed || running.outcome == .waiting(.staleCache) {
      context.lanes[lane].sightings.putBack(running.pass.sightings, for: key)
    }
    controllers[lane].finished(key, failed: isFailed, &context)
    var outcome = running.outcome
    if let failure = running.failure {
      if !running.keepsOutcome { outcome = .waiting(.error(failure)) }
      let retries = context.lanes[lane].queue.retries(key)
      if let limit = context.lanes[lane].maxRetries, retries >= limit {
        context.effects.note(
          .failure, key,
          .controller(context.lanes[lane].name, .givesUp(retries: limit, error: failure)))
        context.lanes[lane].queue.forget(key)
        outcome = .waiting(.gaveUp(retries: limit, error: failure))
      } else {
        let retry = ControllerDecision.retries(error: failure, refusal: running.refusal)
        context.effects.note(.failure, key, .controller(context.lanes[lane].name, retry))
        context.enqueueRateLimited(key)
      }
    } else {
      context.lanes[lane].queue.forget(key)
    }
    context.keep(outcome, for: key)
    context.lanes[lane].queue.done(key)
    endPass(of: running)
  }

  private mutating func endPass(of running: ControllerLane.Running) {
    var pass = running.pass
    pass.duration = context.now - running.began
    pass.failure = running.failure
    if case .waiting(let reason) = running.outcome { pass.wait = .controller(reason) }
    context.effects.end(pass)
  }

  mutating func runPeriodicPass(_ id: UInt32, of lane: Int) {
    enter(lane, nil)
    context.periodicPass = Pass(of: context.lanes[lane].name, on: nil)
    controllers[lane].timer(id, &context)
    if let pass = context.periodicPass.take() { context.effects.end(pass) }
  }

  mutating func runAll() {
    var next = 0
    while let lane = context.lanes.firstWithWork(from: next) {
      wake(lane)
      armQueue(lane)
      next = lane + 1
    }
  }

  /// Schedules a worker after a short delay, which models informer handlers and goroutine
  /// scheduling. Changes that arrive in the meantime are coalesced.
  private mutating func wake(_ lane: Int) {
    guard context.lanes[lane].queue.count > 0, context.lanes[lane].wakeAt == nil,
      mayAct(lane),
      context.lanes[lane].running.count < context.lanes[lane].workers
    else { return }
    var draws = Draws(config.seed, 0x7761_6B65 << 8 | UInt64(lane), context.now.microseconds)
    let wait = draws.span(.milliseconds(1), .milliseconds(3))
    context.lanes[lane].wakeAt = context.now + wait
    context.effects.arm(TimerID(tag: Self.queueTag, payload: UInt64(lane)), after: wait)
  }

  mutating func run(_ lane: Int) {
    // Limit the work per step, or a key that requeues itself without a call would loop forever.
    var budget = context.lanes[lane].queue.count + 64
    while budget > 0, context.lanes[lane].running.count < context.lanes[lane].workers,
      let (key, cause) = context.lanes[lane].queue.get()
    {
      budget -= 1
      context.effects.because(cause)
      var pass = Pass(of: context.lanes[lane].name, on: key)
      if config.recordsSightings {
        pass.sightings = context.lanes[lane].sightings.take(for: key)
        pass.reconciled = context.isCached(key) ? context[key.kind][key.key] : nil
      }
      context.lanes[lane].running[key] = ControllerLane.Running(
        cause: cause, began: context.now, pass: pass)
      context.lanes[lane].reconciles += 1
      enter(lane, key)
      context.coalesced = context.lanes[lane].queue.takeCoalesced(key)
      let outcome = controllers[lane].reconcile(key, &context)
      if outcome != .done { context.conclude(outcome, for: key) }
      context.coalesced = []
      proceed(lane, key)
    }
  }

  private mutating func armQueue(_ lane: Int) {
    guard let due = context.lanes[lane].queue.nextDue, context.lanes[lane].alarm.set(for: due)
    else { return }
    context.effects.arm(
      TimerID(tag: Self.queueTag, payload: UInt64(lane)), after: due - context.now)
  }
}
