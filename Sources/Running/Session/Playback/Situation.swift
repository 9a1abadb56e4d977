import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Lessons
import Story

/// What the rest of a session is doing, as far as its future depends on that.
///
/// Do not keep one: it shares the world, which would then be copied at its next change.
struct Situation: Sendable {
  let timeline: Timeline
  var clock: SessionClock
  var jobs: Jobs = Jobs()
  var frontEnd: FrontEnd = FrontEnd()
  /// Unless it has sent its last request.
  var setup: Setup?
  /// The lesson, while its script moves the clock.
  var scene: LessonPlayer?
  var isReplayingDrill: Bool = false
  /// Whether a port is open for real clients.
  var isServed: Bool = false
  var hasOpenShell: Bool = false

  var now: Tick { timeline.now }
  var followsScript: Bool { scene != nil || isReplayingDrill }
  var foreseeableCommands: [CommandRun] { jobs.all.filter(\.canRunAhead) }

  /// Each of them would start the copy afresh.
  var hasUnforeseenInputs: Bool {
    isServed || hasOpenShell || jobs.all.contains { $0.isAwaited && !$0.canRunAhead }
  }

  /// A real program that has taken a component's place.
  var outsideLeader: Actor? {
    guard isServed else { return nil }
    let names = [Process.Role.controllerManager, .scheduler].compactMap(
      timeline.world.outsideLeader)
    return names.first.map(Actor.init(outside:))
  }

  /// The user's own fault or repair shows in the picture at once, and so does not wait its turn.
  var isFaultTheLastInput: Bool {
    guard !followsScript else { return false }
    return switch timeline.inputs.last?.input {
    case .fail?, .heal?, .healAll?, .kill?: true
    default: false
    }
  }
}
