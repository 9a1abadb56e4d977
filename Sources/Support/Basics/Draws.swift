/// Random values that depend only on a seed and two keys (SplitMix64), not on earlier draws.
///
/// With a shared generator, removing one event changes every later random value. With keys (a link
/// and the time, or a pod and its attempt number), all other values stay the same, so two runs that
/// differ in one input can be compared. No state is kept between decisions.
@frozen
public struct Draws: RandomSource, Sendable {
  @usableFromInline var state: UInt64

  @inlinable
  public init(_ seed: UInt64, _ first: UInt64, _ second: UInt64 = 0) {
    state = Self.mix(Self.mix(seed ^ 0x2545_F491_4F6C_DD1D) ^ first)
    state = Self.mix(state ^ second &* 0xD1B5_4A32_D192_ED03)
  }

  @inlinable
  static func mix(_ word: UInt64) -> UInt64 {
    var z = word &+ 0x9E37_79B9_7F4A_7C15
    z = (z ^ (z >> 30)) &* 0xBF58_476D_1CE4_E5B9
    z = (z ^ (z >> 27)) &* 0x94D0_49BB_1331_11EB
    return z ^ (z >> 31)
  }

  @inlinable
  public mutating func next() -> UInt64 {
    let word = Self.mix(state)
    state &+= 0x9E37_79B9_7F4A_7C15
    return word
  }

  /// A number in `0..<bound`. The bias is below one in 2^32 for every bound under 2^32.
  @inlinable
  public mutating func below(_ bound: UInt64) -> UInt64 {
    precondition(bound > 0, "below(0) has no answer")
    return next().multipliedFullWidth(by: bound).high
  }
}
