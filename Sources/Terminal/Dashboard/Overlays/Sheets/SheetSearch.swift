import Inspection
import TerminalCore
import Widgets

/// A search in a sheet's text. It counts steps and not rows, so that it needs no frame between two keys.
struct SheetSearch: Sendable {
  var text: String
  /// The row from which it looks for the first match.
  let origin: Int
  /// How often the user has gone to the next match, less how often to the one before.
  var steps: Int = 0
  /// Whether the current match stays in sight. Scrolling by hand turns this off.
  var isFollowed: Bool = true

  /// What it finds in a text as that is drawn.
  struct Matches {
    struct Match {
      let row: Int
      let columns: Range<Int>
    }

    let text: String
    let all: [Match]
    /// An index into `all`; nil if that is empty.
    let current: Int?

    var currentMatch: Match? { current.map { all[$0] } }

    var summary: String {
      "/\(text): " + (current.map { "\($0 + 1) of \(all.count)" } ?? "not found")
    }

    /// - Parameters:
    ///   - offset: the first row that is shown.
    ///   - skipped: the columns that are scrolled out to the left.
    func mark(in buffer: inout CellBuffer, area: Rect, offset: Int, skipped: Int, theme: Theme) {
      for (index, match) in all.enumerated() where (0..<area.height).contains(match.row - offset) {
        let place = Rect(
          x: area.x + match.columns.lowerBound - skipped, y: area.y + match.row - offset,
          width: match.columns.count, height: 1)
        let colour = Style(foreground: theme[.warn].foreground, attributes: .bold)
        buffer.restyle(
          place.intersection(area), colour.adding(index == current ? .reverse : .underline))
      }
    }
  }

  /// - Parameters:
  ///   - rows: each with the number of the line that it is a part of.
  ///   - line: the whole text of a line. A match that wraps counts for the line's first row.
  func matches(in rows: [(source: Int, text: String)], line: (Int) -> String) -> Matches {
    let pattern = TextPattern(text)
    var found: [Matches.Match] = []
    var first = 0
    while first < rows.count {
      let parts =
        first..<(rows[first...].firstIndex { $0.source != rows[first].source } ?? rows.count)
      let own = parts.flatMap { row in
        pattern.places(in: rows[row].text).map { place in
          let (start, end) = (
            rows[row].text.prefix(place.lowerBound), rows[row].text.prefix(place.upperBound)
          )
          return Matches.Match(
            row: row, columns: TextWidth.of(String(start))..<TextWidth.of(String(end)))
        }
      }
      found += own
      if own.isEmpty, parts.count > 1, !pattern.places(in: line(rows[first].source)).isEmpty {
        found.append(Matches.Match(row: first, columns: 0..<TextWidth.of(rows[first].text)))
      }
      first = parts.upperBound
    }
    guard !found.isEmpty else { return Matches(text: text, all: [], current: nil) }
    let start = found.firstIndex { $0.row >= origin } ?? 0
    let current = ((start + steps) % found.count + found.count) % found.count
    return Matches(text: text, all: found, current: current)
  }
}
