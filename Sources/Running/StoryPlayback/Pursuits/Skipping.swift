import Basics
import Branching
import Engine
import Inspection
import Story

/// Goes from step to step without telling any, until the story is over and charted.
struct Skipping: Pursuit {
  let start: Tick
  /// The end of the step that it is going to.
  private var goal: Tick = .zero
  /// Where the cluster stood when it set out for that.
  private var departure: (at: Tick, events: UInt64)?

  /// It gives up on a story that is still going on after this time.
  private static let longestSkip: TimeSpan = .minutes(30)
  private static let deliveriesPerTimeCheck: UInt64 = 64

  /// So many deliveries in each virtual second are far more than heartbeats.
  private static let busyRate: Double = 1_000
  private static let stepWhileBusy: TimeSpan = .milliseconds(200)

  init(start: Tick) { self.start = start }

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    if hasDelivered == true {
      let isTimeToAsk =
        surroundings.allowsStrides
        || timeline.world.events.isMultiple(of: Self.deliveriesPerTimeCheck)
      return isTimeToAsk && !hasTime() ? .hold : move(in: surroundings)
    }
    if hasDelivered == false, !hasTime() { return .hold }
    repeat {
      if let time = stopWhileBusy(&player, on: timeline, in: surroundings)
        ?? nextStop(&player, on: timeline, in: surroundings, while: hasTime)
      {
        goal = time
        departure = (timeline.now, timeline.world.events)
        let isTooFar = time - start >= Self.longestSkip
        return isTooFar ? .done(.neverEnds(Self.longestSkip)) : move(in: surroundings)
      }
      let isWorking = player.isLooking && !player.isStoryOver || player.isChartBehind
      guard isWorking, !player.hasWholeChart(of: timeline) else {
        return finish(&player, on: timeline, in: surroundings)
      }
    } while hasTime()
    return .hold
  }

  private func move(in surroundings: Surroundings) -> ClockRequest {
    surroundings.allowsStrides ? .run(toward: goal) : .deliver(through: goal)
  }

  /// While a whole application starts, a copy would only do all its work a second time. So the clock
  /// goes on unguided, and may stop a moment after the last step.
  private func stopWhileBusy(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings
  ) -> Tick? {
    guard let departure, timeline.now > departure.at, surroundings.allowsStrides,
      player.isAbridged(at: timeline.now)
    else { return nil }
    let rate =
      Double(timeline.world.events - departure.events) / (timeline.now - departure.at).seconds
    guard rate >= Self.busyRate else { return nil }
    player.dropStaleCopy(of: timeline, in: surroundings)
    player.pace?.skipTold()
    return timeline.now + Self.stepWhileBusy
  }

  /// Nil while nothing is known to come.
  private func nextStop(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    while hasTime: () -> Bool
  ) -> Tick? {
    player.dropStaleCopy(of: timeline, in: surroundings)
    player.pace?.skipTold()
    player.runAhead(of: timeline, by: NextStep.horizon, in: surroundings, while: hasTime)
    if let next = player.copy?.upcoming.first(where: \.matters) { return next.quietUntil }
    if player.isStoryOver { player.measureChart(of: timeline, in: surroundings, while: hasTime) }
    if let time = player.recoveryTime(on: timeline) { return time }
    // A command that waits, such as a drain, keeps its story going.
    let isKeptGoing = player.isStoryOver && surroundings.commands.isAwaitedOneWaiting
    return isKeptGoing ? timeline.now + .seconds(1) : nil
  }

  private func finish(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings
  )
    -> ClockRequest
  {
    player.dropStaleCopy(of: timeline, in: surroundings)
    player.putStepAway()
    let hasStory = timeline.now != start || player.hasEnding(on: timeline, in: surroundings)
    return .done(hasStory ? .reached : .noStory)
  }
}

extension Surroundings {
  /// A script gives its inputs between two deliveries, and the copy has foreseen exactly when.
  fileprivate var allowsStrides: Bool {
    script == nil && !hasUnforeseenInputs && !commands.isAnyWaiting
  }
}
