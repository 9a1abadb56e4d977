/// A glob, or a regular expression without groups. Matching takes linear time in the text.
struct Pattern {
  private struct Element {
    var ranges: [ClosedRange<Character>] = []
    var isNegated: Bool = true
    var repeats: Bool = false

    func accepts(_ character: Character) -> Bool {
      ranges.contains { $0.contains(character) } != isNegated
    }
  }

  private static let anything: Element = Element(repeats: true)
  private static let longest: Int = 200
  private var elements: [Element] = []

  init?(glob: String) {
    guard glob.utf8.count <= Self.longest, !glob.contains("[:") else { return nil }
    var rest: Substring = glob[...]
    while let character: Character = rest.popFirst() {
      elements.append(
        character == "*"
          ? Self.anything : character == "?" ? Element() : Self.element(character, &rest))
    }
  }

  /// Matches anywhere in a line unless it is anchored.
  init?(regex: String) {
    guard regex.utf8.count <= Self.longest, !regex.contains("[:") else { return nil }
    var rest: Substring = regex[...]
    if rest.first == "^" { rest.removeFirst() } else { elements.append(Self.anything) }
    while let character: Character = rest.popFirst() {
      switch character {
      case "$" where rest.isEmpty: return
      case "*" where !elements.isEmpty: elements[elements.count - 1].repeats = true
      case ".": elements.append(Element())
      case "\\" where rest.first.map({ ".*[]$^/".contains($0) }) != true: return nil
      default: elements.append(Self.element(character, &rest))
      }
    }
    elements.append(Self.anything)
  }

  /// A literal, an escaped character or a bracket expression.
  private static func element(_ first: Character, _ rest: inout Substring) -> Element {
    guard first == "[", let end: String.Index = rest.firstIndex(of: "]") else {
      let literal: Character = first == "\\" ? rest.popFirst() ?? first : first
      return Element(ranges: [literal...literal], isNegated: false)
    }
    let isNegated: Bool = rest.first == "!" || rest.first == "^"
    defer { rest = rest[end...].dropFirst() }
    return Element(ranges: ranges(rest[..<end].dropFirst(isNegated ? 1 : 0)), isNegated: isNegated)
  }

  /// Reads a set such as `a-z0-9_`.
  static func ranges(_ set: Substring) -> [ClosedRange<Character>] {
    var rest: Substring = set
    var ranges: [ClosedRange<Character>] = []
    while let low: Character = rest.popFirst() {
      if rest.first == "-", let high: Character = rest.dropFirst().first, low <= high {
        ranges.append(low...high)
        rest.removeFirst(2)
      } else {
        ranges.append(low...low)
      }
    }
    return ranges
  }

  func matches(_ text: String) -> Bool { matchingPrefixes(of: Array(text)).last == text.count }

  /// `${text#pattern}` and its three relatives.
  func trim(_ text: String, fromEnd: Bool, isGreedy: Bool) -> String {
    var pattern: Pattern = self
    if fromEnd { pattern.elements.reverse() }
    let lengths: [Int] = pattern.matchingPrefixes(of: fromEnd ? text.reversed() : Array(text))
    let length: Int = (isGreedy ? lengths.last : lengths.first) ?? 0
    return String(fromEnd ? text.dropLast(length) : text.dropFirst(length))
  }

  /// The lengths of the matching prefixes, in ascending order.
  private func matchingPrefixes(of text: [Character]) -> [Int] {
    var lengths: [Int] = []
    var states: [Bool] = [true] + elements.map { _ in false }
    for length in 0...text.count {
      var following: [Bool] = Array(repeating: false, count: states.count)
      for (index, element) in elements.enumerated() where states[index] {
        if element.repeats { states[index + 1] = true }
        if length < text.count, element.accepts(text[length]) {
          following[element.repeats ? index : index + 1] = true
        }
      }
      if states[elements.count] { lengths.append(length) }
      states = following
    }
    return lengths
  }
}
