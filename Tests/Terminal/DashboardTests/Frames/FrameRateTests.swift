import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// The main loop against a clock that moves only while the loop waits or writes.
@Suite(.looksAhead) struct FrameRateTests {
  @Test(
    "fewer pictures don't make time slower", .enabled(if: Repository.playsLongTests),
    arguments: [1, 2, 4, 30, 60])
  func keepsTime(fps: Int) {
    var desk = Desk(isPaused: false)
    let (terminal, before) = (IdleTerminal(from: desk.now, seconds: 20), desk.microseconds)
    desk.loop.frameTime = 1_000_000 / UInt64(fps)
    desk.loop.run(on: terminal) { terminal.now }
    #expect((19_800_000...20_200_000).contains(desk.microseconds - before))
    // The clock shows tenths of a second.
    let needed = min(fps, 10)
    #expect((needed * 18...needed * 20 + 1).contains(terminal.pictures))
  }

  @Test func aCalmClusterIsReadOnceASecond() {
    var desk = Desk(isPaused: false)
    var readings: Set<UInt64> = []
    for _ in 0..<90 {
      desk.frame()
      #expect(desk.state.observation.now.microseconds / 1_000_000 == desk.microseconds / 1_000_000)
      readings.insert(desk.state.observation.now.microseconds)
    }
    #expect((3...4).contains(readings.count))
    desk.press("space")
    #expect(desk.state.observation.now == desk.state.timeline.now)
  }
}
