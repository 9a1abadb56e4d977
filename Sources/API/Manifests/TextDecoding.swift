import KubeAPI

/// Turns the bytes of a text file into text, whichever editor saved it.
public enum TextDecoding {
  /// Reads UTF-8 or UTF-16, drops byte order marks and ends every line with a line feed.
  ///
  /// As in kubectl, invalid UTF-8 becomes U+FFFD, so a Latin-1 comment is accepted.
  public static func text(_ bytes: [UInt8]) -> String {
    String(decoding: normalized(transcoded(bytes)), as: UTF8.self)
  }

  /// Like `text(_:)`, but rejects a binary file.
  static func text(_ bytes: [UInt8], file: String) throws(ManifestProblem) -> String {
    let utf8: [UInt8] = normalized(transcoded(bytes))
    func binary(_ what: String, at offset: Int) -> ManifestProblem {
      let place: (line: Int, column: Int) = SourceText.place(of: offset, in: utf8)
      return ManifestProblem(
        SourceLocation(file: file, line: place.line, column: place.column),
        "found \(what); expected YAML or JSON text, not a binary file")
    }
    if let zero: Int = utf8.firstIndex(of: 0) { throw binary("a NUL byte", at: zero) }
    if let text: String = String(validating: utf8, as: UTF8.self) { return text }
    let repaired: String = String(decoding: utf8, as: UTF8.self)
    guard utf8.contains(where: { $0 < 0x20 && $0 != 0x09 && $0 != 0x0A }) else { return repaired }
    throw binary("invalid UTF-8", at: zip(utf8, repaired.utf8).prefix { $0 == $1 }.count)
  }

  /// UTF-16 begins with a byte order mark, or else with ASCII characters, whose high byte is zero.
  private static func transcoded(_ bytes: [UInt8]) -> [UInt8] {
    let zeros: [Bool] = bytes.prefix(4).map { $0 == 0 }
    let isLittle: Bool = bytes.starts(with: [0xFF, 0xFE]) || zeros == [false, true, false, true]
    let isBig: Bool = bytes.starts(with: [0xFE, 0xFF]) || zeros == [true, false, true, false]
    guard isLittle || isBig else { return bytes }
    let units: [UInt16] = stride(from: 0, to: bytes.count, by: 2).map { at in
      guard at + 1 < bytes.count else { return 0xFFFD }
      let unit: UInt16 = UInt16(bytes[at]) << 8 | UInt16(bytes[at + 1])
      return isBig ? unit : unit.byteSwapped
    }
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }

  private static func normalized(_ bytes: [UInt8]) -> [UInt8] {
    guard bytes.contains(where: { $0 == 0x0D || $0 == 0xEF }) else { return bytes }
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count)
    var at: Int = 0
    while at < bytes.count {
      let byte: UInt8 = bytes[at]
      at += 1
      if byte == 0x0D {
        if at == bytes.count || bytes[at] != 0x0A { result.append(0x0A) }
      } else if byte == 0xEF, result.last ?? 0x0A == 0x0A, bytes[at...].starts(with: [0xBB, 0xBF]) {
        // Concatenated files have a mark at the start of each part.
        at += 2
      } else {
        result.append(byte)
      }
    }
    return result
  }
}
