import SessionInterface
import TerminalCore
import Widgets

/// The line at the bottom, for a command or a filter. While it is open, every key is its text.
struct PromptMode: Mode {
  static let name: String = "command line"
  let level: LayerLevel = .typing

  /// Nil while it is closed.
  var input: TextInput?
  var kind: PromptKind = .command
  /// Whether its whole text is selected, so that typing replaces it.
  var isSelected: Bool = false
  /// Completions for the file path that is being typed.
  var fileChoices: [String] = []
  /// The completions that Tab and the arrow keys are stepping through.
  var completionCycle: CompletionCycle?
  /// Pasted commands that wait for Enter.
  var pastedLines: [String] = []

  func isActive(in context: LayerContext) -> Bool { input != nil }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    [LayerKey(.reserved([.ctrl("z")]), "", .apply(.suspend))]
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    lookUp(key, in: context) ?? type(key, in: context)
  }
}

/// Editing the line.
extension PromptMode {
  mutating func type(_ key: Key, in context: LayerContext) -> [LayerAction] {
    guard var line = input else { return [] }
    if case .mouse = key { return [] }
    if isSelected {
      isSelected = false
      if Self.replacesSelection(key) { line.set("") }
    }
    if kind == .command, let actions = editCommand(key, &line, in: context) {
      input = line
      return actions + readFileChoices()
    }
    if key == .backspace, line.isEmpty {
      // It never closes the line, because a key that is held down would go on to undo.
      input = pastedLines.popLast().map { TextInput($0, history: context.history) } ?? line
      return []
    }
    switch line.handle(key) {
    case .submitted(let text):
      input = nil
      guard kind == .command else { return [.narrow(text)] }
      defer { pastedLines = [] }
      return [.enter(pastedLines + (text.allSatisfy(\.isWhitespace) ? [] : [text]))]
    case .cancelled:
      input = nil
      let clearing: [LayerAction] = kind == .command ? [] : [.narrow("")]
      return clearing + (context.status.commands.queue.hasOpenDocument ? [.send(.interrupt)] : [])
    case .ignored: return [.say(IgnoredInput.notice(for: key), .error)]
    case .edited:
      input = line
      return kind == .command ? readFileChoices() : [.narrow(line.text)]
    }
  }

  /// Handles the keys that only the command line has. Nil for the others.
  private mutating func editCommand(_ key: Key, _ input: inout TextInput, in context: LayerContext)
    -> [LayerAction]?
  {
    let cycle = completionCycle.take()
    switch key {
    case .tab where cycle == nil: return complete(&input, in: context)
    case .tab,
      .down where cycle != nil || !input.isBrowsingHistory:
      stepCompletion(cycle, by: 1, &input, in: context)
    case .backTab,
      .up where cycle != nil:
      stepCompletion(cycle, by: -1, &input, in: context)
    case .paste(let text)
    where text.contains(where: \.isNewline)
      || text.count + input.characters.count > TextInput.lengthLimit:
      paste(text, into: &input)
    case .enter where input.characters.reversed().prefix(while: { $0 == "\\" }).count % 2 == 1:
      input.set(String(input.characters.dropLast()))
    default: return nil
    }
    return []
  }

  /// Whether the key replaces the selected text. Other keys edit the existing text.
  private static func replacesSelection(_ key: Key) -> Bool {
    switch key {
    case .paste: true
    case .character(_, let modifiers): modifiers.isSubset(of: .shift)
    default: false
    }
  }

  private mutating func paste(_ text: String, into input: inout TextInput) {
    let script: ShellScript = ShellScript(
      input.head + text + String(input.characters[input.cursor...]))
    pastedLines += script.lines
    // The input line would truncate long text and replace its line breaks.
    let fits: Bool = script.rest.count <= TextInput.lengthLimit && !script.rest.contains("\n")
    if !fits { pastedLines.append(script.rest) }
    input.set(fits ? script.rest : "")
  }

  /// Without bracketed paste, a line break arrives as Enter and the next line as hotkeys. This is
  /// true if `keys`, which came in one burst, start with such a line break.
  func isPastedLineBreak(_ keys: ArraySlice<Key>) -> Bool {
    guard input != nil, kind == .command, keys.first == .enter else { return false }
    let next: ArraySlice<Key> = keys.drop { $0 == .enter }
    return ["kubectl ", "etcdctl ", "etcdutl ", "sudo ", "$ ", "# ", "ETCDCTL_"].contains {
      (start: String) in
      next.starts(with: start.unicodeScalars.map { Key.char($0) })
    }
  }
}
