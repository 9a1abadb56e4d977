import Dashboard
import Platform
import TerminalCore

/// Turns frames into the rows that changed, as JSON.
struct FrameEncoder {
  private var shown: CellBuffer = CellBuffer(width: 0, height: 0)
  private var shownCursor: Point?

  /// Nil if nothing has changed.
  mutating func encode(_ buffer: CellBuffer, cursor: Point?, base: Style) -> PageFrame? {
    let isWhole = buffer.width != shown.width || buffer.height != shown.height
    let changed = (0..<buffer.height).filter { isWhole || !buffer.hasSameRow($0, as: shown) }
    guard !changed.isEmpty || cursor != shownCursor else { return nil }
    shown.overwrite(with: buffer)
    shownCursor = cursor
    let rows = changed.map { ($0, buffer.pageRuns(row: $0, base: base)) }
    return PageFrame(
      width: buffer.width, height: buffer.height,
      background: CellBuffer.pageColours(of: base).background, cursor: cursor,
      rows: Dictionary(uniqueKeysWithValues: rows))
  }
}

extension CellBuffer {
  fileprivate func hasSameRow(_ row: Int, as other: CellBuffer) -> Bool {
    let length = width * MemoryLayout<Cell>.stride
    return withCells { own in
      other.withCells { theirs in
        guard let own = own.baseAddress, let theirs = theirs.baseAddress else { return true }
        return memcmp(own + row * width, theirs + row * width, length) == 0
      }
    }
  }
}
