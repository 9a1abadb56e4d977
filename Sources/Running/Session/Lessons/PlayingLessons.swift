import Basics
import Branching
import Engine
import Lessons
import Manifests
import SessionInterface

extension ClusterSession {
  public var lesson: LessonPlayer? { activity.lesson?.player }
  package var isPlayingScene: Bool { activity.rules.driver == .scene }

  var needsRealCommands: Bool { lesson.map { $0.isSolving && $0.scene.needsRealCommands } == true }

  /// The user's own session, which is suspended while a lesson plays.
  var outsideLesson: ClusterSession { activity.lesson?.suspended?.session ?? self }

  /// What is lost if the session ends now, also on the cluster that a lesson has interrupted.
  package var pendingWork: [LostWork] {
    (activity.lesson?.suspended?.session.jobs.pending ?? []) + jobs.pending
  }

  /// Shows the player's scene without suspending the current session.
  public mutating func play(_ player: LessonPlayer) {
    activity = .inLesson(LessonPlayback(player: player))
    files.collect(from: timeline)
    if player.index == 0 { files.yieldToLesson() }
    load(Timeline(player.start.world))
    // The learner's first key may come before the first turn of the loop.
    activity.lesson?.followUp(playhead.timeline)
    activity.lesson?.acceptInputs(of: playhead.timeline)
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
    activity.lesson?.conclude(on: playhead.timeline, isHandedIn: isHandedIn)
    guard let lesson else { return }
    savedWork.note(lesson)
    savedWork.keepAnswers(of: lesson)
  }

  /// Returns whether more is left to do.
  package mutating func prepareNextScene(while hasTime: () -> Bool) -> Bool {
    activity.lesson?.prepareNextScene(while: hasTime) == true
  }

  /// The answers that may not have been saved yet, the latest last.
  package var answers: [AnswerSheet] {
    guard let lesson, !lesson.lesson.isPresented else { return savedWork.answerSheets }
    return savedWork.answerSheets + [lesson.answers]
  }

  mutating func perform(lesson command: LessonAction) {
    switch command {
    case .forward where isOnDetour, .back where isOnDetour: returnToScene()
    case .forward where isOnSteps && !mayLeaveSteps: skipWait()
    case .forward where !isOnSteps && delaysHandIn(): break
    default: if !turnBeat(command) { act(inLesson: command) }
    }
  }

  mutating func act(inLesson action: LessonAction) {
    defer { if let lesson { savedWork.note(lesson) } }
    switch action {
    case .choose, .showHint, .answer, .showBeat: break
    case .forward:
      if let time = lesson?.settlingTime(on: timeline) { Playhead.move(.to(time), in: &self) }
    case .start, .leave, .back, .reset, .openScene, .showSolution: concludeTask()
    }
    do throws(ManifestProblem) {
      switch action {
      case .start(let name): try startLesson(name)
      case .leave: leaveLesson()
      case .choose(let option): activity.lesson?.choose(option)
      case .showHint: activity.lesson?.showHint()
      case .showBeat(let index): if lesson?.scene.hasBeats == true { show(beat: index) }
      case .answer(let finding): answer(finding: finding)
      case .reset: try turnScene(.openScene(lesson?.index ?? 0), ending: .restart)
      case .showSolution: try turnScene(action, ending: .solution)
      case .forward where isPlayingScene:
        clock.pause()
        activity.lesson?.skipAhead()
        clock.setRunning(true)
      case .openScene(let index) where lesson?.lesson.scenes.indices.contains(index) != true:
        say("There is no such scene", .warn)
      case .forward, .back, .openScene: try turnScene(action, ending: .toAnotherScene)
      }
    } catch {
      emit(.refused(error.description))
    }
  }

  /// - Parameter departure: what becomes of the visit, if the action opens a scene.
  private mutating func turnScene(_ action: LessonAction, ending departure: Departure)
    throws(ManifestProblem)
  {
    guard let openings = lesson?.openings else { return }
    let earlier = self
    try turnScene(action)
    if lesson?.openings != openings { beginVisit(after: earlier, endedBy: departure) }
  }

  mutating func turnScene(_ action: LessonAction) throws(ManifestProblem) {
    let isRetry = lesson?.canRetry == true
    let current = timeline
    let replacement = try activity.lesson?.turn(action, from: current)
    let returnsToWork = isRetry && lesson?.isSolving == true && lesson?.failedRun != nil
    let held = returnsToWork ? commands.setAside(through: jobs.heldThrough) : Jobs()
    if let replacement { load(replacement, resuming: held) }
    if case .forward = action, replacement != nil, isPlayingScene {
      savedWork.setEarlierInputs(Array(current.inputs[..<current.seen]))
    }
    if lesson?.isChecking == true { commands.hold() }
    if !isOnDetour { activity.lesson?.acceptInputs(of: playhead.timeline) }
    activity.lesson?.beginPhase()
    clock.pause()
    clock.setRunning(isPlayingScene)
    guideScene()
  }

  private mutating func startLesson(_ name: String) throws(ManifestProblem) {
    guard name != "-" else { return say("Expected a lesson ID or a file", .warn) }
    // The lesson that is left may be the one that is asked for.
    var left = self
    left.keepVisit(endedBy: .outOfLesson)
    let start = try left.start(of: try LessonLibrary.load(name))
    playOverOwnCluster(start)
  }

  /// Sets the user's own cluster aside until they leave the lesson.
  package mutating func playOverOwnCluster(_ start: LessonStart) {
    commands.closeForeground(on: &playhead, telling: &frontEnd)
    commands.dropStream(on: &playhead)
    clock.pause()
    var own: ClusterSession = self
    _ = own.takeEvents()
    own.outsiders.serve(through: nil)
    if activity.lesson == nil { own.commands.resume(commands.setAside(through: jobs.count)) }
    let isLeavingOwnCluster = activity.lesson == nil && hasScreen
    let suspended: LessonPlayback.Suspended? =
      activity.lesson == nil ? LessonPlayback.Suspended(own) : activity.lesson?.suspended
    play(start)
    activity.lesson?.suspend(suspended)
    if isLeavingOwnCluster { emit(.setClusterAside) }
  }

  private mutating func leaveLesson() {
    keepVisit(endedBy: .outOfLesson)
    guard let playback: LessonPlayback = activity.lesson.take() else { return }
    clock.pause()
    guard let earlier: ClusterSession = playback.suspended?.session else { return }
    become(earlier)
    files.setApart(filesOf: nil)
    emit(.timelineReplaced)
  }
}
