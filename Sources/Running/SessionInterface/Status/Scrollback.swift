import TerminalCore

/// A pod's output as plain lines with a cursor. It interprets only what the pod's line editor
/// sends, and keeps no control character but the tab.
///
/// The session writes to its own. The dashboard reads the copy in the status, which never changes.
package struct Scrollback: Sendable, Equatable {
  private var lines: [[Unicode.Scalar]] = []
  /// The number of lines that have ever ended.
  package private(set) var lineCount: Int = 0
  private var size: Int = 0
  private var current: [Unicode.Scalar] = []
  private var cursor: Int = 0
  /// The start of a character whose other bytes have not arrived.
  private var partial: [UInt8] = []
  /// What has followed an Esc so far.
  private var sequence: String?

  private static let limit: (lines: Int, lineLength: Int, size: Int) = (2000, 8192, 200_000)

  package init() {}

  package var currentLine: String { String(String.UnicodeScalarView(current)) }

  /// The current line up to the cursor.
  var head: String { String(String.UnicodeScalarView(current[..<cursor])) }

  /// Ends the current line, writes another, and shows the current one again as it was.
  package mutating func interject(_ text: String) {
    let kept = (current, cursor)
    write(Array(("\n" + text + "\n").utf8))
    (current, cursor) = kept
  }

  /// The lines that have ended since `lineCount` was `count`.
  package func lines(after count: Int) -> [String] {
    lines.suffix(max(lineCount - count, 0)).map { String(String.UnicodeScalarView($0)) }
  }

  package mutating func write(_ new: [UInt8]) {
    let bytes = partial + new
    let start = bytes.indices.suffix(3).last {
      bytes[$0] >= 0xC0 && (~bytes[$0]).leadingZeroBitCount > bytes.count - $0
    }
    partial = Array(bytes[(start ?? bytes.count)...])
    for scalar in String(decoding: bytes.dropLast(partial.count), as: UTF8.self).unicodeScalars {
      if !continueSequence(scalar) { write(scalar) }
    }
  }

  /// Returns whether the scalar belongs to a control sequence.
  private mutating func continueSequence(_ scalar: Unicode.Scalar) -> Bool {
    guard let begun = sequence.take() else { return false }
    if begun.isEmpty, scalar != "[" {
      for sign in "^[".unicodeScalars { write(sign) }
      return false
    }
    guard (" "..."~").contains(scalar), begun.utf8.count < 32 else { return false }
    let text = begun + String(scalar)
    if begun.isEmpty || scalar < "@" { sequence = text }
    if text == "[2J" { (lines, size, current, cursor) = ([], 0, [], 0) }
    if text == "[K" { current.removeSubrange(cursor...) }
    return true
  }

  private mutating func write(_ scalar: Unicode.Scalar) {
    switch scalar {
    case "\u{1B}": sequence = ""
    case "\r": cursor = 0
    case "\u{8}": cursor = max(cursor - 1, 0)
    case "\n": endLine()
    case _ where scalar == "\t" || TextWidth.of(scalar.value) >= 0:
      if cursor == Self.limit.lineLength { endLine() }
      if cursor < current.count { current[cursor] = scalar } else { current.append(scalar) }
      cursor += 1
    default: break
    }
  }

  private mutating func endLine() {
    lines.append(current)
    lineCount += 1
    (size, current, cursor) = (size + current.count, [], 0)
    while lines.count > Self.limit.lines || size > Self.limit.size {
      size -= lines.removeFirst().count
    }
  }

  /// At least the last `count` rows if there are that many, and the cursor's place in them.
  package func rows(last count: Int, columns: Int) -> (rows: [String], cursor: Point) {
    // The editor erases with spaces, which must not take up rows.
    let used = max(cursor, (current.lastIndex { $0 != " " } ?? -1) + 1)
    let last = Self.wrapped(current[..<used] + [" "], columns)
    let typed = Self.wrapped(current[..<cursor] + [" "], columns)
    var reversed = Array(last.reversed())
    for line in lines.reversed() {
      guard reversed.count < count else { break }
      reversed += Self.wrapped(line[...], columns).reversed()
    }
    let y = reversed.count - last.count + typed.count - 1
    return (reversed.reversed(), Point(x: TextWidth.of(typed.last ?? " ") - 1, y: y))
  }

  private static func wrapped(_ line: ArraySlice<Unicode.Scalar>, _ columns: Int) -> [String] {
    var (rows, row, used) = ([String](), "", 0)
    for scalar in line {
      let isTab = scalar == "\t"
      let width = isTab ? 1 : TextWidth.of(scalar.value)
      if used + width > columns, used > 0 {
        rows.append(row)
        (row, used) = ("", 0)
      }
      let spaces = isTab ? max(min(8 - used % 8, columns - used), 1) : 0
      row += isTab ? String(repeating: " ", count: spaces) : String(scalar)
      used += isTab ? spaces : width
    }
    return rows + [row]
  }
}
