import Basics
import Branching
import Engine
import Inspection
import Lessons

/// Judges the learner's work on a task, and plays what follows from it, one step at a time.
extension ClusterSession {
  /// Whether the paused cluster is still showing what the learner's change has led to.
  package var isPlayingTask: Bool {
    guard !isRunning, let lesson, lesson.isSolving else { return false }
    return lesson.isJudging || isShowingEffects
  }

  package var isShowingEffects: Bool { lessonPlayback?.isShowingEffects == true }

  /// Call it once a frame.
  mutating func judgeTask(after elapsed: UInt64, _ hasTime: () -> Bool) {
    guard let before = lesson?.solved.count, lesson?.isSolving == true, !isSearching else { return }
    let isSteady = !isRunning && command?.isAwaited != true && !isShellWaiting
    if lessonPlayback?.followedUp == nil || isRunning { lessonPlayback?.followedUp = timeline.seen }
    if isSteady { letClusterReact(after: elapsed, hasTime) }
    lessonPlayback?.player.judge(timeline, isSteady: isSteady, hasTime: hasTime)
    guard let lesson, lesson.solved.count != before else { return }
    lessonProgress.note(lesson)
    emit(.worldChanged)
  }

  /// A command returns before the cluster has acted on it. If it solves the task, the paused clock
  /// goes on to that moment, so that the screen does not show a failure.
  private mutating func letClusterReact(after elapsed: UInt64, _ hasTime: () -> Bool) {
    let newInputs = timeline.inputs[..<timeline.seen].dropFirst(lessonPlayback?.followedUp ?? 0)
    lessonPlayback?.followedUp = timeline.seen
    if !timeline.isInPast, newInputs.contains(where: \.input.completesChange) {
      lessonPlayback?.player.followUpChange(on: timeline)
    }
    let isReacting = lesson?.isReacting(on: timeline) == true
    // Nobody watches the picture from a shell.
    guard guidedPace != nil, podShell == nil else {
      lessonPlayback?.isShowingEffects = false
      return isReacting ? react(hasTime) : ()
    }
    guard isReacting || lessonPlayback?.isShowingEffects == true else { return }
    let allowance = guidedAllowance(after: elapsed, hasTime)
    if isReacting, allowance > .zero { advanceToStep(by: timeline.now + allowance, hasTime) }
    // The checks may hold a moment before the step that makes them hold has been told.
    let next = outlook.entry?.step.at ?? .distantFuture
    let isNextDue = next - timeline.now < Self.lateStep && !timeline.isInPast
    if !isReacting, isNextDue, allowance > .zero { advanceToStep(by: next, hasTime) }
    let isWaitingForTurn = guidedPace?.firstUnshown != nil || guidedPace?.isUndecided == true
    lessonPlayback?.isShowingEffects = isReacting || isNextDue || isWaitingForTurn
  }

  private static let lateStep: TimeSpan = .milliseconds(100)

  private mutating func react(_ hasTime: () -> Bool) {
    repeat {
      timeline.advance(to: timeline.now + .milliseconds(500))
      pump()
    } while lesson?.isReacting(on: timeline) == true && hasTime()
    emit(.worldChanged)
  }

  /// Starts the guided pace for a scene that plays, or for the learner's work on a task.
  mutating func guideScene() {
    guard let lesson, isPlayingScene || lesson.isSolving && !lesson.hidesCluster && hasScreen else {
      return
    }
    let scene = lesson.scene
    guidedPace = GuidedPace(timeline) { scene.stage == nil || scene.caption(of: $0) != nil }
  }
}

extension Input {
  /// A key in a terminal changes nothing until its line is entered.
  var completesChange: Bool {
    switch self {
    case .terminal(_, .bytes(let bytes)): bytes.contains { "\r\n".utf8.contains($0) }
    case .terminal: false
    case .ssh(let login): isChange && !login.command.isEmpty
    default: isChange
    }
  }
}
