import TerminalCore
import Widgets

/// The modes, each with its state.
struct Modes: Sendable {
  var typingGuard: TypingGuard = TypingGuard()
  var terminal: TerminalMode = TerminalMode()
  var prompt: PromptMode = PromptMode()
  var quiz: QuizMode = QuizMode()
  var role: RoleMode = RoleMode()
  var lesson: LessonMode = LessonMode()
  var drill: DrillMode = DrillMode()
  /// The modes of which the user has been told which of their keys they take.
  var announced: Set<String> = []

  /// From the top.
  private var all: [any Mode] { [typingGuard, terminal, prompt, quiz, role, lesson, drill] }

  func stack(in context: LayerContext) -> [any Mode] { all.filter { $0.isActive(in: context) } }

  /// Takes a mode's new state.
  mutating func store(_ mode: any Mode) {
    switch mode {
    case let mode as TypingGuard: typingGuard = mode
    case let mode as TerminalMode: terminal = mode
    case let mode as PromptMode: prompt = mode
    case let mode as QuizMode: quiz = mode
    case let mode as RoleMode: role = mode
    case let mode as LessonMode: lesson = mode
    case let mode as DrillMode: drill = mode
    default: preconditionFailure("\(mode) is not one of the modes")
    }
  }
}

/// What the footer, the help and the check of the user's bindings read from a mode's table.
extension Mode {
  var name: String { Self.name }

  /// Each with the key that a click on it presses, if there is just one.
  func hints(in context: LayerContext, _ glyphs: Glyphs) -> [(hint: HintLine.Hint, key: Key?)] {
    keys(in: context).compactMap { row in
      let keys = row.keys(in: context.keys)
      guard row.isOn, let hint = row.hint, !keys.isEmpty || row.isOnlyHint,
        let label = hint.label ?? keys.first?.label(glyphs)
      else { return nil }
      let isChoice = keys.count > 1 && hint.label != nil
      return (
        HintLine.Hint(label, hint.title, priority: hint.priority), isChoice ? nil : keys.first
      )
    }
  }

  func bindings(in context: LayerContext) -> [KeyBinding] {
    var titles: Set<String> = [""]
    return keys(in: context).filter { titles.insert($0.title).inserted }.map { row in
      let keys = row.keys(in: context.keys)
      let mostListed = 4
      return KeyBinding(
        row.title, group: "In a \(Self.name)", keys: keys,
        sign: keys.count > mostListed ? "a-z" : nil)
    }
  }

  /// The keys that it takes at the moment, whatever they mean elsewhere.
  func takenKeys(in context: LayerContext) -> [Key] {
    keys(in: context).flatMap { row -> [Key] in
      if case .intent = row.trigger { [] } else { row.isOn ? row.keys(in: context.keys) : [] }
    }
  }

  /// What the help says of a key of its own that does not apply at the moment.
  func title(ofResting key: Key, in context: LayerContext) -> String? {
    keys(in: context).first { !$0.isOn && !$0.title.isEmpty && $0.takes(key, in: context) }?.title
  }

  /// What to tell the user when it starts; nil if it takes none of their own keys.
  func reservationNotice(in context: LayerContext) -> String? {
    let reserved = keys(in: context).flatMap { row -> [Key] in
      if case .reserved(let keys) = row.trigger { keys } else { [] }
    }
    let names = context.keys.ownKeys.filter(reserved.contains).compactMap(\.name)
    guard !names.isEmpty else { return nil }
    return "Your configuration binds \(names.joined(separator: " and ")), "
      + "which \(names.count == 1 ? "is" : "are") reserved in a \(Self.name)."
  }
}
