import Basics
import Branching
import Engine
import Inspection
import Story

/// Knows the next step and the story's chart. It starts, feeds and drops the copies that find them.
///
/// The guided pace, if there is one, is given each step once the cursor or a copy has seen its end.
struct Foresight: Sendable {
  @Shared private(set) var lookAhead: LookAhead? = nil
  @Shared private(set) var chartKeeper: ChartKeeper? = nil
  /// With a guided pace, it keeps up with the clock. Otherwise it moves only when a copy starts.
  private(set) var cursor: StoryCursor?
  /// What the last copy found. It stands in while real clients keep reading, because each read is an
  /// input, but hardly changes the future.
  @Shared private var earlier: (nextStep: NextStep, inputs: Int, at: Tick)? = nil
  /// Whether a copy needs more real time.
  private(set) var isWorking: Bool = false
  #if PlantedBugs
    /// A planted bug: the guided pace goes on at real speed while the copy is looking.
    var neverHoldsClock: Bool = false
  #endif

  /// While real clients keep reading, a running cluster starts a new copy only this often.
  private static let restBetweenReads: TimeSpan = .seconds(5)

  // MARK: What is known

  func nextStep(
    in timeline: Timeline, _ expected: ExpectedInputs, _ clock: SessionClock, pace: GuidedPace?
  ) -> NextStep {
    let queued = pace?.queue ?? []
    if let news = queued.first(where: { !$0.isRepeat }) {
      return .step(news, Countdown(due: news.step.at, length: .zero))
    }
    if let program = expected.outsideLeader { return .upTo(program) }
    guard let lookAhead else { return standIn(on: timeline) ?? .unknown }
    let found = lookAhead.nextStep(
      at: timeline.now, after: queued, need: clock.need(isGuided: pace != nil),
      skipsSideEffects: clock.skipsSideEffects(isGuided: pace != nil))
    if case .looking = found { return standIn(on: timeline) ?? found }
    return found
  }

  /// The next step that the guided pace would tell, as far as the copy has come.
  var nextThatMatters: Storyteller.Entry? { lookAhead?.upcoming.first(where: \.matters) }

  var mayHaveMissedNews: Bool { lookAhead?.mayHaveMissedNews == true }

  func verdict(pace: GuidedPace?) -> StoryWatch.Verdict {
    pace?.hasQueuedNews == true ? .goesOn : lookAhead?.watch?.verdict ?? .unknown
  }

  /// When the troubles end that do so without any step.
  func recoveryTime(in timeline: Timeline) -> Tick? {
    lookAhead?.recoveryTime.flatMap { $0 > timeline.now ? $0 : nil }
      ?? chartKeeper?.recoveryTime(in: timeline)
  }

  /// Whether the story can go on only once a copy has found its next step, or measured its chart.
  /// The guided pace then holds the clock, so that a slow machine tells the same as a fast one.
  func holdsClock(
    in timeline: Timeline, _ expected: ExpectedInputs, _ clock: SessionClock, pace: GuidedPace?
  ) -> Bool {
    guard !expected.followsScript, !expected.hasUnforeseen else { return false }
    #if PlantedBugs
      if neverHoldsClock { return false }
    #endif
    if isChartBehind { return true }
    switch nextStep(in: timeline, expected, clock, pace: pace) {
    case .unknown, .looking: return !verdict(pace: pace).hasEnd
    default: return false
    }
  }

  /// Whether the last copy's next step is recent enough to do without a new copy.
  func mayRest(on timeline: Timeline) -> Bool {
    guard lookAhead == nil, let earlier, standIn(on: timeline) != nil else { return false }
    return timeline.now - earlier.at < Self.restBetweenReads
  }

  private func standIn(on timeline: Timeline) -> NextStep? {
    guard let earlier, earlier.at <= timeline.now,
      earlier.inputs <= timeline.seen,
      earlier.nextStep.entry?.step.at ?? .distantFuture > timeline.now,
      !timeline.inputs[earlier.inputs..<timeline.seen].contains(where: \.input.isChange)
    else { return nil }
    return earlier.nextStep
  }

