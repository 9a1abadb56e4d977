import KubeAPI

/// Evaluates the integer expressions of `$(( ))` and `let`, by precedence climbing.
struct Arithmetic {
  struct Problem: Error {
    var message: String = "arithmetic syntax error"
  }

  private var input: Parser
  private var variables: StringMap
  private var assigned: StringMap = StringMap()
  /// False in the operand that `&&`, `||` or `?:` skips.
  private var isLive: Bool = true

  /// Longer symbols come before their prefixes.
  private static let operators: [(symbol: String, precedence: Int)] = [
    ("||", 1), ("&&", 2), ("|", 3), ("^", 4), ("&", 5), ("==", 6), ("!=", 6), ("<<", 8), (">>", 8),
    ("<=", 7), (">=", 7), ("<", 7), (">", 7), ("+", 9), ("-", 9), ("**", 11), ("*", 10), ("/", 10),
    ("%", 10),
  ]

  static func evaluate(_ text: String, variables: StringMap) throws -> (
    value: Int, assigned: StringMap
  ) {
    guard !text.allSatisfy(\.isWhitespace) else { return (0, StringMap()) }
    var arithmetic = Arithmetic(input: Parser(text: Array(text)), variables: variables)
    var value = try arithmetic.conditional()
    while arithmetic.input.take(",") { value = try arithmetic.conditional() }
    guard arithmetic.input.next == nil else { throw Problem() }
    return (value, arithmetic.assigned)
  }

  private mutating func conditional() throws -> Int {
    try input.descend()
    defer { input.depth -= 1 }
    let test = try expression(above: 0)
    guard input.take("?") else { return test }
    let yes = try evaluating(test != 0) { try $0.conditional() }
    guard input.take(":") else { throw Problem() }
    let no = try evaluating(test == 0) { try $0.conditional() }
    return test != 0 ? yes : no
  }

  private mutating func evaluating(_ isNeeded: Bool, _ part: (inout Arithmetic) throws -> Int)
    throws -> Int
  {
    let wasLive = isLive
    defer { isLive = wasLive }
    isLive = wasLive && isNeeded
    return try part(&self)
  }

  private mutating func expression(above floor: Int) throws -> Int {
    var value = try operand()
    while let (symbol, precedence) = Self.operators.first(where: { input.sees($0.symbol) }),
      precedence > floor
    {
      input.position += symbol.count
      let isNeeded = symbol == "&&" ? value != 0 : symbol != "||" || value == 0
      let other = try evaluating(isNeeded) { try $0.expression(above: precedence) }
      value = isLive ? try Self.apply(symbol, value, other) : 0
    }
    return value
  }

  private mutating func operand() throws -> Int {
    try input.descend()
    input.skipBlanks(andLines: true)
    defer {
      input.depth -= 1
      input.skipBlanks(andLines: true)
    }
    for (symbol, step) in [("++", 1), ("--", -1)]
    where input.sees(symbol) && input.text.dropFirst(input.position + 2).first?.isLetter == true {
      input.position += 2
      let name = input.take(while: \.isNameCharacter)
      return set(name, to: try value(of: name) &+ step)
    }
    if input.take("-") { return try 0 &- operand() }
    if input.take("+") { return try operand() }
    if input.take("~") { return try ~operand() }
    if input.take("!") { return try operand() == 0 ? 1 : 0 }
    if input.take("(") {
      let value = try conditional()
      guard input.take(")") else { throw Problem() }
      return value
    }
    let token = input.take(while: \.isNameCharacter)
    return token.isVariableName ? try variable(token) : try Self.number(token)
  }

  /// A variable, with the assignment that may follow it.
  private mutating func variable(_ name: String) throws -> Int {
    input.skipBlanks()
    if !input.sees("=="), input.take("=") { return set(name, to: try conditional()) }
    let old = try value(of: name)
    for symbol in ["+", "-", "*", "/", "%", "|", "&", "^", "<<", ">>"]
    where input.take(symbol + "=") {
      return set(name, to: try Self.apply(symbol, old, conditional()))
    }
    for (symbol, step) in [("++", 1), ("--", -1)] where input.take(symbol) {
      _ = set(name, to: old &+ step)
    }
    return old
  }

  private func value(of name: String) throws -> Int {
    let text = (variables[name] ?? "").filter { !$0.isWhitespace }
    if text.isEmpty || text.isVariableName && variables[text] == nil { return 0 }
    // A value may itself be an expression.
    guard text.dropFirst(text.first == "-" ? 1 : 0).allSatisfy(\.isHexDigit) || text.hasPrefix("0x")
    else { throw text.contains(".") ? Problem() : SyntaxProblem.unsupported }
    return text.first == "-"
      ? 0 &- (try Self.number(String(text.dropFirst()))) : try Self.number(text)
  }

  private mutating func set(_ name: String, to value: Int) -> Int {
    if isLive { (variables[name], assigned[name]) = (String(value), String(value)) }
    return value
  }

  private static func number(_ token: String) throws -> Int {
    let value =
      token.hasPrefix("0x")
      ? Int(token.dropFirst(2), radix: 16) : Int(token, radix: token.first == "0" ? 8 : 10)
    guard let value else { throw Problem() }
    return value
  }

  static func apply(_ symbol: String, _ a: Int, _ b: Int) throws -> Int {
    switch symbol {
    case "+": a &+ b
    case "-": a &- b
    case "*": a &* b
    case "/" where b != 0: a.dividedReportingOverflow(by: b).partialValue
    case "%" where b != 0: a.remainderReportingOverflow(dividingBy: b).partialValue
    case "/", "%": throw Problem(message: "divide by zero")
    case "**" where (0...64).contains(b): repeatElement(a, count: b).reduce(1, &*)
    case "|": a | b
    case "^": a ^ b
    case "&": a & b
    case "<<": a &<< b
    case ">>": a &>> b
    case "||": a != 0 || b != 0 ? 1 : 0
    case "&&": a != 0 && b != 0 ? 1 : 0
    case "==", "=", "-eq": a == b ? 1 : 0
    case "!=", "-ne": a != b ? 1 : 0
    case "<", "-lt": a < b ? 1 : 0
    case "<=", "-le": a <= b ? 1 : 0
    case ">", "-gt": a > b ? 1 : 0
    case ">=", "-ge": a >= b ? 1 : 0
    default: throw SyntaxProblem.unsupported
    }
  }
}
