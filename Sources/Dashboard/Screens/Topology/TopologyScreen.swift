import Basics
import Engine
import KubeAPI
import TerminalCore
import Widgets

/// The cluster as a map: machines and processes, and the messages between them in flight.
///
/// etcd's traffic runs on a line above its members, API traffic between the masters and the load
/// balancer, and from there to everybody else.
struct TopologyScreen {
  let model: TopologyModel

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed(.map, in: rect, subtitle: legend(canvas, rect))
    guard !inner.isEmpty else { return }
    var map = TopologyMap(model: model, state: canvas.state, area: inner)
    map.place()
    guard map.showsSelection else {
      return renderPart(&canvas, in: inner, height: max(map.wholeHeight, inner.height))
    }
    map.render(&canvas)
  }

  /// Draws the whole map beside the screen, and shows the part with the selected row: what keys act
  /// on is in sight.
  private func renderPart(_ canvas: inout Canvas, in rect: Rect, height: Int) {
    let frame = MainScreen.Frame(
      buffer: CellBuffer(width: rect.width, height: height, style: canvas.theme.base))
    var whole = Canvas(state: canvas.state, frame: frame, theme: canvas.theme, style: canvas.style)
    var map = TopologyMap(
      model: model, state: canvas.state,
      area: Rect(x: 0, y: 0, width: rect.width, height: height))
    map.isTall = true
    map.place()
    map.render(&whole)
    let box = canvas.state.selectedRow(in: .map).flatMap { model.box(of: $0) }
    let bottom = (box.flatMap { map.places[$0.host] } ?? map.cells).bottom
    let hidden = min(max(bottom - rect.height, 0), height - rect.height)
    canvas.frame.buffer.copy(
      rows: hidden..<hidden + rect.height, of: whole.frame.buffer, x: rect.x, y: rect.y)
    for spot in whole.frame.geometry.spots {
      let place = Rect(
        x: rect.x + spot.rect.x, y: rect.y + spot.rect.y - hidden, width: spot.rect.width,
        height: spot.rect.height
      ).intersection(rect)
      guard !place.isEmpty else { continue }
      canvas.frame.geometry.spots.append(
        ScreenGeometry.Spot(pane: spot.pane, index: spot.index, rect: place))
    }
  }

  /// What is wrong with links, and what the colours of the dots mean where that leaves room.
  private func legend(_ canvas: borrowing Canvas, _ rect: Rect) -> [Span] {
    var spans: [Span] = []
    let rows = rect.height - (canvas.style == .boxes ? 2 : 1)
    let tier = canvas.state.selectedRow(in: .map).flatMap { model.tier(of: $0) }
    if !model.workers.isEmpty, rows <= TopologyMap.rowsAboveWorkers(model),
      tier?.first?.role != .worker
    {
      spans.append(canvas.span("\(model.workers.count) workers below  ", .info))
      // What does not fit as a whole is left out.
      if rect.width < 72 { return spans }
    }
    let links = canvas.state.observation.faults.filter { fault in
      if case .link = fault.target { true } else { false }
    }
    if let first = links.first {
      let more = links.count > 1 ? " and \(links.count - 1) more" : ""
      spans.append(canvas.span(first.text + more + "  ", .error))
      if rect.width < 110 { return spans }
    }
    for (kind, word) in [
      (Flight.Kind.raft, "Raft"), (.api, "API"), (.watch, "watch"), (.cri, "CRI"),
    ] {
      spans += [
        canvas.span(kind.glyph(canvas.glyphs), kind.role), canvas.span(" \(word)  ", .dim),
      ]
    }
    spans.append(canvas.span("\(canvas.glyphs.leader) leads", .leader))
    return spans
  }
}