  // MARK: The story so far

  func isAbridged(at time: Tick) -> Bool { cursor?.story.isAbridged(at: time) == true }

  /// For a new guided pace. A copy reads on from the cursor, and so goes with it.
  mutating func begin(with new: StoryCursor) { (cursor, lookAhead) = (new, nil) }

  mutating func end(_ pace: inout GuidedPace?) {
    if pace.take() != nil { (cursor, lookAhead) = (nil, nil) }
  }

  /// Gives the guided pace the steps in the new records.
  mutating func read(_ timeline: Timeline, for pace: inout GuidedPace?) {
    guard pace != nil, let (ended, hasStep) = cursor?.read(timeline) else { return }
    give(ended, to: &pace)
    if hasStep { pace?.setDecided(false) }
  }

  mutating func give(_ ended: [Storyteller.Entry], to pace: inout GuidedPace?) {
    guard !ended.isEmpty, pace != nil, let fresh = cursor?.pass(ended) else { return }
    pace?.enqueue(fresh)
  }

  /// Brings the guided pace to the present, if the clock has moved without telling its steps.
  mutating func follow(_ timeline: Timeline, pace: inout GuidedPace?) {
    guard pace != nil, cursor?.isAt(timeline) == false else { return }
    let isLater = cursor?.canReadOn(to: timeline) == true
    let missed = skip(to: timeline, readsOn: isLater)
    pace?.arrive(at: timeline.now, past: missed, isLater: isLater)
  }

  mutating func startAgain(in timeline: Timeline, pace: inout GuidedPace?) {
    guard pace != nil else { return }
    skip(to: timeline, readsOn: false)
    pace?.startAgain()
  }

  /// Tells a step of the past, to whose end the timeline has just gone back.
  mutating func show(_ entry: Storyteller.Entry, in timeline: Timeline, pace: inout GuidedPace?) {
    guard pace != nil else { return }
    skip(to: timeline, readsOn: false)
    cursor?.forget(entry)
    pace?.show(entry)
  }

  mutating func endOpening(_ timeline: Timeline, pace: inout GuidedPace?) {
    read(timeline, for: &pace)
    cursor?.endOpening(at: timeline.now)
  }

  @discardableResult
  private mutating func skip(to timeline: Timeline, readsOn: Bool) -> [Storyteller.Entry] {
    lookAhead = nil
    return cursor?.skip(to: timeline, readsOn: readsOn) ?? []
  }

  // MARK: The copy that runs ahead

  mutating func rest() { isWorking = false }

  mutating func dropStandIn() { earlier = nil }

  /// Gives the guided pace the steps that have ended by now. Whether one has depends on what follows.
  mutating func findEndedSteps(
    in timeline: Timeline, _ expected: ExpectedInputs, pace: inout GuidedPace?,
    while hasTime: () -> Bool
  ) {
    read(timeline, for: &pace)
    dropIfStale(in: timeline, expected, pace: &pace)
    guard pace?.isUndecided == true else { return }
    guard expected.outsideLeader == nil else {
      // Nobody can foresee the rest, so each step is taken as it comes.
      give(cursor?.finish() ?? [], to: &pace)
      pace?.setDecided(true)
      return
    }
    let horizon = timeline.now + LookAhead.decisionTime
    var copy = lookAhead.take() ?? start(in: timeline, expected, pace: pace)
    copy.run(to: horizon, stopsAtNews: false, while: hasTime)
    pace?.setDecided(copy.hasLooked(to: horizon))
    lookAhead = copy
    dropIfStale(in: timeline, expected, pace: &pace)
  }

  /// Notes that the guided pace waits for the copy to tell where its step ends.
  mutating func keepWorking() { isWorking = true }

