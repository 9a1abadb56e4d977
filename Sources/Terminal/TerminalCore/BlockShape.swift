/// The part of its cell that a block element such as ▄ fills, in eighths. Exports draw it as a
/// rectangle, because a font's glyph leaves gaps.
public struct BlockShape: Hashable, Sendable {
  public static let eighths: Int = 8

  /// The rows that are filled, from the top.
  public let rows: Range<Int>
  /// How much is filled, from the left.
  public let width: Int

  /// Nil for any character but ▀, ▁ to █, and ▉ to ▏.
  public init?(_ scalar: UInt32) {
    let full = Self.eighths
    let fullBlock = 0x2588
    switch Int(scalar) {
    case 0x2580: (rows, width) = (0..<full / 2, full)
    case 0x2581...fullBlock: (rows, width) = (fullBlock - Int(scalar)..<full, full)
    case fullBlock...0x258F: (rows, width) = (0..<full, full - (Int(scalar) - fullBlock))
    default: return nil
    }
  }

  /// Whether several of them in a row make one rectangle.
  public var joinsNeighbors: Bool { width == Self.eighths }
}
