import Basics
import Inspection
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// Draws a task's terminal below the picture. It also has the notices, so that nothing covers that.
struct TaskTerminalView {
  let context: LayerContext
  let notice: AppState.Notice?

  private var terminal: TaskTerminal { context.modes.terminal }

  /// From this height of the screen on, the terminal has a fixed share of it.
  private static let roomyHeight: Int = 30
  /// Its title and its prompt.
  private static let leastRows: Int = 2
  private static let rowsBesideSteps: Int = 8

  /// The rows that the picture leaves it, whatever is typed.
  func reservedRows(of view: Rect) -> Int {
    let height = context.screenSize.height
    if context.isBlind { return view.height }
    let isOnSteps = context.lesson?.scene.hasSteps == true
    let usual = isOnSteps ? Self.rowsBesideSteps : Self.leastRows
    return min(height >= Self.roomyHeight ? max(height * 3 / 10, usual) : usual, view.height / 2)
  }

  /// It also takes the rows that a small stage leaves. On a short screen, a task without steps has a
  /// picture that was made for all of them, so a long output covers its lowest rows.
  func place(in view: Rect, below stage: Rect) -> Rect {
    var rows = reservedRows(of: view)
    if rows == Self.leastRows {
      let transcript = Transcript(context: context, columns: view.width - 2)
      let needed =
        Self.leastRows + transcript.latestRowCount + remarks(columns: view.width - 2).count
      rows = max(rows, min(needed, view.height * 2 / 3))
    }
    if !stage.isEmpty { rows = max(rows, view.bottom - stage.bottom) }
    return view.cut(bottom: rows).bottom
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    canvas.frame.buffer.fill(rect, canvas.theme.base)
    let area = PaneFrame(title: title, isFocused: context.isInTerminal, subtitle: subtitle(canvas))
      .render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme).inset(horizontal: 1)
    guard !area.isEmpty else { return }
    canvas.frame.geometry.shell = area
    let remarks = remarks(columns: area.width).suffix(area.height - 1).map { [$0] }
    let isOnWorkstation = context.status.shell == nil
    let room = area.height - remarks.count - (isOnWorkstation ? 1 : 0)
    let all = Transcript(context: context, columns: area.width).rows(last: room + terminal.scroll)
    let shown = all.suffix(room + terminal.scroll).prefix(room)
    for (row, runs) in (shown + remarks).enumerated() {
      canvas.line(runs.map { Span($0.text, canvas.theme[$0.role]) }, in: area, row: row)
    }
    let cursor =
      isOnWorkstation
      ? renderPrompt(&canvas, in: area.row(shown.count + remarks.count))
      : shellCursor(in: area, lastRow: shown.count - 1)
    if context.isInTerminal { canvas.frame.cursor = cursor }
  }

  private var title: String {
    switch context.status.shell?.place {
    case .node(let name)?: "Terminal on " + name
    case .pod(let name, _)?: "Terminal in " + name
    case .workstation?, nil: "Terminal"
    }
  }

  private func subtitle(_ canvas: borrowing Canvas) -> [Span] {
    if terminal.scroll > 0 {
      return [canvas.span("\(counted(terminal.scroll, "row")) below", .warn)]
    }
    guard context.isBlind else { return [] }
    return [Span("the views are hidden, so start with kubectl get nodes")]
  }

  /// What stands between the output and the prompt.
  private func remarks(columns: Int) -> [TextRun] {
    let pasted = terminal.line.pastedLines.map { TextRun(Transcript.prompt + $0.headline, .input) }
    let choices = terminal.line.completionCycle.map {
      TextRun($0.choices.dropFirst($0.index).joined(separator: "  "), .dim)
    }
    let said = notice.map { notice in
      TextWidth.wrapped(notice.text, columns: columns).map { TextRun($0, notice.role) }
    }
    let queued = context.status.commands.queue.lines.first.map {
      TextRun("queued: " + $0.headline, .dim)
    }
    return (said ?? []) + [queued, choices].compactMap(\.self) + pasted
  }

  private func renderPrompt(_ canvas: inout Canvas, in row: Rect) -> Point? {
    let input = terminal.line.input ?? TextInput()
    let (word, choices) = terminal.line.completions(input, in: context)
    let isGuessing = !word.isEmpty && terminal.line.completionCycle == nil
    let ghost = isGuessing ? choices.first.map { String($0.dropFirst(word.count)) } : nil
    let sign = context.status.commands.queue.hasOpenDocument ? "> " : Transcript.prompt
    return input.render(
      into: &canvas.frame.buffer, in: row, theme: canvas.theme,
      prompt: sign + (terminal.hasColon ? ":" : ""), ghost: ghost ?? "")
  }

  private func shellCursor(in area: Rect, lastRow: Int) -> Point? {
    guard terminal.scroll == 0, let shell = context.status.shell else { return nil }
    let (rows, cursor) = shell.scrollback.rows(last: 1, columns: area.width)
    let point = Point(x: area.x + cursor.x, y: area.y + lastRow - (rows.count - 1 - cursor.y))
    return area.contains(point) ? point : nil
  }
}
