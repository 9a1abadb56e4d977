/// Reads templates and paths (`k8s.io/client-go/util/jsonpath/parser.go`).
struct JSONPathParser {
  private typealias Node = JSONPathTemplate.Node

  private let input: [Unicode.Scalar]
  private var position = 0
  /// Whether a quoted key is taken literally. kubectl parses it as a path, so dots in it must be
  /// escaped.
  private let hasWholeKeys: Bool

  init(_ text: String, hasWholeKeys: Bool) {
    input = Array(text.unicodeScalars)
    self.hasWholeKeys = hasWholeKeys
  }

  /// Parses the literal text and the actions in braces.
  mutating func parts() throws(JSONPathProblem) -> [[JSONPathTemplate.Node]] {
    var parts: [[Node]] = []
    while let next = peek {
      if next == "{" {
        position += 1
        parts.append(try action())
      } else {
        parts.append([.value(.string(take { $0 != "{" }))])
      }
    }
    return parts
  }

  /// Parses an action, after its opening brace.
  private mutating func action() throws(JSONPathProblem) -> [Node] {
    var nodes: [Node] = []
    while true {
      guard let next = peek, !Self.isEndOfLine(next) else {
        throw JSONPathProblem("unclosed action")
      }
      if next == "}" {
        position += 1
        return nodes
      } else if follows("[?(") {
        nodes.append(try filter())
      } else if follows("..") {
        if nodes.last == .recursive { throw JSONPathProblem("invalid multiple recursive descent") }
        position += 2
        nodes.append(.recursive)
        if let name = peek, Self.isAlphaNumeric(name) { nodes.append(field()) }
      } else {
        try token(next, &nodes)
      }
    }
  }

  private mutating func token(
    _ next: Unicode.Scalar, _ nodes: inout [Node]
  ) throws(JSONPathProblem) {
    switch next {
    // `@` and `$` mean the current object, which is already the default.
    case " ", "@", "$": position += 1
    case "[": nodes += try array()
    case "\"", "'": nodes.append(.value(.string(try quoted(next))))
    case ".":
      position += 1
      nodes.append(field())
    case "+", "-": nodes.append(try number())
    case _ where next.properties.numericType == .decimal: nodes.append(try number())
    case _ where Self.isAlphaNumeric(next):
      let word = take { !Self.isTerminator($0) }
      let isBool = word == "true" || word == "false"
      nodes.append(isBool ? .value(.bool(word == "true")) : .identifier(word))
    default:
      let code = String(next.value, radix: 16, uppercase: true)
      let zeros = String(repeating: "0", count: max(0, 4 - code.count))
      throw JSONPathProblem("unrecognized character in action: U+\(zeros)\(code) '\(next)'")
    }
  }

  private mutating func field() -> Node {
    var name = String.UnicodeScalarView()
    while let next = peek {
      var next = next
      if next == "\\" {
        position += 1
        guard let escaped = peek else { break }
        next = escaped
      } else if Self.isTerminator(next) {
        break
      }
      position += 1
      // Backslashes are dropped from names.
      if next != "\\" { name.append(next) }
    }
    return name.elementsEqual("*".unicodeScalars) ? .wildcard : .field(String(name))
  }

  private mutating func number() throws(JSONPathProblem) -> Node {
    let sign = peek == "+" || peek == "-" ? String(input[position]) : ""
    position += sign.count
    let text = sign + take { $0 == "." || $0.properties.numericType == .decimal }
    if let number = Int64(text) { return .value(.integer(number)) }
    guard let number = Double(text) else { throw JSONPathProblem("cannot parse number \(text)") }
    let shown = "\(number)"
    return .value(.number(shown.hasSuffix(".0") ? String(shown.dropLast(2)) : shown))
  }

  // MARK: Brackets

  private mutating func array() throws(JSONPathProblem) -> [Node] {
    position += 1
    if hasWholeKeys, let quote = peek, quote == "'" || quote == "\"" {
      let key = try quoted(quote)
      guard peek == "]" else { throw JSONPathProblem("unterminated array") }
      position += 1
      return [.field(key)]
    }
    let inside = take { $0 != "]" && $0 != "\n" }
    guard peek == "]" else { throw JSONPathProblem("unterminated array") }
    position += 1
    let parts = inside.split(separator: ",", omittingEmptySubsequences: false)
    guard parts.count == 1 else {
      var union: [[Node]] = []
      for part in parts { union.append(try inner("[" + part.trimmingSpaces + "]")) }
      return [.union(union)]
    }
    let isKey = inside.count > 1 && inside.hasPrefix("'") && inside.hasSuffix("'")
    if isKey, !inside.dropFirst().dropLast().contains("'") {
      return try inner("." + inside.dropFirst().dropLast())
    }
    return [.slice(try Self.slice(inside == "*" ? ":" : inside))]
  }

  /// Parses `text` as a separate action.
  private func inner(_ text: String) throws(JSONPathProblem) -> [Node] {
    var parser = JSONPathParser("{" + text + "}", hasWholeKeys: hasWholeKeys)
    return try parser.parts()[0]
  }

