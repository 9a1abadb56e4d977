import Screens
import SessionInterface
import TerminalCore

/// The end of the command log: in the picture's actions pane, or else docked above the footer.
struct CommandLogView {
  let context: LayerContext

  /// The inside of the actions pane, if that is in sight and has room for a command.
  private var pane: Rect? {
    let leastHeight = 6
    guard context.screen == .overview, context.showsPicture, !context.isUnderBanner,
      context.lesson == nil, context.overlays.outputSource != .stream,
      let pane = context.geometry.panes[.actions], pane.height >= leastHeight
    else { return nil }
    return pane.cut(top: 1).rest.inset(horizontal: 1)
  }

  /// Whether it takes rows that the next step needs.
  var isInTheWay: Bool { pane != nil || height > 1 }

  /// The last command and its result, or what it waits for. Empty if the log is docked.
  func rowsInPane(about wanted: Int, _ glyphs: Glyphs) -> [TextRun] {
    guard pane != nil else { return [] }
    var status = statusRows
    if !context.status.commands.waiting.isEmpty {
      let keys = offers(glyphs).suffix(2).map { "\($0.key) \($0.title)" }
      let oneRow = keys.joined(separator: "  ")
      status += (oneRow.count <= columns ? [oneRow] : keys).map { TextRun($0, .dim) }
    }
    guard context.commandLog.isVisible else { return status }
    let docked = context.commandLog.entries.filter(\.isDocked)
    let followsLateResult = docked.dropLast().last?.isLate == true
    let printed = docked.suffix(followsLateResult ? 2 : 1).flatMap { entry -> [TextRun] in
      let output = wrapped(entry.linesAboveStatus.dropFirst().suffix(rowLimit))
      let line = "$ " + entry.line.escapingControls
      let whole = TextWidth.wrapped(line, columns: columns)
      let fits = whole.count + output.count + status.count <= rowLimit + 1
      return (fits ? whole : [line]).map { TextRun($0, .hintKey) } + output
    }
    let makesWay = docked.last?.isWaiting == true && context.status.clock.isRunning
    let room = makesWay ? min(wanted, rowLimit + 1) : rowLimit + 1
    return printed.suffix(max(room - status.count, 0)) + status
  }

  /// The dock's height in rows, including the title.
  var height: Int {
    guard pane == nil, !context.hasTerminal, !context.isInTerminal else { return 0 }
    guard briefResult == nil else { return 1 }
    return rows.isEmpty ? 0 : rows.count + 1
  }

  /// A command that has ended with one line of output shares a row with it, if the picture needs the rows.
  private var briefResult: (line: String, output: TextRun)? {
    let followsLateResult = context.commandLog.entries.dropLast().last?.isLate == true
    guard context.commandLog.isVisible, context.showsPicture, !followsLateResult, !context.isBlind,
      !(context.overlays.last is LogSheet),
      let entry = context.commandLog.entries.last(where: \.isDocked), entry.running == nil,
      entry.output.count == 1, case let printed = wrapped(entry.output[...]), printed.count == 1,
      let output = printed.first,
      TextWidth.of(output.text) + Self.leastCommandWidth <= columns, statusRows.isEmpty
    else { return nil }
    return ("$ " + entry.line.escapingControls, output)
  }

  private static let leastCommandWidth: Int = 24

  private var rowLimit: Int {
    // The pane's title and the command's own line take two rows.
    if let pane { return min(pane.height - 2, 6) }
    return context.screenSize.height < 34 ? 3 : 6
  }

  private var columns: Int {
    pane?.width ?? max(context.screenSize.width, ScreenLayout.minimum.width) - 2
  }

  private var rows: [TextRun] {
    guard !context.isBlind || OnCall(context: context).showsList,
      !(context.overlays.last is LogSheet)
    else {
      return []
    }
    let status = statusRows
    guard context.commandLog.isVisible else { return status }
    let limit = status.isEmpty ? rowLimit : max(rowLimit - status.count, 2)
    let lines: [SheetLine] = context.commandLog.entries.filter(\.isDocked).suffix(limit).flatMap(
      \.linesAboveStatus)
    return wrapped(lines.suffix(limit)).suffix(limit) + status
  }

  /// They stay when the output is closed, for as long as their commands wait.
  var statusRows: [TextRun] {
    CommandStatus(context: context).rows(columns: columns, atMost: rowLimit)
  }

  func fits(_ lines: [SheetLine]) -> Bool { wrapped(lines.prefix(rowLimit + 1)).count <= rowLimit }

  func wrapped(_ lines: ArraySlice<SheetLine>) -> [TextRun] {
    var printed: PrintedLines = PrintedLines(
      columns: columns, wrapsTables: context.status.activity.isOnCall)
    return lines.flatMap(\.runs).flatMap { runs in
      printed.wrap(runs.text).map { TextRun($0, runs.role) }
    }
  }

  private func offers(_ glyphs: Glyphs) -> [(key: String, title: String)] {
    func key(_ intent: Intent) -> String? { context.keys.keys(for: intent).first?.label(glyphs) }
    var offers = [(key: key(.commandLog) ?? ":log", title: "Show all")]
    if context.commandLog.isVisible { offers.append(("Esc", "Close")) }
    guard !context.status.commands.waiting.isEmpty else { return offers }
    offers.append(("Ctrl-C", "Stop"))
    if !context.status.clock.isBusy, !context.hasLineReady, let run = key(.toggleRun) {
      offers.append((run, "Let time pass"))
    }
    return offers
  }

  func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) {
    guard !rect.isEmpty else { return }
    if let (line, output) = briefResult {
      let command = TextWidth.truncated(
        line, columns: columns - TextWidth.of(output.text) - 2, ellipsis: theme.glyphs.ellipsis)
      buffer.spans(
        [Span(command + "  ", theme[.hintKey]), Span(output.text, theme[output.role])],
        in: rect.inset(horizontal: 1))
      return
    }
    let offers = offers(theme.glyphs)
    let hints: [Span] = offers.enumerated().flatMap { place, offer in
      let gap = place == offers.count - 1 ? "" : "  "
      return [Span(offer.key, theme[.hintKey]), Span(" " + offer.title + gap)]
    }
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
