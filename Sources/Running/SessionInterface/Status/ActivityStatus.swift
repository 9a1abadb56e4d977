import Lessons

/// What a session is used for. It is a part of `SessionStatus`. The words of a lesson or a drill are
/// in the `SessionView` that comes with it.
package enum ActivityStatus: Sendable, Equatable {
  package enum DrillPhase: Sendable {
    /// The learner is working on the drill, whose cause is secret.
    case onCall
    case debrief, replay
  }

  case free
  case lesson(LessonStatus)
  case drill(DrillPhase)

  package var lesson: LessonStatus? { if case .lesson(let status) = self { status } else { nil } }
  package var isDrill: Bool { if case .drill = self { true } else { false } }
  package var isOnCall: Bool { self == .drill(.onCall) }
  package var isPlayingScene: Bool { lesson?.play == .scene }
}

/// How far a lesson's scene has been played. It is a part of `ActivityStatus`.
package struct LessonStatus: Sendable, Equatable {
  package enum Play: Sendable, Equatable {
    /// The scene waits for the learner, at its opening or its result.
    case standing
    /// Its script moves the clock.
    case scene
    case beat(number: Int, count: Int)
    /// The paused cluster is still showing what the learner's change has led to.
    case task
    /// The user has made a change that the scene did not plan. The stage is nil unless it can show that.
    case detour(Scene.Stage?)
  }

  package let play: Play
  package let hasBeatsAhead: Bool
  /// Whether steps that the learner's change has led to are yet to be told.
  package let isShowingEffects: Bool
  /// What the scene has cost, once it has played.
  package let endings: [SceneEnding]
  /// Whether leaving the lesson leads back to the user's own cluster.
  package let hasOwnClusterWaiting: Bool
  /// Whether the scene is one in which the learner types commands.
  package let hasTerminal: Bool
  /// How to hand the work in. Nil before the lesson's end, and if there is nothing to hand in.
  package let handInAdvice: String?

  package init(
    play: Play, hasBeatsAhead: Bool, isShowingEffects: Bool, endings: [SceneEnding],
    hasOwnClusterWaiting: Bool, hasTerminal: Bool, handInAdvice: String?
  ) {
    self.play = play
    self.hasBeatsAhead = hasBeatsAhead
    self.isShowingEffects = isShowingEffects
    self.endings = endings
    self.hasOwnClusterWaiting = hasOwnClusterWaiting
    self.hasTerminal = hasTerminal
    self.handInAdvice = handInAdvice
  }

  package var isAtBeat: Bool { if case .beat = play { true } else { false } }
  package var isOnDetour: Bool { if case .detour = play { true } else { false } }
  package var stageOfDetour: Scene.Stage? {
    if case .detour(let stage) = play { stage } else { nil }
  }
}
