import TerminalCore

/// One thing that a scene points at. It is found in the drawn frame, so it works in any view.
package struct SceneFocus: Sendable {
  /// The `pod` of `pod/web-1`; nil for plain text.
  package let kind: String?
  package let text: String

  private static let kinds: Set<Substring> = [
    "node", "pod", "etcd", "deployment", "replicaset", "statefulset", "daemonset", "job", "service",
    "lease",
  ]

  package init(_ written: String) {
    let parts: [Substring] = written.split(separator: "/", maxSplits: 1)
    let isObject: Bool = parts.count == 2 && Self.kinds.contains(parts[0])
    (kind, text) = isObject ? (String(parts[0]), String(parts[1])) : (nil, written)
  }

  package init(text: String) { (kind, self.text) = (nil, text) }

  /// Where the text stands as whole words, in any case. A number does not match a part of a name,
  /// a time or a decimal.
  package func matches(in buffer: CellBuffer, within area: Rect) -> [Rect] {
    let wanted: [UInt32] = text.unicodeScalars.map { Self.folded($0.value) }
    guard let first: UInt32 = wanted.first, let last: UInt32 = wanted.last, !area.isEmpty else {
      return []
    }
    var found: [Rect] = []
    let word: [UInt32] = Array(wanted.prefix { $0 != 0x20 })
    for y in area.y..<area.bottom where Self.row(y, of: buffer, mayHave: word) {
      // Any run of spaces counts as one, so that a text can span a table's columns.
      var cells: [(x: Int, scalar: UInt32)] = []
      for x in area.x..<area.right where buffer[x, y].width > 0 {
        let scalar: UInt32 = Self.folded(buffer[x, y].scalar)
        if scalar != 0x20 || cells.last?.scalar != 0x20 { cells.append((x, scalar)) }
      }
      func scalar(_ index: Int) -> UInt32 {
        cells.indices.contains(index) ? cells[index].scalar : 0x20
      }
      func continues(_ edge: UInt32, _ next: Int, _ step: Int) -> Bool {
        guard Self.isWord(edge) else { return false }
        let joins: Bool = Self.isDigit(first) && "-.:".utf8.contains { UInt32($0) == scalar(next) }
        return Self.isWord(scalar(next)) || joins && Self.isWord(scalar(next + step))
      }
      for start in cells.indices
      where cells[start...].lazy.map(\.scalar).starts(with: wanted)
        && !continues(first, start - 1, -1) && !continues(last, start + wanted.count, 1)
      {
        let x: Int = cells[start].x
        found.append(Rect(x: x, y: y, width: cells[start + wanted.count - 1].x + 1 - x, height: 1))
      }
    }
    return found
  }

  func isIn(_ line: String) -> Bool {
    var buffer = CellBuffer(width: TextWidth.of(line), height: 1)
    buffer.text(line, x: 0, y: 0)
    return !matches(in: buffer, within: buffer.bounds).isEmpty
  }

  /// A quick test, because every frame searches every row.
  private static func row(_ y: Int, of buffer: CellBuffer, mayHave word: [UInt32]) -> Bool {
    guard y >= 0, y < buffer.height, !word.isEmpty else { return true }
    return buffer.withCells { cells in
      var (start, end) = (y * buffer.width, (y + 1) * buffer.width)
      let first: UInt32 = word[0]
      while start < end {
        defer { start += 1 }
        guard folded(cells[start].scalar) == first else { continue }
        var (next, matched) = (start + 1, 1)
        while matched < word.count, next < end,
          cells[next].width == 0 || folded(cells[next].scalar) == word[matched]
        {
          if cells[next].width > 0 { matched += 1 }
          next += 1
        }
        if matched == word.count { return true }
      }
      return false
    }
  }

  private static func folded(_ scalar: UInt32) -> UInt32 {
    scalar >= 0x41 && scalar <= 0x5A ? scalar + 0x20 : scalar
  }
  private static func isDigit(_ scalar: UInt32) -> Bool { (0x30...0x39).contains(scalar) }
  private static func isWord(_ scalar: UInt32) -> Bool {
    isDigit(scalar) || (0x61...0x7A).contains(scalar)
  }
}
