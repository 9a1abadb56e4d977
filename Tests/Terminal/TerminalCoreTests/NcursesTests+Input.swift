import Foundation
import Ncurses
import TerminalCore
import TestSupport
import Testing

extension NcursesTests {
  /// Longer than a frame at 30 frames a second.
  private static let gapMilliseconds: Int = 40

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.anySeeds(8, cutTo: 2))
  func splitInputGivesTheSameEventsForAnySeed(seed: UInt64) throws {
    var state = seed
    func draw(below limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    var samples: [InputSample] = []
    for sample in InputSample.all { samples.insert(sample, at: draw(below: samples.count + 1)) }
    var pieces: [[UInt8]] = [[]]
    for sample in samples {
      for (index, byte) in sample.bytes.enumerated() {
        if sample.cuts.contains(index), draw(below: 3) == 0 { pieces.append([]) }
        pieces[pieces.count - 1].append(byte)
      }
    }
    let whole = try events(of: [samples.flatMap(\.bytes)])
    #expect(whole == samples.compactMap(\.event))
    #expect(try events(of: pieces) == whole)
  }

  private func events(of pieces: [[UInt8]]) throws -> [Key] {
    // A busy machine may stretch a gap into a real silence. `InputDecoderTests` has the usual limits.
    var timing = InputTiming()
    timing.sequence = 60_000
    timing.paste = 60_000
    let screen = try #require(Screen(width: 80, height: 24, timing: timing))
    try screen.terminal.open()
    defer { screen.finish() }
    var events: [Key] = []
    for piece in pieces {
      try #require(write(screen.pty.master, piece, piece.count) == piece.count)
      while let key = screen.terminal.nextEvent(timeoutMilliseconds: Self.gapMilliseconds) {
        events.append(key)
      }
    }
    screen.pty.type("!")
    while let key = screen.key(), key != .char("!") { events.append(key) }
    return events
  }

  @Test func aTerminalsOwnKeysComeFromTerminfo() throws {
    let screen = try #require(Screen(width: 80, height: 24, type: "linux"))
    try screen.terminal.open()
    defer { screen.finish() }
    screen.pty.type("\u{1B}[[B")
    #expect(screen.key() == .function(2))
  }

  @Test func controlLRepairsTheScreen() throws {
    let screen = try #require(Screen(width: 80, height: 24))
    try screen.terminal.open()
    defer { screen.finish() }
    let picture = Self.picture(width: 80, height: 24, seed: 1)
    screen.terminal.present(picture)
    screen.pty.writeOutput("\u{1B}[HBroadcast message")
    screen.pty.type("\u{C}")
    #expect(screen.key() == .redraw)
    screen.terminal.present(picture)
    #expect(Self.difference(picture, try #require(screen.after { $0.buffer })) == nil)
  }
}
