/// The speed of virtual time, as a step on a logarithmic scale from slow motion to unlimited.
///
/// A front end asks for one with `setSpeed`. It holds until the next, except at the guided pace.
public struct Speed: Sendable, Hashable {
  /// Virtual microseconds per 1000 real microseconds, ascending. The step after the last is
  /// unlimited.
  package static let scale = [
    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
    200_000, 500_000, 1_000_000,
  ]

  package private(set) var step: Int

  public static let real = Speed(step: 9)
  public static let maximum = Speed(step: scale.count)

  private init(step: Int) { self.step = min(max(step, 0), Self.scale.count) }

  /// Parses `10`, `10x`, `0.5`, `1/100` or `max`, rounding down to a step. Returns nil for invalid
  /// text.
  public init?(_ text: String) {
    var text = text.lowercased()
    if text.hasSuffix("x") && text != "max" { text.removeLast() }
    if text == "max" {
      self = .maximum
      return
    }
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    guard let first = parts.first.flatMap({ Double($0) }), parts.count <= 2, first > 0,
      let divisor = parts.count == 2 ? Double(parts[1]) : 1, divisor > 0
    else { return nil }
    let wanted = first / divisor * 1000
    guard wanted.isFinite, wanted >= 0.999 else { return nil }
    self.init(step: (Self.scale.lastIndex { Double($0) <= wanted + 1e-6 }) ?? 0)
  }

  /// The speed in thousandths of real time; nil if unlimited.
  public var perMille: Int? { step < Self.scale.count ? Self.scale[step] : nil }

  package var faster: Speed { Speed(step: step + 1) }
  package var slower: Speed { Speed(step: step - 1) }

  /// `1x`, `1/100x`, `max`.
  package var text: String {
    guard let perMille else { return "max" }
    return perMille >= 1000 ? "\(perMille / 1000)x" : "1/\(1000 / perMille)x"
  }
}
