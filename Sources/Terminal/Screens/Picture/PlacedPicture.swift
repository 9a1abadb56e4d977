import Engine
import TerminalCore
import Widgets

/// A picture that has been laid out. Wires, clicks, arrows and a scene's focus all use its frames.
struct PlacedPicture {
  let layout: Layout
  /// A parent comes before its children.
  let parts: [(part: PicturePart, frame: Rect)]
  private let frames: [PicturePart: Rect]

  init(_ root: Box, _ picture: PictureContext, in rect: Rect) {
    layout = Layout(root, in: rect, ellipsis: picture.theme.glyphs.ellipsis)
    parts = layout.frames.map { (picture.parts[$0.tag], $0.frame) }
    // A part that is drawn twice has its first frame.
    var frames = [PicturePart: Rect](minimumCapacity: parts.count)
    for (part, frame) in parts.reversed() { frames[part] = frame }
    self.frames = frames
  }

  subscript(part: PicturePart) -> Rect? { frames[part] }

  subscript(role: Process.Role, on machine: String) -> Rect? {
    frames[.item(RowID(role, on: machine))]
  }

  /// The frame of what is selected. A component or a worker that is not drawn has that of what holds it.
  fileprivate func frame(of selection: RowID, _ context: ScreenContext) -> Rect? {
    if let own = frames[.item(selection)] { return own }
    // The overview names such a component in its title instead.
    guard context.parts.isMap || context.focus == .control && !context.parts.isOverview,
      let machine = context.selectedMachine
    else { return nil }
    return frames[.item(.node(machine))]
  }
}

extension Canvas {
  /// Lays a tree out and draws it.
  ///
  /// - Parameter wires: draws between the boxes, before the selection is marked.
  @discardableResult
  mutating func draw(
    _ root: Box, _ picture: PictureContext, in rect: Rect,
    wires: (PlacedPicture, inout Canvas) -> Void = { _, _ in }
  ) -> PlacedPicture {
    let placed = PlacedPicture(root, picture, in: rect)
    placed.layout.render(into: &frame.buffer, theme: theme)
    wires(placed, &self)
    frame.words += placed.layout.words
    for (part, place) in placed.parts { addSpots(for: part, in: place) }
    if let place = picture.selection.flatMap({ placed.frame(of: $0, context) }) {
      markSelection(beside: place, avoiding: placed.layout, within: rect)
    }
    return placed
  }

  /// Draws a tree that needs nothing but the theme and the context.
  package mutating func draw(in rect: Rect, _ build: (PictureContext) -> Box) {
    let picture = PictureContext(self)
    draw(build(picture), picture, in: rect)
  }

  private mutating func addSpots(for part: PicturePart, in place: Rect) {
    switch part {
    case .item(let row): spot(row, of: row.picturePane, in: place)
    case .cells(let nodes, let pitch):
      for (column, node) in nodes.enumerated() {
        let cell = Rect(x: place.x + column * pitch, y: place.y, width: 1, height: 1)
        spot(node: node, in: cell)
      }
    default: break
    }
  }

  /// A card has the mark on its left edge, and a box in a free column at one of its sides.
  private mutating func markSelection(
    beside place: Rect, avoiding layout: Layout, within area: Rect
  ) {
    let isCard = layout.isFree(Point(x: place.x, y: place.y)) && place.height > 1
    let columns = isCard ? [place.x] : [place.x - 1, place.right]
    let cross = glyphs.cross.unicodeScalars.first?.value
    func isFree(_ x: Int, in buffer: CellBuffer) -> Bool {
      (place.y..<place.bottom).allSatisfy { y in
        let isMargin = x < area.x && buffer[x, y].scalar == 0x20 && x >= 0
        return isMargin || layout.isFree(Point(x: x, y: y)) && buffer[x, y].scalar != cross
      }
    }
    guard let x = columns.first(where: { isFree($0, in: frame.buffer) }) else {
      frame.buffer.restyle(place, Style(attributes: [.bold, .underline]))
      let edge = [place.x, place.right - 1].first {
        frame.buffer[$0, place.middle.y].scalar == 0x20
      }
      if let edge { markSelection(inColumn: edge, of: place) }
      return
    }
    // The first and the last row of a tall box are only half filled.
    markSelection(inColumn: x, of: isCard || place.height < 3 ? place : place.inset(vertical: 1))
  }
}

extension RowID {
  package init(_ role: Process.Role, on machine: String) {
    self = role == .etcd ? .member(machine) : .control(role, host: machine)
  }

  /// The pane of the overview that has this row.
  fileprivate var picturePane: Pane {
    switch self {
    case .node: .nodes
    case .member: .etcd
    case .control, .host: .control
    default: .pods
    }
  }
}
