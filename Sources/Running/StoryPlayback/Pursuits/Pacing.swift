import Basics
import Branching
import Engine
import Inspection
import Story

/// Plays at the guided pace: one delivery at a time, to stop exactly where the next step ends.
enum Pacing: Pursuit {
  /// Lets so many real microseconds pass.
  case reading(for: UInt64)
  case starting(limit: Tick)
  /// - Parameter made: how many deliveries it has asked for.
  case delivering(through: Tick, made: Int)
  case showing(FrameCompletion)

  private static let deliveriesPerTimeCheck: Int = 64

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    /// Shows the next step if the last one has had its time.
    func showDueStep(after elapsed: UInt64) -> ClockRequest {
      guard player.pace?.wait(elapsed, in: timeline.world) == true else { return .done(.reached) }
      player.pace?.showNext()
      return complete(.starting, hasDelivered: nil)
    }
    func complete(_ stage: FrameCompletion, hasDelivered: Bool?) -> ClockRequest {
      var completion = stage
      defer { self = .showing(completion) }
      return completion.proceed(
        &player, on: timeline, in: surroundings, hasDelivered: hasDelivered, while: { true })
    }

    switch self {
    case .reading(let elapsed):
      player.findEndedSteps(on: timeline, in: surroundings, while: hasTime)
      return showDueStep(after: elapsed)
    case .showing(let completion): return complete(completion, hasDelivered: hasDelivered)
    case .starting(let limit):
      // A recovery leaves no record at which to stop.
      let announced = player.nextStep(on: timeline, in: surroundings).entry?.step.at ?? limit
      self = .delivering(through: announced > timeline.now ? min(limit, announced) : limit, made: 0)
      return proceed(&player, on: timeline, in: surroundings, hasDelivered: nil, while: hasTime)
    case .delivering(let end, let made):
      var goesOn = hasDelivered != false
      if hasDelivered != nil, player.stopsForStep(on: timeline, in: surroundings, while: hasTime) {
        goesOn = false
      }
      if goesOn, made > 0, made.isMultiple(of: Self.deliveriesPerTimeCheck) { goesOn = hasTime() }
      guard goesOn else { return showDueStep(after: 0) }
      guard player.mayDeliver(in: surroundings) else {
        return proceed(&player, on: timeline, in: surroundings, hasDelivered: false, while: hasTime)
      }
      self = .delivering(through: end, made: made + 1)
      return .deliver(through: end)
    }
  }
}

extension StoryPlayer {
  /// Whether a step has ended with the last delivery, or may have.
  fileprivate mutating func stopsForStep(
    on timeline: Timeline, in surroundings: Surroundings, while hasTime: () -> Bool
  ) -> Bool {
    guard pace?.mustStop == true else { return false }
    findEndedSteps(on: timeline, in: surroundings, while: hasTime)
    return pace?.isHolding == true
  }
}
