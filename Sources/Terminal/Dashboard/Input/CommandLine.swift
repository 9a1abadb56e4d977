import Basics
import Engine
import KubeAPI
import TerminalCore
import Widgets

/// The purpose of the prompt on the bottom line.
enum PromptKind: Sendable, Hashable {
  case command, filter, helpFilter

  var sign: String { self == .command ? ":" : "/" }
}

/// The `:` command line, which accepts kubectl's verbs and the dashboard's own commands.
extension AppState {
  /// Opens the prompt.
  mutating func ask(_ kind: PromptKind, text: String = "") {
    modes.prompt.kind = kind
    modes.prompt.pastedLines = []
    modes.prompt.completionCycle = nil
    prompt = TextInput(text, history: kind == .command ? history : [])
    modes.prompt.isSelected = kind != .command && !text.isEmpty
    readFileChoices()
  }

  mutating func type(_ key: Key) {
    guard var input = prompt else { return }
    if case .mouse = key { return }
    if modes.prompt.isSelected {
      modes.prompt.isSelected = false
      if Self.replacesSelection(key) { input.set("") }
    }
    if modes.prompt.kind == .command, editCommand(key, &input) {
      prompt = input
      return readFileChoices()
    }
    if key == .backspace, input.isEmpty {
      prompt = modes.prompt.pastedLines.popLast().map { TextInput($0, history: history) }
      return
    }
    switch input.handle(key) {
    case .submitted(let line):
      prompt = nil
      if modes.prompt.kind == .command {
        submitWithPastedLines(line)
      } else {
        narrow(to: line)
      }
    case .cancelled:
      prompt = nil
      if modes.prompt.kind != .command { narrow(to: "") }
      if session.openDocument != nil { send(.interrupt) }
    case .edited, .ignored:
      prompt = input
      if modes.prompt.kind == .command { readFileChoices() } else { narrow(to: input.text) }
    }
  }

  /// Handles the keys that only the command line has. Returns false for the others.
  private mutating func editCommand(_ key: Key, _ input: inout TextInput) -> Bool {
    let cycle: CompletionCycle? = modes.prompt.completionCycle.take()
    switch key {
    case .tab where cycle == nil: complete(&input)
    case .tab,
      .down where cycle != nil || !input.isBrowsingHistory:
      stepCompletion(cycle, by: 1, &input)
    case .backTab,
      .up where cycle != nil:
      stepCompletion(cycle, by: -1, &input)
    case .paste(let text)
    where text.contains(where: \.isNewline)
      || text.count + input.characters.count > TextInput.lengthLimit:
      paste(text, into: &input)
    case .enter where input.characters.reversed().prefix(while: { $0 == "\\" }).count % 2 == 1:
      input.set(String(input.characters.dropLast()))
    default: return false
    }
    return true
  }

  /// Whether the key replaces the selected text. Other keys edit the existing text.
  private static func replacesSelection(_ key: Key) -> Bool {
    switch key {
    case .paste: true
    case .character(_, let modifiers): modifiers.isSubset(of: .shift)
    default: false
    }
  }

  /// Applies the filter to the list or the help as the user types.
  mutating func narrow(to text: String) {
    if modes.prompt.kind == .helpFilter { helpFilter = text } else { filter = text }
  }

  mutating func askFilter() {
    if let sheet = topSheet {
      if sheet.content == .firstKeys { openAllKeys() }
      guard topSheet?.content == .help else { return say("/ filters lists and the key help") }
      return ask(.helpFilter, text: helpFilter)
    }
    ask(.filter, text: filter)
  }

  mutating func submit(_ line: String) {
    guard session.openDocument == nil else { return send(.run(line)) }
    let words: [String] = Array(ShellWords.split(line).drop { $0 == "$" })
    guard !words.isEmpty, !submitInClass(line, words) else { return }
    guard !isBooting || !CommandWord.needsCluster(words[0]) else {
      lineQueue.add([line])
      return say("the command will run once the cluster has booted")
    }
    let isForShell = line.contains { "|<>;&".contains($0) } && !CommandWord.names.contains(words[0])
    guard !isForShell else { return send(.run(line)) }
    if let actions = DrillMode.submit(words, in: self) {
      perform(actions)
    } else if !submitOwn(words), !openList(words) {
      guard session.hasScreen, lineQueue.isEmpty, prompt == nil,
        let meant = session.correction(of: line, among: CommandWord.names)
      else { return send(.run(line)) }
      ask(.command, text: meant)
      modes.prompt.isSelected = true
      return say(
        "\(words[0]): no such command. Did you mean this? Enter runs it, and Esc cancels", .error)
    }
    openLongNotice()
  }

  /// Opens a live list, if the words name a kind. It reads etcd directly, so during a drill it must go
  /// dark when kubectl does.
  private mutating func openList(_ words: [String]) -> Bool {
    guard isOnCall || !isBlind, openResourceList(words) else { return false }
    guard isOnCall, !OnCall(state: self).isAPIAnswering, screen == .resources else { return true }
    show(.overview)
    send(.run(self[ResourcesScreen.self].settings.command))
    return true
  }
}
