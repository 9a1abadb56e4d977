import Screens
import TerminalCore
import Widgets

/// Holds the keyboard when the place in which the user was typing has closed without their doing, or has not opened.
/// Otherwise each letter that they go on typing would be one of the dashboard's keys.
package struct TypingGuard: Mode {
  package enum Cause: String, Sendable {
    case shellClosed = "Your shell has closed."
    case terminalClosed = "The task's terminal has closed."
    case menuClosed = "The menu has closed."
    case drillEnded = "The drill has ended."
    case restarted = "Your cluster has restarted."
    case keysDropped = "Some keys did not arrive."
    case noSearch = "Nothing can be searched here."
    case noCommandLine = "No command can be typed here."

    /// For a key that should have opened a line.
    init?(refusing intent: Intent?) {
      switch intent {
      case .filter?: self = .noSearch
      case .prompt?: self = .noCommandLine
      default: return nil
      }
    }

    /// Whether it holds the keyboard for one line only.
    fileprivate var isRefusal: Bool { self == .noSearch || self == .noCommandLine }
  }

  static let name: String = "pause in typing"
  let level: LayerLevel = .typing

  /// Nil while it holds nothing.
  private(set) var cause: Cause?
  /// Within a line, even `:` and `$` are text.
  private var isWithinLine: Bool = false
  private var hasDroppedText: Bool = false

  /// The keys of lessons and drills that are no part of typing a line.
  private static let deliberateKeys: [Key] = [
    .pageUp, .pageDown, .ctrl("g"), .ctrl("n"), .ctrl("t"), .ctrl("z"),
  ]

  init(cause: Cause? = nil) {
    self.cause = cause
    isWithinLine = cause?.isRefusal == true
  }

  static func opensLine(_ keys: [Key], _ table: KeyTable) -> Bool {
    let openers: [Intent] = [.prompt, .workstation, .shell, .podShell, .filter, .palette]
    return keys.compactMap { table.intent($0, in: .main) }.contains(where: openers.contains)
  }

  func isActive(in context: LayerContext) -> Bool {
    cause != nil && context.modes.prompt.input == nil
  }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    func release(then actions: [LayerAction]) -> (inout Self, Key) -> [LayerAction] {
      { mode, _ in
        mode = TypingGuard()
        return actions
      }
    }
    let isRefusal = cause?.isRefusal == true
    let passOn = release(then: [.passOn])
    return [
      LayerKey(
        .reserved([.escape]), "", hint: ModeHint(isRefusal ? "Back" : "Dashboard"),
        perform: release(then: [])),
      LayerKey(.reserved([.enter, .ctrl("c")]), "", if: isRefusal, perform: release(then: [])),
      LayerKey(.intent(.leaveShell), "", perform: release(then: [])),
      LayerKey(
        .intent(.workstation), "", if: !isWithinLine, hint: ModeHint("Terminal"), perform: passOn),
      LayerKey(.intent(.prompt), "", if: !isWithinLine, hint: ModeHint("Command"), perform: passOn),
      LayerKey(.intent(.shell), "", if: !isWithinLine, perform: passOn),
      LayerKey(.spare(Self.deliberateKeys), "", perform: passOn),
    ]
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    if case .mouse = key { return nil }
    if let actions = lookUp(key, in: context) { return actions }
    isWithinLine = key != .enter && key != .ctrl("c")
    hasDroppedText = true
    return []
  }

  /// Draws over the bottom row, whose hints do not apply while it holds the keyboard.
  func render(into frame: inout ScreenFrame, _ context: LayerContext, theme: Theme) {
    guard let cause, isActive(in: context), frame.buffer.height > 0 else { return }
    let row = frame.buffer.bounds.row(frame.buffer.height - 1)
    let text = " " + cause.rawValue + (hasDroppedText ? " Text ignored. " : " ")
    let (message, rest) = row.cut(left: TextWidth.of(text))
    frame.buffer.fill(row, theme.base)
    frame.buffer.line(text, in: message, style: theme[.warn])
    HintLine(hints(in: context, theme.glyphs).map(\.hint))
      .render(into: &frame.buffer, in: rest, theme: theme)
    frame.cursor = Point(x: message.right - 1, y: row.y)
  }
}
