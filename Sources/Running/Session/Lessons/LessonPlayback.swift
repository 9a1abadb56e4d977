import Basics
import Branching
import Engine
import Lessons
import Manifests

package enum LessonAction: Sendable {
  /// A built-in lesson's ID, or a path.
  case start(String)
  case forward, back, reset, leave, showHint, showSolution
  case openScene(Int)
  case choose(Int)
}

/// A lesson in progress, and the session that it interrupted.
struct LessonPlayback: Sendable {
  /// An immutable box, because a session cannot contain itself.
  final class Suspended: Sendable {
    let session: ClusterSession
    init(_ session: ClusterSession) { self.session = session }
  }

  @Shared var player: LessonPlayer
  var suspended: Suspended?
  var attempt: SavedScene.Attempt?
  var course: ScriptCourse = .planned(branch: 0, inputs: 0)
  var shellLines: ShellLines = ShellLines()
  /// Those of the scene that was played last.
  var endings: [SceneEnding] = []
  @Shared var pacing: ScenePacing = ScenePacing()
  @Shared var beats: BeatPlay = BeatPlay()
  /// How many of the timeline's inputs have been followed up; nil until a scene's first frame.
  var followedUp: Int?
  /// Whether steps that the learner's change has led to are yet to be told.
  var isShowingEffects: Bool = false
  /// Until when the paused clock goes on, because a waiting command will have succeeded by then.
  var commandEnd: Tick?
  /// How many commands had started, and how many were waiting, when that was worked out.
  var foreseenCommands: (started: Int, waiting: Int)?
  /// The learner has asked for the check, which begins once their commands have ended.
  var isHandingIn: Bool = false
}

extension ClusterSession {
  public var lesson: LessonPlayer? { lessonPlayback?.player }
  /// Whether a scene's script moves the clock. That of a scene with beats has been played already.
  package var isPlayingScene: Bool {
    lessonPlayback?.player.phase == .running && lessonPlayback?.beats.shown == nil && !isOnDetour
  }

  /// The user's own session, which is suspended while a lesson plays.
  var outsideLesson: ClusterSession { lessonPlayback?.suspended?.session ?? self }

  /// Whether leaving the lesson leads back to the user's own cluster.
  package var hasOwnClusterWaiting: Bool { lessonPlayback?.suspended != nil }

  /// What is lost if the session ends now, also on the cluster that a lesson has interrupted.
  package var pendingWork: [Jobs.Loss] {
    (lessonPlayback?.suspended?.session.jobs.pending ?? []) + jobs.pending
  }

  /// Shows the player's scene without suspending the current session.
  public mutating func play(_ player: LessonPlayer) {
    lessonPlayback = LessonPlayback(player: player)
    files.collect(from: timeline)
    if player.index == 0 { files.yieldToLesson() }
    load(Timeline(player.start.world))
    resumeHome(of: player)
    // The learner's first key may come before the first turn of the loop.
    lessonPlayback?.followedUp = timeline.seen
    acceptInputs()
    guideScene()
  }

  /// Has the open task or drill judged, once the learner's commands have done what they can.
  package mutating func handInWork() {
    if lesson?.isSolving == true || isOnCall { finishCommands() }
    concludeTask(isHandedIn: true)
    settleDrill()
  }

  /// Finishes judging the scene's task, because the learner is leaving it.
  package mutating func concludeTask(isHandedIn: Bool = false) {
    lessonPlayback?.player.conclude(timeline, isHandedIn: isHandedIn)
    guard let lesson else { return }
    lessonProgress.note(lesson)
    answerSheets.merge([lesson.answers])
  }

  /// Returns whether more is left to do.
  package mutating func prepareNextScene(while hasTime: () -> Bool) -> Bool {
    prepareBeats(while: hasTime) || lessonPlayback?.player.prepareNextScene(while: hasTime) ?? false
  }

  /// The answers that may not have been saved yet, the latest last.
  package var answers: [AnswerSheet] { answerSheets + [lesson?.answers].compactMap(\.self) }

  mutating func perform(lesson command: LessonAction) {
    switch command {
    case .forward where isOnDetour, .back where isOnDetour: returnToScene()
    case .forward where delaysHandIn(): break
    default: if !turnBeat(command) { act(inLesson: command) }
    }
  }

