import TerminalCore

/// A single-line text field with editing keys, history and an inline completion hint.
public struct TextInput: Hashable, Sendable {
  /// What a key did.
  public enum Outcome: Hashable, Sendable {
    /// The text or the cursor changed.
    case edited
    /// Enter was pressed. The text was added to the history and the field was cleared.
    case submitted(String)
    /// Esc, or ctrl-c.
    case cancelled
    /// The key is not an editing key, so the caller may handle it.
    case ignored
  }

  public private(set) var characters: [Character] = []
  /// From 0 to the number of characters.
  public private(set) var cursor = 0
  /// Submitted lines, oldest first.
  public var history: [String] {
    didSet { if history != oldValue { historyIndex = nil } }
  }
  private var historyIndex: Int?
  private var draft: [Character] = []
  /// What Ctrl-Y brings back.
  private var killed: String = ""
  private var lastKey: LastKey = .other

  /// As in readline, a key may go on with what the one before it did.
  private enum LastKey: Hashable, Sendable {
    case kill
    /// Alt-. has put in the last word of the line that is so many lines back.
    case lastWord(age: Int, length: Int)
    case other
  }
  public static let historyLimit: Int = 500
  public static let lengthLimit: Int = 4096

  public init(_ text: String = "", history: [String] = []) {
    self.history = history.suffix(Self.historyLimit)
    set(text)
  }

  public var text: String { String(characters) }
  public var isEmpty: Bool { characters.isEmpty }
  /// Whether Up has recalled an earlier line.
  public var isBrowsingHistory: Bool { historyIndex != nil }
  /// The text before the cursor: what completion looks at.
  public var head: String { String(characters[..<cursor]) }

  /// Replaces the text; the cursor goes to its end.
  public mutating func set(_ text: String) {
    characters = Array(Self.printable(text).prefix(Self.lengthLimit))
    cursor = characters.count
  }

  /// Replaces the last `count` characters before the cursor with `text`, to accept a completion.
  public mutating func replace(last count: Int, with text: String) {
    let start = max(cursor - max(count, 0), 0)
    characters.removeSubrange(start..<cursor)
    cursor = start
    insert(text)
  }

  /// Inserts the printable part of `text` at the cursor, up to `lengthLimit`.
  public mutating func insert(_ text: String) {
    let remaining = max(Self.lengthLimit - characters.count, 0)
    let new = Array(Self.printable(text).prefix(remaining))
    characters.insert(contentsOf: new, at: cursor)
    cursor += new.count
  }

