import Basics
import Branching
import Engine
import Inspection
import Story

/// Goes to the step that NEXT names. The clock moves only once it is known that something does.
/// `StoryPlayer.work` runs this for the goal `nextStep`.
indirect enum StepSeeking: Pursuit {
  case finding(skipsSideEffects: Bool)
  case going(to: Storyteller.Entry, since: Tick)

  /// A download or a real client may delay a step. After this long, it is not coming.
  private static let mostDelay: TimeSpan = .seconds(5)
  private static let deliveriesPerTimeCheck: UInt64 = 64

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    switch self {
    case .finding: return find(&player, on: timeline, in: surroundings, while: hasTime)
    case .going(let goal, let start):
      let isTimeToAsk = timeline.world.events.isMultiple(of: Self.deliveriesPerTimeCheck)
      if hasDelivered != nil, isTimeToAsk, !hasTime() { return .hold }
      return Self.request(toward: goal, since: start, on: timeline)
    }
  }

  private mutating func find(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    while hasTime: () -> Bool
  ) -> ClockRequest {
    player.findEndedSteps(on: timeline, in: surroundings, while: hasTime)
    guard player.pace?.isUndecided != true else { return .hold }
    // The key may come before the frame that tells the user's own command.
    if surroundings.driver == .user, !timeline.isInPast, player.pace?.hasQueuedOwnStep == true {
      player.pace?.catchUp()
    }
    player.earlier = nil
    player.runAhead(of: timeline, by: NextStep.horizon, in: surroundings, while: hasTime)
    player.explainIdleFault(on: timeline, in: surroundings)
    let next = player.nextStep(on: timeline, in: surroundings)
    let hasWaitingCommand = surroundings.commands.isAwaitedOneWaiting
    switch next {
    case .step(let goal, _):
      player.stepping.close()
      self = .going(to: goal, since: timeline.now)
      return Self.request(toward: goal, since: timeline.now, on: timeline)
    case .quiet where hasWaitingCommand, .repeats where hasWaitingCommand:
      return .done(.onlyCommandGoesOn)
    case .quiet:
      if let number = player.nextWokenPass(on: timeline, in: surroundings) {
        return .done(.wakesPass(after: number - 1))
      }
      return .done(player.recoveryTime(on: timeline).map(StoryOutcome.recovers) ?? .noStep(next))
    case .repeats, .sceneEnds, .upTo: return .done(.noStep(next))
    case .looking, .unknown: return .hold
    }
  }

  private static func request(
    toward goal: Storyteller.Entry, since start: Tick, on timeline: Timeline
  )
    -> ClockRequest
  {
    // Zero unless a bug is planted.
    let lead = goal.plantedLead(in: timeline.world)
    let isRecorded = timeline.world.trace.total >= goal.step.id.rawValue || lead > .zero
    if isRecorded, timeline.now + lead >= goal.step.at {
      return .done(.arrived(goal, since: start))
    }
    let latest = goal.step.at + mostDelay
    guard timeline.now < latest else { return .done(.missed) }
    return .deliver(through: timeline.now < goal.step.at ? goal.step.at - lead : latest)
  }
}

extension Storyteller.Entry {
  /// By how much a planted bug tells it too early.
  func plantedLead(in world: World) -> TimeSpan {
    world.isPlanted(.stepToldEarly) && step.kind.isCreation ? .milliseconds(30) : .zero
  }
}
