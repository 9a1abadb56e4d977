import Application
import Basics
import Dashboard
import Engine
import Inspection
import Session
import TerminalCore

/// Presses random keys at a pause. The selection must stay in sight, the clock must stand, and
/// afterwards the arrows must reach every machine.
struct KeyChecks {
  private(set) var failures: [String] = []
  private var loop: DashboardLoop
  private let size: (width: Int, height: Int)

  private static let presses: Int = 30
  private static let arrows: [Key] = [.up, .left, .right, .down]
  /// Each of these ends on the picture of the machines, and none is a time key or a command.
  private static let gestures: [[Key]] = {
    let selecting: [Key] = [
      .tab, .tab, .backTab, .home, .end, .char("j"), .char("k"), .char("h"),
    ]
    let toggles: [[Key]] = "pvz".unicodeScalars.map { [.char($0), .char($0)] }
    let visits: [[Key]] = "?F245".unicodeScalars.map { [.char($0), .escape] }
    return (arrows + arrows + selecting).map { [$0] } + toggles + visits
  }()

  init(_ start: DashboardLoop, size: (width: Int, height: Int), seed: UInt64) {
    loop = start
    self.size = size
    loop.edit { $0.run([.pause]) }
    _ = loop.draw(width: size.width, height: size.height)
    let time = loop.session.timeline.now
    var random = PRNG(seed: seed &+ UInt64(size.width))
    for _ in 0..<Self.presses where failures.isEmpty {
      let keys = Self.gestures[Int(random.below(UInt64(Self.gestures.count)))]
      let frames = keys.map { press($0) }
      let screen = frames[frames.count - 1]
      let pressed = keys.compactMap(\.name).joined(separator: " ")
      if loop.session.timeline.now != time {
        failures.append("\(pressed) has moved the clock")
      }
      if let name = unmarkedSelection(on: screen) {
        failures.append(
          "after \(pressed), \(name) is selected and not marked\n" + screen.plainText())
      }
    }
    if failures.isEmpty { visitMachines() }
  }

  private mutating func press(_ key: Key) -> CellBuffer {
    loop.take(key)
    return loop.draw(width: size.width, height: size.height).buffer
  }

  /// The mark touches what is selected, or stands before its name.
  private func unmarkedSelection(on screen: CellBuffer) -> String? {
    guard let (name, frames) = FrameOutline(loop.state).selection else { return nil }
    let isTouched = frames.contains { frame in
      let edges = [frame.x - 1, frame.x, frame.right - 1, frame.right].filter {
        (0..<screen.width).contains($0)
      }
      return edges.contains {
        ["▌", "▐"].contains(screen[$0, frame.y + frame.height / 2].character)
      }
    }
    return isTouched || screen.plainText().contains("▌" + name.prefix { $0 != "-" }) ? nil : name
  }

  /// Tries every arrow from wherever the arrows have led, and goes on from machines first.
  private mutating func visitMachines() {
    var unreached = Set(loop.state.observation.nodes.map(\.name))
    var seen: Set<String> = []
    var pending = [loop]
    while !unreached.isEmpty, let here = pending.popLast() {
      for arrow in Self.arrows.reversed() {
        loop = here
        let screen = press(arrow)
        guard let (name, frames) = FrameOutline(loop.state).selection,
          seen.insert("\(name) \(frames)").inserted
        else { continue }
        if unmarkedSelection(on: screen) != nil {
          return failures.append("\(name) is selected and not marked\n" + screen.plainText())
        }
        let isNewMachine = unreached.remove(name) != nil
        pending.insert(loop, at: isNewMachine ? pending.endIndex : 0)
      }
    }
    failures += unreached.sorted().map { "the arrows do not reach " + $0 }
  }
}
