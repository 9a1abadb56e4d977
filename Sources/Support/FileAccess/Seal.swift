import Basics

/// A comment with the checksum of a YAML file, by which Orrery knows that nobody has edited it.
public enum Seal {
  private static let start: String = "# Checksum: "
  /// The lines before the comment, which say what kind of file it is.
  private static let linesBefore: Int = 3
  private static let newline: UInt8 = UInt8(ascii: "\n")

  /// The text with its seal.
  public static func added(to text: String) -> String {
    var bytes = Array(text.utf8)
    bytes.insert(contentsOf: line(for: bytes), at: place(in: bytes))
    return String(decoding: bytes, as: UTF8.self)
  }

  static func isUnbroken(in sealed: [UInt8]) -> Bool {
    var bytes = sealed
    let rest = bytes[place(in: bytes)...]
    guard let end = rest.firstIndex(of: newline) else { return false }
    bytes.removeSubrange(rest.startIndex...end)
    return rest.starts(with: line(for: bytes))
  }

  static func isSeal(_ line: Substring.UTF8View) -> Bool { line.starts(with: start.utf8) }

  private static func place(in bytes: [UInt8]) -> Int {
    let lines = bytes.split(
      separator: newline, maxSplits: linesBefore, omittingEmptySubsequences: false)
    return lines.last?.startIndex ?? 0
  }

  private static func line(for bytes: [UInt8]) -> [UInt8] {
    var digest = Digest()
    digest.combine(bytes: bytes)
    return Array("\(start)\(digest.hexadecimal)\n".utf8)
  }
}
