import Basics
import Story
import TerminalCore
import Widgets

/// Endings side by side, each in a column under its title.
package struct EndingTable {
  let endings: [Ending]
  let titles: [String]

  package init(endings: [Ending], titles: [String]) {
    self.endings = endings
    self.titles = titles
  }

  /// Those that fit every column, from the longest form to the shortest.
  package var headings: [String] {
    (endings.first?.headings ?? []).filter { form in
      endings.allSatisfy { $0.headings.contains(form) }
    }
  }

  package var lines: [[TextRun]] {
    let hasOwnHeadings = headings.isEmpty
    let corner = Array(repeating: TextRun(""), count: hasOwnHeadings ? 2 : 1)
    let labels = corner + (endings.first?.allRows ?? []).map { TextRun($0.label) }
    let columns = zip(endings, titles).map { ending, title in
      let heading = hasOwnHeadings ? ending.headings.suffix(1).map { TextRun($0, .dim) } : []
      return [TextRun(title, .title)] + heading + ending.allRows.map(\.run)
    }
    return Self.lines(ofColumns: [labels] + columns)
  }

  /// The rows of one ending, in so many groups side by side.
  static func lines(of rows: [Ending.Row], groups: Int = 1) -> [[TextRun]] {
    let height = rows.count.dividedRoundingUp(by: groups)
    let parts = stride(from: 0, to: rows.count, by: height).map { rows[$0...].prefix(height) }
    return lines(
      ofColumns: parts.flatMap { part in [part.map { TextRun($0.label) }, part.map(\.run)] })
  }

  private static func lines(ofColumns columns: [[TextRun]]) -> [[TextRun]] {
    assert(Set(columns.map(\.count)).count == 1, "all columns have the same rows")
    let gap = 2
    let widths =
      columns.dropLast().map { ($0.map { TextWidth.of($0.text) }.max() ?? 0) + gap } + [0]
    return columns[0].indices.map { row in
      zip(columns, widths).map { TextRun(padded($0[row].text, $1), $0[row].role) }
    }
  }
}

extension Ending.Row {
  fileprivate var run: TextRun {
    switch mood {
    case .fine: TextRun(text, .ok)
    case .wasHarmed: TextRun(text, .warn)
    case .isHarmed: TextRun(text, .error)
    }
  }
}

extension Canvas {
  /// Draws as many lines as fit, with their verdicts in bold.
  mutating func draw(ending lines: [[TextRun]], in rect: Rect) {
    for (row, runs) in lines.prefix(rect.height).enumerated() {
      let spans = runs.map { Span($0.text, colour($0.role).adding($0.role == .text ? [] : .bold)) }
      line(spans, in: rect, row: row)
    }
  }
}
