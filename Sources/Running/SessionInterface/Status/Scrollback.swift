import TerminalCore

/// A shell's output as plain lines with a cursor. It interprets only what the shell's line editor
/// sends, and keeps no control character but the tab.
///
/// The session writes to its own. The dashboard reads the copy in the status, which never changes.
package struct Scrollback: Sendable, Equatable {
  private var lines: [[Unicode.Scalar]] = []
  /// The number of lines that have ever ended.
  package private(set) var lineCount: Int = 0
  /// How often a program has cleared the screen.
  package private(set) var clearings: Int = 0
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
  package var head: String { String(String.UnicodeScalarView(current[..<cursor])) }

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
    if text == "[2J" {
      (lines, size, current, cursor) = ([], 0, [], 0)
      clearings += 1
    }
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
}
