import Basics
import Branching
import Engine
import Inspection
import Story

/// What a session keeps in order to know its next step.
struct Foresight: Sendable {
  var lookAhead: LookAhead?
  /// The steps so far, while there is no guided pace to read them.
  var story: (read: Storyteller, branch: BranchID, events: UInt64)?
  /// What the last copy found. It stands in while real clients keep reading, because each read is an
  /// input, but hardly changes the future.
  var earlier: (outlook: Outlook, inputs: Int, at: Tick)?
  /// Whether the copy needs more real time.
  var isWorking: Bool = false
  #if PlantedBugs
    /// A planted bug: the guided pace goes on at real speed while the copy is looking.
    var neverHoldsClock: Bool = false
  #endif
}

/// Starts, feeds and drops the copy that runs ahead.
extension ClusterSession {
  package var isLookingAhead: Bool { foresight.isWorking }

  package var outlook: Outlook {
    let queued = guidedPace?.queue ?? []
    if let news = queued.first(where: { !$0.isRepeat }) {
      return .step(news, Countdown(due: news.step.at, length: .zero))
    }
    if let outsideLeader { return .upTo(outsideLeader) }
    guard let lookAhead = foresight.lookAhead else { return standInOutlook ?? .unknown }
    let found = lookAhead.outlook(
      at: timeline.now, after: queued, need: need, skipsSideEffects: skipsSideEffects)
    if case .looking = found { return standInOutlook ?? found }
    return found
  }

  /// While the cluster runs, the copy may never be a whole horizon ahead for long.
  private var need: LookAhead.Need {
    guard seek == nil else { return .wholeHorizon }
    let isFast = guidedPace == nil && speed.step > Speed.real.step
    return isRunning && isFast ? .whatIsKnown : .anAnswerOnce
  }

  /// Whether NEXT names only what the guided pace will tell. `N` goes to the step that it has named.
  var skipsSideEffects: Bool {
    if case .outlook(let skips)? = seek { return skips }
    return isRunning && guidedPace != nil
  }

  /// Whether the story can go on only once a copy has found its next step, or measured its chart.
  /// The guided pace then holds the clock, so that a slow machine tells the same as a fast one.
  var awaitsCopy: Bool {
    guard !isPlayingScene, !isReplayingDrill, !hasUnforeseenInputs else { return false }
    #if PlantedBugs
      if foresight.neverHoldsClock { return false }
    #endif
    if chartKeeper?.isBehind == true { return true }
    switch outlook {
    case .unknown, .looking: return !isStoryOver
    default: return false
    }
  }

  /// Each of them would start the copy afresh.
  private var hasUnforeseenInputs: Bool {
    gateway != nil || podShell?.ending == nil && podShell != nil
      || jobs.all.contains { $0.isAwaited && !$0.canRunAhead }
  }

  var storyVerdict: StoryWatch.Verdict {
    let hasQueuedNews = guidedPace?.queue.contains { !$0.isRepeat } == true
    return hasQueuedNews ? .goesOn : foresight.lookAhead?.watch?.verdict ?? .unknown
  }

  var isStoryOver: Bool { if case .isOver = storyVerdict { true } else { false } }

  /// Whether the guided pace races through the time that is known to be quiet, to see beyond it.
  package var racesToLookFurther: Bool {
    isRunning && guidedPace != nil && foresight.lookAhead?.mayHaveMissedNews == true
  }

  /// Lets the copy run for as long as there is time, if anything needs it.
  ///
  /// - Parameter isShown: whether the screen says what comes next.
  package mutating func lookAhead(isShown: Bool, while hasTime: () -> Bool) {
    foresight.isWorking = false
    guard !isBooting, seek == nil else { return }
    findEndedSteps(while: hasTime)
    foresight.isWorking = guidedPace?.isUndecided == true
    guard !foresight.isWorking else { return }
    let isStanding = !isBusy || lesson?.isJudging == true && !isRunning
    // An input that is only replayed waits for its turn, as any other step does.
    if isStanding || isFaultTheLastInput, !timeline.isInPast { guidedPace?.showOwnSteps() }
    if let distance = distanceToLook(isShown: isShown) { runAhead(by: distance, while: hasTime) }
    if !isShown, chartKeeper?.isBehind == true { chartKeeper = nil }
    if isShown {
      answerChange()
      explainIdleFault()
      measureChart(while: hasTime)
    }
    aimGuidedPace()
  }

  private mutating func aimGuidedPace() {
    guard guidedPace != nil else { return }
    var known = outlook
    if case .looking = known, isStoryOver { known = .quiet(for: Convergence.quietSpan) }
    if known.entry?.isSideEffect == true { known = .quiet(for: Convergence.quietSpan) }
    if known.entry == nil, let time = recoveryTime {
      guidedPace?.hurry(through: time - timeline.now)
      return
    }
    let looksFurther = racesToLookFurther
    guidedPace?.aim(at: known, timeline, looksFurther: looksFurther)
  }

