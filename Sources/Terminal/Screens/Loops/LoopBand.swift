import Inspection
import TerminalCore

/// The panes Pods and Controller actions. Each stage of a pod is level with the loop that brings it
/// about.
struct LoopBand {
  let board: LoopBoard

  static let leastRows: Int = Loop.allCases.count + 1
  /// With a row for the headings, and one for the pods' statuses and for other actors.
  static let usualRows: Int = leastRows + 2

  static func widthOfPods(in width: Int) -> Int {
    let (leastCells, mostCells) = (19, 44)
    let share = (width - PodsPane.labelWidth) * 7 / 20
    return PodsPane.labelWidth + min(max(share, leastCells), mostCells)
  }

  /// Without `hasActions`, the place of the second pane stays free.
  func render(_ canvas: inout Canvas, in rect: Rect, hasActions: Bool = true, subtitle: [Span] = [])
  {
    let (left, right) = rect.cut(left: Self.widthOfPods(in: rect.width))
    let body = rect.cut(top: rect.height > Self.leastRows ? 2 : 1).rest
    PodsPane(board: board).render(
      &canvas, in: left, body: body.intersection(left), subtitle: subtitle)

    let longestName = right.width >= LoopRows.widthForAges ? "node controller" : "EndpointSlice"
    let rows = LoopRows(board: board, pane: .loops, nameWidth: longestName.count + 2)
    if hasActions {
      _ = canvas.framed(Pane.actions.title, in: right)
      canvas.frame.geometry.panes[.actions] = right
      rows.render(&canvas, in: body.intersection(right))
    }
    rows.markRows(&canvas, in: hasActions ? body : body.intersection(left))
  }
}
