import Basics
import TerminalCore
import Widgets

/// The board: the open question, and the learners with those who need help first.
struct BoardView {
  var roster: Roster = Roster()
  /// For the projector. The commands go too, because they give answers away.
  var hidesNames: Bool = false
  var notice: (text: String, role: Role)?
  var prompt: TextInput?
  /// The selection follows its learner when the order changes. Nil is the first row.
  private var selectedSeat: Int?
  private var table: Table.Geometry = Table.Geometry()

  private var index: Int { roster.rows.firstIndex { $0.seat == selectedSeat } ?? 0 }

  var selected: Roster.Row? { roster.rows.dropFirst(index).first }

  mutating func move(by step: Int) {
    selectedSeat = roster.rows.prefix(max(index + step, 0) + 1).last?.seat
  }

  mutating func take(_ mouse: MouseEvent) {
    switch mouse.action {
    case .wheelUp: move(by: -1)
    case .wheelDown: move(by: 1)
    case .press: table.row(at: mouse.position).map { move(by: $0 - index) }
    case .release, .drag: break
    }
  }

  /// Returns the text cursor.
  mutating func render(into buffer: inout CellBuffer, invitation: String, theme: Theme) -> Point? {
    let (title, rest) = buffer.bounds.cut(top: 1)
    let (upper, footer) = rest.cut(bottom: 2)
    let (body, report) = upper.cut(bottom: roster.line == nil ? 0 : 1)
    buffer.line(
      roster.lineReport?.escapingControls ?? "", in: report.inset(horizontal: 1),
      style: theme[roster.rows.contains { $0.outcome?.problem != nil } ? .warn : .dim],
      ellipsis: theme.glyphs.ellipsis)
    buffer.titleBar(title, "Class  " + invitation, roster.attendance, theme: theme)
    let below =
      roster.stage.title.isEmpty ? body : renderQuestion(into: &buffer, in: body, theme: theme)
    let panel = Panel("Learners", subtitle: [Span("those who need help first")], focused: true)
    renderLearners(
      into: &buffer, in: panel.render(into: &buffer, in: below, theme: theme), theme: theme)
    let advice = prompt.flatMap { $0.isEmpty ? nil : TeacherCommand($0.text).entry }
    let message =
      advice.map { ("\($0.usage): \($0.summary)", Role.info) } ?? notice
      ?? roster.problem.map { ($0, .error) }
    if let (text, role) = message {
      buffer.line(
        text.escapingControls, in: footer.inset(horizontal: 1), style: theme[role],
        ellipsis: theme.glyphs.ellipsis)
    }
    if let prompt {
      return prompt.render(into: &buffer, in: footer.row(1), theme: theme, prompt: ":")
    }
    let hints: [HintLine.Hint] = [
      .init("Enter", "Watch", priority: 7), .init("p", "Projector", priority: 4),
      .init("r", "Reveal", priority: roster.isOpen ? 8 : 0),
      .init("o", "Reopen", priority: roster.isRevealed ? 8 : 0),
      .init("g", "Bring all", priority: roster.stage.title.isEmpty ? 0 : 6),
      .init("Space", roster.isPaused ? "Resume" : "Pause", priority: roster.isPaused ? 9 : 6),
      .init("v", roster.isShared ? "Unshare" : "Share", priority: roster.isShared ? 9 : 5),
      .init("a", "Run in all", priority: 5), .init("f", "Give file", priority: 4),
      .init("s", "Say", priority: 5), .init("c", "Hand out", priority: 4),
      .init("d", "Drill", priority: 3), .init("e", "Exam", priority: 3),
      .init("n", hidesNames ? "Show names" : "Hide names", priority: 4),
      .init("Tab", "Join screen", priority: 2), .init("F2", "Dashboard", priority: 9),
      .init("?", "Help", priority: 10),
    ]
    _ = HintLine(hints.filter { $0.priority > 0 }).render(
      into: &buffer, in: footer.row(1), theme: theme)
    return nil
  }

  /// Returns the area that is left.
  private func renderQuestion(into buffer: inout CellBuffer, in area: Rect, theme: Theme) -> Rect {
    let (stage, columns) = (roster.stage, max(area.width - 4, 1))
    let question = TextWidth.wrapped(stage.question.escapingControls, columns: columns).prefix(3)
    let isAsking = !stage.options.isEmpty
    let (top, rest) = area.cut(top: 2 + (isAsking ? question.count + stage.options.count : 1))
    let turnout = (roster.isOpen ? "open, " : "closed, ") + roster.turnout
    let inner = Panel(
      stage.title.escapingControls,
      subtitle: isAsking ? [Span(turnout, theme[roster.isOpen ? .ok : .warn])] : []
    )
    .render(into: &buffer, in: top, theme: theme).inset(horizontal: 1)
    guard isAsking else {
      buffer.line("There is no question.", in: inner, style: theme[.dim])
      return rest
    }
    for (row, line) in question.enumerated() {
      buffer.line(line, in: inner, row: row, style: theme[.title])
    }
    let (most, block) = (
      max(roster.counts.max() ?? 0, 1), theme.glyphs.alphabet == .ascii ? "#" : "▇"
    )
    for (option, (label, count)) in zip(stage.options, roster.counts).enumerated() {
      var row = inner.row(question.count + option)
      if roster.isRevealed {
        let (bar, after) = row.cut(left: min(inner.width / 5, 40))
        let length = (count * bar.width + most - 1) / most
        buffer.line(String(repeating: block, count: length), in: bar, style: theme[.bar])
        buffer.line("\(count)", in: after.cut(left: 4).left, style: theme[.title], align: .right)
        row = after.cut(left: 6).rest
      }
      buffer.line(
        label.escapingControls, in: row, style: theme[.text], ellipsis: theme.glyphs.ellipsis)
    }
    return rest
  }

