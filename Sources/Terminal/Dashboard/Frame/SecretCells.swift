import Lessons
import TerminalCore

// Keeps the values of Secrets out of exported pictures.
extension CellBuffer {
  /// The rows are read as one text, because a value may stand on several.
  package mutating func hideSecrets(_ mask: SecretMask) {
    if !mask.isEmpty { cover(mask.hiddenIndexes(in: scalars)) }
  }

  package mutating func hideSecrets(_ secrets: ScreenSecrets) {
    cover(secrets.hiddenIndexes(in: scalars, width: width))
  }

  package var scalars: [Unicode.Scalar] { cells.map { Unicode.Scalar($0.scalar) ?? " " } }

  package mutating func cover(_ indexes: [Int]) {
    for index in indexes {
      var cell = cells[index]
      cell.scalar = UInt32(UInt8(ascii: "*"))
      cell.mark = 0
      cell.width = 1
      set(cell, x: index % width, y: index / width)
    }
  }
}
