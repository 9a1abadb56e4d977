/// A source of random numbers: a sequential generator (`PRNG`) or keyed values (`Draws`).
///
/// The helper methods are shared. Callers use concrete types, so that the compiler can specialise
/// them.
public protocol RandomSource {
  /// 64 random bits.
  mutating func next() -> UInt64
  /// A number in `0..<bound`.
  mutating func below(_ bound: UInt64) -> UInt64
}

extension RandomSource {
  /// An index in `0..<count`.
  @inlinable
  public mutating func index(below count: Int) -> Int { Int(below(UInt64(count))) }

  /// A span in `low...high`, to the microsecond.
  @inlinable
  public mutating func span(_ low: Span, _ high: Span) -> Span {
    precondition(low <= high, "empty range of spans")
    let width = UInt64(high.microseconds - low.microseconds) + 1
    return Span(microseconds: low.microseconds + Int64(below(width)))
  }

  /// `span` stretched by a factor drawn from 1 to 1 + `ratio`, as `wait.Jitter` of Kubernetes does.
  @inlinable
  public mutating func jitter(_ span: Span, by ratio: Ratio) -> Span {
    let maxJitter = UInt64(span.microseconds) * ratio.numerator / ratio.denominator
    return Span(microseconds: span.microseconds + Int64(maxJitter == 0 ? 0 : below(maxJitter)))
  }

  /// True with probability `ratio`.
  @inlinable
  public mutating func chance(_ ratio: Ratio) -> Bool {
    below(ratio.denominator) < ratio.numerator
  }
}
