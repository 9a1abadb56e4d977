import TerminalCore

/// Shortens text without leaving a fragment of a word.
public struct WholeWords: Sendable {
  private let columns: Int
  private let ellipsis: String

  /// A longer word is a name or a path, which may end after any of its parts.
  private static let longestWord: Int = 16
  /// The end of a name keeps at least this much, since names often differ only there.
  private static let shortestTail: Int = 5

  public init(columns: Int, ellipsis: String) {
    self.columns = columns
    self.ellipsis = ellipsis
  }

  /// The text, or as many of its words as fit: `creates a pod …`.
  public func text(_ text: String) -> String {
    guard !fits(text) else { return text }
    let cut = cut(text)
    return cut.kept + cut.mark
  }

  /// The same for a line of several styles. Blanks at its end may stick out.
  public func spans(_ spans: [Span]) -> [Span] {
    guard spans.width > columns else { return spans }
    var whole = spans.map(\.text).joined()
    while whole.last == " " { whole.removeLast() }
    guard !fits(whole) else { return spans }
    let cut = cut(whole)
    var left = cut.kept.unicodeScalars.count
    var kept: [Span] = []
    for span in spans where left > 0 {
      let scalars = span.text.unicodeScalars.prefix(left)
      kept.append(Span(String(scalars), span.style))
      left -= scalars.count
    }
    return kept + [Span(cut.mark, kept.last?.style ?? .plain)]
  }

  /// A name without some of its middle parts: `web-…rrk6s`.
  public func name(_ name: String) -> String {
    guard !fits(name) else { return name }
    let parts = name.indices.filter { Self.isSeparator(name[$0]) }.map(name.index(after:))
    if let tail = parts.last(where: { name[$0...].count >= Self.shortestTail }) {
      let forms = parts.filter { $0 < tail }.map { name[..<$0] + ellipsis + name[tail...] }
      if let form = forms.last(where: { fits(String($0)) }) { return String(form) }
    }
    // The last part is then a hash, or the like.
    let head = String(name[..<(parts.first ?? name.endIndex)]) + ellipsis
    let room = columns - TextWidth.of(head)
    if room >= Self.shortestTail, name.utf8.count == name.count {
      return "\(head)\(name.suffix(room))"
    }
    return TextWidth.truncatedMiddle(name, columns: columns, ellipsis: ellipsis)
  }

  private func fits(_ text: String) -> Bool {
    text.utf8.count <= columns || TextWidth.of(text) <= columns
  }

  /// Only a first word that is too long by itself is cut anywhere.
  private func cut(_ text: String) -> (kept: Substring, mark: String) {
    let room = columns - TextWidth.of(ellipsis)
    guard room > 0 else { return (TextWidth.prefix(text, columns: columns).text, "") }
    let head = TextWidth.prefix(text, columns: room).text
    let space = head.lastIndex(of: " ")
    let start = space.map(head.index(after:)) ?? head.startIndex
    let isName = space == nil || text[start...].prefix { $0 != " " }.count > Self.longestWord
    if isName, let separator = head[start...].lastIndex(where: Self.isSeparator) {
      return (head[...separator], ellipsis)
    }
    var words = head[..<start]
    while let last = words.last, " ,:;".contains(last) { words.removeLast() }
    return words.isEmpty ? (head, ellipsis) : (words, " " + ellipsis)
  }

  private static func isSeparator(_ character: Character) -> Bool {
    character == "-" || character == "/" || character == "," || character == "="
  }
}
