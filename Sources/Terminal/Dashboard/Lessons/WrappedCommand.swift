import TerminalCore

/// A command that is too long for one row, broken so that a shell still takes it for one.
struct WrappedCommand {
  private(set) var rows: [String] = []

  private static let mark: String = " \\"
  private static let indent: String = "  "

  init(_ command: String, columns: Int) {
    // A backslash would be text within quotes, and in a here-document.
    guard TextWidth.of(command) > columns, !command.contains("\n") else {
      rows = [command]
      return
    }
    var row = ""
    for word in command.matches(of: /(?:'[^']*'|"[^"]*"|\\.|\S)+/).map(\.output) {
      let longer = row.isEmpty ? String(word) : row + " " + word
      guard TextWidth.of(longer + Self.mark) > columns, !row.isEmpty else {
        row = longer
        continue
      }
      rows.append(row + Self.mark)
      row = Self.indent + word
    }
    rows.append(row)
  }
}
