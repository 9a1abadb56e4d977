import Basics
import Branching
import Engine
import Inspection
import Story

/// Starts, feeds and drops the copy that finds the next step, and aims the guided pace at that.
extension StoryPlayer {
  /// While real clients keep reading, a running cluster starts a new copy only this often.
  private static let restBetweenReads: TimeSpan = .seconds(5)

  /// Lets the copies run for as long as there is time, if anything needs them.
  package mutating func lookAhead(
    of timeline: Timeline, in surroundings: Surroundings, with attention: Attention,
    while hasTime: () -> Bool
  ) {
    isLooking = false
    // A seek does its own looking.
    guard !surroundings.isSeeking else { return }
    findEndedSteps(on: timeline, in: surroundings, while: hasTime)
    guard pace?.isUndecided != true else { return isLooking = true }
    let isStanding = !attention.isBusy || attention.isJudging && !surroundings.isRunning
    // The user's own fault or repair shows in the picture at once, and so does not wait its turn.
    let isShownAtOnce = surroundings.driver == .user && timeline.endsWithFaultOrRepair
    // An input that is only replayed waits for its turn, as any other step does.
    if isStanding || isShownAtOnce, !timeline.isInPast {
      if surroundings.driver == .user { pace?.catchUp() } else { pace?.showOwnSteps() }
    }
    if let distance = distanceToLook(on: timeline, in: surroundings, with: attention) {
      runAhead(of: timeline, by: distance, in: surroundings, while: hasTime)
    }
    if attention.horizon != nil {
      if !attention.isBusy { answerChange(on: timeline, in: surroundings) }
      explainIdleFault(on: timeline, in: surroundings)
      measureChart(of: timeline, in: surroundings, while: hasTime)
    } else if isChartBehind {
      chartKeeper = nil
    }
    aimPace(on: timeline, in: surroundings)
  }

  private func distanceToLook(
    on timeline: Timeline, in surroundings: Surroundings, with attention: Attention
  ) -> TimeSpan? {
    let electionTime = TimeSpan.seconds(3)
    if surroundings.isRunning, mayRest(on: timeline) { return nil }
    if let horizon = attention.horizon { return horizon }
    guard surroundings.isRunning || attention.isPlayingTask, let pace else { return nil }
    guard surroundings.driver != .user else { return NextStep.horizon }
    // A script's long waits speed up by themselves. Only an election must be seen coming.
    return pace.step.flatMap { timeline.now - $0.at < electionTime ? electionTime : nil }
  }

  private mutating func aimPace(on timeline: Timeline, in surroundings: Surroundings) {
    guard pace != nil else { return }
    var known = nextStep(on: timeline, in: surroundings)
    if case .looking = known, isStoryOver { known = .quiet(for: Convergence.quietSpan) }
    if known.entry?.isSideEffect == true { known = .quiet(for: Convergence.quietSpan) }
    if known.entry == nil, let time = recoveryTime(on: timeline) {
      pace?.hurry(through: time - timeline.now)
      return
    }
    let looksFurther = looksFurther(in: surroundings)
    let isAbridged = known.entry.map { self.isAbridged(at: $0.step.at) } ?? false
    pace?.aim(at: known, timeline, looksFurther: looksFurther, isAbridged: isAbridged)
  }

  /// Gives the guided pace the steps that have ended by now. Whether one has depends on what follows.
  mutating func findEndedSteps(
    on timeline: Timeline, in surroundings: Surroundings, while hasTime: () -> Bool
  ) {
    read(timeline)
    dropStaleCopy(of: timeline, in: surroundings)
    guard pace?.isUndecided == true else { return }
    guard surroundings.outsideLeader(in: timeline) == nil else {
      // Nobody can foresee the rest, so each step is taken as it comes.
      give(cursor?.finish() ?? [])
      pace?.setDecided(true)
      return
    }
    let horizon = timeline.now + LookAhead.decisionTime
    var running = copy.take() ?? startCopy(of: timeline, in: surroundings)
    running.run(to: horizon, stopsAtNews: false, while: hasTime)
    pace?.setDecided(running.hasLooked(to: horizon))
    copy = running
    dropStaleCopy(of: timeline, in: surroundings)
  }

  mutating func runAhead(
    of timeline: Timeline, by distance: TimeSpan, in surroundings: Surroundings,
    while hasTime: () -> Bool
  ) {
    assert(distance > .zero, "a copy has to run ahead")
    dropStaleCopy(of: timeline, in: surroundings)
    guard pace?.hasQueuedNews != true, surroundings.outsideLeader(in: timeline) == nil else {
      return
    }
    // It lasts until the next frame, even if the clock races.
    let margin = distance / 30 + LookAhead.decisionTime
    let horizon = timeline.now + distance + margin
    var running = copy.take() ?? startCopy(of: timeline, in: surroundings)
    running.search(to: horizon, aheadOf: timeline, while: hasTime)
    isLooking = !running.isFinished(at: horizon)
    give(running.takeEnded())
    copy = running
    guard surroundings.isServed, !isLooking else { return }
    earlier = (nextStep(on: timeline, in: surroundings), timeline.seen, timeline.now)
  }

  /// Keeps the copy only while it is the real cluster's future, and takes the steps that have ended.
  mutating func dropStaleCopy(of timeline: Timeline, in surroundings: Surroundings) {
    guard let premises = copy?.premises else { return }
    guard premises == LookAhead.Premises(timeline, surroundings), copy?.follow(timeline) == true
    else { return copy = nil }
    give(copy?.takeEnded() ?? [])
  }

  private mutating func startCopy(of timeline: Timeline, in surroundings: Surroundings) -> LookAhead
  {
    assert(copy == nil, "a second copy would run beside the first")
    return LookAhead(timeline, surroundings, story: storySoFar(on: timeline))
  }

  private mutating func storySoFar(on timeline: Timeline) -> Storyteller {
    if pace != nil, let cursor { return cursor.story }
    var present =
      cursor.take().flatMap { $0.canReadOn(to: timeline) ? $0 : nil }
      ?? StoryCursor(after: timeline)
    _ = present.read(timeline)
    cursor = present
    return present.story
  }

  /// Whether the last copy's next step is recent enough to do without a new copy.
  private func mayRest(on timeline: Timeline) -> Bool {
    guard copy == nil, let earlier, standIn(on: timeline) != nil else { return false }
    return timeline.now - earlier.at < Self.restBetweenReads
  }
}

extension Timeline {
  fileprivate var endsWithFaultOrRepair: Bool {
    switch inputs.last?.input {
    case .fail?, .heal?, .healAll?, .kill?: true
    default: false
    }
  }
}
