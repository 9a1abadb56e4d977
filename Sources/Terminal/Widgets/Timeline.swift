import TerminalCore

/// A timeline strip that shows event density, markers and the current position.
///
/// Times can be in any consistent unit. The strip spans `start` to `end`.
public struct Timeline: Sendable {
  /// A marker at a point in time.
  public struct Mark: Hashable, Sendable {
    public var time: Int
    public var glyph: String
    public var role: Role

    public init(at time: Int, _ glyph: String, _ role: Role = .mark) {
      self.time = time
      self.glyph = glyph
      self.role = role
    }
  }

  public var start: Int
  public var end: Int
  /// The current position.
  public var position: Int
  /// Event counts for any number of equal intervals between `start` and `end`.
  public var density: [Int]
  public var marks: [Mark]

  public init(start: Int, end: Int, position: Int, density: [Int], marks: [Mark]) {
    self.start = start
    self.end = end
    self.position = position
    self.density = density
    self.marks = marks
  }

  /// Draws the density in the bottom row. Marks go in the row above, or over the density if there
  /// is only one row.
  public func render(into buffer: inout CellBuffer, in track: Rect, theme: Theme) {
    guard !track.isEmpty else { return }
    let row = track.bottom - 1
    let most = max(density.max() ?? 0, 1)
    let steps = theme.glyphs.sparks.count - 1
    let present = column(of: position, width: track.width)
    for column in 0..<track.width {
      let value = density.isEmpty ? 0 : densityValue(column, of: track.width)
      let level = value == 0 ? 0 : max(value * steps / most, 1)
      let glyph = level == 0 ? theme.glyphs.barEmpty : theme.glyphs.sparks[level]
      let isFuture = column > present
      let style = level == 0 || isFuture ? theme[.barTrack] : theme[.graph]
      buffer.put(glyph, x: track.x + column, y: row, style: style)
    }
    let markRow = track.height > 1 ? row - 1 : row
    for mark in marks where mark.time >= start && mark.time <= end {
      let x = track.x + column(of: mark.time, width: track.width)
      buffer.text(mark.glyph, x: x, y: markRow, style: theme[mark.role], clip: track)
    }
    if position >= start && position <= end {
      buffer.text(
        theme.glyphs.selected, x: track.x + present, y: row, style: theme[.borderFocused],
        clip: track)
    }
  }

  /// The largest count among the intervals that fall into a column.
  private func densityValue(_ column: Int, of width: Int) -> Int {
    let first = column * density.count / width
    let last = max((column + 1) * density.count / width, first + 1)
    return density[first..<min(last, density.count)].max() ?? 0
  }

  private func column(of time: Int, width: Int) -> Int {
    guard end > start, width > 1 else { return 0 }
    let inside = min(max(time, start), end) - start
    let scaled = inside.multipliedReportingOverflow(by: width - 1)
    return scaled.overflow
      ? min(inside / max((end - start) / (width - 1), 1), width - 1)
      : scaled.partialValue / (end - start)
  }
}
