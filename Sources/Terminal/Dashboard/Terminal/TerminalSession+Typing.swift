import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

// Edits the line as readline does. A key that needs the prompt waits for it, and so do all after it.
extension TerminalSession {
  /// They depend on the machine whose prompt comes next.
  private static let keysForPrompt: [Key] = [
    .enter, .tab, .up, .down, .ctrl("p"), .ctrl("n"), .ctrl("r"), .ctrl("d"), .alt("."), .pageDown,
  ]

  mutating func type(_ key: Key, in context: LayerContext) -> [LayerAction] {
    if pager != nil {
      if pager?.handle(key, height: context.geometry.shell.height - 1) == false { pager = nil }
      return []
    }
    if passesKeys(in: context.status) { return pass(key) }
    if key == .enter, context.lesson?.phase == .running {
      return [.say("The scene is playing. Press Enter again once it has ended.", .warn)]
    }
    let entries = Self.entries(for: key)
    let entersLine = entries.contains { if case .line = $0 { true } else { key == .enter } }
    let isFresh = held.isEmpty && unfinished.isEmpty && standing(in: context.status) == .atPrompt
    if entersLine, isFresh {
      transcript.beginEntry()
      recordBeforeEntry = TraceID(context.timeline.world.trace.total)
    }
    held += entries
    return takeHeld(in: context)
  }

  /// Whether `takeHeld` has something to do.
  func hasHeldReady(in context: LayerContext) -> Bool {
    guard let next = held.first, pager == nil, context.keyContext != .question else { return false }
    guard standing(in: context.status) == .busy else { return true }
    switch next {
    case .line: return false
    case .key(let key):
      // The dashboard's own commands may free a command that waits.
      let overtakes = commands.areWaiting && input.text.first == ":"
      return !Self.keysForPrompt.contains(key) || overtakes
    }
  }

  /// Goes on until a key has to wait, or has asked for something.
  mutating func takeHeld(in context: LayerContext) -> [LayerAction] {
    while hasHeldReady(in: context), let next = held.popFirst() {
      let actions =
        switch next {
        case .key(let key): edit(key, in: context)
        case .line(let line): enter(pasted: line, in: context)
        }
      guard actions.isEmpty else { return actions }
    }
    return []
  }

  /// Ctrl-C.
  mutating func interrupt(in context: LayerContext) -> [LayerAction] {
    let status = context.status
    defer { forgetLine() }
    guard standing(in: status) != .atPrompt else {
      transcript.beginEntry()
      echo(unfinished + [input.text + "^C"], after: Prompt(in: status))
      return []
    }
    dropHeld()
    guard commands.isEmpty, let shell = status.shell else {
      return [.send(status.clock.isSeeking ? .pause : .interrupt)]
    }
    return shell.phase == .connecting ? [.send(.closeShell)] : pass(.ctrl("c"))
  }

  mutating func complete(withPaths paths: [String], in context: LayerContext) {
    choices = TerminalCompletion(of: input, in: context).complete(&input, withPaths: paths)
  }

  mutating func forgetLine() {
    input = input.cleared
    unfinished = []
    hasOpenDocument = false
    search = nil
    choices = []
    awaitsPager = false
  }

  /// A pasted block runs as if it were typed, but a tab in it completes nothing.
  private static func entries(for key: Key) -> [Held] {
    guard case .paste(let text) = key else { return [.key(key)] }
    let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .map { String(String.UnicodeScalarView($0.unicodeScalars.filter(\.isTextOrTab))) }
    let rest = lines.suffix(1).filter { !$0.isEmpty }.map { Held.key(.paste($0)) }
    return lines.dropLast().map(Held.line) + rest
  }

  private mutating func pass(_ key: Key) -> [LayerAction] {
    guard !key.terminalText.isEmpty else { return [Self.ignoring(key)] }
    if key == .enter { transcript.beginEntry() }
    return [.send(.typeInShell(Array(key.terminalText.utf8)))]
  }

  private static func ignoring(_ key: Key) -> LayerAction {
    let advice = key == .ctrl("z") ? "jobs are not simulated; Ctrl-C stops" : "you are in a shell"
    return .say(IgnoredInput.notice(for: key, advice: advice))
  }

  private mutating func edit(_ key: Key, in context: LayerContext) -> [LayerAction] {
    choices = []
    let prompt = Prompt(in: context.status)
    if Self.keysForPrompt.contains(key), search == nil {
      input.history = history(at: prompt, in: context)
    }
    if let outcome = search?.handle(key, &input) {
      if outcome != .goesOn { search = nil }
      guard outcome == .passesKey else { return [] }
    }
    switch key {
    case .enter:
      let line = input.text
      input = input.cleared
      return enter(line, in: context)
    case .pageDown: return context.lesson == nil ? [] : [.press(key)]
    case .tab: return complete(in: context)
    case .ctrl("r"): search = HistorySearch(from: input)
    case .ctrl("l"): transcript.clear()
    case .ctrl("d") where input.isEmpty: return endInput(at: prompt, in: context)
    case .escape: break
    case .paste(let text) where input.characters.count + text.count > TextInput.lengthLimit:
      return [
        .say("the paste was ignored: a line has at most \(TextInput.lengthLimit) characters", .warn)
      ]
    default: if input.handle(key) == .ignored { return [Self.ignoring(key)] }
    }
    return []
  }

  private mutating func enter(pasted text: String, in context: LayerContext) -> [LayerAction] {
    let line = input.head + text + String(input.characters[input.cursor...])
    input = input.cleared
    search = nil
    return enter(line, in: context)
  }

  private mutating func complete(in context: LayerContext) -> [LayerAction] {
    let completion = TerminalCompletion(of: input, in: context)
    guard let known = completion.choices else { return [.send(completion.requestForPaths)] }
    choices = completion.complete(&input, with: known)
    return []
  }

  private mutating func endInput(at prompt: Prompt, in context: LayerContext) -> [LayerAction] {
    guard unfinished.isEmpty else { return interrupt(in: context) }
    return prompt.isOnWorkstation ? leave(in: context) : pass(.ctrl("d"))
  }
}

extension TextInput {
  /// Without its text. It still has what Ctrl-Y brings back.
  fileprivate var cleared: TextInput {
    var empty = self
    _ = empty.handle(.enter)
    return empty
  }
}

extension Unicode.Scalar {
  fileprivate var isTextOrTab: Bool { self == "\t" || TextWidth.of(value) >= 0 }
}
