import KubeAPI

/// Parses a template into text and actions.
struct GoTemplateParser {
  private typealias Problem = GoTemplate.Problem

  private enum Token: Equatable {
    case end, space, dot, pipe, comma, open, close, declare, assign
    /// A field name after a dot.
    case field(String)
    /// A variable name, including its `$`.
    case variable(String)
    case identifier(String)
    case literal(JSONValue)
  }

  /// How a list of nodes ends.
  private enum Stop { case text, end, otherwise }

  private let bytes: [UInt8]
  private var at = 0
  private var token = Token.end
  /// Where the token begins.
  private var start = 0
  /// Whether the previous action trims the whitespace after it (` -}}`).
  private var trims = false
  private var variables = ["$"]
  private var ranges = 0
  /// The number of open blocks and parentheses.
  private var depth = 0

  init(_ text: String) { bytes = Array(text.utf8) }

  mutating func template() throws(GoTemplate.Problem) -> [GoTemplate.Node] {
    let (nodes, stop) = try list()
    switch stop {
    case .text: return nodes
    case .end: throw problem("unexpected {{end}}")
    case .otherwise: throw problem("unexpected {{else}}")
    }
  }

  private func problem(_ message: String) -> GoTemplate.Problem {
    let line = 1 + bytes[..<min(at, bytes.count)].count { $0 == UInt8(ascii: "\n") }
    return Problem(message: "template: output:\(line): \(message)")
  }

  // MARK: Text and actions

  /// Enters a nesting level, with a depth limit to prevent stack overflow.
  private mutating func descend() throws(GoTemplate.Problem) {
    guard depth < 400 else { throw problem("max expression depth exceeded") }
    depth += 1
  }

  private mutating func list() throws(GoTemplate.Problem) -> ([GoTemplate.Node], Stop) {
    try descend()
    defer { depth -= 1 }
    var nodes: [GoTemplate.Node] = []
    while let opening = find("{{") {
      let isTrimmed = Self.trimsLeft(bytes[(opening + 2)...])
      add(bytes[at..<opening], isTrimmed: isTrimmed, to: &nodes)
      at = opening + (isTrimmed ? 3 : 2)
      if try skipComment() { continue }
      try next()
      if token == .space { try next() }
      switch token {
      case .identifier("end"):
        try expectEnd()
        return (nodes, .end)
      case .identifier("else"): return (nodes, .otherwise)
      case .identifier("if"): nodes.append(try choice("if"))
      case .identifier("with"): nodes.append(try choice("with"))
      case .identifier("range"): nodes.append(try range())
      case .identifier(let word) where word == "break" || word == "continue":
        guard ranges > 0 else { throw problem("{{\(word)}} outside {{range}}") }
        try expectEnd()
        nodes.append(.jump(isBreak: word == "break"))
      case .identifier(let word) where ["define", "template", "block"].contains(word):
        throw problem("{{\(word)}} is not supported in this simulation")
      default: nodes.append(.action(try pipeline("command", until: .end)))
      }
    }
    add(bytes[at...], isTrimmed: false, to: &nodes)
    at = bytes.count
    return (nodes, .text)
  }

  /// The position of the next occurrence of a two-character delimiter.
  private func find(_ signs: String) -> Int? {
    bytes.indices.dropFirst(at).first { bytes[$0...].starts(with: signs.utf8) }
  }

  private static func isBlank(_ byte: UInt8) -> Bool { " \t\r\n".utf8.contains(byte) }

  /// `{{- ` trims the whitespace before it.
  private static func trimsLeft(_ rest: ArraySlice<UInt8>) -> Bool {
    rest.first == UInt8(ascii: "-") && rest.dropFirst().first.map(isBlank) == true
  }

  private mutating func add(
    _ text: ArraySlice<UInt8>, isTrimmed: Bool, to nodes: inout [GoTemplate.Node]
  ) {
    var text = text
    if trims { text = text.drop(while: Self.isBlank) }
    trims = false
    while isTrimmed, let last = text.last, Self.isBlank(last) { text.removeLast() }
    if !text.isEmpty { nodes.append(.text(String(decoding: text, as: UTF8.self))) }
  }

  private mutating func skipComment() throws(GoTemplate.Problem) -> Bool {
    guard bytes[at...].drop(while: Self.isBlank).starts(with: "/*".utf8) else { return false }
    guard let end = find("*/") else { throw problem("unclosed comment") }
    at = end + 2
    try next()
    while token == .space { try next() }
    guard token == .end else { throw problem("comment ends before closing delimiter") }
    return true
  }

  private mutating func expectEnd() throws(GoTemplate.Problem) {
    try next()
    if token == .space { try next() }
    guard token == .end else { throw unexpected("end") }
  }

  // MARK: Blocks

