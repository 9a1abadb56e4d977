import Basics
import Lessons
import Screens
import TerminalCore

/// A lesson's summary above its picture: each part, its job, and what stops without it.
struct SummaryTable {
  let rows: [Scene.SummaryRow]
  /// Until then, a row's last column is the class's to answer.
  let isFilled: (Scene.SummaryRow) -> Bool

  private static let gap: Int = 2

  /// Nil if it is too wide.
  func lines(columns: Int) -> [Narration.Line]? {
    let cells = rows.map { [$0.part, $0.job, $0.without].map(\.escapingControls) }
    let headings = Scene.SummaryRow.headings
    let widths = headings.indices.map { column in
      (cells + [headings]).map { TextWidth.of($0[column]) + Self.gap }.max() ?? 0
    }
    guard widths.reduce(0, +) - Self.gap <= columns else { return nil }
    func line(_ texts: [String], _ roles: [Role]) -> Narration.Line {
      texts.indices.map { Narration.Phrase(text: padded(texts[$0], widths[$0]), role: roles[$0]) }
    }
    return [line(headings, [.dim, .dim, .dim])]
      + zip(rows, cells).map {
        line([$1[0], $1[1], isFilled($0) ? $1[2] : "?"], [.title, .text, .warn])
      }
  }

  /// The same for a narrow screen.
  var sentences: [String] {
    rows.map { "\($0.part): \($0.job)." + (isFilled($0) ? " Without it: \($0.without)." : "") }
  }
}
