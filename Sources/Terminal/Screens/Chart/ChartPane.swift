import Story
import TerminalCore

/// A story's chart, under a title.
struct ChartPane {
  let chart: Chart

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let title = canvas.context.hasEnded ? "What it cost" : "What it costs so far"
    var subtitle = [canvas.span("since " + ActionRows.time(chart.start))]
    if canvas.frame.geometry.isChartOverPanes {
      subtitle += [canvas.span("  Esc", .hintKey), canvas.span(" closes", .info)]
    }
    let inner = canvas.framed(title, in: rect, subtitle: subtitle)
    _ = canvas.draw(chart, in: inner.inset(horizontal: 1))
    if canvas.frame.geometry.panes[.actions] == nil { canvas.frame.geometry.panes[.actions] = rect }
  }

  /// Names the key that opens the chart, in the title of the actions pane.
  static func offer(_ canvas: inout Canvas) {
    guard canvas.context.hasEnded, canvas.frame.decision == nil,
      let key = canvas.context.chartKey?.label(canvas.glyphs),
      let pane = canvas.frame.geometry.panes[.actions]
    else { return }
    let title = PaneFrame(title: Pane.actions.title, isFocused: false)
    let rule = title.freeRule(in: pane)
    let words = [" shows what it cost", " shows cost", " cost"].fitting(rule.width - key.count - 1)
    let spans = [Span(" "), canvas.span(key, .hintKey), canvas.span(words, .info)]
    canvas.line(spans, in: rule.cut(right: spans.width).right)
  }
}
