import Screens
import TerminalCore

/// `less`. The cluster's own prints all of its input, so that no recording or script waits for a key.
struct Pager: Sendable {
  let rows: [TerminalRows.Row]
  private(set) var top: Int = 0
  /// The last text that was searched for.
  private(set) var pattern: String = ""
  /// What follows the `/` so far.
  private var typedPattern: String?
  private var hasMissed: Bool = false

  init(_ lines: [Transcript.Line], columns: Int) {
    rows = TerminalRows(columns: columns).rows(of: lines)
  }

  /// Returns false once the user has left.
  ///
  /// - Parameter height: that of a page.
  mutating func handle(_ key: Key, height: Int) -> Bool {
    hasMissed = false
    guard typedPattern == nil else {
      typePattern(key)
      return true
    }
    switch key {
    case .char("q"), .char("Q"), .ctrl("c"): return false
    case .char(" "), .char("f"), .pageDown: scroll(by: height, height: height)
    case .char("b"), .pageUp: scroll(by: -height, height: height)
    case .char("d"), .ctrl("d"): scroll(by: height / 2, height: height)
    case .char("u"), .ctrl("u"): scroll(by: -height / 2, height: height)
    case .char("j"), .down, .enter: scroll(by: 1, height: height)
    case .char("k"), .up: scroll(by: -1, height: height)
    case .char("g"), .char("<"), .home: top = 0
    case .char("G"), .char(">"), .end: top = max(rows.count - height, 0)
    case .char("/"): typedPattern = ""
    case .char("n"): find(among: rows.indices.dropFirst(top + 1))
    case .char("N"): find(among: (0..<top).reversed())
    default: break
    }
    return true
  }

  /// A match may have brought the last rows to the top.
  mutating func scroll(by change: Int, height: Int) {
    top = max(min(top + change, max(rows.count - height, top)), 0)
  }

  func matches(_ row: TerminalRows.Row) -> Bool {
    !pattern.isEmpty && row.contains { $0.text.contains(pattern) }
  }

  func status(height: Int) -> String {
    if let typedPattern { return "/" + typedPattern }
    if hasMissed { return "Pattern not found" }
    return top + height >= rows.count ? "(END)" : ":"
  }

  private mutating func typePattern(_ key: Key) {
    switch key {
    case .enter:
      let typed = typedPattern.take() ?? ""
      if !typed.isEmpty { pattern = typed }
      find(among: rows.indices.dropFirst(typed.isEmpty ? top + 1 : top))
    case .escape, .ctrl("c"): typedPattern = nil
    case .backspace: if typedPattern?.popLast() == nil { typedPattern = nil }
    default: typedPattern? += key.text.filter { !$0.isNewline }
    }
  }

  private mutating func find(among places: some Sequence<Int>) {
    let found = places.first { matches(rows[$0]) }
    top = found ?? top
    hasMissed = found == nil
  }
}
