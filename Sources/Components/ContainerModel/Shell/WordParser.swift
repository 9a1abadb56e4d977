// Quotes, parameters and substitutions.
extension Parser {
  static let wordEnds: String = " \t\n;&|<>()"
  private static let operators: [String] = [
    ":-", ":=", ":+", ":?", "-", "=", "+", "?", "##", "#", "%%", "%", ":", "//", "/",
  ]

  /// Nil at an operator or at the end of the line.
  mutating func word() throws -> Word? {
    skipBlanks()
    let word: Word = try parts(until: Self.wordEnds)
    return word.isEmpty ? nil : word
  }

  mutating func parts(until ends: String, isQuoted: Bool = false) throws -> Word {
    try descend()
    defer { depth -= 1 }
    var word: Word = []
    while let character: Character = next, !ends.contains(character) {
      position += 1
      switch character {
      case "'" where !isQuoted:
        word += Word(literal: take { $0 != "'" })
        try expect("'")
      case "\"" where !isQuoted || ends == "}":
        let inner: Word = try parts(until: "\"", isQuoted: true)
        word += inner.isEmpty ? Word(literal: "") : inner
        try expect("\"")
      case "\\":
        if let escaped: Character = next, !isQuoted || ("$`\\\n" + ends).contains(escaped) {
          position += 1
          if escaped != "\n" { word += Word(literal: String(escaped)) }
        } else {
          word += Word(literal: "\\")
        }
      case "`":
        let command: Command = try Parser.parse(take { $0 != "`" }, depth: depth)
        try expect("`")
        word.append(WordPart(content: substitute(command), isQuoted: isQuoted))
      case "$" where !isQuoted && take("'"):
        word += Word(literal: take { $0 != "'" }.unescaped)
        try expect("'")
      case "$":
        word.append(WordPart(content: try expansion(isQuoted: isQuoted), isQuoted: isQuoted))
      default:
        let rest: String = take { !ends.contains($0) && !"'\"\\`$".contains($0) }
        word.append(WordPart(content: .text(String(character) + rest), isQuoted: isQuoted))
      }
    }
    return word
  }

  private mutating func substitute(_ command: Command) -> WordPart.Content {
    substitutions.append(command)
    return .substitution(substitutions.count - 1)
  }

  /// Parses the expansion after a `$`.
  private mutating func expansion(isQuoted: Bool) throws -> WordPart.Content {
    if take("((") { return .arithmetic(try arithmetic()) }
    if take("(") { return substitute(try list(until: ")")) }
    let isBraced: Bool = take("{")
    let isLength: Bool = isBraced && !sees("#}") && take("#")
    var name: String = ""
    if let special: Character = next, special.isDigit && !isBraced || "?$!#@*".contains(special) {
      name = String(special)
      position += 1
    } else {
      name = take(while: \.isNameCharacter)
    }
    guard isBraced else {
      return name.isEmpty ? .text("$") : .parameter(name, operation: "", operand: [])
    }
    let operation: String = Self.operators.first(where: sees) ?? ""
    position += operation.count
    let operand: Word =
      operation.isEmpty
      ? [] : try parts(until: "}", isQuoted: isQuoted && "-=+?".contains(operation.suffix(1)))
    guard take("}") else { throw next == nil ? SyntaxProblem.incomplete : .unsupported }
    return isLength ? .length(name) : .parameter(name, operation: operation, operand: operand)
  }

  private mutating func arithmetic() throws -> Word {
    var word: Word = []
    var open: Int = 0
    while true {
      word += try parts(until: "()")
      if open == 0, take("))") { return word }
      guard let bracket: Character = next else { throw problem }
      position += 1
      open += bracket == "(" ? 1 : -1
      word += Word(literal: String(bracket))
    }
  }
}

extension Word {
  /// A quoted literal.
  init(literal text: String) { self = [WordPart(content: .text(text), isQuoted: true)] }

  var quoted: Word { map { WordPart(content: $0.content, isQuoted: true) } }
}
