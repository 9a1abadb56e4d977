import TerminalCore

/// A screen in the form that `grid.js` draws.
extension CellBuffer {
  /// The colours that a page uses where a cell has none of its own.
  package static func pageColours(of base: Style) -> (foreground: UInt32, background: UInt32) {
    (base.foreground.pageValue ?? 0xD0D0D0, base.background.pageValue ?? 0x101010)
  }

  /// A row's runs as JSON arrays: text, columns, foreground, background and attributes.
  package func pageRuns(row: Int, base: Style) -> String {
    let colours = Self.pageColours(of: base)
    return withCells { cells in
      var runs: [String] = []
      var (index, end) = (row * width, (row + 1) * width)
      while index < end {
        let (start, first) = (index, cells[index])
        var text: [UInt8] = []
        repeat {
          let scalar = cells[index].scalar
          if scalar == 0x22 || scalar == 0x5C { text.append(0x5C) }
          if scalar >= 0x20, scalar < 0x7F, cells[index].mark == 0 {
            text.append(UInt8(truncatingIfNeeded: scalar))
          } else {
            text += cells[index].character.utf8
          }
          index += 1
        } while index < end && (cells[index].width == 0 || first.isContinued(by: cells[index]))
        let foreground = first.foreground.pageValue ?? colours.foreground
        let background = first.background.pageValue ?? colours.background
        runs.append(
          "[\"\(String(decoding: text, as: UTF8.self))\",\(index - start),"
            + "\(foreground),\(background),\(first.attributes.rawValue)]")
      }
      return runs.joined(separator: ",")
    }
  }
}

extension Color {
  fileprivate var pageValue: UInt32? { rgbValue ?? slotIndex.map(Color.rgbOfSlot) }
}

extension Cell {
  /// Symbols come from fallback fonts of any width, so each gets a run, and with it a box, of its own.
  fileprivate func isContinued(by next: Cell) -> Bool {
    foreground.raw == next.foreground.raw && background.raw == next.background.raw
      && attributes.rawValue == next.attributes.rawValue
      && (scalar < 0x7F ? next.scalar < 0x7F : scalar >> 7 == 0x4A && next.scalar >> 7 == 0x4A)
  }
}
