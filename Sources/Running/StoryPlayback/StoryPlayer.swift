import Basics
import Branching
import Engine
import Inspection
import Story

/// Plays a timeline as a story: one step at a time, with the next one known, and a chart at the end.
///
/// It never moves the clock, and never changes the run. Whoever holds the clock calls it like this:
///
/// 1. `observe`, after everything that happens to the timeline.
/// 2. `work`, to go to a goal. Each answer is one request, such as for the next delivery.
/// 3. `lookAhead`, once in each turn, with the time that is left.
/// 4. `status`, to learn what to draw.
///
/// The steps, and the times at which the clock stops, do not depend on how much time a turn has.
package struct StoryPlayer: Sendable {
  /// Nil at a steady speed. It is given each step once the cursor or a copy has seen its end.
  var pace: GuidedPace?
  /// With a guided pace, it keeps up with the clock. Otherwise it moves only when a copy starts.
  var cursor: StoryCursor?
  @Shared var copy: LookAhead? = nil
  /// What the last copy found. It stands in while real clients keep reading, because each read is an
  /// input, but hardly changes the future.
  @Shared var earlier: (nextStep: NextStep, inputs: Int, at: Tick)? = nil
  /// Whether a copy needs more real time.
  package internal(set) var isLooking: Bool = false
  @Shared var chartKeeper: ChartKeeper? = nil
  var stepping: PassStepping = PassStepping()
  #if PlantedBugs
    /// A planted bug: the guided pace goes on at real speed while the copy is looking.
    var neverHoldsClock: Bool = false
  #endif

  package init() {}

  package mutating func observe(_ timeline: Timeline, after change: TimelineChange) {
    switch change {
    case .untoldMove: follow(timeline)
    case .toldMove: read(timeline)
    case .setupApplied:
      read(timeline)
      cursor?.endOpening(at: timeline.now)
    case .commandStarted(let time): pace?.release(before: time)
    case .returned(let entry): show(entry, in: timeline)
    case .undone:
      stepping = PassStepping()
      guard pace != nil else { return }
      skip(to: timeline, readsOn: false)
      pace?.startAgain()
    case .rested(let surroundings): dropStaleCopy(of: timeline, in: surroundings)
    }
  }

  /// Says what has to happen to the clock next, to come nearer to the goal.
  package mutating func work(
    toward goal: inout StoryGoal, on timeline: Timeline, in surroundings: Surroundings,
    while hasTime: () -> Bool
  ) -> ClockRequest {
    let hasDelivered = goal.hasDelivered.take()
    return goal.pursuit.proceed(
      &self, on: timeline, in: surroundings, hasDelivered: hasDelivered, while: hasTime)
  }

  // MARK: The guided pace

  package var isGuided: Bool { pace != nil }

  /// - Parameters:
  ///   - isSetup: whether the user's writes that follow at once are those of the opening.
  ///   - isTold: chooses the steps, as a lesson does.
  package mutating func startGuidedPace(
    at timeline: Timeline, isSetup: Bool = false, isTold: (@Sendable (Step) -> Bool)? = nil
  ) {
    cursor = StoryCursor(at: timeline, isSetup: isSetup, isTold: isTold)
    pace = GuidedPace(at: timeline.now)
    // A copy reads on from the cursor, and so goes with it.
    copy = nil
  }

  package mutating func stopGuidedPace() {
    guard pace.take() != nil else { return }
    cursor = nil
    copy = nil
  }

  /// Goes so many notches faster.
  package mutating func changePace(by change: Int) { pace?.changePace(by: change) }

  /// How much virtual time the guided pace lets pass in so many real microseconds. Call it once the
  /// goal `reading` has been reached.
  ///
  /// - Parameter isAwaited: somebody waits for an answer, which a hold may only slow down.
  package mutating func allowance(
    after elapsed: UInt64, on timeline: Timeline, in surroundings: Surroundings, isAwaited: Bool
  ) -> TimeSpan {
    guard isAwaited || !holdsClock(on: timeline, in: surroundings) else { return .zero }
    return pace?.allowance(after: elapsed, at: timeline.now, isAwaited: isAwaited) ?? .zero
  }

  /// A scene's script neither acts nor ends while a step is held.
  func mayDeliver(in surroundings: Surroundings) -> Bool {
    surroundings.driver != .scene(isWaiting: false) || pace?.isHolding != true
  }

  // MARK: Reading the timeline

  /// Gives the guided pace the steps in the new records.
  mutating func read(_ timeline: Timeline) {
    guard pace != nil, let (ended, hasStep) = cursor?.read(timeline) else { return }
    give(ended)
    if hasStep { pace?.setDecided(false) }
  }

  mutating func give(_ ended: [Storyteller.Entry]) {
    guard !ended.isEmpty, pace != nil, let fresh = cursor?.pass(ended) else { return }
    pace?.enqueue(fresh)
  }

  /// Brings the guided pace to the present, if the clock has moved without telling its steps.
  private mutating func follow(_ timeline: Timeline) {
    guard pace != nil, cursor?.isAt(timeline) == false else { return }
    let isLater = cursor?.canReadOn(to: timeline) == true
    let missed = skip(to: timeline, readsOn: isLater)
    pace?.arrive(at: timeline.now, past: missed, isLater: isLater)
  }

  /// Tells a step of the past, to whose end the timeline has just gone back.
  mutating func show(_ entry: Storyteller.Entry, in timeline: Timeline) {
    guard pace != nil else { return }
    skip(to: timeline, readsOn: false)
    cursor?.forget(entry)
    pace?.show(entry)
  }

  @discardableResult
  private mutating func skip(to timeline: Timeline, readsOn: Bool) -> [Storyteller.Entry] {
    copy = nil
    return cursor?.skip(to: timeline, readsOn: readsOn) ?? []
  }
}
