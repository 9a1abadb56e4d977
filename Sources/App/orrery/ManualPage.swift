/// Lays out a page of the manual for a terminal of 80 columns.
struct ManualPage {
  private static let width: Int = 80
  let markdown: String

  var title: String { String(markdown.prefix { $0 != "\n" }.trimmingPrefix("# ")) }

  var headings: [Substring] { markdown.split(separator: "\n").filter { $0.hasPrefix("##") } }

  var text: String {
    markdown.split(separator: "```").enumerated().flatMap { index, part in
      index.isMultiple(of: 2)
        ? part.split(separator: "\n\n").compactMap(Self.block) : [Self.code(part)]
    }.joined(separator: "\n\n")
  }

  private static func code(_ fenced: Substring) -> String {
    fenced.split(separator: "\n", omittingEmptySubsequences: false).dropFirst().dropLast()
      .map { "    " + $0 }.joined(separator: "\n")
  }

  /// A heading, a table, a list, indented code or a paragraph. Pictures are left out.
  private static func block(_ source: Substring) -> String? {
    if source.hasPrefix("    ") { return String(source) }
    let text: String = String(source.trimmingPrefix("\n")).replacing("**", with: "")
      .replacing(/!\[[^\]]*\]\([^)]+\)\n?/, with: "")
      .replacing(/\[([^\]]+)\]\(([a-z-]+)\.md[^)]*\)/) { "\($0.1) (orrery manual \($0.2))" }
      .replacing(/\[([^\]]+)\]\([^)]+\)/) { $0.1 }
    switch text.first {
    case nil: return nil
    case "#":
      let heading: Substring = text.drop { $0 == "#" || $0 == " " }
      return heading + "\n"
        + String(repeating: text.hasPrefix("##") ? "-" : "=", count: heading.count)
    case "|":
      return table(
        text.replacing("`", with: "").split(separator: "\n").map { row in
          row.hasPrefix("|-")
            ? []
            : row.replacing("\\|", with: "\0").split(separator: "|").map {
              $0.replacing("\0", with: "|").split(separator: " ").joined(separator: " ")
            }
        })
    default:
      return text.split(separator: /\n(?=- |\d+\. )/).map { item in
        let indent: Int = item.prefixMatch(of: /(?:-|\d+\.)\s/)?.0.count ?? 0
        return wrap(item, to: width - indent).joined(separator: "\n" + spaces(indent))
      }.joined(separator: "\n")
    }
  }

  /// Aligns the cells and wraps the widest columns. An empty row is drawn as a rule.
  static func table(_ rows: [[String]]) -> String {
    let columns: [[String]] = (0..<(rows.first?.count ?? 0)).map { column in
      rows.compactMap { $0.dropFirst(column).first }
    }
    var widths: [Int] = columns.map { $0.map(\.count).max() ?? 0 }
    let longestWords: [Int] = columns.map {
      $0.flatMap { $0.split(separator: " ") }.map(\.count).max() ?? 0
    }
    while widths.reduce(-2, { $0 + $1 + 2 }) > width,
      let widest: Int = widths.indices.filter({ widths[$0] > longestWords[$0] }).max(by: {
        widths[$0] < widths[$1]
      })
    {
      widths[widest] -= 1
    }
    return rows.flatMap { row in
      lines(of: row.isEmpty ? widths.map { String(repeating: "-", count: $0) } : row, widths)
    }.joined(separator: "\n")
  }

  private static func lines(of row: [String], _ widths: [Int]) -> [String] {
    let cells: [[String]] = zip(row, widths).map { wrap($0[...], to: $1) }
    return (0..<(cells.map(\.count).max() ?? 0)).map { number in
      var line: String = ""
      var start: Int = 0
      for (cell, width) in zip(cells, widths) {
        if number < cell.count { line += spaces(start - line.count) + cell[number] }
        start += width + 2
      }
      return line
    }
  }

  private static func wrap(_ text: Substring, to width: Int) -> [String] {
    text.split(whereSeparator: \.isWhitespace).reduce(into: []) { lines, word in
      if let last: String = lines.last, last.count + word.count < width {
        lines[lines.count - 1] += " " + word
      } else {
        lines.append(String(word))
      }
    }
  }

  private static func spaces(_ count: Int) -> String {
    String(repeating: " ", count: max(0, count))
  }
}
