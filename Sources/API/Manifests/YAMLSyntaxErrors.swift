import CLibYAML
import KubeAPI

/// Locates libyaml's errors, and also formats them as kubectl does.
struct YAMLSyntaxErrors {
  let file: String
  let text: String

  func problem(_ place: YAMLTree.Place, _ message: String) -> ManifestProblem {
    ManifestProblem(SourceLocation(file: file, place), message)
  }

  func problem(of parser: yaml_parser_t) -> ManifestProblem {
    let reason: String = parser.problem.map { String(cString: $0) } ?? "cannot be read"
    guard parser.error == YAML_READER_ERROR else { return syntax(reason, parser) }
    let (line, column): (Int, Int) = SourceText.place(
      of: parser.problem_offset, in: Array(text.utf8))
    var found: ManifestProblem = problem(
      YAMLTree.Place(line: line, column: column), "yaml: \(reason)")
    found.yamlMessage = reason
    return found
  }

  private func syntax(_ reason: String, _ parser: yaml_parser_t) -> ManifestProblem {
    var place: YAMLTree.Place = parser.problem_mark.place
    let lines: [Substring] = text.split(separator: "\n", omittingEmptySubsequences: false)
    if place.line > lines.count || place.line == lines.count && lines.last?.isEmpty == true {
      // At the end of the text, point at the last line that is not blank.
      let last: Int = lines.lastIndex { !$0.allSatisfy(\.isWhitespace) } ?? 0
      place = YAMLTree.Place(line: last + 1, column: lines[last].unicodeScalars.count + 1)
    }
    var message: String = "yaml: \(reason)"
    // The context of a missing node has no meaningful position.
    if let context: String = parser.context.map({ String(cString: $0) }),
      !context.hasSuffix(" node")
    {
      let start: Int = parser.context_mark.place.line
      message += " \(context)" + (start < place.line ? " that began in line \(start)" : "")
    }
    let remedy = Self.hint(lines.prefix(place.line).suffix(2))
    var found: ManifestProblem = problem(place, message + (remedy.map { "; " + $0 } ?? ""))
    found.remedy = remedy
    // go-yaml counts lines from 0, except in the scanner's errors.
    let line: Int = min(parser.problem_mark.line, lines.count - 1)
    found.yamlMessage =
      line == 0 ? reason : "line \(parser.error == YAML_SCANNER_ERROR ? line + 1 : line): \(reason)"
    return found
  }

  /// The likely cause of a syntax error in pasted text, which is often invisible in an editor.
  private static func hint(_ lines: ArraySlice<Substring>) -> String? {
    let start: Substring = lines.last?.drop { $0 == " " } ?? ""
    if start.hasPrefix("\t") { return "indent with spaces, not tabs" }
    if start.hasPrefix("```") { return "remove the Markdown code fence" }
    return lines.contains { $0.unicodeScalars.contains("\u{A0}") }
      ? "replace the non-breaking space (U+00A0) on or above this line" : nil
  }
}
