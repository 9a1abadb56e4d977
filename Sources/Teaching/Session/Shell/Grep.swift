/// `grep [-EFcinvw] [-A N] [-B N] [-C N] [-e] PATTERN`.
struct Grep: Sendable {
  private var patterns: [String] = []
  private var switches: Set<Character> = []
  private var linesBefore: Int = 0
  private var linesAfter: Int = 0

  private static let usage: ShellProblem = ShellProblem(
    "usage: grep [-EFcinvw] [-A N] [-B N] [-C N] [-e] PATTERN")

  init(_ arguments: [String]) throws(ShellProblem) {
    var rest: ArraySlice<String> = arguments[...]
    while let word: String = rest.popFirst() {
      guard word.hasPrefix("-"), word.count > 1 else {
        guard patterns.isEmpty else { throw Self.usage }
        patterns.append(word)
        continue
      }
      let letters: Substring = word.dropFirst().prefix { "EFcinvw".contains($0) }
      switches.formUnion(letters)
      var attached: Substring = word.dropFirst(1 + letters.count)
      guard let option: Character = attached.popFirst() else { continue }
      guard let value: String = attached.isEmpty ? rest.popFirst() : String(attached) else {
        throw Self.usage
      }
      if option == "e" || word == "--" {
        patterns.append(value)
        continue
      }
      guard "ABC".contains(option), let count: UInt32 = UInt32(value) else { throw Self.usage }
      if option != "A" { linesBefore = Int(count) }
      if option != "B" { linesAfter = Int(count) }
    }
    guard !patterns.isEmpty else { throw Self.usage }
    for pattern in patterns { _ = try compile(pattern) }
  }

  private func compile(_ pattern: String) throws(ShellProblem) -> Regex<AnyRegexOutput> {
    let body: String =
      switches.contains("F")
      ? pattern.unicodeScalars.map { "\\u{\(String($0.value, radix: 16))}" }.joined()
      : switches.contains("E") ? pattern : Self.extended(pattern)
    do {
      return try Regex(switches.contains("w") ? "(?:^|\\W)(?:\(body))(?!\\w)" : "(?:\(body))")
        .ignoresCase(switches.contains("i")).wordBoundaryKind(.simple)
        .matchingSemantics(.unicodeScalar)
    } catch {
      throw ShellProblem("grep: invalid regular expression \"\(pattern)\"")
    }
  }

  /// In a basic regular expression, `|+?(){}` are operators only after a backslash.
  private static func extended(_ basic: String) -> String {
    var result: String = ""
    var input: Substring = basic[...]
    while let first: Character = input.popFirst() {
      let escaped: Character? = first == "\\" ? input.popFirst() : nil
      let character: Character = escaped ?? first
      if (escaped != nil) != "|+?(){}".contains(character) { result += "\\" }
      result.append(character)
    }
    return result
  }

  func select(from lines: [String]) -> [String] {
    let expressions: [Regex<AnyRegexOutput>] = patterns.compactMap { try? compile($0) }
    let isMatch: [Bool] = lines.map { line in
      expressions.contains { line.contains($0) } != switches.contains("v")
    }
    if switches.contains("c") { return [String(isMatch.count { $0 })] }
    var result: [String] = []
    var printed: Int = 0
    for match in lines.indices where isMatch[match] {
      let start: Int = max(match - linesBefore, printed)
      if start > printed, printed > 0, linesBefore + linesAfter > 0 { result.append("--") }
      printed = min(match + linesAfter + 1, lines.count)
      for index in start..<printed {
        let number: String =
          switches.contains("n") ? "\(index + 1)\(isMatch[index] ? ":" : "-")" : ""
        result.append(number + lines[index])
      }
    }
    return result
  }
}
