import Basics
import Branching
import Engine
import Lessons

/// How fast the running scene plays. It only chooses where a frame ends, so it never changes the run.
struct ScenePacing: Sendable {
  var skipsAhead: Bool = false
  /// Plays on to the next step at once, and pauses there.
  var seeksStep: Bool = false
  /// The real microseconds for which the scene has played at the normal pace.
  private var played: UInt64 = 0
  /// The virtual time since the last step.
  private var quiet: TimeSpan = .zero

  /// How much virtual time may pass in this frame.
  mutating func allowance(
    after elapsed: UInt64, _ pace: inout GuidedPace?, _ timeline: Timeline
  ) -> TimeSpan {
    pace?.follow(timeline)
    if seeksStep {
      _ = pace?.allowance(after: 60_000_000, timeline)
      return pace?.isHolding == true ? .zero : .hours(1)
    }
    // Captions keep their reading time, so a scene that takes over a minute skips to its end.
    if pace?.paceText == nil {
      played += elapsed
      if played > 60_000_000 { skipsAhead = true }
    }
    let guided: TimeSpan = pace?.allowance(after: elapsed, timeline) ?? .zero
    if let pace, pace.isHolding || pace.perMille < 1_000 {
      quiet = .zero
      return guided
    }
    // A script also waits where the cluster waits for nothing, so a quiet stretch speeds up.
    let rate: Int = 1 + min(quiet.wholeSeconds, 200) * 2 / 3
    let span: TimeSpan = max(guided, .microseconds(Int(elapsed) * rate))
    quiet = quiet + span
    return span
  }
}

extension ClusterSession {
  mutating func seekSceneStep() {
    lessonPlayback?.pacing.seeksStep = true
    isRunning = true
  }

  mutating func playScene(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var playback: LessonPlayback = lessonPlayback else { return }
    var pace: GuidedPace? = guidedPace.take()
    let allowance: TimeSpan = playback.pacing.allowance(after: elapsed, &pace, timeline)
    fellShort = false
    while playback.player.phase == .running, !fellShort, playback.pacing.skipsAhead {
      playback.player.step(on: &timeline)
      pump()
      fellShort = !hasTime()
    }
    if !playback.pacing.skipsAhead, allowance > .zero {
      advance(&playback.player, &pace, to: timeline.now + allowance, hasTime)
    }
    if playback.pacing.seeksStep, pace?.showsNews == true {
      playback.pacing.seeksStep = false
      pause()
    }
    lessonPlayback = playback
    guard !isPlayingScene else { return guidedPace = pace }
    pause()
    // A failed attempt leads straight back to the task, as the learner left it.
    if playback.player.canRetry { return perform(lesson: .back) }
    lessonProgress.note(playback.player)
    emit(.worldChanged)
    emit(.sceneFinished)
  }

  /// Stops at the next step. The script neither acts nor ends while a step is held.
  private mutating func advance(
    _ player: inout LessonPlayer, _ pace: inout GuidedPace?, to end: Tick, _ hasTime: () -> Bool
  ) {
    repeat {
      for _ in 0..<64 {
        if pace?.isHolding == true, player.run?.wakeAt == nil { return }
        let goesOn: Bool = player.step(on: &timeline, through: end)
        pump()
        if pace?.notice(timeline) == true || !goesOn { return }
      }
    } while hasTime()
    fellShort = true
  }
}
