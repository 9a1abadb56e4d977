import Basics
import Branching
import Engine
import Lessons
import SessionInterface

/// A scene with steps. Its time passes as on a real cluster.
extension ClusterSession {
  /// The clock stops for a learner who has gone away, and runs again with their next command.
  private static let longestIdleTime: TimeSpan = .minutes(10)
  private static let longestSkippedCommand: TimeSpan = .minutes(2)

  var isOnSteps: Bool { lesson?.isSolving == true && lesson?.progress != nil }

  /// Whether the clock runs in real time, and no command is about to print anything.
  package var onlyAwaitsLearner: Bool {
    isOnSteps && speed == .real && seek == nil && gateway == nil && !hasUnfinishedWork
      && !hasCommandUnderWay
  }

  /// Whether the learner has solved the scene earlier, and has not begun it again.
  var mayLeaveSteps: Bool {
    lesson.map { $0.solved.contains($0.index) && !$0.hasActed(on: timeline) } == true
  }

  /// Call it once a frame.
  mutating func followSteps() {
    let lastInputAt = timeline.inputs.last?.at ?? timeline.start
    if hasScreen, activity.lesson?.hasNewInputs(on: playhead.timeline) == true {
      if !isRunning, !timeline.isInPast { clock.setRunning(true) }
    } else if isRunning, timeline.now - lastInputAt > Self.longestIdleTime {
      clock.pause()
    }
    activity.lesson?.followUp(playhead.timeline)
    noting { $0.followSteps(on: $1) }
  }

  mutating func answer(finding: String) {
    var reply = FindingReply.notAsked
    noting { reply = $0.answer(finding, on: $1) }
    if hasScreen { emit(.replied(reply)) } else { say(reply.text) }
  }

  /// Goes to the end of a command that waits, or else to the moment at which the step will be done.
  mutating func skipWait() {
    guard !timeline.isInPast else { return startSeek(.time(timeline.end)) }
    if hasCommandUnderWay {
      let limit = timeline.now + Self.longestSkippedCommand
      Playhead.run(to: limit, by: .milliseconds(100), in: &self) {
        $0.shells.pump(&$0.playhead)
        return !$0.hasCommandUnderWay
      }
    } else if let end = lesson?.progress?.endOfWait(in: timeline.world) {
      say("\((end - timeline.now).humanDuration) later")
      Playhead.run(to: end, by: .seconds(1), in: &self)
    } else if let shortfall = lesson?.progress?.shortfall(in: timeline.world) {
      return say("Waiting will not help. " + shortfall, .warn)
    } else {
      return say("There is nothing to wait for. Type answer, and then what you have found.", .warn)
    }
    noting { $0.followSteps(on: $1) }
    emit(.worldChanged)
  }

  private var hasCommandUnderWay: Bool {
    jobs.all.contains(where: \.isAwaited) || podShell?.isAtPrompt(in: timeline) == false
  }

  /// Saves and shows the steps that a change has ticked off.
  private mutating func noting(_ change: (inout LessonPlayback, Timeline) -> Void) {
    guard var playback = activity.lesson else { return }
    let before = playback.player.progress?.marks.count
    change(&playback, playhead.timeline)
    activity.lesson = playback
    guard playback.player.progress?.marks.count != before else { return }
    savedWork.note(playback.player)
    emit(.worldChanged)
    guard playback.player.phase == .result else { return }
    clock.pause()
    emit(.sceneFinished)
  }
}
