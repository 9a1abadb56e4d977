import Basics
import Branching
import Engine
import Inspection
import Story

/// Shows the step that the user has gone to, once its writes have landed.
struct StepTelling: Pursuit {
  private enum Stage {
    case starting
    case completing(FrameCompletion)
    /// Only a planted bug goes on here.
    case overshooting
  }

  private let entry: Storyteller.Entry
  private var stage: Stage = .starting

  private static let plantedOvershoot: TimeSpan = .seconds(5)

  init(_ entry: Storyteller.Entry) { self.entry = entry }

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    switch stage {
    case .starting where !player.isGuided:
      let awaitsWrites = !entry.step.isElection && entry.quietUntil > timeline.now
      if awaitsWrites, hasDelivered != false { return .deliver(through: entry.quietUntil) }
      player.stepping.reach(entry.step, at: timeline)
      return .done(.reached)
    case .starting:
      player.findEndedSteps(on: timeline, in: surroundings) { true }
      player.give([entry])
      player.pace?.skip(to: entry)
      let isEarly = entry.plantedLead(in: timeline.world) > .zero
      stage = isEarly ? .overshooting : .completing(.starting)
    case .completing(var completion):
      let request = completion.proceed(
        &player, on: timeline, in: surroundings, hasDelivered: hasDelivered, while: hasTime)
      stage = .completing(completion)
      guard case .done = request else { return request }
      stage = .overshooting
    case .overshooting:
      guard timeline.world.isPlanted(.stepOvershot), hasDelivered != false else {
        return .done(.reached)
      }
      return .deliver(through: entry.step.at + Self.plantedOvershoot)
    }
    return proceed(&player, on: timeline, in: surroundings, hasDelivered: nil, while: hasTime)
  }
}
