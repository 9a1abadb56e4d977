import Story
import TerminalCore

/// A story's chart, under a title.
struct ChartPane {
  let chart: Chart

  static let usualWidth: Int = 46
  static let leastWidth: Int = 40

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let title = canvas.context.hasEnded ? "What it cost" : "What it costs so far"
    let since = [canvas.span("since " + ActionRows.time(chart.start))]
    let inner = canvas.framed(title, in: rect, subtitle: since)
    _ = canvas.draw(chart, in: inner.inset(horizontal: 1))
    if canvas.frame.geometry.panes[.actions] == nil { canvas.frame.geometry.panes[.actions] = rect }
  }
}
