import TerminalCore

/// The positions of the overview's five tables.
struct TableLayout {
  /// The tabs of the smallest layout; empty in the others.
  private(set) var tabs: Rect = .zero
  private(set) var panes: [Pane: Rect] = [:]

  init(_ canvas: borrowing Canvas, in main: Rect) {
    let (context, height) = (canvas.context, canvas.frame.buffer.height)
    if context.isZoomed {
      panes[context.focus] = main
    } else if main.width < 76 || height < 22 {
      tabbed(main, context.focus)
    } else {
      let rows = max(context.observation.nodes.count, context.observation.pods.userCount)
      grid(
        main, coveredRows: canvas.coveredRows, rows: min(rows, Self.listLimit(height: height)),
        members: context.observation.members.count)
    }
  }

  /// One pane at a time, and the actions under it.
  private mutating func tabbed(_ main: Rect, _ focus: Pane) {
    let (top, rest) = main.cut(top: 1)
    tabs = top
    let actionRows = focus == .actions ? 0 : max(rest.height / 3, 3)
    let parts = rest.cut(bottom: actionRows)
    panes[focus] = parts.rest
    if focus != .actions { panes[.actions] = parts.bottom }
  }

  /// The most nodes or pods listed. It depends on the height alone, so that the frames and the
  /// timeline of a larger terminal never cost a row.
  private static func listLimit(height: Int) -> Int {
    height < 34 ? 8 + (height - 24) / 4 : 10 + (height - 34) * 2 / 3
  }

  /// Lays out nodes beside pods, and etcd beside the control plane. The actions get the remaining
  /// rows.
  private mutating func grid(_ main: Rect, coveredRows: Int, rows: Int, members: Int) {
    let frame: Int = 2
    let middle: Int = max(min(members, main.height >= 26 ? 7 : 5), 4) + frame
    let leastActions: Int = 2
    let room: Int = main.height + coveredRows - middle - leastActions
    let top: Int = max(min(max(rows, 4) + frame, room), 0)
    let (upper, below): (Rect, Rect) = main.cut(top: top)
    let (between, lower): (Rect, Rect) = below.cut(top: middle)
    split(upper, .nodes, .pods)
    split(between, .etcd, .control)
    panes[.actions] = lower
  }

  private mutating func split(_ rect: Rect, _ left: Pane, _ right: Pane) {
    // At 80 columns, the nodes and the pods' names both fit only without a gap between them.
    let isTight: Bool = rect.width <= 80 && left == .nodes
    let parts: (left: Rect, rest: Rect) = rect.cut(
      left: isTight ? 37 : min(max(rect.width * 45 / 100, 38), 90))
    panes[left] = isTight ? parts.left : parts.left.cut(right: 1).rest
    panes[right] = parts.rest
  }
}
