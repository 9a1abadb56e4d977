import TerminalCore
import Widgets

/// The question with a bar for each option. It names no learner, and does not give the answer.
struct VotesView {
  let roster: Roster

  private static let widest: Int = 100
  private static let countColumns: Int = 5

  func render(into buffer: inout CellBuffer, theme: Theme) {
    let (top, rest) = buffer.bounds.cut(top: 1)
    let (body, bottom) = rest.cut(bottom: 1)
    buffer.titleBar(top, roster.stage.title.escapingControls, roster.turnout, theme: theme)
    buffer.titleBar(bottom, "", "PgDn Play   PgUp Back", theme: theme)
    let width = min(body.width - 4, Self.widest)
    let question = TextWidth.wrapped(roster.stage.question.escapingControls, columns: max(width, 1))
    let hasGaps = body.height >= question.count + 3 * roster.counts.count
    let pitch = hasGaps ? 3 : 2
    let area = body.centered(
      width: width, height: min(question.count + pitch * roster.counts.count, body.height))
    for (row, line) in question.enumerated() {
      buffer.line(line, in: area, row: row, style: theme[.title])
    }
    for (option, (label, count)) in zip(roster.stage.options, roster.counts).enumerated() {
      let row = question.count + (option + 1) * pitch - 2
      buffer.line(
        label.escapingControls, in: area, row: row, style: theme[.text],
        ellipsis: theme.glyphs.ellipsis)
      renderBar(count, into: &buffer, in: area.row(row + 1), theme: theme)
    }
  }

  private func renderBar(_ count: Int, into buffer: inout CellBuffer, in row: Rect, theme: Theme) {
    let (number, bar) = row.cut(left: Self.countColumns)
    let most = max(roster.counts.max() ?? 0, 1)
    let block = theme.glyphs.alphabet == .ascii ? "#" : "▇"
    buffer.line("\(count) ", in: number, style: theme[.title], align: .right)
    buffer.line(
      String(repeating: block, count: max(count * bar.width / most, 0)), in: bar, style: theme[.bar]
    )
  }
}
