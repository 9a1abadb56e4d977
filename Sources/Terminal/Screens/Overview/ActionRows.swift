import Basics
import Inspection
import Story
import TerminalCore
import Widgets

/// The steps in the picture's actions pane, newest first: when, who, what it did, and why.
struct ActionRows {
  /// Oldest first.
  let rows: ArraySlice<ActionLog.Row>

  /// Where the columns start.
  private struct Columns {
    let actor: Int
    let action: Int
  }

  /// In a narrower pane, each action follows its actor at once.
  private static let widthForColumns: Int = 56
  private static let mostRowsOfStep: Int = 2

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty, !rows.isEmpty else { return }
    let selected = min(canvas.context.cursor(.actions).index, rows.count - 1)
    canvas.frame.geometry.rows[.actions] = rect.height
    canvas.reportFocus(in: .actions, count: rows.count) {
      "\(rows[$0].step.actor.name) \(text(of: rows[$0])): \(rows[$0].reason)"
    }
    // However the newer steps wrap, they leave the selected one its rows.
    let mostNewer = max(rect.height / Self.mostRowsOfStep - 1, 0)
    let shown = rows.indices.prefix(selected + mostNewer + 1).suffix(rect.height)

    var rest = rect.cut(right: 1).rest
    let aligned = rect.width >= Self.widthForColumns ? columns(for: shown, width: rect.width) : nil
    for index in shown.reversed() where !rest.isEmpty {
      let columns = aligned ?? columns(for: index..<index + 1, width: rect.width)
      let area = (index == selected ? rest : rect.cut(right: 1).rest).cut(left: columns.action).rest
      let lines = lines(of: rows[index], isSelected: index == selected, in: area, canvas)
      guard lines.count <= rest.height else { break }
      let place = rest.cut(top: lines.count).top
      render(rows[index], lines, columns, &canvas, in: place)
      canvas.frame.actions = rows[index..<shown.upperBound]
      canvas.spot(action: index, in: place)
      if canvas.isFocused(.actions), index == selected {
        canvas.markSelection(inColumn: place.x, of: place)
      }
      rest = rest.cut(top: lines.count).rest
    }
  }

  private func text(of row: ActionLog.Row) -> String {
    ((row.round.map { "round \($0): " } ?? "") + row.action.text).escapingControls
  }

  /// A reason is whole, or is left out. On a stage, that of the selected step may take more rows.
  private func lines(
    of row: ActionLog.Row, isSelected: Bool, in area: Rect, _ canvas: borrowing Canvas
  ) -> [[Span]] {
    var style = canvas.colour(row.step.isTrouble ? .warn : .text)
    if canvas.context.step.map(row.holds) == true { style = style.adding(.bold) }
    let action = Span(text(of: row), style)
    let columns = max(area.width, 1)
    let bare = action.width <= columns ? [[action]] : TextPane.wrapped([action], columns: columns)
    let most = min(Self.mostRowsOfStep, max(area.height, 1))
    guard bare.count <= most else {
      return bare[..<(most - 1)] + [Array(bare[(most - 1)...].joined(separator: [Span(" ")]))]
    }
    let room = isSelected && canvas.context.rules.isUnderNarration ? area.height : bare.count
    let reason = canvas.span(": " + row.reason.escapingControls, .dim)
    guard !row.reason.isEmpty, action.width + reason.width <= room * columns else { return bare }
    let whole =
      room == 1 ? [[action, reason]] : TextPane.wrapped([action, reason], columns: columns)
    return whole.count <= room && canvas.context.isUnderstood(row.reason) ? whole : bare
  }

  private func columns(for shown: Range<Int>, width: Int) -> Columns {
    let actor = Self.time(rows[rows.count - 1].step.at).count + 2
    let longestName = shown.map { rows[$0].step.actor.name.count }.max() ?? 0
    let usualName = width >= Self.widthForColumns ? "node controller".count : 0
    return Columns(
      actor: actor, action: actor + min(max(longestName, usualName), width * 3 / 7) + 1)
  }

  /// `0:48`, `12:03` or `1:00:07`.
  static func time(_ tick: Tick) -> String {
    func twoDigits(_ value: UInt64) -> String { (value < 10 ? "0" : "") + String(value) }
    let (minutes, seconds) = tick.second.quotientAndRemainder(dividingBy: 60)
    let start = minutes < 60 ? String(minutes) : "\(minutes / 60):" + twoDigits(minutes % 60)
    return start + ":" + twoDigits(seconds)
  }

  private func render(
    _ row: ActionLog.Row, _ lines: [[Span]], _ columns: Columns, _ canvas: inout Canvas,
    in rect: Rect
  ) {
    let time = Self.time(row.step.at)
    let indent = padded("", max(columns.actor - 1 - time.count, 0))
    let name = canvas.wholeWords(columns.action - columns.actor - 1).text(row.step.actor.name)
    canvas.line("\(indent)\(time) \(name)", .dim, in: rect)
    for (index, line) in lines.enumerated() {
      canvas.line(line, in: rect.cut(left: columns.action).rest, row: index)
    }
    canvas.frame.statements.append(row.action)
  }
}
