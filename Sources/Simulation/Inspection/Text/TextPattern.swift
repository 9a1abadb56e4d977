import Patterns

/// Can call off a search that takes long.
package protocol SearchSupervisor: Sendable {
  func shouldStop() -> Bool
}

/// What the user has typed after `/`. It is found as plain text and as a regular expression, in any
/// case, so `10.0.0.1` and `web|cache` both work, and so does a bracket that is still open.
package struct TextPattern {
  private let lowered: String
  /// Nil for plain text, and for what is no regular expression.
  private let expression: Pattern?

  /// Asked before each text. Whoever calls a search off must also discard its result.
  @TaskLocal package static var supervisor: (any SearchSupervisor)?

  private static let operators: String = #"\.+*?()|[]{}^$"#

  package init(_ text: String) {
    lowered = text.lowercased()
    expression = text.contains(where: Self.operators.contains) ? Self.compiled(text) : nil
  }

  private static func compiled(_ text: String) -> Pattern? {
    var pattern = try? Pattern(go: text)
    pattern?.ignoresCase = true
    return pattern
  }

  var isExpression: Bool { expression != nil }

  package func occurs(in text: String) -> Bool {
    guard Self.supervisor?.shouldStop() != true else { return false }
    return text.lowercased().contains(lowered) || expression?.occurs(in: text) == true
  }

  /// The places of the matches that are not empty, counted in characters.
  package func places(in text: String) -> [Range<Int>] {
    guard occurs(in: text) else { return [] }
    let characters = Array(text)
    let plain = characters.map { $0.lowercased() }.ranges(of: lowered.map { String($0) })
    guard plain.isEmpty, let expression else { return plain }
    var places: [Range<Int>] = []
    var start = 0
    while start < characters.count,
      case let place?? = expression.firstMatch(in: characters, from: start)?.first
    {
      if !place.isEmpty { places.append(place) }
      start = max(place.upperBound, place.lowerBound + 1)
    }
    return places
  }
}
