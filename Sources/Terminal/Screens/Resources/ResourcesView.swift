import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// A live list with the columns of `kubectl get`.
struct ResourcesView {
  let list: ResourceList
  let settings: ResourceSettings

  func render(_ canvas: inout Canvas, in rect: Rect) {
    var subtitle: [Span] = canvas.subtitle(counts: counted(list.objects.count, "object"))
    // Format only the rows that can be visible.
    let cursor: Int = canvas.context.cursor(.resources).index
    let window: Range<Int> = (cursor - rect.height..<cursor + rect.height + 1).clamped(
      to: list.objects.indices)
    let cells: [[String]] = cells(
      of: Array(list.objects[window]), now: canvas.context.cluster.wallClock)
    var columns: [Column] = []
    var space: Int = rect.width - 5
    for (index, title) in cells[0].enumerated() {
      let width: Int = cells.map { TextWidth.of($0[index]) }.max() ?? 0
      if space >= min(width, 12) { columns.append(Column(title, width: min(width, space))) }
      space -= width + 2
    }
    if space < -2 || settings.skippedColumns > 0 {
      // On a pod, `l` shows the logs.
      let keys = settings.kind == .pod ? "Arrows" : "h l"
      subtitle.insert(canvas.span(keys + " Scroll  ", .hintKey), at: 0)
    }
    let inner: Rect = canvas.framed(.resources, in: rect, title: settings.title, subtitle: subtitle)
    let placeholder: String =
      canvas.context.filter.isEmpty
      ? "No \(settings.title)" : "No \(settings.kind.plural) match \"\(canvas.context.filter)\""
    canvas.table(.resources, columns, in: inner, placeholder: placeholder) { row, column in
      .text(window.contains(row) ? cells[row - window.lowerBound + 1][column] : "")
    }
  }

  /// The heading row, then one row for each object. The first column does not scroll.
  private func cells(of objects: [APIObject], now: Timestamp) -> [[String]] {
    let table: ResourceTable = ResourceTable(
      settings.kind, objects, isWide: settings.isWide, now: now)
    let rows: [[String]] = ([table.headings] + table.rows).map {
      Array($0.prefix(1) + $0.dropFirst(1 + settings.skippedColumns))
    }
    let namespaces: [String] = ["NAMESPACE"] + objects.map(\.key.namespace)
    let showsNamespace: Bool = settings.kind.isNamespaced && settings.showsAllNamespaces
    return zip(namespaces, rows).map { namespace, row in (showsNamespace ? [namespace] : []) + row }
  }
}
