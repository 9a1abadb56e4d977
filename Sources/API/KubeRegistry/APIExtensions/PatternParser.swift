/// Compiles a regular expression for `Pattern`.
struct PatternParser {
  typealias Program = [Pattern.Instruction]
  typealias Ranges = [ClosedRange<UInt32>]

  static let word: Ranges = [48...57, 65...90, 95...95, 97...122]
  private static let sizeLimit: Int = 10_000
  private static let depthLimit: Int = 50

  private var rest: ArraySlice<Unicode.Scalar>

  init(_ text: Substring) { rest = ArraySlice(text.unicodeScalars) }

  mutating func parse() throws(Pattern.Problem) -> Program {
    guard rest.count <= Self.sizeLimit else { throw .unsupported }
    let program: Program = try alternatives(depth: 0)
    guard rest.isEmpty else { throw .invalid("unexpected )") }
    return program
  }

  private mutating func take(_ text: String) -> Bool {
    guard rest.starts(with: text.unicodeScalars) else { return false }
    rest = rest.dropFirst(text.count)
    return true
  }

  private mutating func alternatives(depth: Int) throws(Pattern.Problem) -> Program {
    var earlier: Program?
    repeat {
      var branch: Program = []
      while let next: Unicode.Scalar = rest.first, next != "|", next != ")" {
        let unit: Program = try atom(depth: depth)
        branch += try repeated(unit)
        guard branch.count + (earlier?.count ?? 0) <= Self.sizeLimit else { throw .unsupported }
      }
      if var joined: Program = earlier {
        joined.insert(.fork(joined.count + 2), at: 0)
        joined.append(.jump(branch.count + 1))
        branch = joined + branch
      }
      earlier = branch
    } while take("|")
    return earlier ?? []
  }

  private mutating func repeated(_ unit: Program) throws(Pattern.Problem) -> Program {
    guard let (least, most) = bounds() else { return unit }
    _ = take("?")
    let copies: Int = most ?? least
    guard least <= copies, copies <= 1_000 else { throw .invalid("invalid repeat count") }
    guard copies * unit.count <= Self.sizeLimit else { throw .unsupported }
    var program: Program = Array(repeatElement(unit, count: least).joined())
    for _ in least..<copies { program += [.fork(unit.count + 1)] + unit }
    if most == nil {
      program += [.fork(unit.count + 2)] + unit
      program.append(.jump(-unit.count - 1))
    }
    return program
  }

  /// A brace that starts no count is an ordinary character.
  private mutating func bounds() -> (Int, Int?)? {
    if take("*") { return (0, nil) }
    if take("+") { return (1, nil) }
    if take("?") { return (0, 1) }
    guard rest.first == "{", let close: Int = rest.prefix(20).firstIndex(of: "}") else {
      return nil
    }
    let parts: [Substring] = String(String.UnicodeScalarView(rest[..<close].dropFirst()))
      .split(separator: ",", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.joined().allSatisfy(\.isNumber), let least: Int = Int(parts[0]) else { return nil }
    rest = rest[(close + 1)...]
    return (least, Int(parts[parts.count - 1]))
  }

  private mutating func atom(depth: Int) throws(Pattern.Problem) -> Program {
    if take("(") { return try group(depth: depth + 1) }
    if take("[") { return [try characterClass()] }
    if take("^") || take("\\A") { return [.start] }
    if take("$") || take("\\z") { return [.end] }
    if take("\\b") { return [.wordBoundary(true)] }
    if take("\\B") { return [.wordBoundary(false)] }
    if take(".") { return [.scalar([10...10], isNegated: true)] }
    guard bounds() == nil else { throw .invalid("missing argument to repetition operator") }
    return [.scalar(try member(), isNegated: false)]
  }

  private mutating func group(depth: Int) throws(Pattern.Problem) -> Program {
    if take("?=") || take("?!") || take("?<=") || take("?<!") {
      throw .invalid("invalid or unsupported Perl syntax")
    }
    if take("?P<") || take("?<") { rest = rest.drop { $0 != ">" }.dropFirst() }
    guard depth <= Self.depthLimit, take("?:") || rest.first != "?" else { throw .unsupported }
    let program: Program = try alternatives(depth: depth)
    guard take(")") else { throw .invalid("missing closing )") }
    return program
  }

  private mutating func characterClass() throws(Pattern.Problem) -> Pattern.Instruction {
    let isNegated: Bool = take("^")
    var ranges: Ranges = []
    repeat {
      if take("[:") { throw .unsupported }
      let first: Ranges = try member()
      guard first.count == 1, first[0].count == 1, rest.dropFirst().first != "]", take("-") else {
        ranges += first
        continue
      }
      let last: UInt32 = try member()[0].lowerBound
      guard first[0].lowerBound <= last else { throw .invalid("invalid character class range") }
      ranges.append(first[0].lowerBound...last)
    } while !take("]")
    return .scalar(ranges, isNegated: isNegated)
  }

  /// One character, or the class that an escape stands for.
  private mutating func member() throws(Pattern.Problem) -> Ranges {
    let isEscape: Bool = take("\\")
    guard let scalar: Unicode.Scalar = rest.popFirst() else {
      throw .invalid(isEscape ? "trailing backslash at end of expression" : "missing closing ]")
    }
    guard isEscape, scalar != "_", Self.word.contains(where: { $0.contains(scalar.value) }) else {
      return [scalar.value...scalar.value]
    }
    switch scalar {
    case "d": return [48...57]
    case "D": return [0...47, 58...UInt32.max]
    case "s": return [9...10, 12...13, 32...32]
    case "S": return [0...8, 11...11, 14...31, 33...UInt32.max]
    case "w": return Self.word
    case "W": return [0...47, 58...64, 91...94, 96...96, 123...UInt32.max]
    case "t": return [9...9]
    case "n": return [10...10]
    case "r": return [13...13]
    default: throw .unsupported
    }
  }
}
