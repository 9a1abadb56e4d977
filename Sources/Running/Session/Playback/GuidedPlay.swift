import Basics
import Branching
import Engine
import Inspection
import Story
import StoryPlayback

/// Gives the story's player its time to look ahead, and runs the guided pace.
extension ClusterSession {
  package var storyStatus: StoryStatus { story.status(on: timeline, in: surroundings) }

  /// Lets the player's copies run for as long as there is time, if anything needs them.
  ///
  /// - Parameter isShown: whether the screen says what comes next.
  package mutating func lookAhead(isShown: Bool, while hasTime: () -> Bool) {
    guard !isBooting else { return }
    var attention = Attention(horizon: isShown ? frontEnd.horizon : nil)
    attention.isBusy = isBusy
    attention.isJudging = lesson?.isJudging == true
    attention.isPlayingTask = isPlayingTask
    story.lookAhead(of: playhead.timeline, in: surroundings, with: attention, while: hasTime)
  }

  // MARK: The guided pace

  mutating func toggleGuidedPace() {
    guard story.isGuided else {
      story.startGuidedPace(at: playhead.timeline)
      return say("guided pace: one decision at a time, and waits run quickly; press a to stop")
    }
    story.stopGuidedPace()
    say("speed \(speed.text); press a for the guided pace")
  }

  mutating func changePace(by change: Int) {
    guard story.isGuided else { return setSpeed(change > 0 ? speed.faster : speed.slower) }
    story.changePace(by: change)
    say((story.tempo?.paceText ?? "normal pace") + "; press a for a steady speed")
  }

  mutating func runGuided(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    let allowance = guidedAllowance(after: elapsed, hasTime)
    let end = clampedToGuideWait(timeline.now + allowance)
    clock.noteShortfall(false)
    guard end > timeline.now else { return }
    reach(.guidedStep(by: end), while: hasTime)
    _ = pausesForGuide()
  }

  /// Lets real time pass, and shows a step that is due. Returns how much virtual time may pass.
  mutating func guidedAllowance(after elapsed: UInt64, _ hasTime: () -> Bool) -> TimeSpan {
    reach(.reading(for: elapsed), while: hasTime)
    let isAwaited = isClientWaiting || isShellWaiting
    return story.allowance(
      after: elapsed, on: playhead.timeline, in: surroundings, isAwaited: isAwaited)
  }
}
