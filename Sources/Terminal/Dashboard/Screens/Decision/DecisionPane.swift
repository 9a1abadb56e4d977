import Basics
import Inspection
import TerminalCore
import Widgets

/// The actions pane: the list, and below it one decision, opened.
struct DecisionPane {
  let actions: [ActionLog.Row]
  let decision: OpenedDecision?

  /// The list keeps this many rows while it has the focus, or a lesson's text may point at it.
  private static let leastListRows: Int = 4
  private static let rowsForGap: Int = 3

  func render(_ canvas: inout Canvas, in rect: Rect, title: String? = nil) {
    let picture = PictureContext(canvas)
    let titleRows = 1
    let isUnstagedLesson = canvas.context.isUnderNarration && canvas.context.parts.stage == nil
    let keepsList = canvas.isFocused(.actions) || isUnstagedLesson
    let room = rect.height - titleRows - (keepsList ? Self.leastListRows : 0)
    guard let decision, room > (keepsList ? 1 : 0) else {
      return ActionRows(rows: actions).render(
        &canvas, in: canvas.framed(.actions, in: rect, title: title))
    }
    let view = DecisionView(decision: decision, picture: picture)
    let (box, hasHeading) = view.box(width: rect.width - 2, height: room)
    let columns = rect.width - TextWidth.of(title ?? Pane.actions.title) - 6
    let heading = hasHeading ? nil : view.headings.first { TextWidth.of($0) <= columns }
    let subtitle = heading.map { [Span($0, canvas.colour(.title).adding(.bold))] } ?? []
    let inner = canvas.framed(.actions, in: rect, title: title, subtitle: subtitle)
    let isAlone = actions.isEmpty || !hasHeading && !keepsList
    let spare = isAlone ? 0 : inner.height - box.neededHeight
    let (above, below) = inner.cut(top: spare)
    let list = above.cut(bottom: spare >= Self.rowsForGap ? 1 : 0).rest
    if !list.isEmpty { ActionRows(rows: actions).render(&canvas, in: list) }
    canvas.draw(box, picture, in: below.inset(horizontal: 1))
    canvas.frame.decision = (decision, below)
  }
}

extension OpenedDecision {
  /// That of the selected action, or else of the step that LAST tells.
  static func shown(among actions: [ActionLog.Row], _ context: ScreenContext, after last: Self?)
    -> Self?
  {
    guard context.next != nil, context.hop == nil, context.parts.has(.decision) else { return nil }
    let cursor = context.cursor(.actions).index
    let selected =
      context.focus == .actions && actions.indices.contains(cursor) ? actions[cursor] : nil
    let lit = context.step.flatMap { context.tells($0) ? $0 : nil }
    let row = selected ?? (lit == nil ? firstOfLastTurn(actions) : nil)
    guard let step = row?.step ?? lit?.parts.filter(\.isDecision).min(by: { $0.record < $1.record })
    else { return nil }
    // Of several attempts that fail alike, the newest has seen the cluster as it is.
    let retry =
      step.isTrouble && !step.isWrite && step.targets.count == 1 ? row?.members.last?.id : nil
    if let last, last.step == step { return last }
    guard let decision = context.cluster.decision(of: step, retry: retry), !decision.isEmpty else {
      return nil
    }
    return decision
  }

  private static func firstOfLastTurn(_ actions: [ActionLog.Row]) -> ActionLog.Row? {
    guard let newest = actions.last?.step else { return nil }
    let turn = TimeSpan.milliseconds(50)
    return actions.reversed().prefix {
      $0.step.actor == newest.actor && newest.at - $0.step.at <= turn
    }
    .last(where: \.step.isDecision)
  }
}
