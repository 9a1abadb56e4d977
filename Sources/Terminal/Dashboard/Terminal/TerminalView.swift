import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// Draws the terminal: the end of its transcript, and the line that is being typed.
struct TerminalView {
  private typealias Row = TerminalRows.Row

  let context: LayerContext
  /// A task's terminal has the notices too, so that nothing covers the picture.
  let notice: AppState.Notice?

  private var terminal: TerminalMode { context.modes.terminal }
  private var session: TerminalSession { context.modes.terminal.session }

  /// In a lower pane, the first rows of a long output would leave too few for its end.
  private static let leastRowsForBeginning: Int = 8
  /// Of the command, and of its output.
  private static let rowsOfBeginning: Int = 2

  /// The rows, with the title's, that show the latest command whole. At most `limit`.
  func rowsOfLatest(width: Int, limit: Int) -> Int {
    session.pager == nil ? rows(ofLast: latestCount, width: width, limit: limit) : limit
  }

  /// The same for the whole transcript.
  func rowsOfAll(width: Int, limit: Int) -> Int { rows(ofLast: limit, width: width, limit: limit) }

  private var latestCount: Int {
    session.transcript.latestCount + session.commands.lines(in: context).count
  }

  private func rows(ofLast count: Int, width: Int, limit: Int) -> Int {
    let wrap = TerminalRows(columns: max(width - 2, 1))
    let printed = wrap.rows(of: session.lines(last: min(count, limit), in: context))
    return min(1 + printed.count + lowestRows(wrap).rows.count, limit)
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty else { return }
    canvas.frame.buffer.fill(rect, canvas.theme.base)
    let name = TextWidth.truncatedMiddle(
      title, columns: rect.width - 24, ellipsis: canvas.glyphs.ellipsis)
    let area = PaneFrame(title: name, isFocused: context.isInTerminal, subtitle: subtitle(canvas))
      .render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme).inset(horizontal: 1)
    guard !area.isEmpty else { return }
    canvas.frame.geometry.shell = area
    let (rows, cursor) = session.pager.map { page(of: $0, in: area) } ?? content(of: area, canvas)
    for (index, row) in rows.enumerated() {
      canvas.line(row.map { Span($0.text, canvas.theme[$0.role]) }, in: area, row: index)
    }
    let point = cursor.map { Point(x: area.x + $0.x, y: area.y + $0.y) }
    if context.isInTerminal, let point, area.contains(point) { canvas.frame.cursor = point }
  }

  private var title: String {
    switch context.status.shell?.place {
    case .node(let name)?: "Terminal on " + name
    case .pod(let name)?: "Terminal in " + name
    case .workstation?, nil: "Terminal"
    }
  }

  private func subtitle(_ canvas: borrowing Canvas) -> [Span] {
    func offer(_ intent: Intent, _ effect: String) -> [Span] {
      let key = context.keys.keys(for: intent).first?.label(canvas.glyphs) ?? "Click"
      return [canvas.span(key, .hintKey), Span(" " + effect)]
    }
    if terminal.scroll > 0 {
      return [canvas.span("\(counted(terminal.scroll, "row")) below", .warn)]
    }
    if context.status.shell?.ending != nil {
      return [canvas.span(context.isInTerminal ? "Enter" : "Esc", .hintKey), Span(" Close")]
    }
    let isUnused =
      context.isBlind && session.transcript.lines.isEmpty && context.status.shell == nil
    if isUnused { return [Span("the views are hidden, so start with kubectl get nodes")] }
    guard !context.isInTerminal else { return [] }
    return offer(context.keepsTerminal ? .leaveShell : .podShell, "Type here")
  }

  private func page(of pager: Pager, in area: Rect) -> ([Row], Point?) {
    let height = area.height - 1
    let shown = pager.rows.dropFirst(pager.top).prefix(height).map { row in
      pager.matches(row) ? row.map { TextRun($0.text, .changed) } : row
    }
    let status = pager.status(height: height)
    let blanks = repeatElement(Row(), count: height - shown.count)
    return (shown + blanks + [[TextRun(status, .hintKey)]], Point(x: status.count, y: height))
  }

  private func content(of area: Rect, _ canvas: borrowing Canvas) -> ([Row], Point?) {
    let wrap = TerminalRows(columns: area.width)
    let (all, cursor) = lowestRows(wrap)
    let lowest = all.suffix(area.height)
    let room = area.height - lowest.count
    let wanted = room + terminal.scroll
    var printed = Array(
      wrap.rows(of: session.lines(last: wanted, in: context)).suffix(wanted).prefix(room))
    if terminal.scroll == 0, room >= Self.leastRowsForBeginning {
      let beginning = beginning(ofOutputTallerThan: room, wrap, canvas.glyphs)
      printed.replaceSubrange(0..<beginning.count, with: beginning)
    }
    let top = printed.count - lowest.startIndex
    return (printed + lowest, cursor.map { Point(x: $0.x, y: $0.y + top) })
  }

  /// The command and its first rows of output, which would scroll away unseen. Empty if all of it is in sight.
  private func beginning(ofOutputTallerThan room: Int, _ wrap: TerminalRows, _ glyphs: Glyphs)
    -> [Row]
  {
    let latest = session.lines(last: latestCount, in: context)
    guard latest.count > room || wrap.rows(of: latest).count > room else { return [] }
    let command = latest.prefix(while: \.isTyped)
    let output = latest.dropFirst(command.count).prefix(Self.rowsOfBeginning)
    let first = wrap.rows(of: output).prefix(Self.rowsOfBeginning)
    let typed = wrap.rows(of: command).prefix(Self.rowsOfBeginning)
    return typed + first + [[TextRun(glyphs.ellipsis + " PgUp scrolls back", .dim)]]
  }

  /// What stands below the transcript, and the cursor's place in that.
  private func lowestRows(_ wrap: TerminalRows) -> (rows: [Row], cursor: Point?) {
    let remarks = remarks(columns: wrap.columns).map { [$0] }
    guard let shell = context.status.shell, shell.ending != nil else {
      let (line, head) = typedLine
      let earlier = TerminalSession.typedLines(
        session.unfinished, after: Prompt(in: context.status).text)
      let above = remarks + wrap.rows(of: earlier.suffix(context.screenSize.height))
      let cursor = wrap.cursor(after: head)
      let own = wrap.rows(of: line)
      let rows = above + own + repeatElement([], count: max(cursor.y + 1 - own.count, 0))
      return (rows + waitingRows, Point(x: cursor.x, y: above.count + cursor.y))
    }
    let rest = [shell.scrollback.currentLine].filter { !$0.isEmpty }.map {
      Transcript.Line(text: $0)
    }
    let ending = shell.farewell ?? Transcript.Line(text: "The command has ended", role: .dim)
    return (wrap.rows(of: rest + [ending]) + remarks, nil)
  }

  /// With its text up to the cursor.
  private var typedLine: (line: Transcript.Line, head: String) {
    let status = context.status
    if let shell = status.shell, session.passesKeys(in: status) {
      let (whole, head) = (shell.scrollback.currentLine, shell.scrollback.head)
      // The shell erases with spaces, which must not take up rows.
      let used = max(whole.reversed().drop { $0 == " " }.count, head.count)
      let text = shell.phase == .connecting ? "connecting" : String(whole.prefix(used))
      return (Transcript.Line(text: text), head)
    }
    let isAtPrompt = session.standing(in: status) == .atPrompt
    let own = isAtPrompt ? Prompt(in: status).text : ""
    let further = session.unfinished.isEmpty ? nil : TerminalSession.continuationPrompt
    let prompt = session.search?.prompt ?? further ?? own
    let printed = isAtPrompt ? "" : status.shell?.scrollback.currentLine ?? ""
    let line = Transcript.Line(prompt: prompt, text: printed + session.input.text)
    return (line, prompt + printed + session.input.head)
  }

  /// Lines that are about to start get no row, which would only flicker.
  private var waitingRows: [Row] {
    let isHeldUp = session.commands.areWaiting || context.status.shell?.phase == .busy
    let count = isHeldUp ? session.heldLines.count : 0
    guard count > 0 else { return [] }
    let subject = count == 1 ? "A line waits" : "\(count) lines wait"
    return [[TextRun(subject + " for this command to end.", .dim)]]
  }

  private func remarks(columns: Int) -> [TextRun] {
    func rows(_ text: String, _ role: Role) -> [TextRun] {
      text.isEmpty ? [] : TextWidth.wrapped(text, columns: columns).map { TextRun($0, role) }
    }
    return rows(notice?.text ?? "", notice?.role ?? .text)
      + rows(session.choices.joined(separator: "  ").escapingControls, .text)
  }
}
