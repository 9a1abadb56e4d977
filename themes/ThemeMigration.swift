/// Converts theme files that are not valid YAML, so that they still load. It accepts tabs, uneven
/// indentation, repeated keys, `key:value`, and unquoted glyphs such as `*`.
enum ThemeMigration {
  /// One YAML document for each entry, with every scalar quoted; nil if `text` is not of that form.
  static func yaml(from text: String) -> String? {
    var yaml: String = ""
    var section: Substring?
    for line in text.split(whereSeparator: \.isNewline) {
      let content: Substring = line.drop(while: \.isWhitespace)
      if content.isEmpty || content.first == "#" || content == "---" { continue }
      guard let colon: String.Index = content.firstIndex(of: ":") else { return nil }
      let key: Substring = content[..<colon]
      let value: Substring = content[colon...].dropFirst().drop(while: \.isWhitespace)
      let entry: String = "\(quoted(key)): \(quotingScalars(in: value))"
      if content.startIndex == line.startIndex {
        section = value.isEmpty ? key : nil
        yaml += "---\n\(entry)\n"
      } else if let section {
        yaml += "---\n\(quoted(section)):\n  \(entry)\n"
      } else {
        return nil
      }
    }
    return yaml
  }

  private static func quotingScalars(in value: Substring) -> String {
    let punctuation: String = value.first == "{" || value.first == "[" ? ",:]}" : ""
    var rest: Substring = value
    var result: String = ""
    while let first: Character = rest.first, first != "#" {
      if punctuation.contains(first) || first == "{" || first == "[" {
        result += "\(rest.removeFirst()) "
      } else if first == "\"" || first == "'" {
        guard let end: String.Index = rest.dropFirst().firstIndex(of: first) else {
          return result + rest
        }
        result += quoted(rest[..<end].dropFirst())
        rest = rest[end...].dropFirst()
      } else {
        var word: Substring = rest.prefix { !punctuation.contains($0) }
        word = word[..<(word.firstRange(of: " #")?.lowerBound ?? word.endIndex)]
        rest = rest[word.endIndex...]
        while word.last?.isWhitespace == true { word.removeLast() }
        result += quoted(word)
      }
      rest = rest.drop(while: \.isWhitespace)
      result += " "
    }
    return result
  }

  private static func quoted(_ text: Substring) -> String { "'\(text.replacing("'", with: "''"))'" }
}
