import Inspection
import TerminalCore
import Widgets

/// Draws a sheet.
struct SheetView {
  let sheet: Sheet
  let state: AppState

  func render(into frame: inout MainScreen.Frame, in area: Rect, theme: Theme) {
    let width = min(area.width - (area.width > 90 ? 8 : 0), 140)
    let lines = wrapped(columns: width - 4, theme)
    let needed = sheet.content == .help ? area.height : lines.count + 2
    let height = min(max(needed, 5), area.height - (area.height > 30 ? 4 : 0))
    let hidden = sheet.isOutput ? max((lines.map(\.width).max() ?? 0) - (width - 4), 0) : 0
    let footer = footerSpans(theme, isTooWide: hidden > 0)
    let inner = Popup(sheet.title, width: width, height: height, footer: footer)
      .render(into: &frame.buffer, in: area, theme: theme).inset(horizontal: 1)
    frame.geometry.sheet = area.centered(width: width, height: height)
    frame.geometry.sheetRows = inner.height
    frame.geometry.sheetOffset = sheet.offset
    frame.geometry.sheetHidden = hidden
    if sheet.content == .help {
      frame.geometry.sheetLines = renderHelp(into: &frame, in: inner, theme)
      return
    }
    frame.geometry.sheetLines = lines.count
    for line in sheet.lines where !line.claims.isEmpty {
      frame.statements.append(Statement(line.runs.map(\.text).joined(), line.claims))
    }
    let skipped = min(sheet.column, hidden)
    let offset = offset(lines, visible: inner.height)
    frame.geometry.sheetOffset = offset
    for row in 0..<min(inner.height, max(lines.count - offset, 0)) {
      let line = lines[offset + row]
      let place = inner.row(row)
      frame.geometry.sheetSources[place.y] = line.source
      if line.source == sheet.selected {
        let style = theme.selected(theme[.text], active: true)
        frame.buffer.fill(place, style)
        frame.buffer.spans(
          line.spans.map {
            Span($0.text, theme.selected($0.style.over(theme[.text]), active: true))
          },
          in: place, skipping: skipped)
        frame.buffer.text(theme.glyphs.selected, x: place.x, y: place.y, style: style, clip: place)
      } else {
        frame.buffer.spans(line.spans, in: place, base: theme[.text], skipping: skipped)
      }
    }
    ScrollBar(offset: offset, visible: inner.height, total: lines.count).render(
      into: &frame.buffer, in: Rect(x: inner.right, y: inner.y, width: 1, height: inner.height),
      theme: theme)
  }

  /// Draws the introduction and the key bindings. The introduction is hidden while a filter is set.
  ///
  /// - Returns: the total number of lines.
  private func renderHelp(
    into frame: inout MainScreen.Frame, in rect: Rect, _ theme: Theme
  ) -> Int {
    let hasStrip = !frame.geometry.timeline.isEmpty
    let texts = state.helpFilter.isEmpty ? Self.about + (hasStrip ? [Self.strip] : []) + [""] : []
    let lines = texts.flatMap { TextWidth.wrapped($0, columns: max(rect.width, 1)) }
    let hidden = min(max(sheet.offset, 0), lines.count)
    for (row, line) in lines[hidden...].enumerated() where row < rect.height {
      frame.buffer.line(line, in: rect, row: row, style: theme[.text])
    }
    let keys = HelpScreen(
      state.modes.stack(in: state).flatMap { $0.bindings(in: state) }
        + state.keys.bindings(theme.glyphs, context: state.helpContext), filter: state.helpFilter,
      offset: sheet.offset - hidden)
    let below = rect.cut(top: lines.count - hidden).rest
    return lines.count + keys.render(into: &frame.buffer, in: below, theme: theme)
  }

  private static let about = [
    "A simulated Kubernetes cluster in virtual time. Type :help for commands.",
    "You can pause, skip and rewind time. A change in the past starts a branch.",
    "Click to select, again to open. f fails or heals; right-click for more.",
    "Type /legend here to see what the marks and colours of the overview mean.",
  ]
  private static let strip =
    "The timeline at the bottom shows writes over time. Click it to jump there."

  private struct Wrapped {
    let source: Int
    let spans: [Span]
    var width: Int { spans.width }
  }

  private func wrapped(columns: Int, _ theme: Theme) -> [Wrapped] {
    var printed = PrintedLines(columns: columns, wrapsTables: state.isOnCall)
    var wrapped: [Wrapped] = []
    for (index, line) in sheet.lines.enumerated() {
      // Command output has one style per line. Errors are prose, so they use normal word wrapping.
      if sheet.isOutput, let runs = line.runs.first, runs.role != .error {
        for piece in printed.wrap(runs.text) {
          wrapped.append(Wrapped(source: index, spans: [Span(piece, theme[runs.role])]))
        }
        continue
      }
      let spans = line.runs.map { Span($0.text, theme[$0.role]) }
      for piece in TextPane.wrapped(spans, columns: max(columns, 1)) {
        wrapped.append(Wrapped(source: index, spans: piece))
      }
    }
    return wrapped
  }

  /// The first visible line: the scroll offset, adjusted to follow the selection or the end of a
  /// stream.
  private func offset(_ lines: [Wrapped], visible: Int) -> Int {
    let last = max(lines.count - visible, 0)
    if sheet.followsEnd, state.isStreaming(sheet) { return last }
    let wanted = min(max(sheet.offset, 0), last)
    guard sheet.followsSelection,
      let selected = lines.firstIndex(where: { $0.source == sheet.selected })
    else { return wanted }
    return min(max(wanted, selected - visible + 2), max(selected - 1, 0))
  }

  private func footerSpans(_ theme: Theme, isTooWide: Bool) -> [Span] {
    [Span("Esc", theme[.hintKey]), Span(" Close  ", theme[.dim])]
      + (isTooWide ? [Span("h l", theme[.hintKey]), Span(" Scroll sideways", theme[.dim])] : [])
      + (sheet.selectedTarget == nil
        ? [] : [Span("f", theme[.hintKey]), Span(" Stop or start  ", theme[.dim])])
      + (sheet.selectedLink == nil
        ? []
        : [Span("Enter", theme[.hintKey]), Span(sheet.selectedLink?.title ?? "", theme[.dim])])
  }
}
