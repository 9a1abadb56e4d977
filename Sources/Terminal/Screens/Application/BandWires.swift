import TerminalCore
import Widgets

/// The wires of one band. They are named while its tree is built, and drawn between the frames that
/// the layout finds.
final class BandWires {
  private struct Wire {
    /// Nil for a wire that comes from the band above.
    let start: Int?
    /// The gap in whose first column it changes rows.
    let trunk: Int?
    /// Nil for one that goes on to the band below.
    let end: Int?
    let role: Role
  }

  private let picture: PictureContext
  private var wires: [Wire] = []

  init(_ picture: PictureContext) { self.picture = picture }

  /// A tag for a box at which a wire starts, turns or ends.
  func anchor() -> Int { picture.tag(.anchor(picture.parts.count)) }

  func join(_ start: Int?, via trunk: Int? = nil, to end: Int?, _ role: Role) {
    wires.append(Wire(start: start, trunk: trunk, end: end, role: role))
  }

  /// None if an end of the wire has not been drawn.
  private func corners(ofShared wire: Wire, _ placed: PlacedPicture, in rect: Rect) -> [Point] {
    guard let trunk = wire.trunk.flatMap({ placed[.anchor($0)]?.x }) else { return [] }
    var corners = [Point(x: trunk, y: rect.y - 1)]
    if let anchor = wire.start {
      guard let start = placed[.anchor(anchor)] else { return [] }
      corners = [Point(x: min(start.right, trunk - 1), y: start.y), Point(x: trunk, y: start.y)]
    }
    guard let anchor = wire.end else { return corners + [Point(x: trunk, y: rect.bottom)] }
    guard let end = placed[.anchor(anchor)] else { return [] }
    return corners + [Point(x: trunk, y: end.y), Point(x: max(end.x, trunk + 1), y: end.y)]
  }

  func render(_ placed: PlacedPicture, _ canvas: inout Canvas, in rect: Rect) {
    var strokes = StrokeGrid(rect)
    for wire in wires {
      guard let start = wire.start.flatMap({ placed[.anchor($0)] }),
        let end = wire.end.flatMap({ placed[.anchor($0)] })
      else {
        strokes.add(
          Point.path(corners(ofShared: wire, placed, in: rect)), role: wire.role, upright: true)
        continue
      }
      let trunk = wire.trunk.flatMap { placed[.anchor($0)]?.x } ?? start.right
      let corners = [
        Point(
          x: min(start.right, trunk - (start.y == end.y && wire.trunk == nil ? 0 : 1)), y: start.y),
        Point(x: trunk, y: start.y), Point(x: trunk, y: end.y),
        Point(x: max(end.x, trunk + 1), y: end.y),
      ]
      strokes.add(Point.path(corners), role: wire.role, upright: false)
    }
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme, where: placed.layout.isFree)
  }
}
