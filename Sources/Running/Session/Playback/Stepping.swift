import Basics
import Branching
import Engine
import Inspection
import SessionInterface
import Story
import StoryPlayback

/// Moves the clock as the story's player asks: to the next step, the next pass, or the story's end.
/// Such a seek is played a little in every turn of `advance`, and its outcome is worded here.
extension ClusterSession {
  // MARK: Moving the clock

  /// Returns nil if the goal needs another turn.
  @discardableResult
  mutating func pursue(_ goal: inout StoryGoal, while hasTime: () -> Bool) -> StoryOutcome? {
    while true {
      switch story.work(toward: &goal, on: playhead.timeline, in: surroundings, while: hasTime) {
      case .deliver(let end): goal.note(hasDelivered: deliverEvent(through: end))
      case .run(let end): goal.note(hasDelivered: stride(toward: end))
      case .deliverUntold:
        goal.note(hasDelivered: Playhead.move(.delivery(through: .distantFuture), in: &self))
      case .rewind(let time): Playhead.jump(to: .time(time), in: &self)
      case .hold: return nil
      case .done(let outcome): return outcome
      }
    }
  }

  /// For a goal that ends within a turn. Returns whether it was reached.
  @discardableResult
  mutating func reach(_ goal: StoryGoal, while hasTime: () -> Bool = { true }) -> Bool {
    var goal = goal
    if case .reached? = pursue(&goal, while: hasTime) { return true }
    return false
  }

  /// Returns false if there was none before `end`. A scene's script acts between the deliveries.
  private mutating func deliverEvent(through end: Tick) -> Bool {
    guard !isPlayingScene else { return stepScript(through: end, isTold: true) && isPlayingScene }
    return Playhead.move(.deliveryOrTime(end), isTold: true, in: &self)
  }

  /// Returns false once the clock is there.
  private mutating func stride(toward end: Tick) -> Bool {
    let longestStride = TimeSpan.milliseconds(100)
    let next = max(min(end, timeline.now + longestStride), timeline.now)
    Playhead.move(.to(next), isTold: true, in: &self)
    return next < end
  }

  /// Lets `[` undo a press of `N` or `R`, for as long as the user does nothing else.
  mutating func extendTrail(for request: SessionCommand) {
    switch request {
    case .nextStep, .nextReconcile:
      guard seek == nil, !isRunning, !isPlayingScene else { return }
      story.noteStop(on: playhead.timeline, in: surroundings)
    case .previousChange, .closeCommand, .pause: break
    default: story.forgetStops()
    }
  }

  // MARK: The next step

  /// `perform` calls this for the command `nextStep`. It pauses, and `seekStep` does the rest from the same turn on.
  mutating func startStep() {
    let skips = story.skipsSideEffects(in: surroundings)
    startSeek(.step(.nextStep(skipsSideEffects: skips)))
  }

  /// `advance` calls this in each turn, until the seek has ended.
  mutating func seekStep(_ begun: StoryGoal, _ hasTime: () -> Bool) {
    var goal = begun
    switch pursue(&goal, while: hasTime) {
    case nil: clock.continueSeek(as: .step(goal))
    case .onlyCommandGoesOn?: clock.continueSeek(as: .output(since: timeline.now))
    case .recovers(let time)?: clock.continueSeek(as: .time(time))
    case .wakesPass(let number)?:
      clock.continueSeek(as: passSeek(after: number))
      continueSeek(hasTime)
    case .arrived(let entry, let start)?: tell(entry, after: start)
    case .noStep(let reason)?: sayThatNoStepComes(reason)
    default: clock.endSeek()
    }
  }

  /// Goes on to the end of the step, which is what its frame shows, and reports it.
  private mutating func tell(_ entry: Storyteller.Entry, after start: Tick) {
    clock.endSeek()
    reach(.telling(entry))
    guard !story.isGuided else { return emit(.arrived) }
    // The notice is for a screen that has no room for LAST.
    let waited = timeline.now - start
    let lead = waited >= .seconds(1) ? "\(waited.humanDuration) later: " : ""
    say(lead + entry.step.caption.text.escapingControls, .changed)
    emit(.worldChanged)
    emit(.reachedStep)
  }

  private mutating func sayThatNoStepComes(_ reason: NextStep) {
    clock.endSeek()
    switch reason {
    case .quiet(let span):
      say("no step comes in the next \(span.humanDuration): \(adviceAtRest)")
    case .repeats:
      say("this keeps repeating: press C to see what is wrong, or space to watch it")
    case .upTo(let program): say("\(program.name) acts in real time: press space to let it work")
    case .step, .sceneEnds, .looking, .unknown: break
    }
  }

  private var adviceAtRest: String {
    if let trial = storyStatus.forecast.trial { return "press x to " + trial.title }
    guard timeline.world.activeFaults.isEmpty else { return "press H to heal the cluster" }
    let isWell =
      timeline.world.convergence().missing.isEmpty
      && ClusterFacts(timeline.world).worstRequests?.percent ?? 100 == 100
    return isWell ? "make a change, such as f on a node" : "press C to see what is wrong"
  }

  // MARK: The next pass

  mutating func startPass() {
    startSeek(passSeek(after: story.lastPassSeen(on: timeline, in: surroundings)))
  }

  private func passSeek(after number: UInt64) -> Seek {
    .reconcile(Search(from: self), .pass(after: number, by: timeline.now + Search.horizon))
  }

  mutating func seekPass(_ search: Search, _ begun: StoryGoal, _ hasTime: () -> Bool) {
    var goal = begun
    switch pursue(&goal, while: hasTime) {
    case nil: clock.continueSeek(as: .reconcile(search, goal))
    case .opened(let pass)?:
      emit(.foundRecord)
      endStep(search, with: pass.step.caption.text.escapingControls)
    default: giveUp(search, "no reconcile")
    }
  }

  // MARK: The story's end

  mutating func skipToEnding() {
    guard activity.rules.hasChart else {
      return say("a lesson or a drill has no story to skip", .warn)
    }
    guard timeline.world.spec.isSmall else {
      return say(
        "a cluster of more than 30 machines has no chart; press N for its next step", .warn)
    }
    guard storyStatus.ending?.hasCost == true else {
      return startSeek(.ending(.ending(from: timeline.now)))
    }
    emit(.reachedEnding)
  }

  mutating func seekEnding(_ begun: StoryGoal, _ hasTime: () -> Bool) {
    var goal = begun
    guard let outcome = pursue(&goal, while: hasTime) else {
      return clock.continueSeek(as: .ending(goal))
    }
    clock.endSeek()
    if case .neverEnds(let span) = outcome {
      return say("this story is still going on \(span.humanDuration) later", .warn)
    }
    emit(.worldChanged)
    emit(.arrived)
    emit(.reachedEnding)
    if case .noStory = outcome { say("no story is running, so there is nothing to skip") }
  }
}
