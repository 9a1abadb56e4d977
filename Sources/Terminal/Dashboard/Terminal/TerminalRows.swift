import Screens
import TerminalCore

/// Wraps a transcript's lines.
struct TerminalRows {
  typealias Row = [TextRun]

  let columns: Int

  private static let tabWidth: Int = 8
  private static let gapInTable: String = "   "

  /// A table's row goes on under its columns. Any other line breaks at the edge, as in a terminal.
  func rows(of lines: some Sequence<Transcript.Line>) -> [Row] {
    var printed = PrintedLines(columns: columns, wrapsTables: true)
    return lines.flatMap { line -> [Row] in
      let isInTable =
        !line.isTyped && line.text.first != " " && line.text.contains(Self.gapInTable)
        && !line.text.contains("\t")
      guard isInTable else { return rows(of: line) }
      return printed.wrap(line.text).map { [TextRun($0, line.role)] }
    }
  }

  func rows(of line: Transcript.Line) -> [Row] {
    var unstyled = line.prompt.count
    return wrapped(line.prompt + line.text).map { row in
      let prompt = row.prefix(unstyled)
      unstyled -= prompt.count
      let text = TextRun(String(row[prompt.endIndex...]), line.isTyped ? .input : line.role)
      return prompt.isEmpty ? [text] : [TextRun(String(prompt), .hintKey), text]
    }
  }

  /// The place after this text, counted from its first row.
  func cursor(after text: String) -> Point {
    let rows = wrapped(text + " ")
    return Point(x: TextWidth.of(rows.last ?? " ") - 1, y: rows.count - 1)
  }

  private func wrapped(_ text: String) -> [String] {
    guard text.utf8.count > columns || text.contains("\t") else { return [text] }
    var (rows, row, used) = ([String](), "", 0)
    for scalar in text.unicodeScalars {
      let isTab = scalar == "\t"
      let width = isTab ? 1 : max(TextWidth.of(scalar.value), 0)
      if used + width > columns, used > 0 {
        rows.append(row)
        (row, used) = ("", 0)
      }
      let spaces = isTab ? max(min(Self.tabWidth - used % Self.tabWidth, columns - used), 1) : 0
      row += isTab ? String(repeating: " ", count: spaces) : String(scalar)
      used += isTab ? spaces : width
    }
    return rows + [row]
  }
}
