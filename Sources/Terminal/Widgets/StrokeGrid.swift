import TerminalCore

/// A grid of horizontal and vertical lines that join where they meet.
public struct StrokeGrid {
  private let area: Rect
  /// For each cell, a bit mask of its connected sides: up 1, right 2, down 4, left 8.
  private var sides: [UInt8]
  private var roles: [Role]

  public init(_ area: Rect) {
    self.area = area
    sides = Array(repeating: 0, count: area.width * area.height)
    roles = Array(repeating: .border, count: sides.count)
  }

  /// - Parameter upright: whether a single-cell route is vertical.
  public mutating func add(_ route: [Point], role: Role, upright: Bool) {
    for (index, point) in route.enumerated() {
      if index > 0 { mark(point, toward: route[index - 1], role) }
      if index + 1 < route.count { mark(point, toward: route[index + 1], role) }
      if route.count == 1 { mark(point, side: upright ? 1 | 4 : 2 | 8, role) }
    }
  }

  private mutating func mark(_ point: Point, toward other: Point, _ role: Role) {
    let side: UInt8 =
      other.y < point.y ? 1 : other.x > point.x ? 2 : other.y > point.y ? 4 : 8
    mark(point, side: side, role)
  }

  private mutating func mark(_ point: Point, side: UInt8, _ role: Role) {
    guard area.contains(point) else { return }
    let index = (point.y - area.y) * area.width + point.x - area.x
    sides[index] |= side
    if role != .border { roles[index] = role }
  }

  /// Draws each cell as the line, corner or crossing that its strokes make.
  public func render(into buffer: inout CellBuffer, theme: Theme) {
    // The glyphs are indexed by the `sides` bit mask.
    let ascii = theme.glyphs.alphabet == .ascii
    let glyphs = Array((ascii ? " |-+||++-+-+++++" : " │─╰││╭├─╯─┴╮┤┬┼").unicodeScalars)
    for (index, side) in sides.enumerated() where side != 0 {
      let point = Point(x: area.x + index % area.width, y: area.y + index / area.width)
      buffer.put(glyphs[Int(side)], x: point.x, y: point.y, style: theme[roles[index]])
    }
  }
}
