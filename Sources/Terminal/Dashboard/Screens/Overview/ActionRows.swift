import Basics
import Inspection
import TerminalCore
import Widgets

/// The actions pane of the picture: when, who, what it did, and why.
struct ActionRows {
  let rows: [ActionLog.Row]

  /// Where the columns start.
  private struct Columns {
    let actor: Int
    let action: Int
    /// Nil if the reason follows the action in one text.
    var reason: Int?
    let isBrief: Bool
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    // The last row looks ahead. A short pane leaves it out if it would only repeat NEXT, or if the
    // actions are being read.
    let least = canvas.frame.hasOutlook ? 6 : canvas.isFocused(.actions) ? 4 : 2
    let hasNext = !canvas.context.isBooting && canvas.context.parts.has(.nowAndNext)
    let next = rect.height >= least && hasNext ? canvas.context.next : nil
    let (heading, below) = rect.cut(top: rect.height >= 8 && rect.width >= 100 ? 1 : 0)
    let list = below.cut(bottom: next == nil ? 0 : 1).rest
    let cursor = canvas.context.cursor(.actions)
    let fitted = ListCursor(selected: cursor.index, offset: cursor.offset).fitted(
      count: rows.count, visible: list.height)
    canvas.frame.geometry.rows[.actions] = list.height
    var shown = rows.indices.dropFirst(fitted.offset).prefix(list.height)
    let texts = rows[shown].map(text)
    let columns = columns(for: rows[shown], texts, next: next?.actor, width: rect.width)
    // A long action takes a second row, and the oldest ones give way.
    let room = max(rect.width - columns.action, 1)
    let wrapped = texts.map { list.height > 1 ? Self.lines(of: $0, columns: room) : [$0] }
    func lines(_ index: Int) -> [String] { wrapped[index - fitted.offset] }
    while shown.count > 1, shown.reduce(0, { $0 + lines($1).count }) > list.height {
      shown = shown.first == fitted.selected ? shown.dropLast() : shown.dropFirst()
    }
    renderHeading(columns, &canvas, in: heading)
    var rest = list
    for index in shown {
      let own = lines(index)
      let place = rest.cut(top: own.count).top
      render(rows[index], own, columns, &canvas, in: place)
      if canvas.isFocused(.actions), index == fitted.selected {
        canvas.frame.buffer.restyle(place, canvas.theme.selected(canvas.theme[.text], active: true))
      }
      rest = rest.cut(top: own.count).rest
    }
    guard let next, let actor = next.actor else { return }
    let row = below.row(list.height - rest.height)
    renderLead("next", actor, columns, &canvas, in: row)
    canvas.announce(
      next.actions, of: next, ending: "", style: canvas.colour(.pending),
      in: row.cut(left: columns.action).rest)
  }

  private func text(of row: ActionLog.Row) -> String {
    ((row.round.map { "round \($0): " } ?? "") + row.action.text).escapingControls
  }

  private static func lines(of text: String, columns: Int) -> [String] {
    guard TextWidth.of(text) > columns, let first = TextWidth.wrapped(text, columns: columns).first
    else { return [text] }
    return [first, String(text.dropFirst(first.count).drop { $0 == " " })]
  }

  private func columns(
    for shown: ArraySlice<ActionLog.Row>, _ texts: [String], next: String?, width: Int
  ) -> Columns {
    let isBrief = width < 100 && rows.last.map { $0.step.at < .zero + .minutes(60) } != false
    let actor = isBrief ? 7 : 9
    let names = shown.map(\.step.actor.name.count) + [next?.count ?? 0]
    let action =
      actor + min(max(names.max() ?? 0, width < 100 ? 10 : 15), width / 4) + (width < 100 ? 1 : 2)
    var columns = Columns(actor: actor, action: action, isBrief: isBrief)
    let longest =
      zip(shown, texts).map { row, text in row.reason.isEmpty ? 0 : text.count }.max() ?? 0
    let start = action + max(longest + 3, width >= 160 ? 70 : 52)
    if start + 24 <= width { columns.reason = start }
    return columns
  }

  private func renderHeading(_ columns: Columns, _ canvas: inout Canvas, in row: Rect) {
    let headings = [(1, "when"), (columns.actor, "who"), (columns.action, "did")]
    for (x, text) in headings + (columns.reason.map { [($0, "because")] } ?? []) {
      canvas.line(text, .header, in: row.cut(left: x).rest)
    }
  }

  private func renderLead(
    _ time: String, _ actor: String, _ columns: Columns, _ canvas: inout Canvas, in row: Rect
  ) {
    let name = TextWidth.truncated(
      actor, columns: columns.action - columns.actor - 1, ellipsis: canvas.glyphs.ellipsis)
    let indent = String(repeating: " ", count: max(columns.actor - 1 - time.count, 0))
    canvas.line([canvas.span(indent + time + " "), canvas.span(name, .info)], in: row)
  }

  private func render(
    _ row: ActionLog.Row, _ lines: [String], _ columns: Columns, _ canvas: inout Canvas,
    in rect: Rect
  ) {
    let step = row.step
    let time = clockText(step.at).prefix { $0 != "." }.dropFirst(columns.isBrief ? 2 : 0)
    renderLead(String(time), step.actor.name, columns, &canvas, in: rect.row(0))
    var style = canvas.colour(step.isTrouble ? .warn : step.role == nil ? .title : .text)
    if canvas.context.step.map(row.holds) == true { style = style.adding([.bold, .underline]) }
    let area = rect.cut(left: columns.action).rest
    for (index, line) in lines.enumerated() {
      canvas.line([Span(line, style)], in: area, row: index)
    }
    canvas.frame.statements.append(row.action)
    canvas.frame.actions.append(row)
    canvas.spot(.action(step.record), of: .actions, in: rect)
    guard !row.reason.isEmpty else { return }
    let (reason, last) = (row.reason.escapingControls, rect.row(lines.count - 1))
    let end = columns.action + TextWidth.of(lines[lines.count - 1])
    let leastRoom = 24
    if let x = columns.reason, end < x, x + reason.count <= last.width {
      canvas.line(reason, .accent3, in: last.cut(left: x).rest)
    } else if end + 2 + min(reason.count, leastRoom) <= last.width {
      canvas.line(": " + reason, .accent3, in: last.cut(left: end).rest)
    }
  }
}
