import TerminalCore

/// Wraps command output that is wider than its sheet. Tables stay whole and scroll sideways; the
/// values and event messages of `kubectl describe` continue under their column.
struct PrintedLines {
  /// If less than this is left for the last column, its text wraps at the full width instead.
  static let minimumColumns = 30

  private let columns: Int
  /// The column offsets of the table that is being printed.
  private var headings: [Int] = []

  /// On call the screen stands for a terminal, which has no sideways scrolling.
  private let wrapsTables: Bool

  init(columns: Int, wrapsTables: Bool = false) {
    (self.columns, self.wrapsTables) = (max(columns, 1), wrapsTables)
  }

  /// Wraps the next line of output into screen lines.
  mutating func wrap(_ text: String) -> [String] {
    if Self.isHeading(text) { headings = Self.cells(of: text) }
    // The UTF-8 length is a cheap upper bound on the display width.
    guard text.utf8.count > columns, TextWidth.of(text) > columns, !Self.isDrawn(text) else {
      return [text]
    }
    let cells = Self.cells(of: text)
    if !wrapsTables, isTableRow(text, cells) { return [text] }
    let start = cells.first ?? 0
    let (cut, isLast) = place(text, cells)
    let at =
      text.utf8.index(text.startIndex, offsetBy: cut, limitedBy: text.endIndex) ?? text.endIndex
    let (head, tail) = (text[..<at], text[at...])
    // A node's labels would fill the screen if they stayed under their heading.
    let isLongList = wrapsTables && tail.utf8.count > columns && !tail.utf8.contains(Self.space)
    if isLast, !isLongList, columns - cut >= Self.minimumColumns {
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

  /// Returns the offset at which to split a line, and whether only the last cell follows it. A
  /// table row is split before the first column that does not fit, like its heading.
  private func place(_ text: String, _ cells: [Int]) -> (cut: Int, isLast: Bool) {
    let start = cells.first ?? 0
    if headings.count > 1, let last = headings.last, cells.contains(last) {
      return (headings.last { $0 <= columns } ?? start, last <= columns)
    }
    // A `Label:   value` line from `kubectl describe`.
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

  /// Whether the line is part of an etcdctl table. Wrapping would break the borders, so these lines
  /// scroll sideways.
  private static func isDrawn(_ text: String) -> Bool {
    text.hasPrefix("+-") || text.hasPrefix("| ")
  }

  /// The start offsets of the cells, which are separated by at least two spaces.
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

  /// Wraps at spaces, and splits words that are longer than a line. It makes a single pass, because
  /// etcdctl can print megabytes on one line.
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