  /// Removes control characters, and turns newlines and tabs into spaces.
  private static func printable(_ text: String) -> String {
    var result = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      if scalar == "\n" || scalar == "\t" {
        result.append(" ")
      } else if TextWidth.of(scalar.value) >= 0 {
        result.append(scalar)
      }
    }
    return String(result)
  }

  /// Puts a line of the history in the field, as Up would.
  public mutating func recall(at index: Int, cursor place: Int) {
    recall(index - (historyIndex ?? history.count))
    cursor = min(place, characters.count)
  }

  /// The keys are those of readline.
  public mutating func handle(_ key: Key) -> Outcome {
    let before = lastKey
    lastKey = .other
    switch key {
    case .enter: return submit()
    case .escape, .ctrl("c"): return .cancelled
    case .paste(let text): insert(text)
    case .character(let scalar, let modifiers) where modifiers.isSubset(of: .shift):
      insert(String(Character(scalar)))
    case .left, .ctrl("b"): cursor = max(cursor - 1, 0)
    case .right, .ctrl("f"): cursor = min(cursor + 1, characters.count)
    case .home, .ctrl("a"): cursor = 0
    case .end, .ctrl("e"): cursor = characters.count
    case .special(.left, .ctrl), .special(.left, .alt), .alt("b"): cursor = wordStart
    case .special(.right, .ctrl), .special(.right, .alt), .alt("f"): cursor = wordEnd
    case .backspace, .ctrl("h"): remove(max(cursor - 1, 0)..<cursor)
    case .delete, .ctrl("d"): remove(cursor..<min(cursor + 1, characters.count))
    case .ctrl("w"): kill(start(ofWordOf: { $0 != " " })..<cursor, after: before)
    case .special(.backspace, .alt): kill(wordStart..<cursor, after: before)
    case .alt("d"): kill(cursor..<wordEnd, after: before)
    case .ctrl("u"): kill(0..<cursor, after: before)
    case .ctrl("k"): kill(cursor..<characters.count, after: before)
    case .ctrl("y"): insert(killed)
    case .ctrl("t"): transpose()
    case .alt("."), .alt("_"): insertLastWord(after: before)
    case .up, .ctrl("p"): recall(-1)
    case .down, .ctrl("n"): recall(1)
    default: return .ignored
    }
    return .edited
  }

  private mutating func submit() -> Outcome {
    let line = text
    if !line.isEmpty && history.last != line { history.append(line) }
    if history.count > Self.historyLimit { history.removeFirst() }
    historyIndex = nil
    characters = []
    cursor = 0
    return .submitted(line)
  }

  private mutating func remove(_ range: Range<Int>) {
    characters.removeSubrange(range)
    cursor = range.lowerBound
  }

  private mutating func kill(_ range: Range<Int>, after before: LastKey) {
    guard !range.isEmpty else { return }
    let earlier = before == .kill ? killed : ""
    let text = String(characters[range])
    killed = range.lowerBound < cursor ? text + earlier : earlier + text
    remove(range)
    lastKey = .kill
  }

  /// Drags the character before the cursor forward. At the end of the line, it swaps the last two.
  private mutating func transpose() {
    guard cursor > 0, characters.count > 1 else { return }
    let second = min(cursor, characters.count - 1)
    characters.swapAt(second - 1, second)
    cursor = second + 1
  }

  private mutating func insertLastWord(after before: LastKey) {
    var (age, length) = (1, 0)
    if case .lastWord(let earlier, let inserted) = before {
      (age, length) = (earlier + 1, inserted)
    }
    let word = Self.lastWord(of: history.dropLast(age - 1).last ?? "")
    replace(last: length, with: word)
    lastKey = .lastWord(age: age, length: word.count)
  }

  /// As it was typed, with its quotes.
  public static func lastWord(of line: String) -> String {
    let word = /(?:'[^']*'|"[^"]*"|\\.|\S)+/
    return line.matches(of: word).last.map { String($0.output) } ?? ""
  }

  private static func isInWord(_ character: Character) -> Bool {
    character.isLetter || character.isNumber
  }

  private var wordStart: Int { start(ofWordOf: Self.isInWord) }

  private func start(ofWordOf isInWord: (Character) -> Bool) -> Int {
    characters[..<cursor].reversed().drop { !isInWord($0) }.drop(while: isInWord).count
  }

  private var wordEnd: Int {
    characters[cursor...].drop { !Self.isInWord($0) }.drop(while: Self.isInWord).startIndex
  }

  /// Steps through the history. Stepping past the newest entry restores the line that was being
  /// typed.
  private mutating func recall(_ step: Int) {
    if historyIndex == nil { draft = characters }
    let index = min(max((historyIndex ?? history.count) + step, 0), history.count)
    if index == history.count {
      historyIndex = nil
      set(String(draft))
    } else {
      historyIndex = index
      set(history[index])
    }
  }

  /// Draws the prompt and the text in one row, scrolled to keep the cursor visible.
  ///
  /// - Parameter ghost: a suggested completion, shown dimmed after the text.
  /// - Returns: the position for the terminal's cursor.
  @discardableResult
  public func render(
    into buffer: inout CellBuffer, in rect: Rect, theme: Theme, prompt: String = "",
    ghost: String = ""
  ) -> Point? {
    guard !rect.isEmpty else { return nil }
    var area = rect.cut(top: 1).top
    let promptWidth = TextWidth.of(prompt)
    if promptWidth < area.width {
      buffer.text(prompt, x: area.x, y: area.y, style: theme[.hintKey], clip: area)
      area = area.cut(left: promptWidth).rest
    }
    let before = TextWidth.of(head)
    let skipped = max(before - area.width + 1, 0)
    var spans = [Span(text, theme[.input])]
    if cursor == characters.count && !ghost.isEmpty { spans.append(Span(ghost, theme[.ghost])) }
    buffer.spans(spans, in: area, skipping: skipped)
    return Point(x: min(area.x + before - skipped, area.right - 1), y: area.y)
  }
}
