import Yams

/// Keys that their mapping has once more further on, which is what counts.
///
/// Yams refuses such a mapping as a whole. Each of these therefore gets another first character in the
/// text: lines and columns stay as they are, and by its place the key is left out.
struct OverriddenKeys {
  private var places: [YAMLTree.Place] = []
  /// Repeated merge keys are renamed too, but each of them still counts.
  private(set) var merges: [YAMLTree.Place] = []
  private static let firstOfPrivateUse: UInt32 = 0xE000

  var isFull: Bool { places.count >= InputLimits.repeatedKeys }

  func contains(_ place: YAMLTree.Place) -> Bool { places.contains(place) }

  /// The text with the key at `mark` renamed; nil where that can't be done.
  mutating func renaming(_ mark: Mark, in text: String) -> String? {
    var scalars = text.unicodeScalars
    guard !isFull, let start = Self.start(mark, in: scalars),
      let name = Unicode.Scalar(Self.firstOfPrivateUse + UInt32(places.count))
    else { return nil }
    let isQuoted = scalars[start] == "\"" || scalars[start] == "'"
    let first = isQuoted ? scalars.index(after: start) : start
    // Not what YAML reads in a way of its own: anchors, escapes.
    guard first < scalars.endIndex, !"\"'\\&*!?|>{}[]".unicodeScalars.contains(scalars[first])
    else { return nil }
    if scalars[start...].starts(with: "<<".unicodeScalars) {
      merges.append(YAMLTree.Place(line: mark.line, column: mark.column))
    }
    scalars.replaceSubrange(first...first, with: [name])
    places.append(YAMLTree.Place(line: mark.line, column: mark.column))
    return String(scalars)
  }

  private static func start(
    _ mark: Mark, in scalars: String.UnicodeScalarView
  ) -> String.UnicodeScalarView.Index? {
    var line = scalars.startIndex
    for _ in 1..<max(1, mark.line) {
      guard let end = scalars[line...].firstIndex(of: "\n") else { return nil }
      line = scalars.index(after: end)
    }
    guard
      let start = scalars.index(line, offsetBy: mark.column - 1, limitedBy: scalars.endIndex),
      start < scalars.endIndex
    else { return nil }
    return start
  }
}
