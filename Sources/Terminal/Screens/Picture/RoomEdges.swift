import TerminalCore

/// Gives each machine's card two edges that can be seen from the back row.
struct RoomEdges {
  let placed: PlacedPicture

  /// What WCAG 1.4.11 asks of a graphical object, times 100.
  static let contrast: Int = 300

  func render(_ canvas: inout Canvas) {
    guard canvas.context.rules.isForRoom, canvas.theme.fillsCards else { return }
    let grounds = [Role.card, .cardOff].map { canvas.theme[$0].background }
    for (part, card) in placed.parts {
      guard case .item(.node) = part, card.height > 1 else { continue }
      let edges = [card.cut(left: 1).left, card.cut(right: 1).right]
      for edge in edges.map({ $0.intersection(canvas.frame.buffer.bounds) }) where !edge.isEmpty {
        for y in edge.y..<edge.bottom {
          let cell = canvas.frame.buffer[edge.x, y]
          guard cell.character == " ", grounds.contains(cell.background) else { continue }
          let role: Role = cell.background == grounds[0] ? .wire : .error
          canvas.frame.buffer.fill(
            Rect(x: edge.x, y: y, width: 1, height: 1),
            Style(background: canvas.theme[role].foreground))
        }
      }
    }
  }
}

extension Theme {
  /// A box whose fill stands out from its card as far as an edge does.
  func standingOut(_ box: Style) -> Style {
    guard fillsCards, depth == .trueColor, let fill = box.background.asRGB,
      let ink = self[.text].foreground.asRGB
    else { return box }
    let steps = 20
    let fills = (0...steps).lazy.map { fill.mixed(with: ink, step: $0, of: steps) }
    let card = self[.card].background
    var style = box
    style.background = fills.first { $0.contrast(with: card) ?? 0 >= RoomEdges.contrast } ?? fill
    let (black, white) = (Color.rgb(0), Color.rgb(0xFF_FFFF))
    let isLight =
      black.contrast(with: style.background) ?? 0 > white.contrast(with: style.background) ?? 0
    style.foreground = isLight ? black : white
    return style
  }
}
