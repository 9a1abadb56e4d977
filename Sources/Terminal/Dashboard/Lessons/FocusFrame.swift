import TerminalCore

/// The frame around a box that a scene is about. A box of one row has only its sides.
struct FocusFrame {
  let box: Rect
  let theme: Theme

  private static let leastSide: Int = 3

  /// Returns false if the box is too small to be framed.
  func render(into buffer: inout CellBuffer) -> Bool {
    guard box.width >= Self.leastSide, box.intersection(buffer.bounds) == box else { return false }
    buffer.restyle(box, Style(attributes: .bold))
    let isTall = box.height >= Self.leastSide
    let left = side(box.x, or: box.x - 1, in: buffer)
    let right = side(box.right - 1, or: box.right, in: buffer)
    for y in box.y..<box.bottom {
      var strokes: [Unicode.Scalar] = ["┃", "┃"]
      if isTall, y == box.y || y == box.bottom - 1 {
        strokes = y == box.y ? ["┏", "┓"] : ["┗", "┛"]
        for x in left + 1..<right { put("━", at: Point(x: x, y: y), &buffer) }
      }
      put(strokes[0], at: Point(x: left, y: y), &buffer)
      put(strokes[1], at: Point(x: right, y: y), &buffer)
    }
    return true
  }

  /// The box's own edge, unless its words reach that far.
  private func side(_ edge: Int, or outside: Int, in buffer: CellBuffer) -> Int {
    buffer[edge, box.middle.y].character == " " ? edge : outside
  }

  private func put(_ stroke: Unicode.Scalar, at point: Point, _ buffer: inout CellBuffer) {
    guard buffer.bounds.contains(point), " ▀▄│|".contains(buffer[point.x, point.y].character) else {
      return
    }
    let plain: Unicode.Scalar = stroke == "━" ? "=" : "#"
    let style = Style(foreground: theme[.title].foreground, attributes: .bold)
    buffer.put(
      theme.glyphs.alphabet == .ascii ? plain : stroke, x: point.x, y: point.y, style: style)
  }
}