  mutating func act(inLesson command: LessonAction) {
    defer { if let lesson { lessonProgress.note(lesson) } }
    do throws(ManifestProblem) {
      switch command {
      case .choose, .showHint: break
      case .forward: if let time = lesson?.settlingTime(on: timeline) { timeline.advance(to: time) }
      case .start, .leave, .back, .reset, .openScene, .showSolution: concludeTask()
      }
      var replacement: Timeline?
      let isRetry = lesson?.canRetry == true
      let current: Timeline = timeline
      switch command {
      case .start(let name): return try startLesson(name)
      case .leave: return leaveLesson()
      case .choose(let option):
        _ = lessonPlayback?.player.choose(option)
        return
      case .showHint:
        lessonPlayback?.player.showHint()
        return
      case .showSolution: replacement = try lessonPlayback?.player.showSolution()
      case .forward where isPlayingScene:
        clock.pause()
        lessonPlayback?.pacing.skipsAhead = true
        clock.setRunning(true)
        return
      case .forward:
        if lesson?.phase == .intro {
          lessonPlayback?.attempt = SavedScene.Attempt(
            inputs: current.seen, at: current.now.microseconds, events: current.world.events)
        }
        replacement = try lessonPlayback?.player.forward(from: current)
      case .back: replacement = try lessonPlayback?.player.back()
      case .reset: return perform(lesson: .openScene(lesson?.index ?? 0))
      case .openScene(let index):
        guard lesson?.lesson.scenes.indices.contains(index) ?? false else {
          return say("There is no such scene", .warn)
        }
        replacement = try lessonPlayback?.player.open(index)
      }
      lessonPlayback?.beats.shown = nil
      let returnsToWork = isRetry && lesson?.isSolving == true && lesson?.failedRun != nil
      let held = returnsToWork ? commands.setAside(through: jobs.heldThrough) : Jobs()
      if let replacement { load(replacement, resuming: held) }
      if case .forward = command, replacement != nil, isPlayingScene {
        earlierInputs = Array(current.inputs[..<current.seen])
      }
      if lesson?.isChecking == true { commands.hold() }
      lessonPlayback?.isHandingIn = false
      if !isOnDetour { acceptInputs() }
      clock.pause()
      clock.setRunning(isPlayingScene)
      lessonPlayback?.pacing = ScenePacing()
      lessonPlayback?.isShowingEffects = false
      guideScene()
    } catch {
      emit(.refused(error.description))
    }
  }

  private mutating func startLesson(_ name: String) throws(ManifestProblem) {
    guard name != "-" else { return say("Expected a lesson ID or a file", .warn) }
    let lesson: Lesson = try LessonLibrary.load(LessonLibrary.storedName(ofTyped: name))
    let blank = AnswerSheet(lesson)
    let sheet = keepsAnswers ? answerSheets.first(where: blank.isSameLesson) ?? blank : nil
    let player = try LessonPlayer(lesson, answers: sheet, progress: lessonProgress[lesson])
    commands.closeForeground(on: &timeline, telling: &frontEnd)
    commands.dropStream(on: &timeline)
    clock.pause()
    var own: ClusterSession = self
    _ = own.takeEvents()
    own.outsiders.serve(through: nil)
    if lessonPlayback == nil { own.commands.resume(commands.setAside(through: jobs.count)) }
    let isLeavingOwnCluster = lessonPlayback == nil && hasScreen
    let suspended: LessonPlayback.Suspended? =
      lessonPlayback == nil ? LessonPlayback.Suspended(own) : lessonPlayback?.suspended
    play(player)
    lessonPlayback?.suspended = suspended
    if isLeavingOwnCluster { emit(.setClusterAside) }
  }

  private mutating func leaveLesson() {
    guard let playback: LessonPlayback = lessonPlayback.take() else { return }
    clock.pause()
    guard let earlier: ClusterSession = playback.suspended?.session else { return }
    become(earlier)
    files.setApart(filesOf: nil)
    emit(.timelineReplaced)
  }

  /// Switches to another session's cluster. The open ports, the user's files and progress stay.
  mutating func become(_ other: ClusterSession) {
    let notes = takeWrites(hasFailed: true)
    files.collect(from: timeline)
    var next: ClusterSession = other
    next.files.succeed(files)
    next.frontEnd = frontEnd
    next.frontEnd.turn(to: other.frontEnd)
    next.answerSheets = answerSheets
    next.keepsAnswers = keepsAnswers
    next.commands.succeed(commands)
    next.losses = losses + other.losses.filter { !losses.contains($0) }
    for note in notes { next.say(note.text, .warn) }
    next.outsiders.serve(through: gateway)
    next.lessonProgress = lessonProgress
    self = next
  }

  /// Plays a timeline at the guided pace, from its start unless a time is given.
  package mutating func replay(_ past: Timeline, from time: Tick? = nil) {
    var past = past
    past.rewind(to: time ?? past.start)
    load(past)
    guidedPace = GuidedPace(timeline)
    clock.setRunning(true)
  }

  /// - Parameters:
  ///   - given: the cluster as the learner first finds it, if it is not the lesson's.
  ///   - held: the commands that were running when the timeline was left.
  mutating func load(_ replacement: Timeline, given: World? = nil, resuming held: Jobs = Jobs()) {
    var options: Options = Options()
    options.world = replacement.world
    options.speed = speed
    options.isPaused = true
    var fresh: ClusterSession = ClusterSession(options)
    fresh.timeline = replacement
    fresh.isLessonCluster = true
    fresh.lessonPlayback = lessonPlayback
    fresh.lessonPlayback?.shellLines = ShellLines()
    fresh.lessonPlayback?.followedUp = nil
    fresh.lessonPlayback?.foreseenCommands = nil
    fresh.lessonPlayback?.commandEnd = nil
    fresh.commands.resume(held)
    fresh.origins[0] = lesson.map { .scene(lesson: $0.lesson.nameInClass, index: $0.index) }
    become(fresh)
    noteSecond()
    emit(.timelineReplaced)
    files.setApart(filesOf: lesson?.start.world)
    moveHome(to: given ?? lesson?.start.world ?? replacement.world)
    acceptInputs()
    // Its first frame needs the other cluster already.
    if lesson?.scene.stage?.has(.topologies) == true { prepareBeats { false } }
  }
}
