import Basics
import Inspection
import Screens
import TerminalCore

/// The time axis of the timeline: round times since power-on, as the header writes them.
struct TimeRuler {
  /// In seconds.
  let end: UInt64

  private static let roundSteps: [UInt64] = [
    1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600,
  ]
  private static let columnsPerLabel: UInt64 = 14

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let columns = UInt64(max(rect.width - 1, 1))
    let least = (end * Self.columnsPerLabel + columns - 1) / columns
    let hour: UInt64 = 3600
    let step = Self.roundSteps.first { $0 >= least } ?? (least + hour - 1) / hour * hour
    let tick = canvas.glyphs.alphabet == .ascii ? "|" : "╵"
    for second in stride(from: 0, through: end, by: Int(step)) {
      let x = Int(second * columns / end)
      let label = tick + clockText(Tick(microseconds: second * 1_000_000)).prefix { $0 != "." }
      guard x + label.count <= rect.width else { break }
      canvas.frame.buffer.text(
        label, x: rect.x + x, y: rect.y, style: canvas.theme[.dim], clip: rect)
    }
  }
}
