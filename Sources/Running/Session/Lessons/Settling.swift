import Basics
import Branching
import Engine
import Lessons

/// In a task's terminal, the next command sees what the last one did, however soon it is typed.
extension ClusterSession {
  private static let timeForChange: TimeSpan = .seconds(2)

  /// Whether the learner goes on in the terminal after solving, when no check moves the clock any more.
  var hasChangedSolvedTask: Bool {
    guard let lesson = shownLesson, lesson.solved.contains(lesson.index) else { return false }
    return !isRunning && !hasUnfinishedWork && !lesson.isJudging
      && !lesson.hasJustSolved(on: timeline)
  }

  /// Lets the clock go on until the cluster has had its time for the learner's last change.
  mutating func letLastChangeAct() {
    guard hasScreen, let lesson = shownLesson, lesson.hasTerminal, lesson.phase != .running,
      seek == nil, !timeline.isInPast
    else { return }
    let now = timeline.now
    let recent = timeline.inputs.reversed().prefix { now < $0.at + Self.timeForChange }
    guard let change = recent.first(where: \.input.completesChange),
      recent.contains(where: { $0.action != nil })
    else { return }
    Playhead.run(to: change.at + Self.timeForChange, by: .milliseconds(500), in: &self)
    emit(.worldChanged)
  }
}
