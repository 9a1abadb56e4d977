import Basics
import Inspection
import Story
import TerminalCore
import Widgets

/// The overview's panes Pods and Controller actions. The second may hold a decision or a command's
/// output in place of its rows.
struct LoopPanes {
  let rows: PictureRows
  let board: LoopBoard
  /// Whether the list of steps and the decision have a place of their own.
  let isBesideOthers: Bool

  private static let widthForDecision: Int = 46

  /// - Parameter spare: etcd's pane, which a decision that the user has asked for takes if it needs it.
  /// - Returns: whether it has taken that.
  func render(_ canvas: inout Canvas, in rect: Rect, spare: Rect = .zero) -> Bool {
    let context = canvas.context
    let actions = rect.cut(left: LoopBand.widthOfPods(in: rect.width)).rest
    let room = rect.width - actions.width - Pane.pods.title.count - 6
    let subtitle = SubjectTitle(sketch: rows.sketch).spans(columns: room, &canvas)
    let isAskedFor = canvas.isFocused(.actions) || context.pass != nil || rows.openedLoop != nil
    let showsDecision =
      canvas.isFocused(.actions) || rows.decision != nil && isAskedFor || opensDecision(context)
    let hasActions = isBesideOthers || !showsDecision
    LoopBand(board: board).render(&canvas, in: rect, hasActions: hasActions, subtitle: subtitle)
    guard !isBesideOthers else { return false }
    guard showsDecision else {
      let below = actions.cut(top: LoopBand.usualRows).rest
      ActionRows(rows: rows.actions[...]).render(&canvas, in: below)
      renderCommand(&canvas, in: actions.cut(top: 1).rest)
      return false
    }

    let takesSpare = isAskedFor && actions.width < Self.widthForDecision
    let width = actions.width + (takesSpare ? spare.width : 0)
    DecisionPane(actions: rows.actions, decision: rows.decision)
      .render(&canvas, in: Rect(x: actions.x, y: actions.y, width: width, height: actions.height))
    return takesSpare
  }

  /// A count needs no card, since the grid shows it.
  private func opensDecision(_ context: ScreenContext) -> Bool {
    guard let decision = rows.decision, context.isReadingStep else { return false }
    return switch decision.comparison {
    case .room?, .ranking?, .scaling?: true
    case .labels(let selection)?: selection.matching == 0
    default: decision.step.isTrouble && !decision.step.isElection
    }
  }

  /// It covers the lowest words.
  private func renderCommand(_ canvas: inout Canvas, in rect: Rect) {
    let usualRows = 2
    let lines = canvas.context.commandRows(usualRows, canvas.glyphs).suffix(rect.height)
    let place = rect.cut(bottom: lines.count).bottom
    canvas.frame.buffer.fill(place, canvas.theme.base)
    for (row, run) in lines.enumerated() {
      // The rule sets it apart from the loops' own words.
      canvas.line(String(canvas.glyphs.box.vertical), .dim, in: place, row: row)
      canvas.line(run.text, run.role, in: place.inset(horizontal: 1), row: row)
    }
  }
}
