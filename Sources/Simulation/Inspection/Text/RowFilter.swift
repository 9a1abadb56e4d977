/// A case-insensitive filter. A row must contain every word, except that words prefixed with `!`
/// must be absent.
package struct RowFilter: Sendable {
  private let wanted: [Substring]
  private let unwanted: [Substring]

  package init(_ text: String) {
    let words = text.lowercased().split(separator: " ").map { $0 }
    wanted = words.filter { !$0.hasPrefix("!") }
    unwanted = words.filter { $0.hasPrefix("!") && $0.count > 1 }.map { $0.dropFirst() }
  }

  package var isEmpty: Bool { wanted.isEmpty && unwanted.isEmpty }

  /// Whether a row with these texts matches.
  package func admits(_ texts: String...) -> Bool {
    if isEmpty { return true }
    let lower = texts.map { $0.lowercased() }
    func holds(_ word: Substring) -> Bool { lower.contains { $0.contains(word) } }
    return wanted.allSatisfy(holds) && !unwanted.contains(where: holds)
  }
}
