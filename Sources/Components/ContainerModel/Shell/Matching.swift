import Patterns

extension Pattern {
  /// Replaces the first match, or every match. Nil if there is none.
  func replace(in line: String, everywhere: Bool, by replacement: ([String]) -> String) -> String? {
    let text = Array(line)
    var (result, done, next) = ("", 0, 0)
    var count = 0
    // Callers report a result that is longer than a file.
    while next <= text.count, everywhere || count == 0, result.utf8.count <= Limits.fileBytes,
      let match = firstMatch(in: text, from: next), let whole = match[0]
    {
      next = whole.upperBound + (whole.isEmpty ? 1 : 0)
      if whole.isEmpty, count > 0, whole.lowerBound == done { continue }
      result += String(text[done..<whole.lowerBound])
      result += replacement(match.map { $0.map { String(text[$0]) } ?? "" })
      (done, count) = (whole.upperBound, count + 1)
    }
    return count == 0 ? nil : result + String(text[done...])
  }
}

extension String {
  /// Whether an extended regular expression matches any part; nil if it is not supported.
  package func contains(regex: String) -> Bool? {
    Pattern(regex: regex, isExtended: true).map { $0.firstMatch(in: Array(self)) != nil }
  }

}
