import ContainerModel
import Engine

extension ProgramIO {
  /// Prints rows in aligned columns.
  ///
  /// - Parameter rightAligned: the numbers of the columns that hold figures.
  mutating func print(columns rows: [[String]], gap: Int = 3, rightAligned: Range<Int> = 0..<0) {
    let widths = (rows.first ?? []).indices.map { column in rows.map { $0[column].count }.max() ?? 0
    }
    for row in rows {
      let cells = row.enumerated().map { column, cell in
        rightAligned.contains(column)
          ? cell.padded(to: widths[column])
          : column + 1 < row.count ? cell.padded(to: -widths[column]) : cell
      }
      print(cells.joined(separator: String(repeating: " ", count: gap)))
    }
  }
}

extension Process {
  /// A process ID that changes with each run.
  var pid: Int { 600 + Int(role.rawValue) * 137 + Int(incarnation % 2000) * 1511 }

  /// Whether the operating system has a process for it, even one that is stuck in its start.
  var exists: Bool { isAlive || container?.isStalled == true }
}
