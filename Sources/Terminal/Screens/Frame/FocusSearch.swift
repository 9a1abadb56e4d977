import TerminalCore

/// Brings a scene's focus into sight. Each list reports which of its rows have the words that are
/// sought, and each frame which of them are not shown yet.
package struct FocusSearch: Sendable {
  package struct Row: Sendable, Hashable {
    package let pane: Pane
    package let index: Int
  }

  package enum Action {
    case select(Row)
    /// A small screen shows only the pane that has the focus.
    case show(Pane)
    case stop
  }

  /// Scrolling to one text may hide another, so the tries are counted.
  private var scrollsLeft: Int
  private var untriedPanes: [Pane]
  /// The pane to go back to if no other has anything.
  private var origin: Pane?

  /// How many rows of a list are read, from its end.
  static let mostRows: Int = 1_000

  package init(targets: Int, panes: [Pane], focus: Pane) {
    scrollsLeft = targets + 1
    untriedPanes = panes.filter { $0 != focus }
    origin = focus
  }

  package mutating func next(after geometry: ScreenGeometry, cursors: PaneCursors, focus: Pane)
    -> Action
  {
    guard !geometry.missingFocus.isEmpty, scrollsLeft > 0 else { return .stop }
    let rows = geometry.missingFocus.lazy.compactMap { geometry.focusRows[$0] }.first ?? []
    func distance(_ row: Row) -> Int { abs(row.index - cursors[row.pane].index) }
    if let nearest = rows.min(by: { distance($0) < distance($1) }) {
      scrollsLeft -= 1
      origin = nil
      return .select(nearest)
    }
    untriedPanes.removeAll { geometry.panes[$0] != nil }
    if !untriedPanes.isEmpty { return .show(untriedPanes.removeFirst()) }
    scrollsLeft = 0
    return origin.flatMap { $0 == focus ? nil : .show($0) } ?? .stop
  }
}

extension Canvas {
  /// Reports the rows of a list that have the words which a scene's focus is looking for.
  mutating func reportFocus(in pane: Pane, count: Int, text: (Int) -> String) {
    guard !context.soughtFocus.isEmpty else { return }
    for index in (0..<count).suffix(FocusSearch.mostRows) {
      let line = text(index)
      for target in context.soughtFocus where target.isIn(line) {
        frame.geometry.focusRows[target.text, default: []].append(
          FocusSearch.Row(pane: pane, index: index))
      }
    }
  }
}
