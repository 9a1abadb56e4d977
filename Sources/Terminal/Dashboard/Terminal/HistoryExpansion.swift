import Widgets

/// Replaces `!!`, `!$`, `!12`, `!-2` and `!ssh` with what the history has.
struct HistoryExpansion {
  struct MissingEvent: Error {
    let event: String
  }

  let history: [String]

  func expand(_ line: String) throws(MissingEvent) -> String {
    guard line.contains("!") else { return line }
    var (result, rest) = ("", line[...])
    var quote: Character?
    while let character = rest.popFirst() {
      if character == "!", quote != "'", let event = event(in: rest, after: result.last) {
        guard let text = text(of: event) else { throw MissingEvent(event: "!" + event) }
        result += text
        rest = rest[event.endIndex...]
        continue
      }
      result.append(character)
      if character == "\\", quote != "'", let escaped = rest.popFirst() { result.append(escaped) }
      if character == quote {
        quote = nil
      } else if quote == nil, character == "'" || character == "\"" {
        quote = character
      }
    }
    return result
  }

  /// Nil where the sign means something else, as in `$!`, `!=` and `[!a]`.
  private func event(in rest: Substring, after previous: Character?) -> Substring? {
    guard previous != "$" else { return nil }
    if rest.first == "!" || rest.first == "$" { return rest.prefix(1) }
    guard previous == nil || previous == " " else { return nil }
    return rest.prefixMatch(of: /-?\d+|[a-zA-Z][\w.-]*/)?.output
  }

  private func text(of event: Substring) -> String? {
    if event == "!" { return history.last }
    if event == "$" { return history.last.map(TextInput.lastWord) }
    guard let number = Int(event) else { return history.last { $0.hasPrefix(event) } }
    let index = number < 0 ? history.count + number : number - 1
    return history.indices.contains(index) ? history[index] : nil
  }
}