  private mutating func choice(_ word: String) throws(GoTemplate.Problem) -> GoTemplate.Node {
    try descend()
    defer { depth -= 1 }
    let known = variables.count
    defer { variables.removeLast(variables.count - known) }
    try next()
    let condition = try pipeline(word, until: .end)
    let (body, otherwise) = try blocks(word)
    return .choice(condition, setsDot: word == "with", body, otherwise: otherwise)
  }

  private mutating func range() throws(GoTemplate.Problem) -> GoTemplate.Node {
    let known = variables.count
    defer { variables.removeLast(variables.count - known) }
    try next()
    let items = try pipeline("range", until: .end)
    ranges += 1
    defer { ranges -= 1 }
    let (body, otherwise) = try blocks("range")
    return .range(items, body, otherwise: otherwise)
  }

  /// Parses the nodes up to `end`, and those of the `else` branch.
  private mutating func blocks(
    _ word: String
  ) throws(GoTemplate.Problem) -> ([GoTemplate.Node], [GoTemplate.Node]) {
    let (body, stop) = try list()
    switch stop {
    case .text: throw problem("unexpected EOF")
    case .end: return (body, [])
    case .otherwise: break
    }
    try next()
    if token == .space { try next() }
    // `else if` and `else with` need no `end` of their own.
    if token == .identifier(word), word != "range" { return (body, [try choice(word)]) }
    guard token == .end else { throw unexpected("else") }
    let (otherwise, last) = try list()
    switch last {
    case .end: return (body, otherwise)
    case .text: throw problem("unexpected EOF")
    case .otherwise: throw problem("expected end; found {{else}}")
    }
  }

  // MARK: Pipelines

  /// Parses from the current token up to `end`.
  private mutating func pipeline(
    _ context: String, until end: Token
  ) throws(GoTemplate.Problem) -> GoTemplate.Pipeline {
    try descend()
    defer { depth -= 1 }
    var pipeline = GoTemplate.Pipeline()
    if token == .space { try next() }
    try declarations(&pipeline, isRange: context == "range")
    while true {
      if token == .space { try next() }
      if token == end { break }
      pipeline.commands.append(try command(context, until: end))
      guard token == .pipe else { break }
      try next()
    }
    guard !pipeline.commands.isEmpty else { throw problem("missing value for \(context)") }
    for variable in pipeline.variables where !pipeline.isAssignment { variables.append(variable) }
    return pipeline
  }

  /// Parses a leading `$x :=`, `$i, $x :=` or `$x =`, if there is one.
  private mutating func declarations(
    _ pipeline: inout GoTemplate.Pipeline, isRange: Bool
  ) throws(GoTemplate.Problem) {
    let before = self
    var names: [String] = []
    while case .variable(let name) = token {
      names.append(name)
      try next()
      if token == .space { try next() }
      if token == .declare || token == .assign {
        pipeline.isAssignment = token == .assign
        pipeline.variables = names
        return try next()
      }
      guard token == .comma, isRange, names.count == 1 else { break }
      try next()
      if token == .space { try next() }
    }
    self = before
  }

  private mutating func command(
    _ context: String, until end: Token
  ) throws(GoTemplate.Problem) -> GoTemplate.Command {
    var command = GoTemplate.Command()
    while true {
      if token == .space { try next() }
      if token == end || token == .pipe { break }
      command.words.append(try word(context))
      guard token == .space || token == end || token == .pipe else { throw unexpected("operand") }
    }
    guard !command.words.isEmpty else { throw unexpected("command") }
    return command
  }

  private mutating func word(_ context: String) throws(GoTemplate.Problem) -> GoTemplate.Word {
    let first = start
    let inner: GoTemplate.Pipeline?
    let head = token
    if token == .open {
      try next()
      inner = try pipeline("parenthesized pipeline", until: .close)
      guard token == .close else { throw problem("unclosed left paren") }
    } else {
      inner = nil
    }
    try next()
    var position = first
    var fields: [String] = []
    while case .field(let name) = token {
      if fields.isEmpty { position = start }
      fields.append(name)
      try next()
    }
    let term = try term(head, inner, fields)
    let text = String(decoding: bytes[first..<start], as: UTF8.self)
    return GoTemplate.Word(term: term, position: position, text: text)
  }

  private func term(
    _ head: Token, _ inner: GoTemplate.Pipeline?, _ fields: [String]
  ) throws(GoTemplate.Problem) -> GoTemplate.Term {
    if let inner { return .pipeline(inner, fields) }
    switch head {
    case .dot where fields.isEmpty: return .dot
    case .field(let name): return .field([name] + fields)
    case .variable(let name):
      guard variables.contains(name) else { throw problem("undefined variable \"\(name)\"") }
      return .variable(name, fields)
    case .identifier("nil") where fields.isEmpty: return .null
    case .identifier(let name) where fields.isEmpty:
      guard GoTemplateFunction(rawValue: name) != nil else {
        throw problem("function \"\(name)\" not defined")
      }
      return .function(name)
    case .literal(let value) where fields.isEmpty: return .literal(value)
    default: throw unexpected("command")
    }
  }

