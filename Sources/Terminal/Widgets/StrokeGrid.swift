import TerminalCore

/// A grid of horizontal and vertical lines that join where they meet.
public struct StrokeGrid {
  private let area: Rect
  /// For each cell, a bit mask of its connected sides: up 1, right 2, down 4, left 8.
  private var sides: [UInt8]
  private var roles: [Role]
  /// The indices of the cells that have a stroke.
  private var marked: [Int] = []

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
    if sides[index] == 0 { marked.append(index) }
    sides[index] |= side
    if role != .border { roles[index] = role }
  }

  /// Draws each cell as the line, corner or crossing that its strokes make.
  public func render(
    into buffer: inout CellBuffer, theme: Theme, where isFree: (Point) -> Bool = { _ in true }
  ) {
    let glyphs = theme.glyphs.alphabet == .ascii ? Self.asciiGlyphs : Self.glyphs
    for index in marked {
      let point = Point(x: area.x + index % area.width, y: area.y + index / area.width)
      guard isFree(point) else { continue }
      buffer.put(glyphs[Int(sides[index])], x: point.x, y: point.y, style: theme[roles[index]])
    }
  }

  // Both are indexed by the bit mask of `sides`.
  private static let glyphs: [Unicode.Scalar] = Array(" │─╰││╭├─╯─┴╮┤┬┼".unicodeScalars)
  private static let asciiGlyphs: [Unicode.Scalar] = Array(" |-+||++-+-+++++".unicodeScalars)
}
