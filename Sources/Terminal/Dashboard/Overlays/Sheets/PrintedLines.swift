import TerminalCore

/// Wraps command output that is wider than its sheet. Tables stay whole and scroll sideways; the
/// values and event messages of `kubectl describe` continue under their column.
struct PrintedLines {
  /// A last column that is narrower goes on over the whole width instead.
  static let minimumColumns = 30

  private let columns: Int
  /// Where the columns begin of the table that is being printed.
  private var headings: [Int] = []

  init(columns: Int) { self.columns = max(columns, 1) }

  /// The lines on the screen that the next printed line becomes: itself where it fits.
  mutating func wrap(_ text: String) -> [String] {
    if Self.isHeading(text) { headings = Self.cells(of: text) }
    // No character is wider than it is long in UTF-8.
    guard text.utf8.count > columns, TextWidth.of(text) > columns, !Self.isDrawn(text) else {
      return [text]
    }
    let cells = Self.cells(of: text)
    if isTableRow(text, cells) { return [text] }
    let start = cells.first ?? 0
    let (cut, isLast) = place(text, cells)
    let at =
      text.utf8.index(text.startIndex, offsetBy: cut, limitedBy: text.endIndex) ?? text.endIndex
    let (head, tail) = (text[..<at], text[at...])
    if isLast, columns - cut >= Self.minimumColumns {
      let indent = String(repeating: " ", count: cut)
      return Self.broken(tail, columns: columns - cut).enumerated().map { number, piece in
        (number == 0 ? String(head) : indent) + piece
      }
    }
    let indent = String(repeating: " ", count: min(start + 4, columns / 2))
    let rest = Self.broken(tail, columns: columns - indent.count).map { indent + $0 }
    return cut > start ? [String(head)] + rest : rest
  }

  /// A row may have no heading above it, as after `| grep`. The tables of `describe` are indented.
  private func isTableRow(_ text: String, _ cells: [Int]) -> Bool {
    guard cells.count > 1, cells[0] == 0 else { return false }
    return text.utf8.prefix(cells[1]).last { $0 != Self.space } != Self.colon
  }

  /// Where a line is cut, and whether only its last cell lies behind that: in a row before the first
  /// column that is not whole in sight, so that it goes on under its heading, which is cut there too.
  private func place(_ text: String, _ cells: [Int]) -> (cut: Int, isLast: Bool) {
    let start = cells.first ?? 0
    if headings.count > 1, let last = headings.last, cells.contains(last) {
      return (headings.last { $0 <= columns } ?? start, last <= columns)
    }
    // `Label:   value`, as `kubectl describe` has it.
    if cells.count > 1, text.utf8.prefix(cells[1]).last(where: { $0 != Self.space }) == Self.colon {
      return (min(cells[1], columns), cells[1] <= columns)
    }
    return (start, true)
  }

  private static let space = UInt8(ascii: " ")
  private static let colon = UInt8(ascii: ":")

  /// `NAME   READY`, or the `----   ------` under the headings of `kubectl describe`.
  private static func isHeading(_ text: String) -> Bool {
    !text.utf8.contains {
      (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0)
        || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0)
    }
  }

  /// The frames that etcdctl draws would fall apart: they scroll sideways.
  private static func isDrawn(_ text: String) -> Bool {
    text.hasPrefix("+-") || text.hasPrefix("| ")
  }

  /// Where cells begin: behind two spaces at least.
  private static func cells(of text: String) -> [Int] {
    var starts: [Int] = []
    var spaces = 2
    for (place, byte) in text.utf8.enumerated() {
      if byte == space {
        spaces += 1
      } else {
        if spaces > 1 { starts.append(place) }
        spaces = 0
      }
    }
    return starts
  }

  /// Breaks at spaces, and a word that is longer than a line anywhere. One pass: etcdctl prints
  /// megabytes in one line.
  private static func broken(_ text: Substring, columns: Int) -> [String] {
    let scalars = text.unicodeScalars
    var pieces: [String] = []
    var start = scalars.startIndex
    var index = start
    var gap: Substring.Index?
    var used = 0
    while index < scalars.endIndex {
      let scalar = scalars[index]
      let width = max(TextWidth.of(scalar.value), 0)
      if used + width > columns, index > start {
        let end = scalar == " " ? index : gap ?? index
        pieces.append(String(text[start..<end]))
        start = end
        while start < scalars.endIndex, scalars[start] == " " {
          start = scalars.index(after: start)
        }
        (index, gap, used) = (start, nil, 0)
        continue
      }
      if scalar == " ", index > start { gap = index }
      used += width
      index = scalars.index(after: index)
    }
    if start < scalars.endIndex { pieces.append(String(text[start...])) }
    return pieces
  }
}
