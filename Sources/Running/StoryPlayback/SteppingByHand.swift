import Basics
import Branching
import Engine
import Inspection
import Story

/// Remembers where the user stands who goes through steps or passes by hand.
extension StoryPlayer {
  /// How long a command's answer may take, so that passes have run before the user could ask for them.
  private static let commandTime: TimeSpan = .milliseconds(100)

  /// Call it before the user goes to the next step or pass, so that `lastStop` can undo that.
  package mutating func noteStop(on timeline: Timeline, in surroundings: Surroundings) {
    let stop = presentStop(on: timeline, in: surroundings)
    stepping.leave(stop)
  }

  /// Call it when the user does anything else.
  package mutating func forgetStops() { stepping.forgetTrail() }

  /// Takes the step or the pass off the screen.
  package mutating func putStepAway() {
    pace?.skipTold()
    stepping.putAway()
  }

  /// The number of the pass after which the user goes on.
  package func lastPassSeen(on timeline: Timeline, in surroundings: Surroundings) -> UInt64 {
    if let pass = shownPass(on: timeline, in: surroundings) { return pass.number }
    let log = timeline.world.passes
    guard let change = timeline.lastChange.map({ timeline.inputs[$0] }),
      timeline.now - change.at < Self.commandTime,
      pace?.step?.actor ?? .user == .user,
      let first = log.after(0).first(where: { $0.at > change.at })
    else { return log.total }
    return first.number - 1
  }

  func shownPass(on timeline: Timeline, in surroundings: Surroundings) -> OpenedPass? {
    surroundings.isRunning ? nil : stepping.pass(at: timeline)
  }

  func reachedStep(on timeline: Timeline, in surroundings: Surroundings) -> Step? {
    isGuided || surroundings.isRunning ? nil : stepping.step(at: timeline)
  }

  func presentStop(on timeline: Timeline, in surroundings: Surroundings) -> StepTrail.Stop {
    StepTrail.Stop(
      at: timeline.now, position: PassStepping.Position(timeline),
      pass: shownPass(on: timeline, in: surroundings),
      entry: pace?.told.last.flatMap { $0.step == pace?.lit ? $0 : nil },
      reached: reachedStep(on: timeline, in: surroundings))
  }
}
