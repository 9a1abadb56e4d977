import Basics
import Inspection
import Story
import TerminalCore
import Widgets

/// The panes Pods and Controller actions as one table: each loop with its cells and its words.
struct LoopBand {
  /// Where the parts of a row are. That depends on the width alone.
  struct Columns {
    let label: Int
    private(set) var verb: Int
    private(set) var cells: Int

    init(width: Int, isFullSize: Bool = false) {
      label = isFullSize ? 18 : 15
      verb = width >= (isFullSize ? 110 : 92) ? 11 : 0
      let rest = width - label - verb
      cells = isFullSize ? rest * 3 / 10 : min(max(rest * 2 / 5, 18), 44)
    }

    var grid: Int { label + verb + cells }

    /// The same, unless the cells need the place of the verbs too.
    func making(roomFor board: LoopBoard) -> Columns {
      guard verb > 0, !GridPlan(board, width: cells - 1).showsEveryPod else { return self }
      var wider = self
      wider.cells += verb
      wider.verb = 0
      return wider
    }
  }

  let board: LoopBoard
  let columns: Columns
  /// The pane whose cursor selects a row.
  var pane: Pane = .loops
  /// What stands between a row's cells and its words.
  var queue: ((LoopBoard.Row) -> Span)?

  static let leastRows: Int = Loop.allCases.count + 1
  /// With a row for the headings, and one for other actors.
  static let usualRows: Int = leastRows + 2
  static let queueWidth: Int = 9

  private static let verbs: [Loop: String] = [
    .deployment: "asks for", .replicas: "has made", .scheduler: "has placed", .kubelets: "run",
    .endpoints: "has ready", .proxy: "routes to",
  ]

  /// Draws the titles and the rows. Without `hasWords`, the place of the words stays free.
  func render(_ canvas: inout Canvas, in rect: Rect, hasWords: Bool = true, subtitle: [Span] = []) {
    let (left, right) = rect.cut(left: columns.grid)
    let words = LoopWords(board: board, context: canvas.context)
    let hasHeadingRow = rect.height > Self.leastRows
    let hasOtherRow = rect.height >= Self.usualRows
    _ = canvas.framed(
      pane, in: left, title: Pane.pods.title, subtitle: hasHeadingRow ? subtitle : [])
    let cellArea = left.cut(right: columns.cells).right.cut(right: 1).rest
    let cells = GridCells(
      plan: GridPlan(board, width: cellArea.width), dimsStoredRows: words.standstill != nil)
    cells.renderHeadings(&canvas, in: cellArea.row(hasHeadingRow ? 1 : 0), onRule: !hasHeadingRow)
    if hasWords { renderTitle(&canvas, in: right, others: hasOtherRow ? nil : words) }
    let body = rect.cut(top: hasHeadingRow ? 2 : 1).rest
    let first = max(canvas.context.cursor(pane).index - body.height + 1, 0)
    canvas.frame.geometry.rows[pane] = body.height
    for (line, row) in board.rows.dropFirst(first).prefix(body.height).enumerated() {
      let place = body.row(line)
      if let loop = row.loop {
        cells.render(loop, &canvas, in: cellArea.row(place.y - cellArea.y))
      }
      renderLabel(of: row, words, &canvas, in: place)
      var rest = place.cut(left: columns.grid).rest
      if let queue {
        canvas.line([queue(row)], in: rest.cut(left: 1).rest)
        rest = rest.cut(left: Self.queueWidth).rest
      }
      if hasWords {
        let said = words.words(of: row)
        render(said.forms, said.role, &canvas, in: rest)
      }
      finish(
        row, isLit: words.isLit(row), &canvas, in: hasWords ? place : left.row(place.y - left.y))
    }
    guard body.height > board.rows.count, hasWords, let other = words.others else { return }
    let place = body.row(board.rows.count)
    renderName(other.actor, isNext: other.isNext, other.role, &canvas, in: place)
    render(other.forms, other.role, &canvas, in: place.cut(left: columns.grid).rest)
    if other.isLit { light(&canvas, in: place) }
  }

  private func renderTitle(_ canvas: inout Canvas, in rect: Rect, others words: LoopWords?) {
    var subtitle: [Span] = []
    var title = Pane.actions.title
    if let other = words?.others, other.isLit || other.isNext {
      let name = (other.isNext ? Mark.next.sign(canvas.glyphs) + " " : "") + other.actor
      let ruleAndMargins = 4
      if title.count + name.count + ruleAndMargins > rect.width { title = "Actions" }
      subtitle = [Span(name, canvas.colour(other.role).adding(.bold))]
    }
    _ = canvas.framed(title, in: rect, subtitle: subtitle)
    if pane == .loops { canvas.frame.geometry.panes[.actions] = rect }
  }

  private func renderLabel(
    of row: LoopBoard.Row, _ words: LoopWords, _ canvas: inout Canvas, in rect: Rect
  ) {
    let usual: Role = board.isUnused(row) ? .dim : .text
    let role: Role = words.isHeld(row) ? .error : words.isLit(row) ? .title : usual
    let room = row.loop == nil ? columns.grid : columns.label
    renderName(row.label, isNext: words.isNext(row), role, &canvas, in: rect.cut(left: room).left)
    guard columns.verb > 0, usual == .text, let verb = row.loop.flatMap({ Self.verbs[$0] }) else {
      return
    }
    canvas.line(verb, .dim, in: rect.cut(left: columns.label).rest)
  }

  private func renderName(
    _ name: String, isNext: Bool, _ role: Role, _ canvas: inout Canvas, in rect: Rect
  ) {
    let style = canvas.colour(isNext && role == .text ? .info : role)
    let mark = isNext ? canvas.mark(.next) : Span(" ")
    canvas.line(
      [mark, Span(name, role == .title || isNext ? style.adding(.bold) : style)], in: rect)
  }

  private func render(_ forms: [String], _ role: Role, _ canvas: inout Canvas, in rect: Rect) {
    let area = rect.inset(horizontal: 1)
    func fitting(_ forms: [String]) -> String? {
      forms.lazy.map(\.escapingControls).first {
        TextWidth.of($0) <= area.width && canvas.context.isUnderstood($0)
      }
    }
    func shortened(_ form: String) -> String? {
      fitting(Statement(unchecked: form).withFewerClauses.map { String($0.text.dropLast()) })
    }
    guard let words = fitting(forms) ?? forms.last.flatMap(shortened) else { return }
    let style = canvas.colour(role)
    canvas.line(
      [Span(words, role == .title ? style.adding(.bold) : style)], in: area)
  }

  private func finish(_ row: LoopBoard.Row, isLit: Bool, _ canvas: inout Canvas, in rect: Rect) {
    if isLit { light(&canvas, in: rect) }
    guard let id = row.id else { return }
    canvas.spot(id, of: pane, in: rect)
    guard canvas.isSelected(id) else { return }
    canvas.markSelection(inColumn: rect.x, of: rect)
    // That mark has taken the place of the one for NEXT.
    guard LoopWords(board: board, context: canvas.context).isNext(row) else { return }
    canvas.line([canvas.mark(.next)], in: rect.cut(left: columns.label - 1).rest)
  }

  private func light(_ canvas: inout Canvas, in rect: Rect) {
    let background = canvas.theme[.boxPlain].background
    canvas.frame.buffer.restyle(
      rect.cut(right: 1).rest, Style(background: background, attributes: .bold))
  }
}