  private mutating func renderLearners(into buffer: inout CellBuffer, in area: Rect, theme: Theme) {
    let rows = roster.rows.map { (row: Roster.Row) -> [String] in
      let mark: String = row.handUpFor != nil ? "?" : row.isStuck ? "!" : ""
      let hints: Int = row.status?.hints ?? 0
      return [
        mark, String(row.seat), hidesNames ? "" : row.name, row.place, row.checkpoints,
        hints > 0 ? String(hints) : "", row.activity, hidesNames ? "" : row.lastCommand,
      ]
    }
    func column(_ index: Int, _ title: String, most: Int, priority: Int) -> Column {
      let needed = (rows.map { TextWidth.of($0[index]) } + [title.count, 1]).max() ?? 1
      let isNumber = index == 1
      return Column(
        title,
        width: min(needed, max(most, most * area.width / 80)) + (index > 1 ? area.width / 70 : 0),
        alignment: isNumber ? .right : .left, priority: priority)
    }
    let columns = [
      column(0, "", most: 1, priority: 9), column(1, "#", most: 4, priority: 9),
      column(2, hidesNames ? "" : "NAME", most: 12, priority: 8),
      column(3, "PLACE", most: 20, priority: 6),
      column(4, "CHECKS", most: 12, priority: 5), column(5, "HINTS", most: 5, priority: 4),
      column(6, "STATE", most: 19, priority: 7),
      Column(hidesNames ? "" : "LAST COMMAND", width: 6, weight: 1, priority: 3),
    ]
    var list = Table(
      columns: columns, rowCount: rows.count,
      cursor: ListCursor(selected: index, offset: table.offset), focused: true)
    list.placeholder = "Nobody has joined yet. Tab shows the join screen."
    table = list.render(into: &buffer, in: area, theme: theme) { [roster] index, column in
      let row = roster.rows[index]
      let isDone = row.status?.isWorking == false && row.status?.checkpoints.last == true
      let state: Role = row.handUpFor != nil ? .error : row.isStuck ? .warn : isDone ? .ok : .text
      let role: Role =
        !row.isHere || column == 7 ? .dim : [0, 4, 6].contains(column) ? state : .text
      return .text(rows[index][column], theme[role])
    }
  }

  /// The bottom row of the teacher's dashboard.
  func renderStrip(into buffer: inout CellBuffer, theme: Theme) {
    let stuck = roster.rows.count(where: \.isStuck)
    let parts = [
      roster.attendance, stuck > 0 ? "\(stuck) stuck" : "",
      roster.counts.isEmpty ? "" : roster.turnout + (roster.isOpen ? "" : ", closed"),
    ]
    buffer.titleBar(
      buffer.bounds.row(buffer.height - 1),
      roster.problem ?? "Class: " + parts.filter { !$0.isEmpty }.joined(separator: ", "),
      "F2 Board",
      theme: theme)
  }

  func render(seat: Int, isProjector: Bool, into buffer: inout CellBuffer, theme: Theme) {
    let (screen, bar) = buffer.bounds.cut(bottom: 1)
    if let picture = roster.picture.flatMap(CellBuffer.init(picture:)) {
      buffer.copy(rows: 0..<min(picture.height, screen.height), of: picture, x: 0, y: 0)
    } else {
      buffer.line(
        "Waiting for the seat", in: screen, row: screen.height / 2, style: theme[.dim],
        align: .center)
    }
    let name = hidesNames || isProjector ? nil : roster.rows.first { $0.seat == seat }?.name
    buffer.titleBar(
      bar, "Seat \(seat)" + (name.map { ": " + $0 } ?? ""),
      "p \(isProjector ? "Normal size" : "Projector")   Esc Board", theme: theme)
  }

  static func renderHelp(into buffer: inout CellBuffer, theme: Theme) {
    let rows =
      TeacherCommand.table.map { ($0.key, $0.usage, $0.summary) }
      + [("n", "", "hide the names and commands on the board")]
    let popup = Popup(
      "Commands: after : on the board, or :class on the dashboard", width: min(buffer.width, 96),
      height: rows.count + 2, footer: [Span("any key closes")])
    let inner = popup.render(into: &buffer, in: buffer.bounds, theme: theme).inset(horizontal: 1)
    for (index, (key, usage, summary)) in rows.enumerated() {
      let (first, rest) = inner.row(index).cut(left: 6)
      let (second, third) = rest.cut(left: 20)
      buffer.line(key, in: first, style: theme[.hintKey])
      buffer.line(usage, in: second, style: theme[.info])
      buffer.line(summary, in: third, style: theme[.text], ellipsis: theme.glyphs.ellipsis)
    }
  }
}

extension CellBuffer {
  mutating func titleBar(_ row: Rect, _ left: String, _ right: String, theme: Theme) {
    fill(row, theme[.tabActive])
    let (rest, end) = row.inset(horizontal: 1).cut(right: TextWidth.of(right) + 2)
    line(left.escapingControls, in: rest, style: theme[.tabActive], ellipsis: theme.glyphs.ellipsis)
    line(right, in: end, style: theme[.tabActive], align: .right)
  }
}
