import TerminalCore

/// A line of key hints: `q Quit  / Filter  ? Help`. If it is too narrow, the lowest priorities are
/// dropped first.
public struct HintLine: Sendable {
  /// A key and what it does.
  public struct Hint: Hashable, Sendable {
    public var key: String
    public var title: String
    public var priority: Int
    /// An ID that the caller uses to identify a clicked hint.
    public var number: Int

    public init(_ key: String, _ title: String, priority: Int = 1, number: Int = 0) {
      self.key = key
      self.title = title
      self.priority = priority
      self.number = number
    }
  }

  public var hints: [Hint]

  public init(_ hints: [Hint]) {
    self.hints = hints
  }

  /// The hints that fit in `columns`, in their original order.
  func fitting(_ columns: Int) -> [Hint] {
    var kept = hints
    func width() -> Int {
      kept.reduce(0) { $0 + TextWidth.of($1.key) + 1 + TextWidth.of($1.title) + 2 } - 2
    }
    while !kept.isEmpty, width() > columns {
      var victim = kept.count - 1
      for index in kept.indices.reversed() where kept[index].priority < kept[victim].priority {
        victim = index
      }
      kept.remove(at: victim)
    }
    return kept
  }

  /// Draws the line; returns where each hint is, for the mouse.
  @discardableResult
  public func render(
    into buffer: inout CellBuffer, in rect: Rect, theme: Theme
  ) -> [(hint: Hint, area: Rect)] {
    guard rect.width > 2, rect.height > 0 else { return [] }
    let area = rect.cut(top: 1).top.inset(horizontal: 1)
    var x = area.x
    var places: [(hint: Hint, area: Rect)] = []
    for hint in fitting(area.width) {
      let start = x
      x += buffer.text(hint.key, x: x, y: area.y, style: theme[.hintKey], clip: area)
      x += 1
      x += buffer.text(hint.title, x: x, y: area.y, style: theme[.hint], clip: area)
      places.append((hint, Rect(x: start, y: area.y, width: x - start, height: 1)))
      x += 2
    }
    return places
  }
}
