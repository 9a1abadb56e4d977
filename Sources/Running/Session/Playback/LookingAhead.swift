import Basics
import Branching
import Engine
import Inspection
import Story

/// Decides how far the copy runs ahead, and aims the guided pace at what it finds.
extension ClusterSession {
  var expectedInputs: ExpectedInputs {
    let isServed = gateway != nil
    let leaders = [Process.Role.controllerManager, .scheduler].lazy.compactMap(
      timeline.world.outsideLeader)
    return ExpectedInputs(
      commands: jobs.all.filter(\.canRunAhead), setup: setup?.hasApplied == false ? setup : nil,
      scene: isPlayingScene ? lesson : nil, followsScript: activity.rules.driver != .user,
      isServed: isServed,
      hasUnforeseen: isServed || shells.isOwnOpen
        || jobs.all.contains { $0.isAwaited && !$0.canRunAhead },
      outsideLeader: isServed ? leaders.first.map(Actor.init(outside:)) : nil,
      yieldsAtOnce: sharesItsCore)
  }

  /// The user's own fault or repair shows in the picture at once, and so does not wait its turn.
  private var isFaultTheLastInput: Bool {
    guard activity.rules.driver == .user else { return false }
    return switch timeline.inputs.last?.input {
    case .fail?, .heal?, .healAll?, .kill?: true
    default: false
    }
  }

  package var isLookingAhead: Bool { foresight.isWorking }
  package var nextStep: NextStep {
    foresight.nextStep(in: timeline, expectedInputs, clock, pace: guidedPace)
  }
  var awaitsCopy: Bool {
    foresight.holdsClock(in: timeline, expectedInputs, clock, pace: guidedPace)
  }
  var storyVerdict: StoryWatch.Verdict { foresight.verdict(pace: guidedPace) }
  var isStoryOver: Bool { storyVerdict.hasEnd }
  package var recoveryTime: Tick? { foresight.recoveryTime(in: timeline) }

  /// Whether nothing changes any more unless the user acts.
  package var isAtRest: Bool {
    guard case .quiet(let span) = nextStep else { return false }
    return span >= NextStep.horizon && recoveryTime == nil
  }

  /// Whether the guided pace races through the time that is known to be quiet, to see beyond it.
  package var racesToLookFurther: Bool {
    isRunning && guidedPace != nil && foresight.mayHaveMissedNews
  }

  /// Lets the copy run for as long as there is time, if anything needs it.
  ///
  /// - Parameter isShown: whether the screen says what comes next.
  package mutating func lookAhead(isShown: Bool, while hasTime: () -> Bool) {
    foresight.rest()
    guard !isBooting, seek == nil else { return }
    findEndedSteps(while: hasTime)
    guard guidedPace?.isUndecided != true else { return foresight.keepWorking() }
    let isStanding = !isBusy || lesson?.isJudging == true && !isRunning
    // An input that is only replayed waits for its turn, as any other step does.
    if isStanding || isFaultTheLastInput, !timeline.isInPast {
      guidedPace?.showOwnSteps()
    }
    if let distance = distanceToLook(isShown: isShown) { runAhead(by: distance, while: hasTime) }
    if !isShown, foresight.isChartBehind { foresight.dropChart() }
    if isShown {
      answerChange()
      explainIdleFault()
      measureChart(while: hasTime)
    }
    aimGuidedPace()
  }

  private mutating func aimGuidedPace() {
    guard guidedPace != nil else { return }
    var known = nextStep
    if case .looking = known, isStoryOver { known = .quiet(for: Convergence.quietSpan) }
    if known.entry?.isSideEffect == true { known = .quiet(for: Convergence.quietSpan) }
    if known.entry == nil, let time = recoveryTime {
      guidedPace?.hurry(through: time - playhead.timeline.now)
      return
    }
    let looksFurther = racesToLookFurther
    let isAbridged = known.entry.map { foresight.isAbridged(at: $0.step.at) } ?? false
    guidedPace?.aim(
      at: known, playhead.timeline, looksFurther: looksFurther, isAbridged: isAbridged)
  }

  private func distanceToLook(isShown: Bool) -> TimeSpan? {
    let electionTime = TimeSpan.seconds(3)
    if isRunning, foresight.mayRest(on: timeline) { return nil }
    if isShown { return frontEnd.horizon }
    guard isRunning || isPlayingTask, let pace = guidedPace else { return nil }
    guard activity.rules.driver != .user else { return NextStep.horizon }
    // A script's long waits speed up by themselves. Only an election must be seen coming.
    return pace.step.flatMap { timeline.now - $0.at < electionTime ? electionTime : nil }
  }

  mutating func findEndedSteps(while hasTime: () -> Bool) {
    foresight.findEndedSteps(in: timeline, expectedInputs, pace: &guidedPace, while: hasTime)
  }

  mutating func runAhead(by distance: TimeSpan, while hasTime: () -> Bool) {
    foresight.runAhead(
      by: distance, in: timeline, expectedInputs, clock, pace: &guidedPace, while: hasTime)
  }

  mutating func dropStaleLookAhead() {
    if foresight.hasCopy { foresight.dropIfStale(in: timeline, expectedInputs, pace: &guidedPace) }
  }
}
