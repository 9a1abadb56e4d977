import Basics
import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// It hands out the keys that it is given, and keeps the last frame.
private final class Monitor: DashboardTerminal {
  var size = (width: 120, height: 36)
  var keys: [Key] = []
  var now: UInt64 = 1_000_000
  var shown: CellBuffer?

  func read() -> UInt64 {
    now += 1_000
    return now
  }

  func nextEvent(timeoutMilliseconds: Int) -> Key? {
    if let key = keys.popLast() { return key }
    now += UInt64(timeoutMilliseconds < 0 ? 100 : timeoutMilliseconds) * 1000
    return nil
  }

  func present(_ buffer: CellBuffer, cursor: Point?) { shown = buffer }
  func copy(_: String) {}
  func suspend() {}
  func run(_: [String], meanwhile: () -> Int) -> Int32? { nil }
}

private struct Watcher {
  var loop = Desk(picture: (120, 36)).loop
  let monitor = Monitor()
  private(set) var keptFrames = 0
  private(set) var drawnFrames = 0
  private(set) var differences: [String] = []

  mutating func turn(pressing name: String? = nil) {
    monitor.keys = name.flatMap(Key.init(name:)).map { [$0] } ?? []
    monitor.shown = nil
    let before = loop.kept?.inputs
    _ = loop.turn(on: monitor, clock: monitor.read)
    guard let shown = monitor.shown else { return }
    guard name == nil, before != nil, before == loop.kept?.inputs else { return drawnFrames += 1 }
    keptFrames += 1
    var fresh = loop
    let wanted = fresh.draw(width: monitor.size.width, height: monitor.size.height).buffer
    guard shown != wanted else { return }
    let rows = zip(
      shown.plainText().split(separator: "\n"), wanted.plainText().split(separator: "\n"))
    differences.append(rows.first { $0 != $1 }.map { "kept:  \($0)\nfresh: \($1)" } ?? "a colour")
  }
}

struct KeptFrameTests {
  private static let keys = [
    "j", "k", "down", "tab", "f", "f", "H", ")", "(", "a", "+", "-", "p", "v", "1", "1", "3", "4",
    "N", "R", "[", "<", "x", "z", "esc",
  ]
  private static let sizes = [(80, 24), (100, 30), (120, 36), (200, 50), (200, 60)]

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(Array(1...12), takingEvery: 4))
  func aKeptFrameIsTheOneThatWouldBeDrawn(seed: Int) {
    var random = PRNG(seed: UInt64(seed))
    var watcher = Watcher()
    for _ in 0..<25 {
      if random.below(5) == 0 {
        watcher.monitor.size = Self.sizes[random.index(below: Self.sizes.count)]
      }
      watcher.turn(pressing: Self.keys[random.index(below: Self.keys.count)])
      for _ in 0..<3 { watcher.turn() }
      if !watcher.loop.state.isRunning { watcher.turn(pressing: "space") }
      for _ in 0..<5 + random.below(35) { watcher.turn() }
    }
    #expect(watcher.differences.prefix(3) == [])
    #expect(watcher.keptFrames > 50)
  }

  @Test func aCalmClusterIsDrawnOnceASecond() {
    var watcher = Watcher()
    watcher.turn(pressing: "space")
    let start = watcher.monitor.now
    while watcher.monitor.now < start + 3_000_000 { watcher.turn() }
    #expect(watcher.differences == [])
    #expect(watcher.keptFrames >= 18)
    #expect((3...9).contains(watcher.drawnFrames))
  }
}
