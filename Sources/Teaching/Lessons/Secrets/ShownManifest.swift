import Basics

/// Finds a Secret's manifest on a screen by its looks, wherever it has come from, and valid or not.
struct ShownManifest {
  private let rows: [Substring]
  private let namesSecret: Bool

  private static let borders: String = "│┃║"

  init(_ screen: String) {
    rows = screen.split(separator: "\n")
    namesSecret = screen.contains(/kind"?: *["']?Secret\b/)
  }

  /// The keys whose values have no asterisks over them.
  var uncoveredKeys: [String] {
    rows.indices.flatMap(entries).compactMap { entry -> String? in
      guard let (key, value) = String(entry).cut(at: ":"), !value.contains("*"),
        value.contains(where: { $0.isLetter || $0.isNumber })
      else { return nil }
      return key.filter { !" \t\"'".contains($0) }
    }.unique
  }

  /// Those of a section of values that begins in this row, each with the rows that continue it.
  private func entries(from row: Int) -> [Substring] {
    guard let head = rows[row].firstMatch(of: /(?:^|[^\w"])("?(stringData|data)"?:) *\{?/),
      namesSecret || head.2 == "stringData"
    else { return [] }
    let inline = rows[row][head.range.upperBound...].prefix { !(Self.borders + "}").contains($0) }
    var entries = inline.split(separator: ",")
    let column = rows[row][..<head.1.startIndex].count
    var depthOfKeys = Int.max
    for below in rows.dropFirst(row + 1) {
      let text = below.dropFirst(column).prefix { !Self.borders.contains($0) }
      let depth = text.prefix(while: \.isWhitespace).count
      guard depth > 0, depth < text.count else { break }
      depthOfKeys = min(depthOfKeys, depth)
      if depth > depthOfKeys { entries[entries.count - 1] += text } else { entries.append(text) }
    }
    return entries
  }
}
