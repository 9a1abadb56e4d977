import Basics
import Branching
import Engine
import Inspection
import Story

/// Says what the copy that runs ahead has found.
extension StoryPlayer {
  /// What comes next if the user does nothing, as far as that is known.
  package func nextStep(on timeline: Timeline, in surroundings: Surroundings) -> NextStep {
    let queued = pace?.queue ?? []
    if let news = queued.first(where: { !$0.isRepeat }) {
      return .step(news, Countdown(due: news.step.at, length: .zero))
    }
    if let program = surroundings.outsideLeader(in: timeline) { return .upTo(program) }
    let found = copy?.nextStep(
      at: timeline.now, after: queued, need: need(in: surroundings),
      skipsSideEffects: skipsSideEffects(in: surroundings))
    guard let found else { return standIn(on: timeline) ?? .unknown }
    if case .looking = found { return standIn(on: timeline) ?? found }
    return found
  }

  /// Whether NEXT names only what the guided pace will tell. `N` goes to the step that it has named.
  package func skipsSideEffects(in surroundings: Surroundings) -> Bool {
    if case .finding(let skips)? = surroundings.goal?.pursuit as? StepSeeking { return skips }
    return surroundings.isRunning && isGuided
  }

  /// While the cluster runs, the copy may never be a whole horizon ahead for long.
  private func need(in surroundings: Surroundings) -> LookAhead.Need {
    guard !surroundings.isSeeking else { return .wholeHorizon }
    let isRacing = surroundings.isRunning && surroundings.isFast && !isGuided
    return isRacing ? .whatIsKnown : .anAnswerOnce
  }

  func standIn(on timeline: Timeline) -> NextStep? {
    guard let earlier, earlier.at <= timeline.now, earlier.inputs <= timeline.seen,
      earlier.nextStep.entry?.step.at ?? .distantFuture > timeline.now,
      !timeline.inputs[earlier.inputs..<timeline.seen].contains(where: \.input.isChange)
    else { return nil }
    return earlier.nextStep
  }

  var verdict: StoryWatch.Verdict {
    pace?.hasQueuedNews == true ? .goesOn : copy?.watch?.verdict ?? .unknown
  }

  var isStoryOver: Bool { verdict.hasEnd }

  func isAbridged(at time: Tick) -> Bool { cursor?.story.isAbridged(at: time) == true }

  func looksFurther(in surroundings: Surroundings) -> Bool {
    surroundings.isRunning && isGuided && copy?.mayHaveMissedNews == true
  }

  /// When the troubles end that do so without any step.
  func recoveryTime(on timeline: Timeline) -> Tick? {
    copy?.recoveryTime.flatMap { $0 > timeline.now ? $0 : nil }
      ?? chartKeeper?.recoveryTime(in: timeline)
  }

  /// Whether the story can go on only once a copy has found its next step, or measured its chart.
  /// The guided pace then holds the clock, so that a slow machine tells the same as a fast one.
  func holdsClock(on timeline: Timeline, in surroundings: Surroundings) -> Bool {
    guard surroundings.driver == .user, !surroundings.hasUnforeseenInputs else { return false }
    #if PlantedBugs
      if neverHoldsClock { return false }
    #endif
    if isChartBehind { return true }
    switch nextStep(on: timeline, in: surroundings) {
    case .unknown, .looking: return !isStoryOver
    default: return false
    }
  }

  // MARK: Changes that no step follows

  /// Works out which passes the last change wakes, once it is known that no step follows.
  mutating func answerChange(on timeline: Timeline, in surroundings: Surroundings) {
    guard case .quiet = nextStep(on: timeline, in: surroundings) else { return }
    stepping.answerLastChange(of: timeline)
  }

  /// The same for the reason why the last fault does nothing.
  mutating func explainIdleFault(on timeline: Timeline, in surroundings: Surroundings) {
    guard let namespace = surroundings.namespaceOfTrials else { return }
    let next = nextStep(on: timeline, in: surroundings)
    var isQuiet = isStoryOver && !next.hasNews
    if case .quiet(let span) = next, span >= Storyteller.longestBackoff { isQuiet = true }
    if isQuiet { stepping.explainLastFault(of: timeline, namespace: namespace) }
  }

  func idleChange(on timeline: Timeline, in surroundings: Surroundings) -> IdleChange? {
    guard let answer = stepping.answer(in: timeline), answer.passes != nil else { return nil }
    guard answer.wakesAnybody else { return .wokeNobody }
    return nextWokenPass(on: timeline, in: surroundings) == nil ? nil : .wakesPasses
  }

  func nextWokenPass(on timeline: Timeline, in surroundings: Surroundings) -> UInt64? {
    guard let passes = stepping.answer(in: timeline)?.passes else { return nil }
    let seen = lastPassSeen(on: timeline, in: surroundings)
    return passes.first { $0 > seen }
  }
}

extension Surroundings {
  /// A real program that has taken a component's place.
  func outsideLeader(in timeline: Timeline) -> Actor? {
    guard isServed else { return nil }
    let roles: [Process.Role] = [.controllerManager, .scheduler]
    return roles.compactMap(timeline.world.outsideLeader).first.map(Actor.init(outside:))
  }
}
