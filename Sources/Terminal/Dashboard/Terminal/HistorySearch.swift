import TerminalCore
import Widgets

/// Ctrl-R: finds a text in the history, newest line first.
struct HistorySearch: Sendable {
  private var query: String = ""
  private var match: (line: Int, offset: Int)?
  private var hasFailed: Bool = false
  /// What Ctrl-G brings back.
  private let original: TextInput

  enum Outcome {
    case goesOn
    case isOver
    /// It is over, and the key is for the line that was found.
    case passesKey
  }

  init(from input: TextInput) { original = input }

  var prompt: String { "(\(hasFailed ? "failed " : "")reverse-i-search)`\(query)': " }

  mutating func handle(_ key: Key, _ input: inout TextInput) -> Outcome {
    switch key {
    case .escape: return .isOver
    case .ctrl("g"):
      input = original
      return .isOver
    case .ctrl("r"): search(&input, isRepeated: true)
    case .backspace:
      _ = query.popLast()
      search(&input, isRepeated: false)
    case _ where key.text.isEmpty || key.text.contains(where: \.isNewline): return .passesKey
    default:
      query += key.text
      search(&input, isRepeated: false)
    }
    return .goesOn
  }

  private mutating func search(_ input: inout TextInput, isRepeated: Bool) {
    guard !query.isEmpty else { return hasFailed = false }
    let history = input.history
    let from = match ?? (line: history.count, offset: 0)
    let shown = match.map { history[$0.line] }
    for line in history.indices.prefix(from.line + 1).reversed() {
      guard line == from.line || history[line] != shown else { continue }
      let latest = line < from.line ? Int.max : from.offset - (isRepeated ? 1 : 0)
      guard let offset = offsets(in: history[line]).last(where: { $0 <= latest }) else { continue }
      match = (line, offset)
      hasFailed = false
      return input.recall(at: line, cursor: offset)
    }
    hasFailed = true
  }

  private func offsets(in line: String) -> [Int] {
    line.indices.enumerated().filter { line[$0.element...].hasPrefix(query) }.map(\.offset)
  }
}
