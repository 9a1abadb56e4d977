/// A table of kubectl's that is too wide for a lesson's text. Wrapped, it could not be read, so it loses
/// some columns instead.
struct NarrowTable {
  /// Each is its cells with their padding, headed by its name.
  private var columns: [[String]]

  /// A column that was asked for and is too wide even by itself. Each cell goes below its row.
  private var below: [String] = []

  /// These go first, in this order. Then the others go from the right, unless a flag names them.
  private static let leastTelling: [String] = [
    "READINESS GATES", "NOMINATED NODE", "AGE", "IP", "RESTARTS",
  ]
  private static let gap: String = "  "

  /// Nil for a table that fits, and for any other output.
  init?(_ output: String, of command: String = "", width: Int) {
    let rows = output.split(separator: "\n")
    guard let head = rows.first, head.hasPrefix("NAME"), rows.contains(where: { $0.count > width })
    else { return nil }
    func isStart(_ offset: Int, in row: Substring) -> Bool {
      row.prefix(offset).hasSuffix(Self.gap)
    }
    let starts = head.enumerated().filter { $1 != " " && isStart($0, in: head) }.map(\.offset)
    let isAligned = rows.allSatisfy { row in starts.allSatisfy { isStart($0, in: row) } }
    guard isAligned, !starts.isEmpty else { return nil }
    columns = zip([0] + starts, starts + [.max]).map { start, end in
      rows.map { String($0.prefix(end).dropFirst(start)) }
    }
    let asked = Self.wordsInFlags(of: command)
    let last = columns.count - 1
    let isTooWide = zip(columns[0], columns[last]).contains { $0.count + $1.count > width }
    if isTooWide, asked.contains(name(ofColumn: last)) { below = columns.removeLast() }
    while lines.contains(where: { $0.count > width }) {
      let spare = columns.indices.dropFirst().filter { !asked.contains(name(ofColumn: $0)) }
      let dull = Self.leastTelling.compactMap { name in
        spare.first { columns[$0][0].hasPrefix(name) }
      }
      guard let next = dull.first ?? spare.last else { break }
      columns.remove(at: next)
    }
  }

  private func name(ofColumn index: Int) -> Substring { columns[index][0].prefix { $0 != " " } }

  /// In capitals, as the heads of columns are: `LABELS` for `--show-labels`, and `APP` for `-L app`.
  private static func wordsInFlags(of command: String) -> Set<Substring> {
    let flags = command.uppercased().split(separator: " ").drop { !$0.hasPrefix("-") }
    let words = flags.flatMap { $0.split(whereSeparator: "=,:/".contains) }
    return Set(words.map { $0.trimmingPrefix("--SHOW-").trimmingPrefix("-L") })
  }

  var text: String {
    guard !below.isEmpty else {
      return (lines + ["(A wider screen shows more columns.)"]).joined(separator: "\n")
    }
    let rows = zip(lines, below).dropFirst().flatMap { [$0, Self.gap + $1] }
    return ([lines[0]] + rows).joined(separator: "\n")
  }

  private var lines: [String] {
    columns[0].indices.map { row in columns.map { $0[row] }.joined() }
  }
}
