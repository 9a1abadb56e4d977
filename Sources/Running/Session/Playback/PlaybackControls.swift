import Basics

/// Run, pause, step and rewind.
extension ClusterSession {
  mutating func toggleRun() {
    if isBooting {
      startsPaused.toggle()
      return say(startsPaused ? "will pause after booting" : "will run after booting")
    }
    guard seek == nil else { return pause() }
    isRunning.toggle()
    wallClockPace.forgetLag()
    meter.restart()
  }

  mutating func stepTime(_ span: TimeSpan) {
    guard !isBooting else { return }
    pause()
    timeline.advance(to: timeline.now + span)
    pump()
  }

  mutating func startSeek(_ goal: Seek) {
    guard !isBooting else { return }
    pause()
    seek = goal
  }

  mutating func pause() {
    isRunning = false
    seek = nil
    wallClockPace.forgetLag()
    meter.restart()
  }

  mutating func setSpeed(_ new: Speed) {
    speed = new
    meter.restart()
    say("speed \(new.text)" + (isRunning ? "" : "; press space to run"))
  }

  mutating func rewind(_ span: TimeSpan) {
    guard !isBooting else { return }
    pause()
    if timeline.now == timeline.start { return say("already at the start") }
    goBack(to: timeline.now - span)
  }
}
