/// Pasted text, split into commands at the line breaks where a shell would split it.
package struct ShellScript: Sendable {
  /// The complete lines, without comments and blank lines.
  package private(set) var lines: [String] = []
  /// The unterminated text after the last complete line.
  package private(set) var rest: String = ""
  /// The lines of a here-document are data, and must not run as commands.
  package private(set) var hasHereDocument: Bool = false

  package init(_ text: String) {
    var quote: Character?
    var input: Substring = text[...]
    while let character: Character = input.popFirst() {
      switch character {
      case "\\" where quote != "'":
        // Web pages often leave spaces after a continuation's backslash.
        let next: Substring = input.drop { $0 == " " || $0 == "\t" }
        if next.first?.isNewline == true {
          input = next.dropFirst()
        } else {
          rest += "\\" + input.prefix(1)
          input = input.dropFirst()
        }
      case _ where quote != nil:
        if character == quote { quote = nil }
        rest.append(character.isNewline ? "\n" : character)
      case "#" where rest.last?.isWhitespace ?? true: input = input.drop { !$0.isNewline }
      case _ where character.isNewline:
        if !rest.allSatisfy(\.isWhitespace) { lines.append(rest) }
        rest = ""
      default:
        if character == "'" || character == "\"" { quote = character }
        if character == "<", rest.last != "<", input.hasPrefix("<"), !input.hasPrefix("<<") {
          hasHereDocument = true
        }
        rest.append(character.isWhitespace ? " " : character)
      }
    }
  }
}
