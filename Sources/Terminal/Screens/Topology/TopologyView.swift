import Engine
import Inspection
import TerminalCore
import Widgets

/// The cluster as an architecture diagram, with the messages in flight.
struct TopologyView {
  let rows: MachineRows

  /// The rows for a sentence or two about the selection.
  private static let descriptionRows: Int = 3
  private static let heightForDescription: Int = 21

  func render(_ canvas: inout Canvas, in rect: Rect) {
    canvas.frame.geometry.panes[.map] = rect
    let context = canvas.context
    let map = TopologyMap(rows: rows)
    let titleRows = 1
    let room = rect.height + canvas.coveredRows - titleRows
    // On a short screen, the workers' pods need the rows more than a description does.
    let forDescription = room >= Self.heightForDescription ? Self.descriptionRows : 0
    let plan = map.plan(context, width: rect.width, most: room, wanted: room - forDescription)
    // The drawing comes before its title.
    let inner =
      room < plan.outline.neededHeight
      ? rect : canvas.framed(.map, in: rect, subtitle: legend(canvas))
    map.render(plan, &canvas, in: inner)
    renderDescription(&canvas, in: inner.cut(top: plan.outline.neededHeight + 1).rest)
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

  /// The link faults, or else the messages' shapes.
  private func legend(_ canvas: borrowing Canvas) -> [Span] {
    let links: [Fault] = canvas.context.observation.faults.filter { fault in
      if case .link = fault.target { true } else { false }
    }
    if let first: Fault = links.first {
      let more: String = links.count > 1 ? " and \(links.count - 1) more" : ""
      return [canvas.span(first.text + more, .error)]
    }
    let items = Flight.Kind.allCases.map {
      [$0.badge(canvas.theme), canvas.span(" " + $0.rawValue, .dim)]
    }
    return Array(items.joined(separator: [Span("  ")]))
  }
}