  private static func slice(_ text: String) throws(JSONPathProblem) -> JSONPathSlice {
    let words = text.split(separator: ":", omittingEmptySubsequences: false)
    let isNumeric = words.allSatisfy { word in
      let digits = word.first == "-" ? word.dropFirst() : word
      return digits.allSatisfy { ("0"..."9").contains($0) }
    }
    guard words.count <= 3, isNumeric else {
      throw JSONPathProblem("invalid array index \(text)")
    }
    var numbers: [Int?] = []
    for word in words {
      guard let number = Int(word) else {
        guard word.isEmpty else { throw JSONPathProblem("array index \(word) is not a number") }
        numbers.append(nil)
        continue
      }
      numbers.append(number)
    }
    guard numbers.count > 1 else {
      let index = numbers[0] ?? 0
      return JSONPathSlice(start: index, end: index + 1, isIndex: true)
    }
    return JSONPathSlice(
      start: numbers[0], end: numbers[1], step: numbers.count > 2 ? numbers[2] : nil)
  }

  private mutating func filter() throws(JSONPathProblem) -> Node {
    position += 3
    let start = position
    // A filter has at most one quoted string, which may contain a parenthesis.
    var quote: Unicode.Scalar?
    var isClosed = false
    while true {
      guard let next = peek, next != "\n" else { throw JSONPathProblem("unterminated filter") }
      position += 1
      if next == "\"" || next == "'" {
        if quote == nil {
          quote = next
        } else if next == quote, input[position - 2] != "\\" {
          isClosed = true
        }
      } else if next == ")", (quote != nil) == isClosed {
        break
      }
    }
    guard peek == "]" else { throw JSONPathProblem("unclosed array expect ]") }
    let text = input[start..<position - 1]
    position += 1
    guard let (left, comparison, right) = Self.comparison(text) else {
      return .filter(left: try inner(Self.string(text)), comparison: nil, right: [])
    }
    return .filter(
      left: try inner(Self.string(left)), comparison: Self.string(comparison),
      right: try inner(Self.string(right)))
  }

  /// Splits a comparison such as `@.type=="Ready"`; nil if there is no operator.
  private static func comparison(
    _ text: ArraySlice<Unicode.Scalar>
  ) -> (ArraySlice<Unicode.Scalar>, ArraySlice<Unicode.Scalar>, ArraySlice<Unicode.Scalar>)? {
    func isComparing(_ scalar: Unicode.Scalar) -> Bool { "!<>=".unicodeScalars.contains(scalar) }
    guard let start = text.firstIndex(where: isComparing), start > text.startIndex else {
      return nil
    }
    var end = text[start...].firstIndex { !isComparing($0) } ?? text.endIndex
    // Leave at least one character for the right operand.
    if end == text.endIndex { end -= 1 }
    return end > start ? (text[..<start], text[start..<end], text[end...]) : nil
  }

  // MARK: Quotes

  private mutating func quoted(_ quote: Unicode.Scalar) throws(JSONPathProblem) -> String {
    let start = position
    repeat {
      position += 1
      guard let next = peek, next != "\n" else {
        throw JSONPathProblem("unterminated quoted string")
      }
    } while input[position] != quote || input[position - 1] == "\\"
    position += 1
    let inside = input[start + 1..<position - 1]
    guard let text = Self.unquoted(inside, quote) else {
      throw JSONPathProblem(
        "unquote string \(Self.string(input[start..<position])) error invalid syntax")
    }
    return text
  }

  /// Resolves Go's escapes (`strconv.UnquoteChar`); nil if one is invalid.
  private static func unquoted(
    _ text: ArraySlice<Unicode.Scalar>, _ quote: Unicode.Scalar
  ) -> String? {
    var result = String.UnicodeScalarView()
    var rest = text
    while let next = rest.popFirst() {
      guard next == "\\" else {
        result.append(next)
        continue
      }
      guard let escaped = rest.popFirst() else { return nil }
      switch escaped {
      case "a": result.append("\u{7}")
      case "b": result.append("\u{8}")
      case "f": result.append("\u{C}")
      case "n": result.append("\n")
      case "r": result.append("\r")
      case "t": result.append("\t")
      case "v": result.append("\u{B}")
      case "\\", quote: result.append(escaped)
      case "x", "u", "U":
        let digits = rest.prefix(escaped == "x" ? 2 : escaped == "u" ? 4 : 8)
        guard let code = UInt32(string(digits), radix: 16), let scalar = Unicode.Scalar(code)
        else { return nil }
        rest = rest[digits.endIndex...]
        result.append(scalar)
      default: return nil
      }
    }
    return String(result)
  }

  // MARK: Characters

  private var peek: Unicode.Scalar? { position < input.count ? input[position] : nil }

  private func follows(_ text: String) -> Bool {
    input[position...].starts(with: text.unicodeScalars)
  }

  private mutating func take(while isTaken: (Unicode.Scalar) -> Bool) -> String {
    let taken = input[position...].prefix(while: isTaken)
    position = taken.endIndex
    return Self.string(taken)
  }

  private static func string(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    var text = String.UnicodeScalarView()
    text.append(contentsOf: scalars)
    return String(text)
  }

  private static func isEndOfLine(_ scalar: Unicode.Scalar) -> Bool {
    scalar == "\r" || scalar == "\n"
  }

  private static func isTerminator(_ scalar: Unicode.Scalar) -> Bool {
    isEndOfLine(scalar) || " \t.,[]$@{}".unicodeScalars.contains(scalar)
  }

  private static func isAlphaNumeric(_ scalar: Unicode.Scalar) -> Bool {
    scalar == "_" || scalar.properties.isAlphabetic || scalar.properties.numericType == .decimal
  }
}

extension Substring {
  fileprivate var trimmingSpaces: Substring {
    var text = drop { $0 == " " }
    while text.last == " " { text.removeLast() }
    return text
  }
}
