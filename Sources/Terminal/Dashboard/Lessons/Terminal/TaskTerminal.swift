import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The terminal of a task that asks for commands. While it has the focus, keys are its text, or that of
/// a shell which has been opened in it.
struct TaskTerminal: Mode {
  static let name: String = "task's terminal"
  let level: LayerLevel = .typing

  var isFocused: Bool = true
  /// What is being typed on the workstation.
  private(set) var line: PromptMode = PromptMode()
  /// Whether the line began with a colon, which it does not need.
  private(set) var hasColon: Bool = false
  /// How many rows it is scrolled back.
  private(set) var scroll: Int = 0

  /// The word before a finding.
  static let answerWord: String = "answer"
  private static let lessonKeys: [Key] = [
    .pageDown, .pageUp, .ctrl("g"), .ctrl("x"), .ctrl("r"), .ctrl("t"), .ctrl("n"), .ctrl("z"),
  ]

  /// Whether the key keeps its meaning in the terminal, also in a shell.
  static func passes(_ key: Key) -> Bool {
    switch key {
    case .mouse, .special(.function, _): true
    default: lessonKeys.contains(key)
    }
  }

  /// Nil unless the line is `answer …`.
  static func finding(in line: String) -> String? {
    let words = line.split(maxSplits: 1, whereSeparator: \.isWhitespace)
    guard words.first?.lowercased() == answerWord else { return nil }
    return words.dropFirst().joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  func isActive(in context: LayerContext) -> Bool { context.hasTerminal }

  /// Gives it the focus, and this text if there is any.
  mutating func open(with text: String, history: [String]) {
    isFocused = true
    scroll = 0
    if !text.isEmpty { line.input = TextInput(text, history: history) }
  }

  mutating func offer(files: [String]) { line.fileChoices = files }

  // MARK: Keys

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let isOn = context.isInTerminal
    let page = max(context.geometry.shell.height - 1, 1)
    let mayReturn = !isFocused && context.overlays.isEmpty
    return [
      LayerKey(
        .intent(.leaveShell), "Give the keys back to the dashboard", if: isOn,
        hint: ModeHint("Undo, quit", priority: 19)
      ) { terminal, _ in
        terminal.isFocused = false
        return []
      },
      LayerKey(
        .intent(.leaveShell), "Type in the terminal again", if: mayReturn,
        hint: ModeHint("Terminal")
      ) { terminal, _ in
        terminal.isFocused = true
        return []
      },
      LayerKey(
        .reserved([.pageUp]), "Scroll back", if: isOn && context.commandLog.hasCommands,
        hint: ModeHint("Scroll", priority: 12)
      ) { terminal, _ in terminal.scroll(by: page, in: context) },
      LayerKey(
        .reserved([.pageDown]), "Scroll on", if: isOn && scroll > 0, hint: ModeHint("Scroll on")
      ) { terminal, _ in terminal.scroll(by: -page, in: context) },
    ]
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    context.isInTerminal ? .drop : .keep
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard context.modes.prompt.input == nil else { return nil }
    if let actions = lookUp(key, in: context) { return actions }
    guard context.isInTerminal else { return nil }
    if case .mouse = key, case .scroll(.lines(let count))? = context.keys.intent(key, in: .main) {
      return scroll(by: -count, in: context)
    }
    guard !Self.passes(key) else { return nil }
    // A letter answers an open question only where no command has been begun.
    let isAnswer = context.lesson?.openPrediction?.option(lettered: key.text) != nil
    if isAnswer, line.input?.isEmpty != false, !hasColon { return nil }
    scroll = 0
    return context.status.shell == nil ? type(key, in: context) : nil
  }

  private mutating func type(_ key: Key, in context: LayerContext) -> [LayerAction] {
    if line.input == nil { line.input = TextInput("", history: context.history) }
    let isEmpty = line.input?.isEmpty == true && line.pastedLines.isEmpty
    switch key {
    case .char(":") where isEmpty, .backspace where isEmpty:
      hasColon = key != .backspace
      return []
    case .ctrl("c") where isEmpty && !hasColon:
      let isAnyRunning = context.status.commands.all.contains { !$0.isFinished }
      return isAnyRunning || !context.status.commands.queue.lines.isEmpty ? [.send(.interrupt)] : []
    case .enter where context.lesson?.phase == .running:
      return [.say("The scene is playing. Press Enter again once it has ended.", .warn)]
    default: break
    }
    let actions = line.type(key, in: context)
    guard line.input == nil else { return actions }
    line = PromptMode()
    hasColon = false
    return actions
  }

  private mutating func scroll(by change: Int, in context: LayerContext) -> [LayerAction] {
    let area = context.geometry.shell
    let wanted = scroll + change
    let rows = Transcript(context: context, columns: area.width).rows(last: wanted + area.height)
    scroll = max(min(wanted, rows.count + 1 - area.height), 0)
    return []
  }
}

extension LessonPlayer {
  /// The scene's question, until the learner has chosen an option.
  var openPrediction: Prediction? { phase == .intro && choice == nil ? scene.prediction : nil }
}
