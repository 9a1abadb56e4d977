/// A series of frames with their times. Each is kept as the cells in which it differs from the last.
public struct FrameLog: Sendable {
  public struct Frame {
    public let buffer: CellBuffer
    public let milliseconds: Int
    public let changedRows: Set<Int>
  }

  private struct Change: Sendable {
    let milliseconds: Int
    let width: Int
    let height: Int
    let cells: [(index: Int, cell: Cell)]
  }

  private var changes: [Change] = []
  private var last: CellBuffer = CellBuffer(width: 0, height: 0)

  public init() {}

  public mutating func add(_ buffer: CellBuffer, milliseconds: Int) {
    let isResized = (buffer.width, buffer.height) != (last.width, last.height)
    let changed = buffer.cells.indices.filter { isResized || buffer.cells[$0] != last.cells[$0] }
    changes.append(
      Change(
        milliseconds: milliseconds, width: buffer.width, height: buffer.height,
        cells: changed.map { ($0, buffer.cells[$0]) }))
    last.overwrite(with: buffer)
  }

  /// Goes through the frames in their order.
  public func forEachFrame(_ body: (Frame) -> Void) {
    var buffer = CellBuffer(width: 0, height: 0)
    for change in changes {
      if (change.width, change.height) != (buffer.width, buffer.height) {
        buffer = CellBuffer(width: change.width, height: change.height)
      }
      for (index, cell) in change.cells { buffer.restore(cell, at: index) }
      let rows = Set(change.cells.map { $0.index / change.width })
      body(Frame(buffer: buffer, milliseconds: change.milliseconds, changedRows: rows))
    }
  }
}
