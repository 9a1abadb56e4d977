/// The standard input of a session that clients can type at, and its terminal if it has one.
struct Console: Sendable {
  let isTTY: Bool
  /// The clients that see its output.
  var terminals: [UInt64] = []
  /// What has arrived and has not been edited yet.
  var typed: ArraySlice<UInt8> = []
  /// What a program can read.
  var ready: String = ""
  /// No more input will come.
  var isClosed: Bool = false
  /// Ctrl-D ends the input of one program only.
  var hasEndOfFile: Bool = false
  var editor: LineEditor = LineEditor()
  var size: (columns: Int, rows: Int) = (80, 24)
}

/// Edits one line with the keys of BusyBox's shell, and says what to echo.
struct LineEditor: Sendable {
  enum Event { case line(String), endOfFile, complete }

  private(set) var line: [Character] = []
  private(set) var cursor: Int = 0
  private(set) var history: [String] = []
  private var recalled: Int = 0
  /// What a redraw starts with.
  var prompt: String = ""

  /// Handles the first key of `typed`. Returns nil and takes nothing if that key is incomplete.
  mutating func take(_ typed: inout ArraySlice<UInt8>, echo: inout String) -> Event?? {
    guard let length = Self.lengthOfKey(typed) else { return nil }
    let key = String(decoding: typed.prefix(length), as: UTF8.self)
    typed.removeFirst(length)
    switch key {
    case "\r", "\n", "\r\n":
      let text = String(line)
      if !prompt.isEmpty, !text.isEmpty, text != history.last {
        history = history.suffix(99) + [text]
      }
      echo += String(line[cursor...]) + "\n"
      clear()
      return .line(text)
    case "\u{4}" where line.isEmpty: return .endOfFile
    case "\t" where !prompt.isEmpty && typed.isEmpty: return .complete
    case "\u{4}", "\u{1B}[3~": replace(cursor..<min(cursor + 1, line.count), with: "", &echo)
    case "\u{7F}", "\u{8}": replace(max(cursor - 1, 0)..<cursor, with: "", &echo)
    case "\u{15}": replace(0..<cursor, with: "", &echo)
    case "\u{B}": replace(cursor..<line.count, with: "", &echo)
    case "\u{17}":
      let word = line[..<cursor].reversed().drop(while: \.isWhitespace).drop { !$0.isWhitespace }
      replace(word.count..<cursor, with: "", &echo)
    case "\u{1}", "\u{1B}[H", "\u{1B}OH", "\u{1B}[1~": move(to: 0, &echo)
    case "\u{5}", "\u{1B}[F", "\u{1B}OF", "\u{1B}[4~": move(to: line.count, &echo)
    case "\u{2}", "\u{1B}[D", "\u{1B}OD": move(to: max(cursor - 1, 0), &echo)
    case "\u{6}", "\u{1B}[C", "\u{1B}OC": move(to: min(cursor + 1, line.count), &echo)
    case "\u{10}", "\u{1B}[A", "\u{1B}OA": recall(recalled + 1, &echo)
    case "\u{E}", "\u{1B}[B", "\u{1B}OB": recall(recalled - 1, &echo)
    case "\u{C}": echo += "\u{1B}[H\u{1B}[2J" + redrawn
    default:
      if key == "\t" || key.utf8.first ?? 0 >= 0x20 { insert(key, &echo) }
    }
    return .some(nil)
  }

  var redrawn: String { prompt + String(line) + Self.back(line.count - cursor) }

  mutating func clear() { (line, cursor, recalled) = ([], 0, 0) }

  /// A line that is too long rings the bell, as a terminal does.
  mutating func insert(_ text: String, _ echo: inout String) {
    guard line.count + text.count <= Limits.lineLength else { return echo += "\u{7}" }
    replace(cursor..<cursor, with: text, &echo)
  }

  private static func back(_ count: Int) -> String { String(repeating: "\u{8}", count: count) }

  private mutating func move(to position: Int, _ echo: inout String) {
    echo += position < cursor ? Self.back(cursor - position) : String(line[cursor..<position])
    cursor = position
  }

  private mutating func replace(_ range: Range<Int>, with text: String, _ echo: inout String) {
    move(to: range.lowerBound, &echo)
    line.replaceSubrange(range, with: text)
    let excess = max(range.count - text.count, 0)
    echo += String(line[cursor...]) + String(repeating: " ", count: excess)
    cursor += text.count
    echo += Self.back(line.count - cursor + excess)
  }

  private mutating func recall(_ age: Int, _ echo: inout String) {
    guard !prompt.isEmpty, (0...history.count).contains(age) else { return }
    recalled = age
    replace(0..<line.count, with: age == 0 ? "" : history[history.count - age], &echo)
  }

  /// The bytes of the first character or escape sequence; nil if they have not all arrived.
  private static func lengthOfKey(_ typed: ArraySlice<UInt8>) -> Int? {
    guard let first = typed.first else { return nil }
    let second = typed.dropFirst().first
    if first == 0x0D, second == 0x0A { return 2 }
    guard first == 0x1B, second == UInt8(ascii: "[") || second == UInt8(ascii: "O") else {
      let length = first >= 0xC0 ? min((~first).leadingZeroBitCount, 4) : 1
      return length <= typed.count && (first != 0x1B || second != nil) ? length : nil
    }
    let parameters = typed.dropFirst(2).prefix(16).prefix { (0x20..<0x40).contains($0) }.count
    return parameters + 3 <= typed.count ? parameters + 3 : nil
  }
}