  mutating func runAhead(
    by distance: TimeSpan, in timeline: Timeline, _ expected: ExpectedInputs, _ clock: SessionClock,
    pace: inout GuidedPace?,
    while hasTime: () -> Bool
  ) {
    assert(distance > .zero, "a copy has to run ahead")
    dropIfStale(in: timeline, expected, pace: &pace)
    guard pace?.hasQueuedNews != true, expected.outsideLeader == nil else { return }
    // It lasts until the next frame, even if the clock races.
    let margin = distance / 30 + LookAhead.decisionTime
    let horizon = timeline.now + distance + margin
    var copy = lookAhead.take() ?? start(in: timeline, expected, pace: pace)
    copy.search(to: horizon, aheadOf: timeline, while: hasTime)
    isWorking = !copy.isFinished(at: horizon)
    give(copy.takeEnded(), to: &pace)
    lookAhead = copy
    if expected.isServed, !isWorking {
      earlier = (nextStep(in: timeline, expected, clock, pace: pace), timeline.seen, timeline.now)
    }
  }

  var hasCopy: Bool { lookAhead != nil }

  /// Keeps the copy only while it is the real cluster's future, and takes the steps that have ended.
  mutating func dropIfStale(
    in timeline: Timeline, _ expected: ExpectedInputs, pace: inout GuidedPace?
  ) {
    guard hasCopy else { return }
    let hasSamePremises = lookAhead?.premises == Self.premises(in: timeline, expected)
    guard hasSamePremises, lookAhead?.follow(timeline) == true else {
      return lookAhead = nil
    }
    give(lookAhead?.takeEnded() ?? [], to: &pace)
  }

  private static func premises(in timeline: Timeline, _ expected: ExpectedInputs)
    -> LookAhead.Premises
  {
    LookAhead.Premises(
      branch: timeline.branchID, commands: expected.commands.map(\.number),
      isPlayingScene: expected.scene != nil)
  }

  private mutating func start(in timeline: Timeline, _ expected: ExpectedInputs, pace: GuidedPace?)
    -> LookAhead
  {
    assert(lookAhead == nil, "a second copy would run beside the first")
    let story = storySoFar(on: timeline, isGuided: pace != nil)
    var copy = LookAhead(
      timeline, premises: Self.premises(in: timeline, expected), story: story,
      lastStepAt: story.lastStepAt ?? timeline.now, commands: expected.commands,
      setup: expected.setup, scene: expected.scene)
    copy.yieldsAtOnce = expected.yieldsAtOnce
    return copy
  }

  private mutating func storySoFar(on timeline: Timeline, isGuided: Bool) -> Storyteller {
    if isGuided, let cursor { return cursor.story }
    var present =
      cursor.take().flatMap { $0.canReadOn(to: timeline) ? $0 : nil }
      ?? StoryCursor(after: timeline)
    _ = present.read(timeline)
    cursor = present
    return present.story
  }

  // MARK: The chart

  var isChartBehind: Bool { chartKeeper?.isBehind == true }

  func chart(in timeline: Timeline) -> Chart? {
    chartKeeper?.holds(in: timeline) == true ? chartKeeper?.chart : nil
  }

  func hasWholeChart(in timeline: Timeline) -> Bool {
    chartKeeper?.isComplete == true && chartKeeper?.holds(in: timeline) == true
  }

  /// Drops a chart of another branch or story. Returns whether one is left.
  mutating func keepChart(of timeline: Timeline) -> Bool {
    if chartKeeper?.belongs(to: timeline) == false { dropChart() }
    return chartKeeper != nil
  }

  mutating func dropChart() { chartKeeper = nil }

  /// - Parameter hasEnded: nil while the copy that runs ahead has yet to tell.
  mutating func measureChart(
    ofChange change: Int, in timeline: Timeline, hasEnded: Bool?, isRunning: Bool,
    while hasTime: () -> Bool
  ) {
    var keeper = chartKeeper.take() ?? ChartKeeper(of: timeline, lastChange: change)
    keeper.follow(
      timeline, lastChange: change, hasEnded: hasEnded,
      isRunning: isRunning, while: hasTime)
    if keeper.isBehind { isWorking = true }
    chartKeeper = keeper
  }
}
