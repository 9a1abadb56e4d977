import Basics

/// Random suffixes for generated names (`util/rand`).
public enum NameSuffix {
  /// Excludes vowels and digits that resemble them, so that a suffix never spells a word.
  public static let alphabet = Array("bcdfghjklmnpqrstvwxz2456789".utf8)

  /// Five random characters, as appended to `generateName`.
  public static func draw(_ draws: inout Draws) -> String {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(5)
    for _ in 0..<5 { bytes.append(alphabet[draws.index(below: alphabet.count)]) }
    return String(decoding: bytes, as: UTF8.self)
  }
}
