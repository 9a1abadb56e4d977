import ContainerModel

/// Pasted text, split into commands at the line breaks where a shell would split it.
///
/// The dashboard makes one of each paste, and sends the lines once the user presses Enter.
package struct ShellScript: Sendable {
  /// The complete commands, without comments and blank lines.
  package private(set) var lines: [String] = []
  /// The unterminated text after the last complete command.
  package private(set) var rest: String = ""

  package init(_ text: String) {
    let pieces = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for piece in pieces.dropLast() {
      // Web pages often leave spaces after a continuation's backslash.
      let trimmed = piece.dropLast(piece.reversed().prefix(while: \.isWhitespace).count)
      if trimmed.last == "\\", !ShellLine.hasOpenDocument(rest) {
        rest += trimmed.dropLast()
        continue
      }
      rest += piece
      if rest.utf8.count < Self.longest, ShellLine.isIncomplete(rest) {
        rest += "\n"
        continue
      }
      if let first = rest.first(where: { !$0.isWhitespace }), first != "#" { lines.append(rest) }
      rest = ""
    }
    rest += pieces.last ?? ""
  }

  private static let longest: Int = 64 << 10
}
