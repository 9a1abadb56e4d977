import Inspection
import TerminalCore
import Widgets

/// The cluster as an architecture diagram, with the messages in flight.
struct TopologyView {
  let rows: MachineRows

  /// The rows for a sentence or two about the selection.
  private static let descriptionRows: Int = 3

  func render(_ canvas: inout Canvas, in rect: Rect) {
    canvas.frame.geometry.panes[.map] = rect
    let context = canvas.context
    let map = TopologyMap(
      rows: rows, action: context.step.flatMap { MapAction($0, in: context.cluster) })
    let least = map.plan(context, in: rect.row(0)).height
    // The drawing comes before its title.
    let inner =
      rect.height <= least ? rect : canvas.framed(.map, in: rect, subtitle: legend(canvas, rect))
    guard !inner.isEmpty else { return }
    let hasDescription = inner.height >= least + 2 * Self.descriptionRows
    let plan = map.plan(
      context, in: inner.cut(bottom: hasDescription ? Self.descriptionRows : 0).rest)
    guard plan.height <= inner.height else { return renderScrolled(map, plan, &canvas, in: inner) }
    map.render(plan, &canvas, in: inner)
    renderDescription(&canvas, in: inner.cut(top: plan.height + 1).rest)
  }

  /// Uses spare rows to say what the selected component does.
  private func renderDescription(_ canvas: inout Canvas, in rect: Rect) {
    guard let row: RowID = canvas.context.selectedRow(in: .map),
      let text: String = canvas.context.cluster.purpose(of: row)
    else { return }
    let area: Rect = rect.centered(width: min(rect.width - 2, 116), height: rect.height)
    guard TextWidth.wrapped(text, columns: area.width - 1).count <= rect.height else { return }
    canvas.lines([SheetLine(text)], in: area)
  }

  /// Draws the whole map off screen and shows the part that holds the selection.
  private func renderScrolled(
    _ map: TopologyMap, _ plan: MachinePlan, _ canvas: inout Canvas, in rect: Rect
  ) {
    let height = plan.height
    let frame: MainScreen.Frame = MainScreen.Frame(
      buffer: CellBuffer(width: rect.width, height: height, style: canvas.theme.base))
    var whole: Canvas = Canvas(
      context: canvas.context, frame: frame, theme: canvas.theme, style: canvas.style)
    map.render(plan, &whole, in: frame.buffer.bounds)
    let index: Int = canvas.context.cursor(.map).index
    let bottom: Int = whole.frame.geometry.spots.last { $0.index == index }?.rect.bottom ?? 0
    let hidden: Int = min(max(bottom - rect.height, 0), height - rect.height)
    canvas.frame.buffer.copy(
      rows: hidden..<hidden + rect.height, of: whole.frame.buffer, x: rect.x, y: rect.y)
    for spot in whole.frame.geometry.spots {
      let place: Rect = Rect(
        x: rect.x + spot.rect.x, y: rect.y + spot.rect.y - hidden, width: spot.rect.width,
        height: spot.rect.height
      ).intersection(rect)
      guard !place.isEmpty else { continue }
      canvas.frame.geometry.spots.append(
        ScreenGeometry.Spot(pane: spot.pane, index: spot.index, rect: place))
    }
  }

  /// Link faults, the status signs and the message letters, as far as they fit.
  private func legend(_ canvas: borrowing Canvas, _ rect: Rect) -> [Span] {
    var items: [[Span]] = []
    let links: [Fault] = canvas.context.observation.faults.filter { fault in
      if case .link = fault.target { true } else { false }
    }
    if let first: Fault = links.first {
      let more: String = links.count > 1 ? " and \(links.count - 1) more" : ""
      items.append([canvas.span(first.text + more, .error)])
    }
    for mark in [Mark.up, .leads, .follows, .dead] {
      items.append([canvas.mark(mark), canvas.span(" " + mark.meaning.word, .dim)])
    }
    for kind in Flight.Kind.allCases {
      items.append([kind.badge(canvas.theme), canvas.span(" " + kind.rawValue, .dim)])
    }
    var spans: [Span] = items.removeFirst()
    let space: Int = rect.width - (canvas.style == .boxes ? 12 : 9)
    for item in items {
      guard spans.width + item.width + 2 <= space else { break }
      spans += [Span("  ")] + item
    }
    return spans
  }
}
