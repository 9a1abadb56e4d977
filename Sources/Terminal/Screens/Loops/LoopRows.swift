import Basics
import Inspection
import Story
import TerminalCore

/// A row for each actor: its name, what it has done or is about to do, and how long ago.
struct LoopRows {
  let board: LoopBoard
  /// The pane whose cursor selects a row.
  let pane: Pane
  /// With the mark for NEXT, and a blank.
  let nameWidth: Int
  /// What stands between a row's name and its words.
  var queue: ((LoopBoard.Row) -> Span)?

  private static let queueWidth: Int = 9
  private static let ageWidth: Int = 5
  static let widthForAges: Int = 48

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let words = LoopWords(board: board, context: canvas.context)
    for (line, row) in visibleRows(of: rect, canvas.context).enumerated() {
      render(words.entry(of: row), queue: queue?(row), &canvas, in: rect.row(line))
    }
    guard rect.height > board.rows.count, let other = words.others else { return }
    let place = rect.row(board.rows.count)
    render(other, queue: nil, &canvas, in: place)
    if other.role == .title { light(&canvas, in: place) }
  }

  /// Lights the row of the step that LAST tells, and marks the selected one.
  func markRows(_ canvas: inout Canvas, in rect: Rect) {
    let words = LoopWords(board: board, context: canvas.context)
    canvas.frame.geometry.rows[pane] = rect.height
    for (line, row) in visibleRows(of: rect, canvas.context).enumerated() {
      let place = rect.row(line)
      if words.isLit(row) { light(&canvas, in: place) }
      guard let id = row.id else { continue }
      canvas.spot(id, of: pane, in: place)
      if canvas.isSelected(id) { canvas.markSelection(inColumn: place.x, of: place) }
    }
  }

  private func visibleRows(of rect: Rect, _ context: ScreenContext) -> ArraySlice<LoopBoard.Row> {
    let first = max(context.cursor(pane).index - rect.height + 1, 0)
    return board.rows.dropFirst(first).prefix(rect.height)
  }

  private func render(_ entry: LoopWords.Entry, queue: Span?, _ canvas: inout Canvas, in rect: Rect)
  {
    let isStrong = entry.role == .title || entry.isNext
    let style = canvas.colour(entry.role).adding(entry.role == .title ? .bold : [])
    let nameStyle = isStrong ? style.adding(.bold) : canvas.colour(entry.isHeld ? .error : .text)
    let name = [entry.isNext ? canvas.mark(.next) : Span(" "), Span(entry.actor, nameStyle)]
    canvas.line(name, in: rect)

    var rest = rect.cut(left: max(nameWidth, name.width + 1)).rest
    if let queue {
      canvas.line([queue], in: rest)
      rest = rest.cut(left: Self.queueWidth).rest
    }
    let age = rect.width >= Self.widthForAges ? entry.age.map(Self.text) : nil
    if let age { canvas.line(age, .dim, in: rest.cut(right: age.count + 1).right) }
    rest = rest.cut(right: age == nil ? 1 : Self.ageWidth).rest
    func isUnderstood(_ form: String) -> Bool { canvas.context.isUnderstood(form) }
    let forms = entry.forms.map(\.escapingControls)
    let fitting = forms.first { TextWidth.of($0) <= rest.width && isUnderstood($0) }
    let words = fitting ?? forms.last(where: isUnderstood).map(canvas.wholeWords(rest.width).text)
    canvas.line([Span(words ?? "", style)], in: rest)
  }

  /// In its largest unit, as `2s` or `4m`.
  private static func text(ofAge age: TimeSpan) -> String {
    let seconds = age.wholeSeconds
    if seconds >= 3_600 { return "\(seconds / 3_600)h" }
    return seconds >= 60 ? "\(seconds / 60)m" : "\(seconds)s"
  }

  private func light(_ canvas: inout Canvas, in rect: Rect) {
    let background = canvas.theme[.boxPlain].background
    canvas.frame.buffer.restyle(rect, Style(background: background, attributes: .bold))
  }
}
