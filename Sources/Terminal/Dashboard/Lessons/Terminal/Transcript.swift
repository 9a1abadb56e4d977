import Screens
import SessionInterface
import TerminalCore

/// The commands of the command log and their output, as a terminal shows them.
struct Transcript {
  let context: LayerContext
  let columns: Int

  static let prompt: String = "$ "
  private static let comment: String = "  # "

  /// At least so many of the last rows, if there are that many. They include those of an open shell.
  func rows(last count: Int) -> [[TextRun]] {
    var rows = shellRows(last: count).map { [TextRun($0)] }
    for entry in context.commandLog.entries.reversed() where entry.isCommand {
      guard rows.count < count else { break }
      rows = self.rows(of: entry) + rows
    }
    return rows
  }

  /// Those of the last command, or of the open shell.
  var latestRowCount: Int {
    let last = context.commandLog.entries.last(where: \.isCommand)
    return context.status.shell == nil ? last.map(rows(of:))?.count ?? 0 : .max / 2
  }

  private func shellRows(last count: Int) -> [String] {
    context.status.shell?.scrollback.rows(last: count, columns: columns).rows ?? []
  }

  private func rows(of entry: CommandLog.Entry) -> [[TextRun]] {
    var output = entry.output.map {
      TextRun($0.runs.map(\.text).joined(), $0.runs.first?.role ?? .text)
    }
    // A real terminal says nothing of a success. So that takes no row, and follows only a silent command.
    let remark = entry.hasSucceeded && output.last?.role == .dim ? output.removeLast() : nil
    let line = Self.prompt + entry.line.escapingControls
    var rows = line.split(separator: "\n").flatMap {
      TextWidth.wrapped(String($0), columns: columns)
    }
    .map { [TextRun($0, .hintKey)] }
    if let remark, output.isEmpty, TextWidth.of(line + Self.comment + remark.text) <= columns {
      rows[rows.count - 1].append(TextRun(Self.comment + remark.text, .dim))
    }
    var printed = PrintedLines(columns: columns, wrapsTables: true)
    return rows + output.flatMap { run in printed.wrap(run.text).map { [TextRun($0, run.role)] } }
  }
}
