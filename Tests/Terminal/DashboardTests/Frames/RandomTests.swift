import TerminalCore
import TestSupport
import Testing

@testable import Dashboard

/// No size of the terminal may cause a crash.
struct RandomTests {
  struct Dice {
    var state: UInt64
    mutating func roll(_ bound: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int((state >> 33) % UInt64(max(bound, 1)))
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func everySize() {
    var desk = Desk()
    for width in stride(from: 0, through: 240, by: 13) {
      for height in stride(from: 0, through: 80, by: 7) {
        desk.width = width
        desk.height = height
        desk.frame()
        #expect(desk.last.buffer.width == width)
      }
    }
  }
}
