import Basics
import Story
import TerminalCore
import Widgets

/// The last decision, opened. Below it are the user's command and the earlier steps.
struct DecisionPane {
  let actions: [ActionLog.Row]
  let decision: OpenedDecision?

  private static let rowsOfUsualDecision: Int = 4
  /// A list of this many rows has the opened step too, and a blank row or a title above it.
  private static let rowsOfLongList: Int = 3

  /// The list keeps some rows while it has the focus, or while a lesson's text may point at it.
  private func leastListRows(of rows: Int, _ canvas: borrowing Canvas) -> Int {
    let least = 2
    guard !actions.isEmpty else { return 0 }
    if canvas.isFocused(.actions) { return least }
    guard canvas.context.rules.isUnderNarration else { return 0 }
    guard canvas.context.parts.stage != nil else { return 2 * least }
    return rows >= Self.rowsOfUsualDecision + least ? least : 0
  }

  func render(_ canvas: inout Canvas, in rect: Rect, title: String? = nil) {
    let context = canvas.context
    var rest = rect.cut(top: 1).rest
    let listRows = leastListRows(of: rest.height, canvas)
    let decisionRows = decision == nil ? 0 : Self.rowsOfUsualDecision
    let command = context.commandRows(rest.height - decisionRows, canvas.glyphs).suffix(
      context.pass == nil ? max(rest.height - listRows, 0) : 0)
    let room = rest.height - listRows - command.count
    let opened = renderDecision(&canvas, in: rect, rows: room, title: title)
    rest = rest.cut(top: opened).rest
    let isLong = rest.height - command.count >= Self.rowsOfLongList
    if opened > 0, isLong { rest = rest.cut(top: 1).rest }
    for run in command {
      canvas.line(run.text, run.role, in: rest.inset(horizontal: 1))
      rest = rest.cut(top: 1).rest
    }
    guard !context.rules.isPuzzling else {
      return canvas.line(" A hint shows who has decided what.", .dim, in: rest)
    }
    let isNewestOpen =
      opened > 0 && decision.map { actions.last?.holds($0.step) } == true
    let skipsNewest = isNewestOpen && !isLong && listRows == 0
    ActionRows(rows: actions.dropLast(skipsNewest ? 1 : 0)).render(&canvas, in: rest)
  }

  /// Returns the rows below it.
  @discardableResult
  private func renderTitle(
    _ title: String?, headings: [String], _ canvas: inout Canvas, in rect: Rect
  ) -> Rect {
    let columns = rect.width - TextWidth.of(title ?? Pane.actions.title) - 5
    let heading = headings.first { TextWidth.of($0) <= columns }
    let subtitle = heading.map { [Span($0, canvas.colour(.title).adding(.bold))] } ?? []
    return canvas.framed(.actions, in: rect, title: title, subtitle: subtitle)
  }

  /// Draws the pane's title and the decision, and returns the rows that the decision takes.
  private func renderDecision(_ canvas: inout Canvas, in rect: Rect, rows: Int, title: String?)
    -> Int
  {
    let picture = PictureContext(canvas)
    guard let decision, !canvas.context.rules.isPuzzling,
      case let view = DecisionView(decision: decision, picture: picture),
      let box = view.box(width: rect.width - 2, height: rows)
    else {
      _ = canvas.framed(.actions, in: rect, title: title)
      return 0
    }
    let place = renderTitle(title, headings: view.headings, &canvas, in: rect).cut(
      top: box.neededHeight
    ).top
    canvas.draw(box, picture, in: place.inset(horizontal: 1))
    canvas.frame.decision = (decision, place)
    return place.height
  }
}

extension OpenedDecision {
  /// That of the selected action, or else of the step that LAST tells.
  static func shown(
    among actions: [ActionLog.Row], opened: Step? = nil, _ context: ScreenContext, after last: Self?
  ) -> Self? {
    guard context.next != nil, context.hop == nil, context.parts.has(.decision) else { return nil }
    if let opened { return context.cluster.decision(of: opened) }
    let cursor = context.cursor(.actions).index
    let selected =
      context.focus == .actions && actions.indices.contains(cursor) ? actions[cursor] : nil
    if context.cursor(.actions).id == nil || selected == nil, let pass = context.pass {
      return pass.decision
    }
    let lit = context.step.flatMap { context.rules.tells($0) ? $0 : nil }
    // Of several attempts that fail alike, the newest has seen the cluster as it is.
    guard let step = (selected?.latest ?? lit) ?? actions.last?.latest else { return nil }
    if let last, last.queued == nil, step.parts.contains(last.step) { return last }
    return context.cluster.decision(of: step).flatMap { $0.isEmpty ? nil : $0 }
  }
}
