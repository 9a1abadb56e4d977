/// A 128-bit object identity, printed as a version 4 UUID.
public struct UID: Hashable, Comparable, Sendable {
  public var high: UInt64
  public var low: UInt64

  public init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = low
  }

  /// The UID of an object before an API server assigns one.
  public static let none = UID(high: 0, low: 0)
  public var isNone: Bool { high == 0 && low == 0 }

  public static func < (a: UID, b: UID) -> Bool {
    a.high == b.high ? a.low < b.low : a.high < b.high
  }

  /// `8-4-4-4-12` hexadecimal digits; empty for `none`.
  public var text: String {
    if isNone { return "" }
    return String(unsafeUninitializedCapacity: 36) { bytes in
      var count: Int = 0
      for position in 0..<32 {
        if position == 8 || position == 12 || position == 16 || position == 20 {
          bytes[count] = UInt8(ascii: "-")
          count += 1
        }
        let digit: UInt8 = UInt8((position < 16 ? high : low) >> (60 - 4 * (position % 16)) & 15)
        bytes[count] = digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") + digit - 10
        count += 1
      }
      return count
    }
  }

  public init?(text: String) {
    if text.isEmpty {
      self = .none
      return
    }
    let digits = text.utf8.filter { $0 != 45 }
    let string = String(decoding: digits, as: UTF8.self)
    guard digits.count == 32, let high = UInt64(string.prefix(16), radix: 16),
      let low = UInt64(string.suffix(16), radix: 16)
    else { return nil }
    self.init(high: high, low: low)
  }
}
