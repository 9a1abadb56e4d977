import TestSupport
import Testing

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
    #expect((fps * 18...fps * 20 + 1).contains(terminal.pictures))
  }

  @Test func aRunningClusterIsReadAfterEveryRecordAndTenTimesASecond() {
    var desk = Desk(isPaused: false)
    var skipped = 0
    for _ in 0..<90 {
      desk.frame()
      let age = desk.microseconds - desk.state.observation.now.microseconds
      #expect(age < 100_000 && desk.state.snapshot.hasEveryRecord(of: desk.state.timeline))
      if age > 0 { skipped += 1 }
    }
    #expect(skipped > 20)
    desk.press("space")
    #expect(desk.state.observation.now == desk.state.timeline.now)
  }
}
