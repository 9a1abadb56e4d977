/// Writes a lesson's texts as CommonMark, so that no part of them is taken for HTML, emphasis or a link.
///
/// It works on scalars, as a Markdown reader does. A combining mark would hide `<` inside a Character.
enum Markdown {
  private typealias Scalars = ArraySlice<Unicode.Scalar>

  private static let shortestFence: Int = 3

  /// Escapes the text, except for its code spans and fenced blocks.
  static func text(_ text: String) -> String {
    // A control character is shown with signs that could be markup too.
    let text = text.escapingControls
    // The partner of one of these may stand on another line of the paragraph.
    let paired = text.contains("\n") ? "$^~".filter { sign in text.count { $0 == sign } > 1 } : ""
    var rest = text.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
      .map { String($0) }[...]
    var lines: [String] = []
    while let line = rest.popFirst() {
      guard let language = language(ofFence: line),
        let end = rest.firstIndex(where: { Self.language(ofFence: $0) == "" })
      else {
        lines.append(escaped(line: Array(line.unicodeScalars)[...], also: paired))
        continue
      }
      lines.append(code(Array(rest[..<end]), language: language))
      rest = rest[(end + 1)...]
    }
    return lines.joined(separator: "\n")
  }

  /// `**Answer:** text`
  static func text(_ text: String, labelled label: String) -> String {
    "**\(label):** " + Self.text(text)
  }

  /// One line of a table.
  static func row(_ cells: [String]) -> String {
    "| " + cells.map { text($0).replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
  }

  /// A heading that reads as it was typed, without emphasis or links.
  static func heading(_ title: String, level: Int) -> String {
    let line = Array(title.escapingControls.replacing("\n", with: " ").unicodeScalars)
    return String(repeating: "#", count: level) + " " + escaped(line[...], also: "*_[#")
  }

  /// A fenced block, whose fence is longer than any that the lines hold.
  static func code(_ lines: [String], language: String = "") -> String {
    let runs = lines.flatMap { $0.unicodeScalars.split { $0 != "`" } }
    let longest = runs.map(\.count).max() ?? 0
    let fence = String(repeating: "`", count: max(shortestFence, longest + 1))
    return ([fence + language] + lines + [fence]).joined(separator: "\n")
  }

  /// What follows the backticks, or nil if the line is no fence.
  private static func language(ofFence line: String) -> String? {
    let start = line.unicodeScalars.drop { $0 == " " }
    let language = start.drop { $0 == "`" }
    let isFence = start.count - language.count >= shortestFence && !language.contains("`")
    return isFence ? String(language) : nil
  }

  /// The screen shows a list as a list, so its bullet stays. A heading or a quotation is only text there.
  private static func escaped(line: Scalars, also signs: String) -> String {
    let indent = line.prefix { $0 == " " }
    let rest = line.dropFirst(indent.count)
    if rest.starts(with: "* ".unicodeScalars) {
      return String(String.UnicodeScalarView(indent)) + "*" + escaped(rest.dropFirst(), also: signs)
    }
    guard rest.first == "#" || rest.first == ">" else { return escaped(line, also: signs) }
    return "\\" + escaped(rest, also: signs)
  }

  private static func escaped(_ line: Scalars, also signs: String = "") -> String {
    var result = String.UnicodeScalarView()
    var rest = line
    while let scalar = rest.first {
      if let span = codeSpan(startOf: rest) {
        result += span
        rest = rest.dropFirst(span.count)
        continue
      }
      // Backticks without a partner are escaped together, so that no shorter span begins among them.
      let count = scalar == "`" ? rest.prefix { $0 == "`" }.count : 1
      rest = rest.dropFirst(count)
      let isInWord = result.last?.isAlphanumeric == true && rest.first?.isAlphanumeric == true
      let needsEscape =
        signs.unicodeScalars.contains(scalar) || isMarkup(scalar, before: rest)
        || scalar == "_" && !isInWord
      let written: [Unicode.Scalar] = needsEscape ? ["\\", scalar] : [scalar]
      for _ in 0..<count { result += written }
    }
    return String(result)
  }

  /// A code span ends with as many backticks as it begins with.
  private static func codeSpan(startOf text: Scalars) -> Scalars? {
    guard text.first == "`" else { return nil }
    let runs = text.split { $0 != "`" }
    let closing = runs.dropFirst().first { $0.count == runs[0].count }
    return closing.map { text[..<$0.endIndex] }
  }

  private static func isMarkup(_ scalar: Unicode.Scalar, before rest: Scalars) -> Bool {
    switch scalar {
    case "`", "*": true
    case "[":
      zip(rest, rest.dropFirst()).contains { $0 == "]" && "([{".unicodeScalars.contains($1) }
    // Its opening bracket may stand on an earlier line.
    case "]": rest.first.map("([{:".unicodeScalars.contains) == true
    // pandoc reads a formula or a superscript between two of these, and two hyphens as a dash.
    case "$": rest.contains(scalar)
    case "^": rest.contains(scalar) || rest.first == "["
    case "-": rest.first == "-"
    case "<": rest.first != " "
    // An entity, such as `&lt;` or `&#60;`.
    case "&": rest.drop { $0.isAlphanumeric || $0 == "#" }.first == ";"
    // It would escape what follows, or undo an escape.
    case "\\": rest.first.map { $0.isASCII && $0 != " " && !$0.isAlphanumeric } == true
    // A subscript, or the other kind of fence, which would not know the escapes inside it.
    case "~": rest.contains("~")
    default: false
    }
  }
}
