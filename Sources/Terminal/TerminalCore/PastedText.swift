extension Key {
  /// The most bytes in one paste.
  public static let pasteLimit: Int = 1 << 20

  /// A paste as plain text. Every line break is LF, and tabs stay. Other control characters and
  /// control sequences go, because a shell would take them for keys.
  public static func pasted(_ bytes: [UInt8]) -> Key {
    guard bytes.count <= pasteLimit else { return .unreadable(.oversizedPaste) }
    var text: [UInt8] = []
    var rest = bytes[...]
    while let byte = rest.popFirst() {
      switch Unicode.Scalar(byte) {
      case "\r" where rest.first != UInt8(ascii: "\n"): text.append(UInt8(ascii: "\n"))
      case "\u{1B}" where rest.first == UInt8(ascii: "["):
        rest = rest.dropFirst().drop { (" "..."?").contains(Unicode.Scalar($0)) }
        if let last = rest.first, ("@"..."~").contains(Unicode.Scalar(last)) { rest.removeFirst() }
      case "\n", "\t", " "..."~", "\u{80}"...: text.append(byte)
      default: break
      }
    }
    return .paste(String(decoding: text, as: UTF8.self))
  }
}
