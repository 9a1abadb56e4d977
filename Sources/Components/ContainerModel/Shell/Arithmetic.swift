/// Evaluates the integer expressions of `$(( ))` and `expr`, by precedence climbing.
struct Arithmetic {
  private var input: Parser
  private let variable: (String) -> String

  /// Longer symbols come before their prefixes.
  private static let operators: [(symbol: String, precedence: Int)] = [
    ("||", 1), ("&&", 2), ("==", 3), ("!=", 3), ("<=", 4), (">=", 4), ("<", 4), (">", 4),
    ("+", 5), ("-", 5), ("*", 6), ("/", 6), ("%", 6),
  ]

  /// Nil for an unsupported expression, or a division by zero.
  static func evaluate(_ text: String, variable: @escaping (String) -> String) -> Int? {
    var arithmetic: Arithmetic = Arithmetic(input: Parser(text: Array(text)), variable: variable)
    let value: Int? = try? arithmetic.expression(above: 0)
    return arithmetic.input.next == nil ? value : nil
  }

  private mutating func expression(above floor: Int) throws -> Int {
    var value: Int = try operand()
    while let (symbol, precedence) = Self.operators.first(where: { input.sees($0.symbol) }),
      precedence > floor
    {
      input.position += symbol.count
      value = try Self.apply(symbol, value, expression(above: precedence))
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
    if input.take("-") { return try 0 &- operand() }
    if input.take("!") { return try operand() == 0 ? 1 : 0 }
    if input.take("(") {
      let value: Int = try expression(above: 0)
      try input.expect(")")
      return value
    }
    let token: String = input.take(while: \.isNameCharacter)
    if token.isVariableName { return Int(variable(token)) ?? 0 }
    guard let number: Int = Int(token) else { throw UnsupportedSyntax() }
    return number
  }

  static func apply(_ symbol: String, _ a: Int, _ b: Int) throws -> Int {
    switch symbol {
    case "+": a &+ b
    case "-": a &- b
    case "*": a &* b
    case "/" where b != 0: a.dividedReportingOverflow(by: b).partialValue
    case "%" where b != 0: a.remainderReportingOverflow(dividingBy: b).partialValue
    case "||": a != 0 || b != 0 ? 1 : 0
    case "&&": a != 0 && b != 0 ? 1 : 0
    case "==", "-eq": a == b ? 1 : 0
    case "!=", "-ne": a != b ? 1 : 0
    case "<", "-lt": a < b ? 1 : 0
    case "<=", "-le": a <= b ? 1 : 0
    case ">", "-gt": a > b ? 1 : 0
    case ">=", "-ge": a >= b ? 1 : 0
    default: throw UnsupportedSyntax()
    }
  }
}
