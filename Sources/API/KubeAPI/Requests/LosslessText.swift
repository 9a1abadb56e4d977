// Files and pipes hold text. To let binary data through, each byte that is not part of valid UTF-8
// becomes a private-use character from U+10FE80 on. The loops are plain, because the quick build
// does not optimise them.
extension String {
  /// The first byte of such a character.
  private static let lead: UInt8 = 0xF4

  package init(lossless bytes: some Collection<UInt8>) {
    let bytes = Array(bytes)
    if let text = String(validating: bytes, as: UTF8.self), text.escapeCount == 0 {
      self = text
      return
    }
    self.init(unsafeUninitializedCapacity: 4 * bytes.count) { buffer in
      var (index, end) = (0, 0)
      while index < bytes.count {
        let byte = bytes[index]
        if byte >= 0x80 {
          (buffer[end], buffer[end + 1], buffer[end + 2]) = (Self.lead, 0x8F, 0xB8 | byte >> 6)
          end += 3
        }
        buffer[end] = byte >= 0x80 ? byte & 0xBF : byte
        (index, end) = (index + 1, end + 1)
      }
      return end
    }
  }

  package var losslessBytes: [UInt8] {
    guard escapeCount > 0 else { return Array(utf8) }
    var text = self
    return text.withUTF8 { source in
      var (bytes, index): ([UInt8], Int) = ([], 0)
      while index < source.count {
        let isEscape = source[index] == Self.lead
        bytes.append(isEscape ? source[index + 2] << 6 | source[index + 3] & 0x3F : source[index])
        index += isEscape ? 4 : 1
      }
      return bytes
    }
  }

  package var byteCount: Int { utf8.count - 3 * escapeCount }

  private var escapeCount: Int {
    var text = self
    return text.withUTF8 { source in
      guard let base = source.baseAddress else { return 0 }
      var (count, index) = (0, source.count)
      while index > 0 {
        index -= 1
        if base[index] == Self.lead { count += 1 }
      }
      return count
    }
  }
}
