import Application
import Basics
import Dashboard
import Engine
import Foundation
import Session
import TerminalCore
import TestSupport
import Testing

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
  var loop: DashboardLoop
  let monitor = Monitor()
  private(set) var keptFrames = 0
  private(set) var drawnFrames = 0
  private(set) var differences: [String] = []

  private static let keys = [
    "j", "k", "down", "tab", "f", "f", "H", ")", "(", "a", "+", "-", "p", "v", "1", "1", "3", "4",
    "N", "R", "[", "<", "x", "z", "esc",
  ]
  private static let sizes = [(80, 24), (100, 30), (120, 36), (200, 50), (200, 60)]

  init(_ desk: Desk = Desk(picture: (120, 36))) { loop = desk.loop }

  /// Presses random keys, resizes the window now and then, and lets the cluster run in between.
  mutating func play(seed: Int) {
    var random = PRNG(seed: UInt64(seed))
    for _ in 0..<25 {
      if random.below(5) == 0 { monitor.size = Self.sizes[random.index(below: Self.sizes.count)] }
      turn(pressing: Self.keys[random.index(below: Self.keys.count)])
      for _ in 0..<3 { turn() }
      if !loop.state.isRunning { turn(pressing: "space") }
      for _ in 0..<5 + random.below(35) { turn() }
    }
  }

  mutating func turn(pressing name: String? = nil) {
    monitor.keys = name.flatMap(Key.init(name:)).map { [$0] } ?? []
    monitor.shown = nil
    let before = loop.drawnFrames
    _ = loop.turn(on: monitor, clock: monitor.read)
    guard let shown = monitor.shown else { return }
    guard loop.drawnFrames == before else { return drawnFrames += 1 }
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
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(Array(1...12), takingEvery: 4))
  func aKeptFrameIsTheOneThatWouldBeDrawn(seed: Int) {
    var watcher = Watcher()
    watcher.play(seed: seed)
    #expect(watcher.differences.prefix(3) == [])
    #expect(watcher.keptFrames > 50)
  }

  #if PlantedBugs
    @Test(.enabled(if: Repository.playsLongTests)) func aFrameThatIgnoresTheWorldIsFound() {
      var watcher = Watcher(Desk(picture: (120, 36)) { $0.plantedBug = .keptFrameIgnoresWorld })
      watcher.play(seed: 1)
      #expect(!watcher.differences.isEmpty)
    }
  #endif

  @Test func anyEditOfTheStateDropsTheFrame() {
    var watcher = Watcher()
    watcher.turn(pressing: "space")
    for _ in 0..<50 where watcher.keptFrames == 0 { watcher.turn() }
    let drawn = watcher.drawnFrames
    #expect(watcher.keptFrames > 0)
    watcher.loop.edit { _ in }
    repeat { watcher.turn() } while watcher.monitor.shown == nil
    #expect(watcher.drawnFrames == drawn + 1)
  }

  /// As on a recording or a resumed run, whose cluster does not boot.
  @Test(.enabled(if: Repository.playsLongTests)) func nextComesWithoutAKey() {
    var options = App.Options()
    options.session.world = Desk().state.timeline.world
    options.isPaused = true
    var loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    let terminal = IdleTerminal(from: 1, seconds: 60, size: (120, 36))
    loop.run(on: terminal) { terminal.now }
    let text = loop.draw(width: 120, height: 36).buffer.plainText()
    #expect(text.contains("NEXT") && !text.contains("Looking ahead"), "\(text)")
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
