import Basics
import Branching
import Engine
import Inspection
import Story

/// Moves the clock at the guided pace, and stops it at the end of each step.
extension ClusterSession {
  /// A command gets its answer within this time of its write.
  private static let answerTime: TimeSpan = .milliseconds(20)

  /// Whether the story is that of a whole application, and tells like steps only once.
  package var isStoryAbridged: Bool { foresight.isAbridged(at: timeline.now) }

  /// - Parameters:
  ///   - isSetup: whether the user's writes that follow at once are those of the opening.
  ///   - isTold: chooses the steps, as a lesson does.
  mutating func startGuidedPace(isSetup: Bool = false, isTold: (@Sendable (Step) -> Bool)? = nil) {
    foresight.begin(with: StoryCursor(at: playhead.timeline, isSetup: isSetup, isTold: isTold))
    guidedPace = GuidedPace(at: timeline.now)
  }

  mutating func toggleGuidedPace() {
    if guidedPace == nil { startGuidedPace() } else { foresight.end(&guidedPace) }
    say(
      guidedPace == nil
        ? "speed \(speed.text); press a for the guided pace"
        : "guided pace: one decision at a time, and waits run quickly; press a to stop")
  }

  mutating func changePace(by change: Int) {
    guard guidedPace != nil else { return setSpeed(change > 0 ? speed.faster : speed.slower) }
    guidedPace?.changePace(by: change)
    say((guidedPace?.paceText ?? "normal pace") + "; press a for a steady speed")
  }

  mutating func runGuided(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    let allowance = guidedAllowance(after: elapsed, hasTime)
    let end = clampedToGuideWait(timeline.now + allowance)
    clock.noteShortfall(false)
    guard end > timeline.now else { return }
    advanceToStep(by: end, hasTime)
    _ = pausesForGuide()
  }

  /// Lets real time pass, and shows a step that is due. Returns how much virtual time may pass.
  mutating func guidedAllowance(after elapsed: UInt64, _ hasTime: () -> Bool) -> TimeSpan {
    findEndedSteps(while: hasTime)
    if guidedPace?.wait(elapsed, in: playhead.timeline.world) == true {
      guidedPace?.showNext()
      completeFrame()
    }
    let isAwaited = isClientWaiting || isShellWaiting
    guard isAwaited || !awaitsCopy else { return .zero }
    return guidedPace?.allowance(after: elapsed, at: playhead.timeline.now, isAwaited: isAwaited)
      ?? .zero
  }

  /// Delivers one event at a time, to stop exactly where the next step ends, and shows that step.
  mutating func advanceToStep(by limit: Tick, _ hasTime: () -> Bool) {
    // A recovery leaves no record at which to stop.
    let announced = nextStep.entry.map(\.step.at).flatMap { $0 > timeline.now ? $0 : nil }
    let end = min(limit, announced ?? limit)
    let deliveriesAtOnce = 64
    var goesOn = true
    repeat {
      for _ in 0..<deliveriesAtOnce where goesOn {
        goesOn = mayDeliver && deliverEvent(through: end)
        guard guidedPace?.mustStop == true else { continue }
        findEndedSteps(while: hasTime)
        if guidedPace?.isHolding == true { goesOn = false }
      }
    } while goesOn && hasTime()
    guard guidedPace?.wait(0, in: playhead.timeline.world) == true else { return }
    guidedPace?.showNext()
    completeFrame()
  }

  /// Returns false if there was none before `end`. A scene's script acts between the deliveries.
  @discardableResult
  mutating func deliverEvent(through end: Tick) -> Bool {
    guard !isPlayingScene else { return stepScript(through: end, isTold: true) && isPlayingScene }
    return Playhead.move(.deliveryOrTime(end), isTold: true, in: &self)
  }

  /// A scene's script neither acts nor ends while a step is held.
  private var mayDeliver: Bool {
    !isPlayingScene || guidedPace?.isHolding != true || lesson?.isWaiting == true
  }

  /// Lets the writes that belong to the lit step arrive, and nothing of a later step. What has come
  /// in the same instant is told with it.
  mutating func completeFrame() {
    repeat {
      // An election's messages are seen in flight.
      guard let pace = guidedPace, let step = pace.lit, !step.isElection else { continue }
      while pace.quietUntil > timeline.now, deliverQuietly(through: pace.quietUntil) {}
      while step.actor == .user, !jobs.waiting.isEmpty, guidedPace?.isUndecided == false,
        deliverQuietly(through: step.at + Self.answerTime)
      {}
      findEndedSteps { true }
    } while guidedPace?.showSimultaneous() == true
  }

  private mutating func deliverQuietly(through end: Tick) -> Bool {
    end >= timeline.now && mayDeliver && deliverEvent(through: end)
  }
}
