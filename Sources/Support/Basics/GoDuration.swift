/// Why a user's duration was refused.
public struct DurationProblem: Error, Sendable, Equatable {
  /// Says what was expected, and names the limit if that is the cause.
  public let message: String

  public static let tooLong: DurationProblem = DurationProblem(
    message: "expected a duration of at most 8760h (the limit is one year)")
}

extension Span {
  /// The longest duration that a scenario, a fault or a flag may give: one year.
  public static let longestInput: Span = .hours(24 * 365)

  /// Reads a duration as Go's `time.ParseDuration` does: `1h2m3.5s`, `300ms`, `50us`. Nil if the
  /// text is malformed or beyond Go's range of 292 years.
  public init?(goDuration text: String) {
    guard let nanoseconds: Int64 = Self.nanoseconds(text).flatMap({ Int64(exactly: $0) }) else {
      return nil
    }
    // Rounds away from zero, since a timeout of zero often means "no timeout".
    self.init(microseconds: nanoseconds / 1000 + (nanoseconds % 1000).signum())
  }

  /// Reads a Go duration of at most `longestInput`.
  public init(input text: String, allowsNegative: Bool = false) throws(DurationProblem) {
    guard let nanoseconds: Int128 = Self.nanoseconds(text), allowsNegative || nanoseconds >= 0
    else { throw DurationProblem(message: "expected a duration such as 300ms, 60s or 1h30m") }
    guard let span: Span = Span(goDuration: text),
      abs(span.microseconds) <= Self.longestInput.microseconds
    else {
      throw .tooLong
    }
    self = span
  }

  private static let units: [(name: Substring, nanoseconds: Int128)] = [
    ("ns", 1), ("us", 1_000), ("\u{B5}s", 1_000), ("\u{3BC}s", 1_000), ("ms", 1_000_000),
    ("s", 1_000_000_000), ("m", 60_000_000_000), ("h", 3_600_000_000_000),
  ]

  /// Nil if the text is malformed. A huge value saturates beyond the range of `Int64`.
  private static func nanoseconds(_ text: String) -> Int128? {
    func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }
    let ceiling: Int128 = Int128(UInt64.max)
    var rest: Substring = text.first == "-" || text.first == "+" ? text.dropFirst() : text[...]
    if rest == "0" { return 0 }
    var total: Int128 = 0
    repeat {
      let whole: Substring = rest.prefix(while: isDigit)
      rest = rest[whole.endIndex...]
      var fraction: Substring = ""
      if rest.first == "." {
        fraction = rest.dropFirst().prefix(while: isDigit)
        rest = rest[fraction.endIndex...]
      }
      let name: Substring = rest.prefix { !isDigit($0) && $0 != "." }
      rest = rest[name.endIndex...]
      guard !whole.isEmpty || !fraction.isEmpty,
        let unit: Int128 = units.first(where: { $0.name == name })?.nanoseconds
      else { return nil }
      let count: Int128 = whole.isEmpty ? 0 : Int128(UInt64(whole) ?? .max)
      let decimals: Substring = fraction.prefix(18)
      let scale: Int128 = decimals.reduce(1) { scale, _ in scale * 10 }
      let part: Int128 = Int128(UInt64(decimals) ?? 0) * unit / scale
      total = min(ceiling, total + count * unit + part)
    } while !rest.isEmpty
    return text.first == "-" ? -total : total
  }
}
