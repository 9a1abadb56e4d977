import Basics
import Branching
import Engine

/// What goes on around a story. The player knows nothing else of its caller.
///
/// The caller makes one for each call of the player, and keeps none. The defaults are those of a
/// user who watches a paused cluster, and has nothing running.
package struct Surroundings: Sendable {
  /// Who decides what happens next.
  package enum Driver: Sendable, Equatable {
    case user
    /// - Parameter isWaiting: whether the scene's script only lets time pass.
    case scene(isWaiting: Bool)
    case drillReplay

    var isScene: Bool { if case .scene = self { true } else { false } }
  }

  /// The user's commands that have not ended.
  package struct Commands: Sendable {
    /// Whether one needs time to finish, as a watch never does.
    package var isAnyAwaited: Bool = false
    /// Whether one follows the clock.
    package var isAnyWaiting: Bool = false
    /// Whether one does both, as a drain does.
    package var isAwaitedOneWaiting: Bool = false
  }

  package var isRunning: Bool = false
  /// Whether the steady speed is above real time.
  package var isFast: Bool = false
  /// Whether the clock is on its way somewhere.
  package var isSeeking: Bool = false
  /// The goal of that seek, if it is the player's.
  package var goal: StoryGoal?

  package var driver: Driver = .user
  package var script: (any Script)?
  package var commands: Commands = Commands()
  /// Whether a port is open for real clients.
  package var isServed: Bool = false
  /// Whether a real client, a shell or a command may send what no copy knows of.
  package var hasUnforeseenInputs: Bool = false

  /// Whether a story ends on its chart. A scene and a drill have words of their own.
  package var hasChart: Bool = true
  /// Changes before this time get no chart.
  package var unchartedUntil: Tick = .zero
  /// False in plain mode.
  package var hasScreen: Bool = true
  /// Whether the copy must leave the core to others whenever its time is up.
  package var sharesCore: Bool = false
  /// The namespace of the command that is offered after a fault without effect. Nil offers none.
  package var namespaceOfTrials: String? = "default"

  package init() {}
}

/// Whatever gives the cluster inputs without the user: a scene, the opening, or a running command.
///
/// The player keeps a copy of it beside the copy of the cluster that runs ahead, and plays it there.
/// The real timeline is never passed to it.
package protocol Script: Sendable {
  /// The numbers of its commands. While they stay the same, so do the inputs that it will give.
  var commands: [Int] { get }
  var hasSceneEnded: Bool { get }

  /// Goes on to the next record at the latest, and gives the inputs that are due. Returns false if
  /// nothing more happens up to the horizon.
  mutating func play(on copy: inout Timeline, through horizon: Tick, atMost deliveries: Int) -> Bool
}

/// What the caller expects of the time between two frames.
///
/// It passes one to `lookAhead`, once in each turn, after the clock has moved.
package struct Attention: Sendable {
  /// How far a line on the screen says what comes next. Nil if none does.
  package var horizon: TimeSpan?
  /// Whether the caller has work to do without the user.
  package var isBusy: Bool = false
  /// Whether that work is to judge a task, for which the clock stands.
  package var isJudging: Bool = false
  /// Whether the paused clock is moved all the same, to show what the learner's change leads to.
  package var isPlayingTask: Bool = false

  package init(horizon: TimeSpan?) { self.horizon = horizon }
}
