import SessionInterface

/// Measures the actual speed over about one second of real time.
struct SpeedMeter: Sendable {
  private var real: UInt64 = 0
  private var virtual: UInt64 = 0
  /// Thousandths of real time; nil before the first second is over.
  private(set) var perMille: Int?

  mutating func add(real: UInt64, virtual: UInt64) {
    self.real += real
    self.virtual += virtual
    if self.real >= 1_000_000 {
      perMille = Int(self.virtual * 1000 / self.real)
      self.real = 0
      self.virtual = 0
    }
  }

  mutating func restart() { self = SpeedMeter() }

  /// The actual speed as text, if it is below 85% of the requested speed or that is unlimited.
  func shortfall(of speed: Speed) -> String? {
    guard let perMille else { return nil }
    if let asked = speed.perMille, perMille * 100 >= asked * 85 { return nil }
    return perMille >= 10_000 ? "\(perMille / 1000)x" : Self.decimal(perMille)
  }

  private static func decimal(_ perMille: Int) -> String {
    "\(perMille / 1000).\(perMille % 1000 / 100)x"
  }
}
