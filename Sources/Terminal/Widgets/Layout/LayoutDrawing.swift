import TerminalCore

extension Layout {
  public func render(into buffer: inout CellBuffer, theme: Theme) {
    for (surface, frame) in surfaces {
      switch surface {
      case .filled(let style), .ground(let style): buffer.fill(frame, style.over(theme.base))
      case .soft(let style): soften(frame, style, &buffer, theme)
      case .outline(let style): outline(frame, style, &buffer, theme)
      }
    }
    for (stroke, style, frame) in rules { buffer.rule(frame, stroke, style: style) }
    for line in words { buffer.spans(line.spans, in: line.frame) }
    for (draw, frame) in drawings { draw(&buffer, frame) }
  }

  private func soften(_ frame: Rect, _ style: Style, _ buffer: inout CellBuffer, _ theme: Theme) {
    let leastHeight = 3
    guard frame.height >= leastHeight else { return buffer.fill(frame, style.over(theme.base)) }
    buffer.fill(frame.inset(vertical: 1), style.over(theme.base))
    guard style.background != .inherit, theme.glyphs.alphabet != .ascii else { return }
    let edge = Style(foreground: style.background)
    buffer.rule(frame.row(0), "▄", style: edge)
    buffer.rule(frame.row(frame.height - 1), "▀", style: edge)
  }

  /// The upper edge leaves a space around words. The lower one is drawn only if its row is empty.
  private func outline(_ frame: Rect, _ style: Style, _ buffer: inout CellBuffer, _ theme: Theme) {
    let lines = theme.glyphs.box
    for y in frame.y..<frame.bottom {
      var sides = (left: lines.vertical, right: lines.vertical)
      if y == frame.bottom - 1 { sides = (lines.bottomLeft, lines.bottomRight) }
      if y == frame.y { sides = (lines.topLeft, lines.topRight) }
      let row = frame.row(y - frame.y)
      func isEmpty(_ columns: Range<Int>) -> Bool {
        columns.allSatisfy { isFree(Point(x: $0, y: y)) }
      }
      if y == frame.y {
        for x in row.x..<row.right where isEmpty(x - 1..<x + 2) {
          buffer.put(lines.horizontal, x: x, y: y, style: style)
        }
      } else if y == frame.bottom - 1, isEmpty(row.x..<row.right) {
        buffer.rule(row, lines.horizontal, style: style)
      }
      buffer.put(sides.left, x: frame.x, y: y, style: style)
      buffer.put(sides.right, x: frame.right - 1, y: y, style: style)
    }
  }
}
