import Basics
import SessionInterface

/// Run, pause, step and rewind.
extension ClusterSession {
  mutating func toggleRun() {
    if isBooting {
      opening.togglePauseAfterBoot()
      return say(opening.startsPaused ? "will pause after booting" : "will run after booting")
    }
    clock.toggle()
  }

  mutating func stepTime(_ span: TimeSpan) {
    guard !isBooting else { return }
    clock.pause()
    Playhead.move(.to(timeline.now + span), in: &self)
  }

  mutating func startSeek(_ goal: Seek) {
    guard !isBooting else { return }
    clock.begin(goal)
  }

  mutating func setSpeed(_ new: Speed) {
    clock.setSpeed(new)
    say("speed \(new.text)" + (isRunning ? "" : "; press space to run"))
  }

  mutating func rewind(_ span: TimeSpan) {
    guard !isBooting else { return }
    clock.pause()
    if timeline.now == timeline.start { return say("already at the start") }
    goBack(to: timeline.now - span)
  }
}
