import Dashboard
import TerminalCore

/// Each distinct row of a web page's frames. A frame is then a list of their numbers.
struct RowTable {
  private let base: Style
  /// As JSON.
  private var rows: [String] = []
  private var numbers: [String: Int] = [:]

  init(base: Style) { self.base = base }

  var json: String { "[" + rows.map { "[\($0)]" }.joined(separator: ",") + "]" }

  mutating func number(ofRow row: Int, in buffer: CellBuffer) -> Int {
    let runs = buffer.pageRuns(row: row, base: base)
    if let known = numbers[runs] { return known }
    numbers[runs] = rows.count
    rows.append(runs)
    return rows.count - 1
  }
}
