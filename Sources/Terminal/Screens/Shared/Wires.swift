import TerminalCore

extension Point {
  /// Every cell from corner to corner, moving vertically first.
  static func path(_ corners: [Point]) -> [Point] {
    var cells: [Point] = Array(corners.prefix(1))
    for corner in corners {
      while let last: Point = cells.last, last != corner {
        let dy: Int = (corner.y - last.y).signum()
        cells.append(
          Point(x: last.x + (dy == 0 ? (corner.x - last.x).signum() : 0), y: last.y + dy))
      }
    }
    return cells
  }
}

extension Rect {
  package var middle: Point { Point(x: x + width / 2, y: y + height / 2) }
}

extension Glyphs {
  /// The arrowhead of a message that moves from one cell toward another.
  func arrow(from: Point, to: Point) -> String {
    let direction = to.y < from.y ? 0 : to.y > from.y ? 1 : to.x < from.x ? 2 : 3
    return (alphabet == .ascii ? ["^", "v", "<", ">"] : ["▲", "▼", "◀", "▶"])[direction]
  }
}
