import Basics
import Branching
import Lessons

/// Where someone is in a lesson.
struct SavedScene: Codable, Equatable, Sendable {
  enum Phase: String, Codable, Sendable { case intro, running, result, summary }

  /// The timeline's position when the scene began to play.
  struct Attempt: Codable, Equatable, Sendable {
    var inputs: Int
    var at: UInt64
    var events: UInt64
  }

  /// The input with which the script was left.
  struct Detour: Codable, Equatable, Sendable {
    var branch: Int
    var input: Int
  }

  var lesson: String
  var index: Int
  var phase: Phase
  var choice: Int?
  var hints: Int
  var showsSolution: Bool
  var attempt: Attempt?
  var cluster: SavedCluster
  /// The edition of the lesson, whose scenes `index` counts.
  var edition: Int?
  var detour: Detour?
  /// The index of the beat that is shown, or from which the detour has started.
  var beat: Int?
  var beatsVersion: Int?
  /// Earlier releases noted neither of these.
  var identity: SceneIdentity?
  var steps: [BranchID: [StepProgress.Mark]]?

  /// That of the tour, when editions were not yet saved.
  private static let unsavedEdition: Int = 3

  /// The same, in a lesson that may have got more scenes since.
  func renumbered(for lesson: Lesson) -> SavedScene {
    let assumed = lesson.isBuiltIn ? Self.unsavedEdition : lesson.edition
    var saved = self
    saved.index = lesson.index(ofScene: index, inEdition: edition ?? assumed)
    if let beat, lesson.isBuiltIn, lesson.id == LessonLibrary.lecture {
      saved.beat = LectureBeats.index(of: beat, inScene: saved.index, savedBy: beatsVersion)
      saved.beatsVersion = LectureBeats.version
    }
    return saved
  }
}

extension ClusterSession {
  mutating func savedScene() -> SavedScene? {
    guard var saved = outlineOfScene else { return nil }
    saved.cluster = savedCluster()
    return saved
  }

  /// The same without the recordings, which a journal has.
  var outlineOfScene: SavedScene? {
    guard let player = lesson else { return nil }
    let phase: SavedScene.Phase =
      switch player.phase {
      case .intro: .intro
      case .running: isOnDetour && activity.lesson?.beats.shown == nil ? .intro : .running
      case .result: .result
      case .summary: .summary
      }
    var detour: SavedScene.Detour?
    if case .detour(let branch, let input)? = activity.lesson?.course {
      detour = SavedScene.Detour(branch: branch, input: input)
    }
    return SavedScene(
      lesson: player.lesson.nameInClass, index: player.index, phase: phase, choice: player.choice,
      hints: player.hintsShown, showsSolution: player.showsSolution,
      attempt: phase == .intro ? nil : activity.lesson?.attempt, cluster: outlineOfCluster,
      edition: player.lesson.edition, detour: detour, beat: activity.lesson?.beats.shown,
      beatsVersion: LectureBeats.version, identity: SceneIdentity(player),
      steps: player.progress?.marksByBranch)
  }

  /// Repeats what the learner did, with a player that has just opened the scene.
  mutating func resume(_ saved: SavedScene, with player: LessonPlayer) throws {
    play(player)
    try repeatWork(of: saved)
  }

  /// The same in a scene that has just been opened.
  mutating func repeatWork(of saved: SavedScene) throws {
    guard let player = lesson else { return }
    guard saved.identity?.fits(player) != false else {
      return say("This scene has been edited since you left it, so it starts again", .warn)
    }
    // Playing the solution again is no new visit.
    let visits = savedWork.visits
    defer { savedWork.visits = visits }
    if let choice = saved.choice { perform(lesson: .choose(choice)) }
    let isOnOwnSteps = player.scene.hasSteps && !saved.showsSolution
    if !isOnOwnSteps { showHints(saved.hints) }
    var start = player.start.world
    if isOnOwnSteps {
      try reopen(saved.cluster, from: start)
      activity.lesson?.acceptInputs(of: playhead.timeline)
      if let steps = saved.steps, saved.identity?.isOfThisEngine == true {
        activity.lesson?.restoreSteps(steps, on: playhead.timeline)
      } else {
        activity.lesson?.recallSteps(on: playhead.timeline, isAtResult: saved.phase != .intro)
      }
      if saved.phase == .summary, lesson?.phase == .result { perform(lesson: .forward) }
      return showHints(saved.hints)
    } else if saved.phase != .intro, player.scene.hasBeats {
      show(beat: saved.phase == .running ? max(saved.beat ?? 0, 0) : .max)
      if saved.phase == .summary { perform(lesson: .forward) }
      guard saved.detour != nil else { return }
      start = timeline.startWorld
    } else if saved.phase != .intro {
      let current = saved.cluster.branches.first { $0.id == saved.cluster.current }
      if var work = current, let attempt = saved.attempt, !saved.showsSolution {
        (work.id, work.parent, work.end, work.events) = (0, nil, attempt.at, attempt.events)
        try reopen(work, from: player.start.world, count: max(attempt.inputs, 0))
      }
      perform(lesson: saved.showsSolution ? .showSolution : .forward)
      guard saved.phase != .running else { return }
      activity.lesson?.skipAhead()
      while isPlayingScene { playScene(0) { true } }
      if saved.phase == .summary, lesson?.phase == .result { perform(lesson: .forward) }
    }
    guard lesson?.index == saved.index else { return }
    load(Timeline(start))
    try reopen(saved.cluster, from: start)
    activity.lesson?.acceptInputs(of: playhead.timeline)
    if let detour = saved.detour { beginDetour(atInput: detour.input, of: detour.branch) }
  }

  private mutating func showHints(_ count: Int) {
    for _ in 0..<min(max(count, 0), 100) { perform(lesson: .showHint) }
  }
}
