/// The variable-length integers of protobuf's wire format: seven bits a byte, low bits first.
public enum Varint {
  /// Encoded bytes of `value`, 1 to 10.
  @inlinable public static func size(_ value: UInt64) -> UInt64 {
    value < 0x80 ? 1 : UInt64((64 - value.leadingZeroBitCount + 6) / 7)
  }

  public static func append(_ value: UInt64, to bytes: inout [UInt8]) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  /// Removes a varint from the front of `bytes`; nil if it is truncated or too long.
  public static func read(from bytes: inout ArraySlice<UInt8>) -> UInt64? {
    var value: UInt64 = 0
    for shift in stride(from: 0, to: 64, by: 7) {
      guard let byte = bytes.popFirst() else { return nil }
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
    }
    return nil
  }

  /// Reads a varint at `position` and moves `position` past it.
  public static func read(_ bytes: [UInt8], at position: inout Int) -> UInt64? {
    var rest = bytes.dropFirst(position)
    defer { position = rest.startIndex }
    return read(from: &rest)
  }
}
