import TerminalCore

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

extension CellBuffer {
  /// The cost in bytes of updating one cell, with its position and colour, relative to one cell of
  /// a full row. Estimated from the etcd log at 200x60: 22 bytes for 4 cells changed in place, and
  /// about 300 for a row of 200.
  private static let costOfLoneCell = 4

  /// Whether scrolling the rows of `old` takes fewer bytes than updating them in place.
  ///
  /// ncurses scrolls any rows that it can match, and sends the newly exposed rows in full. That is
  /// cheap for a list that moves by one line, but wasteful for a log that moves by a dozen lines
  /// which differ only in a few digits.
  func gainsByScrolling(from old: CellBuffer) -> Bool {
    guard width == old.width, height == old.height, width > 0 else { return false }
    var (savedCells, newRows) = (0, 0)
    for y in 0..<height where !has(row: y, of: old, at: y) {
      let distance = (1..<height).first {
        has(row: y + $0, of: old, at: y) || has(row: y - $0, of: old, at: y)
      }
      guard let distance else { continue }
      newRows = max(newRows, distance)
      savedCells += zip(row(y), old.row(y)).count { $0 != $1 }
    }
    return savedCells * Self.costOfLoneCell > newRows * width
  }

  private func has(row: Int, of old: CellBuffer, at y: Int) -> Bool {
    guard row >= 0, row < height else { return false }
    return cells.withUnsafeBufferPointer { new in
      old.cells.withUnsafeBufferPointer { old in
        guard let new = new.baseAddress, let old = old.baseAddress else { return false }
        return memcmp(new + y * width, old + row * width, width * MemoryLayout<Cell>.stride) == 0
      }
    }
  }
}
