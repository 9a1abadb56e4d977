import TerminalCore

/// Which row of a list is selected, and which is the first one shown.
public struct ListCursor: Hashable, Sendable {
  public var selected: Int
  public var offset: Int

  public init(selected: Int = 0, offset: Int = 0) {
    self.selected = selected
    self.offset = offset
  }

  /// Clamps the cursor to a list of `count` rows, and scrolls so that the selection is among the
  /// `visible` rows.
  public mutating func fit(count: Int, visible: Int) {
    let window = max(visible, 1)
    selected = min(max(selected, 0), max(count - 1, 0))
    if selected < offset { offset = selected }
    if selected >= offset + window { offset = selected - window + 1 }
    offset = min(max(offset, 0), max(count - window, 0))
  }

  /// A copy with `fit(count:visible:)` applied.
  public func fitted(count: Int, visible: Int) -> ListCursor {
    var cursor = self
    cursor.fit(count: count, visible: visible)
    return cursor
  }

  /// Moves the selection for a key that moves in lists (arrows, hjkl, g G, half and whole pages,
  /// the wheel); false for any other key.
  public mutating func handle(_ key: Key, count: Int, visible: Int) -> Bool {
    let page = max(visible - 1, 1)
    switch key {
    case .up, .char("k"): selected -= 1
    case .down, .char("j"): selected += 1
    case .pageUp, .ctrl("b"): selected -= page
    case .pageDown, .ctrl("f"): selected += page
    case .ctrl("u"): selected -= max(visible / 2, 1)
    case .ctrl("d"): selected += max(visible / 2, 1)
    case .home, .char("g"): selected = 0
    case .end, .char("G"): selected = count - 1
    case .mouse(let mouse) where mouse.action == .wheelUp: selected -= 3
    case .mouse(let mouse) where mouse.action == .wheelDown: selected += 3
    default: return false
    }
    fit(count: count, visible: visible)
    return true
  }
}
