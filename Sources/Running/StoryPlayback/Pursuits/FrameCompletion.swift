import Basics
import Branching
import Engine
import Inspection
import Story

/// Lets the writes that belong to the lit step arrive, and nothing of a later step. What has come in
/// the same instant is told with it.
indirect enum FrameCompletion: Pursuit {
  case starting
  case awaitingWrites(of: Step, until: Tick)
  case awaitingAnswer(to: Step)
  case joiningNextStep

  /// A command gets its answer within this time of its write.
  private static let answerTime: TimeSpan = .milliseconds(20)

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    var hasRunDry = hasDelivered == false
    while true {
      let mayDeliver = !hasRunDry && player.mayDeliver(in: surroundings)
      hasRunDry = false
      switch self {
      case .starting: self = Self.firstStage(at: player.pace)
      case .awaitingWrites(let step, let end):
        if mayDeliver, end > timeline.now { return .deliver(through: end) }
        self = .awaitingAnswer(to: step)
      case .awaitingAnswer(let step):
        let end = step.at + Self.answerTime
        let isAwaited = step.actor == .user && surroundings.commands.isAnyWaiting
        if mayDeliver, isAwaited, player.pace?.isUndecided == false, end >= timeline.now {
          return .deliver(through: end)
        }
        player.findEndedSteps(on: timeline, in: surroundings) { true }
        self = .joiningNextStep
      case .joiningNextStep:
        guard player.pace?.showSimultaneous() == true else { return .done(.reached) }
        self = .starting
      }
    }
  }

  private static func firstStage(at pace: GuidedPace?) -> FrameCompletion {
    // An election's messages are seen in flight.
    guard let pace, let step = pace.lit, !step.isElection else { return .joiningNextStep }
    return .awaitingWrites(of: step, until: pace.quietUntil)
  }
}
