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
  public private(set) var history: [String]
  private var historyIndex: Int?
  private var draft: [Character] = []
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

  public mutating func handle(_ key: Key) -> Outcome {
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
    case .ctrl("w"), .special(.backspace, .alt): remove(wordStart..<cursor)
    case .alt("d"): remove(cursor..<wordEnd)
    case .ctrl("u"): remove(0..<cursor)
    case .ctrl("k"): remove(cursor..<characters.count)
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

  private var wordStart: Int {
    var index = cursor
    while index > 0, characters[index - 1] == " " { index -= 1 }
    while index > 0, characters[index - 1] != " " { index -= 1 }
    return index
  }

  private var wordEnd: Int {
    var index = cursor
    while index < characters.count, characters[index] == " " { index += 1 }
    while index < characters.count, characters[index] != " " { index += 1 }
    return index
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
