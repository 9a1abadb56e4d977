/// Converts IPv4 addresses to and from dotted decimal.
public enum IPv4 {
  /// Parses a dotted-decimal IPv4 address; nil if it is invalid.
  public static func parse(_ text: some StringProtocol) -> UInt32? {
    var address: UInt32 = 0
    var octet: UInt32 = 0
    var digits = 0
    var octets = 1
    for byte in text.utf8 {
      if byte == UInt8(ascii: ".") {
        guard digits > 0, octets < 4 else { return nil }
        address = address << 8 | octet
        octets += 1
        octet = 0
        digits = 0
      } else {
        // Reject leading zeros, which some programs read as octal.
        guard (48...57).contains(byte), digits == 0 || octet != 0 else { return nil }
        octet = octet * 10 + UInt32(byte - 48)
        digits += 1
        if octet > 255 { return nil }
      }
    }
    return octets == 4 && digits > 0 ? address << 8 | octet : nil
  }

  public static func text(_ address: UInt32) -> String {
    "\(address >> 24).\(address >> 16 & 255).\(address >> 8 & 255).\(address & 255)"
  }
}
