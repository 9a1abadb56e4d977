import Basics
import Branching
import Engine
import Lessons
import SessionInterface
import StoryPlayback

/// How fast the running scene plays. It only chooses where a frame ends, so it never changes the run.
struct ScenePacing: Sendable {
  var skipsAhead: Bool = false
  /// Plays on to the next step at once, and pauses there.
  var seeksStep: Bool = false
  /// Real microseconds that end any hold.
  static let endOfHold: UInt64 = 60_000_000
  /// Captions keep their reading time, so a scene skips to its end once they have taken this long.
  private static let longestTelling: UInt64 = 60_000_000
  /// The script's own waits may last for hours. Beyond this, one runs as fast as it can.
  private static let longestWatchedWait: TimeSpan = .minutes(30)
  /// The virtual time since the last step.
  private var quiet: TimeSpan = .zero

  /// How much virtual time may pass in this frame.
  ///
  /// - Parameter guided: what the guided pace alone would allow.
  mutating func allowance(after elapsed: UInt64, guided: TimeSpan, _ pace: Tempo?) -> TimeSpan {
    if seeksStep { return pace?.isHolding == true ? .zero : .hours(1) }
    if let pace, pace.isHolding || pace.perMille < 1_000 {
      quiet = .zero
      return guided
    }
    if let pace, pace.paceText == nil, pace.totalTime > Self.longestTelling {
      skipsAhead = true
    }
    guard quiet < Self.longestWatchedWait else { return .hours(1) }
    // A script also waits where the cluster waits for nothing, so a quiet stretch speeds up.
    let rate: Int = 1 + min(quiet.wholeSeconds, 200) * 2 / 3
    let span: TimeSpan = max(guided, .microseconds(Int(elapsed) * rate))
    quiet = quiet + span
    return span
  }
}

extension ClusterSession {
  mutating func seekSceneStep() {
    activity.lesson?.seekStep()
    clock.setRunning(true)
  }

  mutating func playScene(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var pacing = activity.lesson?.pacing else { return }
    var allowance = TimeSpan.zero
    if !pacing.skipsAhead {
      let guided = guidedAllowance(
        after: pacing.seeksStep ? ScenePacing.endOfHold : elapsed, hasTime)
      allowance = pacing.allowance(after: elapsed, guided: guided, story.tempo)
    }
    clock.noteShortfall(false)
    while isPlayingScene, !clock.fellShort, pacing.skipsAhead {
      stepScript()
      clock.noteShortfall(!hasTime())
    }
    if !pacing.skipsAhead, allowance > .zero {
      let end = timeline.now + allowance
      reach(.guidedStep(by: end), while: hasTime)
      clock.noteShortfall(timeline.now < end && story.tempo?.isHolding == false)
    }
    if pacing.seeksStep, story.tempo?.showsNews == true {
      pacing.seeksStep = false
      clock.pause()
    }
    activity.lesson?.keep(pacing)
    guard !isPlayingScene, let player = shownLesson else { return }
    story.stopGuidedPace()
    clock.noteShortfall(false)
    clock.pause()
    // A failed attempt leads straight back to the task, as the learner left it.
    if player.canRetry {
      let hasTyped = jobs.count > jobs.heldThrough
      perform(lesson: .back)
      if hasTyped { say("What you typed during the check has been undone", .warn) }
      return
    }
    commands.release()
    activity.lesson?.finishScene(playedOn: playhead.timeline)
    savedWork.note(player)
    emit(.worldChanged)
    emit(.sceneFinished)
  }
}
