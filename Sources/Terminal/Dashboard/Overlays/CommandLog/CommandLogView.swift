import TerminalCore

/// Draws the end of the command log above the footer.
struct CommandLogView {
  let state: AppState

  /// The height in rows, including the title.
  var height: Int { rows.isEmpty ? 0 : rows.count + 1 }

  private var rowLimit: Int {
    // The pane's title and the command's own line take two rows.
    if OnCall(state: state).showsLog { return max(state.geometry.view.height - 2, 1) }
    return state.screenSize.height < 34 ? 3 : 6
  }

  private var rows: [TextRun] {
    guard state.commandLog.isVisible, !state.isBlind || OnCall(state: state).showsList,
      state.topSheet?.content != .log
    else {
      return []
    }
    let lines: [SheetLine] = state.commandLog.entries.filter(\.isDocked).suffix(rowLimit).flatMap(
      \.lines)
    return wrapped(lines.suffix(rowLimit)).suffix(rowLimit)
  }

  func fits(_ lines: [SheetLine]) -> Bool { wrapped(lines.prefix(rowLimit + 1)).count <= rowLimit }

  func wrapped(_ lines: ArraySlice<SheetLine>) -> [TextRun] {
    var printed: PrintedLines = PrintedLines(
      columns: max(state.screenSize.width, ScreenLayout.minimum.width) - 2,
      wrapsTables: state.isOnCall)
    return lines.flatMap(\.runs).flatMap { runs in
      printed.wrap(runs.text).map { TextRun($0, runs.role) }
    }
  }

  func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) {
    guard !rect.isEmpty else { return }
    let key: String =
      state.keys.entries.first { $0.intent == .commandLog }?.keys.first?.label(theme.glyphs)
      ?? ":log"
    let hints: [Span] = [
      Span(key, theme[.hintKey]), Span(" Show all  "), Span("Esc", theme[.hintKey]), Span(" Close"),
    ]
    let inner: Rect = PaneFrame(
      title: "Command log", isFocused: false, subtitle: hints
    )
    .render(into: &buffer, in: rect, theme: theme).inset(horizontal: 1)
    for (row, runs) in rows.enumerated() {
      buffer.line(
        runs.text, in: inner, row: row, style: theme[runs.role], ellipsis: theme.glyphs.ellipsis)
    }
  }
}
