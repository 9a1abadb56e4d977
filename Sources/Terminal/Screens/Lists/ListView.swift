import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// A table of objects that has the screen to itself, with the details of its selection.
struct ListView {
  let table: ObjectTable

  private static let widthForSidePane: Int = 150

  private var settings: ListSettings { table.list.settings }
  private var nodes: ObjectList<NodeKind>? { table.list as? ObjectList<NodeKind> }
  private var listsPods: Bool { table.list is ObjectList<PodKind> }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let place = canvas.context.isZoomed ? rect : renderDetails(&canvas, in: rect)
    var subtitle = canvas.subtitle(counts: counts)
    if settings.skippedColumns > 0 {
      subtitle.insert(
        canvas.span("\(counted(settings.skippedColumns, "column")) to the left  ", .hintKey), at: 0)
    }
    let title = table.pane == .resources ? settings.title : nil
    let inner = canvas.framed(table.pane, in: place, title: title, subtitle: subtitle)
    if let nodes, settings.group == .zone {
      return ZoneMap(nodes, pane: table.pane).render(&canvas, in: inner)
    }
    let (body, last) = inner.cut(bottom: listsPods ? 1 : 0)
    canvas.frame.geometry.hasHiddenColumns = table.render(&canvas, in: body)
    if listsPods { renderStatuses(&canvas, in: last.inset(horizontal: 1)) }
  }

  private var counts: String {
    let (tally, whole) = (table.list.tally, table.list.wholeCount)
    if nodes != nil {
      return "\(tally.ready) of \(tally.total) Ready"
        + (tally.total < whole ? ", of \(whole) nodes" : "")
    }
    guard listsPods else { return counted(tally.total, "object") }
    var parts = [tally.total < whole ? "\(tally.total) of \(whole) pods" : counted(whole, "pod")]
    if let group = settings.group { parts.append("by " + group.rawValue) }
    if table.list.hidesSystem, tally.total < whole { parts.append("system pods hidden") }
    return parts.joined(separator: ", ")
  }

  /// The totals of the whole list, such as `● 6 Running  ◔ 2 Pending`.
  private func renderStatuses(_ canvas: inout Canvas, in rect: Rect) {
    var spans: [Span] = []
    for (status, count) in table.list.tally.byText.prefix(8) {
      spans += [
        canvas.span(canvas.glyphs.sign(of: status.role) + " ", status.role),
        canvas.span("\(count)", .title), canvas.span(" \(status.text)   ", .dim),
      ]
    }
    canvas.line(spans, in: rect)
  }

  // MARK: The side pane

  /// Returns what is left for the table.
  private func renderDetails(_ canvas: inout Canvas, in rect: Rect) -> Rect {
    let selected = canvas.context.selectedRow(in: table.pane)
    let beside = rect.cut(right: rect.width * 34 / 100)
    let isWide = rect.width >= Self.widthForSidePane
    if listsPods, isWide {
      renderPod(selected, &canvas, in: beside.right)
      return beside.rest
    }
    guard let nodes else { return rect }
    let details = NodeDetails(of: selected, among: nodes.items.nodes)
    let height = canvas.plannedHeight(of: rect)
    // A short table takes the whole width, with the details in the rows that it leaves free.
    if isWide, nodes.count + 24 > height {
      details.render(&canvas, in: beside.right)
      return beside.rest
    }
    guard height >= 16 else { return rect }
    let wanted = max(height - nodes.count - 3, 7)
    let percent = height >= 24 ? 70 : 40
    let parts = canvas.divide(rect, below: min(wanted, height * percent / 100))
    details.render(&canvas, in: parts.rest)
    return parts.top
  }

  private func renderPod(_ row: RowID?, _ canvas: inout Canvas, in rect: Rect) {
    guard case .pod(let uid)? = row else {
      _ = canvas.framed("Selected pod", in: rect)
      return
    }
    let details = canvas.context.podDetails(uid)
    canvas.paragraphs(details.lines, in: canvas.framed(details.title, in: rect))
  }
}
