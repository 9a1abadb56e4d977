/// Standard base64 with padding (RFC 4648 §4), as used for Secrets and binary data.
public enum Base64 {
  private static let alphabet = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
  private static let urlAlphabet = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

  public static func encode(_ bytes: some Collection<UInt8>) -> String { encode(Array(bytes)) }

  // Takes an array, because reading through `Collection` allocates for each byte.
  public static func encode(_ bytes: [UInt8]) -> String {
    encode(bytes, alphabet, isPadded: true)
  }

  /// The URL-safe alphabet (RFC 4648 §5) without padding, for URLs and tokens.
  public static func encodeURL(_ bytes: [UInt8]) -> String {
    encode(bytes, urlAlphabet, isPadded: false)
  }

  private static func encode(
    _ bytes: [UInt8], _ alphabet: [UInt8], isPadded: Bool
  ) -> String {
    String(unsafeUninitializedCapacity: (bytes.count + 2) / 3 * 4) { out in
      var count = 0
      var at = 0
      while at < bytes.count {
        var group: Int = Int(bytes[at]) << 16
        if at + 1 < bytes.count { group |= Int(bytes[at + 1]) << 8 }
        if at + 2 < bytes.count { group |= Int(bytes[at + 2]) }
        out[count] = alphabet[group >> 18]
        out[count + 1] = alphabet[group >> 12 & 63]
        out[count + 2] = alphabet[group >> 6 & 63]
        out[count + 3] = alphabet[group & 63]
        count += 4
        at += 3
      }
      let padding: Int = at - bytes.count
      for index in (count - padding)..<count { out[index] = UInt8(ascii: "=") }
      return isPadded ? count : count - padding
    }
  }

  /// Nil if `text` is not valid base64. Line breaks are skipped, as in Go.
  public static func decode(_ text: String) -> [UInt8]? {
    var out: [UInt8] = []
    return scan(text, into: &out) == nil ? out : nil
  }

  /// The inverse of `encodeURL`.
  public static func decodeURL(_ text: String) -> [UInt8]? {
    var standard: [UInt8] = []
    standard.reserveCapacity(text.utf8.count + 3)
    for byte in text.utf8 {
      switch byte {
      case UInt8(ascii: "-"): standard.append(UInt8(ascii: "+"))
      case UInt8(ascii: "_"): standard.append(UInt8(ascii: "/"))
      default: standard.append(byte)
      }
    }
    while standard.count % 4 != 0 { standard.append(UInt8(ascii: "=")) }
    return decode(String(decoding: standard, as: UTF8.self))
  }

  /// The offset in Go's `illegal base64 data at input byte` error; nil if the text is valid.
  public static func firstBadByte(_ text: String) -> Int? {
    var out: [UInt8] = []
    return scan(text, into: &out)
  }

  private static func scan(_ text: String, into out: inout [UInt8]) -> Int? {
    var group: UInt32 = 0
    var held = 0
    var padding = 0
    var offset = 0
    for byte in text.utf8 {
      defer { offset += 1 }
      if byte == 0x0A || byte == 0x0D { continue }
      if byte == UInt8(ascii: "=") {
        guard held >= 2, held + padding < 4 else { return offset }
        padding += 1
        continue
      }
      guard padding == 0, let digit = digit(byte) else { return offset }
      group = group << 6 | UInt32(digit)
      held += 1
      if held == 4 {
        out.append(UInt8(group >> 16 & 255))
        out.append(UInt8(group >> 8 & 255))
        out.append(UInt8(group & 255))
        group = 0
        held = 0
      }
    }
    guard held > 0 else { return nil }
    guard held + padding == 4 else { return offset }
    if held == 2 { out.append(UInt8(group >> 4 & 255)) }
    if held == 3 {
      out.append(UInt8(group >> 10 & 255))
      out.append(UInt8(group >> 2 & 255))
    }
    return nil
  }

  private static func digit(_ byte: UInt8) -> UInt8? {
    switch byte {
    case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte - 65
    case UInt8(ascii: "a")...UInt8(ascii: "z"): byte - 71
    case UInt8(ascii: "0")...UInt8(ascii: "9"): byte + 4
    case UInt8(ascii: "+"): 62
    case UInt8(ascii: "/"): 63
    default: nil
    }
  }
}
