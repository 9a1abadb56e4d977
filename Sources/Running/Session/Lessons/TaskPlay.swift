import Basics
import Branching
import Engine
import Inspection
import Lessons
import SessionInterface
import StoryPlayback

/// Judges the learner's work on a task, and plays what follows from it, one step at a time.
extension ClusterSession {
  /// Whether the paused cluster is still showing what the learner's change has led to.
  package var isPlayingTask: Bool {
    guard !isRunning, let lesson = shownLesson, lesson.isSolving else { return false }
    return lesson.isJudging || isShowingEffects || activity.lesson?.commandEnd != nil || isHandingIn
  }

  private var isHandingIn: Bool { activity.lesson?.isHandingIn == true }

  /// Whether something that the learner has typed may yet change the cluster.
  package var hasUnfinishedWork: Bool {
    jobs.all.contains(where: \.isAwaited) || hasLineToRun || isShellWaiting
  }

  /// Queued lines wait for the user to leave a shell.
  private var hasLineToRun: Bool { jobs.hasLineReady && podShell == nil }

  /// Returns whether the check of a task has to wait for the learner's commands.
  mutating func delaysHandIn() -> Bool {
    guard lesson?.isSolving == true, hasUnfinishedWork, !timeline.isInPast else { return false }
    clock.pause()
    activity.lesson?.beginHandIn()
    return true
  }

  private mutating func finishHandIn() {
    act(inLesson: .forward)
    if lesson?.isSolving == true, lesson?.hasActed(on: timeline) == false {
      say("You have changed nothing yet.")
    }
  }

  package var isShowingEffects: Bool { activity.lesson?.isShowingEffects == true }

  /// Call it once a frame.
  mutating func judgeTask(after elapsed: UInt64, _ hasTime: () -> Bool) {
    guard let before = lesson?.solved.count, shownLesson?.isSolving == true, !clock.isSearching
    else {
      return
    }
    guard !isOnSteps else { return followSteps() }
    if isHandingIn, isRunning { clock.pause() }
    let isIdle = !isRunning && !jobs.hasImmediate && !isShellWaiting
    if isIdle { playWaitingCommands(after: elapsed, hasTime) }
    let isSteady = isIdle && activity.lesson?.commandEnd == nil
    if isHandingIn {
      if isSteady, !hasLineToRun { finishHandIn() }
      return
    }
    if activity.lesson?.hasFollowedUp == false || isRunning {
      activity.lesson?.followUp(playhead.timeline)
    }
    if isSteady { letClusterReact(after: elapsed, hasTime) }
    activity.lesson?.judge(playhead.timeline, isSteady: isSteady, hasTime: hasTime)
    guard let lesson, lesson.solved.count != before else { return }
    savedWork.note(lesson)
    emit(.worldChanged)
  }

  /// A task's clock is paused, so it plays a waiting command to its end, if that is going to
  /// succeed. One that is blocked stands, until the learner's next command may have freed it.
  private mutating func playWaitingCommands(after elapsed: UInt64, _ hasTime: () -> Bool) {
    activity.lesson?.foresee(commands, on: playhead.timeline)
    guard let end = activity.lesson?.commandEnd else { return }
    if story.isGuided, podShell == nil, !isHandingIn { return runGuided(elapsed, hasTime) }
    playWaitingCommands(until: end, hasTime)
  }

  /// A command returns before the cluster has acted on it. If it solves the task, the paused clock
  /// goes on to that moment, so that the screen does not show a failure.
  private mutating func letClusterReact(after elapsed: UInt64, _ hasTime: () -> Bool) {
    activity.lesson?.followUpChanges(on: playhead.timeline)
    let isReacting = lesson?.isReacting(on: timeline) == true
    // Nobody watches the picture from a shell.
    guard story.isGuided, podShell == nil else {
      activity.lesson?.setShowingEffects(false)
      return isReacting ? react(hasTime) : ()
    }
    guard isReacting || activity.lesson?.isShowingEffects == true else { return }
    let allowance = guidedAllowance(after: elapsed, hasTime)
    if isReacting, allowance > .zero {
      reach(.guidedStep(by: timeline.now + allowance), while: hasTime)
    }
    // The checks may hold a moment before the step that makes them hold has been told.
    let next =
      story.nextStep(on: timeline, in: surroundings).entry?.step.at ?? .distantFuture
    let isNextDue = next - timeline.now < Self.lateStep && !timeline.isInPast
    if !isReacting, isNextDue, allowance > .zero { reach(.guidedStep(by: next), while: hasTime) }
    let isWaitingForTurn = story.tempo?.hasUntoldStep == true
    activity.lesson?.setShowingEffects(isReacting || isNextDue || isWaitingForTurn)
  }

  private static let lateStep: TimeSpan = .milliseconds(100)

  private mutating func react(_ hasTime: () -> Bool) {
    Playhead.run(by: .milliseconds(500), in: &self) {
      $0.lesson?.isReacting(on: $0.timeline) != true || !hasTime()
    }
    emit(.worldChanged)
  }

  /// Starts the guided pace for a scene that plays, or for a task that is solved with keys. In a
  /// terminal, each command has to see what the last one did.
  mutating func guideScene() {
    guard let lesson else { return }
    if isOnSteps, hasScreen { return clock.setRunning(true) }
    let showsWork = lesson.isSolving && !lesson.hidesCluster && !lesson.hasTerminal && hasScreen
    guard isPlayingScene || isAtBeat || showsWork else { return }
    let scene = lesson.scene
    story.startGuidedPace(at: playhead.timeline) {
      scene.stage == nil || scene.caption(of: $0) != nil
    }
  }
}