  /// The user's own fault or repair shows in the picture at once, and so does not wait its turn.
  private var isFaultTheLastInput: Bool {
    guard !isPlayingScene, !isReplayingDrill else { return false }
    return switch timeline.inputs.last?.input {
    case .fail?, .heal?, .healAll?, .kill?: true
    default: false
    }
  }

  private func distanceToLook(isShown: Bool) -> TimeSpan? {
    let restBetweenReads = TimeSpan.seconds(5)
    let electionTime = TimeSpan.seconds(3)
    if isRunning, foresight.lookAhead == nil, standInOutlook != nil,
      let last = foresight.earlier?.at, timeline.now - last < restBetweenReads
    {
      return nil
    }
    if isShown { return frontEnd.horizon }
    guard isRunning || isPlayingTask, let pace = guidedPace else { return nil }
    guard isPlayingScene || isReplayingDrill else { return Outlook.horizon }
    // A script's long waits speed up by themselves. Only an election must be seen coming.
    return pace.step.flatMap { timeline.now - $0.at < electionTime ? electionTime : nil }
  }

  /// Gives the guided pace the steps that have ended by now. Whether one has depends on what follows.
  mutating func findEndedSteps(while hasTime: () -> Bool) {
    guidedPace?.notice(timeline)
    dropStaleLookAhead()
    guard guidedPace?.isUndecided == true else { return }
    guard outsideLeader == nil else {
      guidedPace?.decideAlone()
      return
    }
    let horizon = timeline.now + LookAhead.decisionTime
    var lookAhead = foresight.lookAhead.take() ?? startLookAhead()
    lookAhead.run(to: horizon, stopsAtNews: false, while: hasTime)
    guidedPace?.isUndecided = !lookAhead.hasLooked(to: horizon)
    foresight.lookAhead = lookAhead
    dropStaleLookAhead()
  }

  mutating func runAhead(by distance: TimeSpan, while hasTime: () -> Bool) {
    dropStaleLookAhead()
    let hasQueuedNews = guidedPace?.queue.contains { !$0.isRepeat } == true
    guard !hasQueuedNews, outsideLeader == nil else { return }
    // The margin lasts until the next frame, even if the clock races.
    let horizon = timeline.now + distance + distance / 30 + LookAhead.decisionTime
    var lookAhead = foresight.lookAhead.take() ?? startLookAhead()
    lookAhead.search(to: horizon, aheadOf: timeline, while: hasTime)
    foresight.isWorking = !lookAhead.isFinished(at: horizon)
    let ended = lookAhead.takeEnded()
    guidedPace?.enqueue(ended)
    foresight.lookAhead = lookAhead
    if gateway != nil, !foresight.isWorking {
      foresight.earlier = (outlook, timeline.seen, timeline.now)
    }
  }

  /// Keeps the copy only while it is the real cluster's future, and takes the steps that have ended.
  mutating func dropStaleLookAhead() {
    guard foresight.lookAhead != nil else { return }
    let premises = lookAheadPremises
    let real = timeline
    guard foresight.lookAhead?.premises == premises, foresight.lookAhead?.follow(real) == true
    else {
      return foresight.lookAhead = nil
    }
    let ended = foresight.lookAhead?.takeEnded() ?? []
    guidedPace?.enqueue(ended)
  }

  private var outsideLeader: Actor? {
    guard gateway != nil else { return nil }
    let names = [Process.Role.controllerManager, .scheduler].compactMap(
      timeline.world.outsideLeader)
    return names.first.map(Actor.init(outside:))
  }

  private var foreseeableCommands: [CommandRun] { jobs.all.filter(\.canRunAhead) }

  private var lookAheadPremises: LookAhead.Premises {
    LookAhead.Premises(
      branch: timeline.branchID, commands: foreseeableCommands.map(\.number),
      isPlayingScene: isPlayingScene, telling: guidedPace?.telling)
  }

  private mutating func startLookAhead() -> LookAhead {
    let story = guidedPace?.story ?? storySoFar()
    var lookAhead = LookAhead(
      timeline, premises: lookAheadPremises, story: story,
      lastStepAt: story.lastStepAt ?? timeline.now,
      commands: foreseeableCommands,
      setup: setup?.hasApplied == false ? setup : nil, scene: isPlayingScene ? lesson : nil)
    lookAhead.yieldsAtOnce = sharesItsCore
    return lookAhead
  }

  private mutating func storySoFar() -> Storyteller {
    var story = Storyteller(before: timeline)
    if let last = foresight.story, last.branch == timeline.branchID,
      last.events <= timeline.world.events, last.read.canCatchUp(with: timeline)
    {
      story = last.read
    }
    story.read(timeline)
    foresight.story = (story, timeline.branchID, timeline.world.events)
    return story
  }

  private var standInOutlook: Outlook? {
    guard let earlier = foresight.earlier, earlier.at <= timeline.now,
      earlier.inputs <= timeline.seen,
      earlier.outlook.entry?.step.at ?? .distantFuture > timeline.now,
      !timeline.inputs[earlier.inputs..<timeline.seen].contains(where: \.input.isChange)
    else { return nil }
    return earlier.outlook
  }
}