  /// Go's error for an unexpected token.
  private func unexpected(_ context: String) -> GoTemplate.Problem {
    let sign = token == .end ? "}}" : String(decoding: bytes[start..<at], as: UTF8.self)
    return problem("unexpected \(token == .dot ? "<\(sign)>" : "\"\(sign)\"") in \(context)")
  }

  // MARK: Tokens

  private mutating func next() throws(GoTemplate.Problem) {
    start = at
    guard at < bytes.count else { throw problem("unclosed action") }
    let rest = bytes[at...]
    if rest.starts(with: "}}".utf8) { return take(.end, 2) }
    let byte = bytes[at]
    if Self.isBlank(byte) {
      let length = rest.prefix(while: Self.isBlank).count
      if rest.dropFirst(length).starts(with: "-}}".utf8) {
        trims = true
        return take(.end, length + 3)
      }
      return take(.space, length)
    }
    switch byte {
    case UInt8(ascii: "|"): take(.pipe, 1)
    case UInt8(ascii: ","): take(.comma, 1)
    case UInt8(ascii: "("): take(.open, 1)
    case UInt8(ascii: ")"): take(.close, 1)
    case UInt8(ascii: "="): take(.assign, 1)
    case UInt8(ascii: ":") where rest.dropFirst().first == UInt8(ascii: "="): take(.declare, 2)
    case UInt8(ascii: "\""), UInt8(ascii: "`"), UInt8(ascii: "'"): try quoted(byte)
    case UInt8(ascii: "."), UInt8(ascii: "$"):
      let name = Self.name(rest.dropFirst())
      if byte == UInt8(ascii: "$") { return take(.variable("$" + name), name.utf8.count + 1) }
      if name.isEmpty, rest.dropFirst().first.map(Self.isDigit) == true { return try number() }
      take(name.isEmpty ? .dot : .field(name), name.utf8.count + 1)
    case _ where Self.isDigit(byte) || "+-".utf8.contains(byte): try number()
    default:
      let name = Self.name(rest)
      guard !name.isEmpty else {
        throw problem("unexpected \"\(Character(Unicode.Scalar(byte)))\" in command")
      }
      switch name {
      case "true", "false": take(.literal(.bool(name == "true")), name.utf8.count)
      default: take(.identifier(name), name.utf8.count)
      }
    }
  }

  private mutating func take(_ token: Token, _ length: Int) {
    self.token = token
    at += length
  }

  private static func isDigit(_ byte: UInt8) -> Bool { (48...57).contains(byte) }

  /// Letters, digits and `_`, not beginning with a digit.
  private static func name(_ rest: ArraySlice<UInt8>) -> String {
    guard let first = rest.first, !isDigit(first) else { return "" }
    let name = rest.prefix { byte in
      isDigit(byte) || byte == UInt8(ascii: "_") || byte >= 0x80
        || (65...90).contains(byte & ~0x20)
    }
    return String(decoding: name, as: UTF8.self)
  }

  private mutating func number() throws(GoTemplate.Problem) {
    let text = String(
      decoding: bytes[at...].prefix { "+-.0123456789abcdefxABCDEFX_".utf8.contains($0) },
      as: UTF8.self)
    if let number = Int64(text) { return take(.literal(.integer(number)), text.utf8.count) }
    guard Double(text) != nil else { throw problem("bad number syntax: \"\(text)\"") }
    take(.literal(.number(text)), text.utf8.count)
  }

  private mutating func quoted(_ quote: UInt8) throws(GoTemplate.Problem) {
    var end = at + 1
    let isRaw = quote == UInt8(ascii: "`")
    while end < bytes.count, bytes[end] != quote, isRaw || bytes[end] != UInt8(ascii: "\n") {
      end += !isRaw && bytes[end] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard end < bytes.count, bytes[end] == quote else {
      throw problem(isRaw ? "unterminated raw quoted string" : "unterminated quoted string")
    }
    let inner = String(decoding: bytes[(at + 1)..<end], as: UTF8.self)
    let value = isRaw ? inner : Self.unescaped(inner)
    if quote == UInt8(ascii: "'"), let character = value.unicodeScalars.first {
      take(.literal(.integer(Int64(character.value))), end + 1 - at)
    } else {
      take(.literal(.string(value)), end + 1 - at)
    }
  }

  private static func unescaped(_ text: String) -> String {
    var out = ""
    var isEscaped = false
    for character in text {
      if isEscaped {
        let known: [Character: Character] = ["n": "\n", "t": "\t", "r": "\r"]
        out.append(known[character] ?? character)
        isEscaped = false
      } else if character == "\\" {
        isEscaped = true
      } else {
        out.append(character)
      }
    }
    return out
  }
}
