extension String {
  /// The text with control characters made visible, so that a terminal does not act on them.
  ///
  /// Escape becomes `^[` and a carriage return `\r`, as in kubectl. Other C0 controls get caret
  /// notation too, and C1 controls become `\u009b`. Line feeds and tabs stay.
  public var escapingControls: String {
    guard unicodeScalars.contains(where: Self.isControl) else { return self }
    var result: String = ""
    for scalar in unicodeScalars {
      if !Self.isControl(scalar) {
        result.unicodeScalars.append(scalar)
      } else if scalar == "\r" {
        result += "\\r"
      } else if scalar.isASCII {
        result += "^" + String(Unicode.Scalar(UInt8(scalar.value) ^ 0x40))
      } else {
        result += "\\u00" + String(scalar.value, radix: 16)
      }
    }
    return result
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    let value: UInt32 = scalar.value
    return value < 0x20 ? value != 0x0A && value != 0x09 : value >= 0x7F && value < 0xA0
  }
}
