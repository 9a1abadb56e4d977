import Basics
import Engine
import KubeAPI
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The purpose of the prompt on the bottom line.
enum PromptKind: Sendable, Hashable {
  case command
  /// Of the open list.
  case filter
  /// In the open sheet.
  case search

  var sign: String { self == .command ? ":" : "/" }
}

/// The `:` command line, which accepts kubectl's verbs and the dashboard's own commands.
extension AppState {
  /// Opens the prompt.
  mutating func ask(_ kind: PromptKind, text: String = "") {
    if kind == .command, hasTerminal, overlays.isEmpty, status.shell?.isOnMachine != false {
      return modes.terminal.focus(typing: text.isEmpty ? ":" : text)
    }
    modes.prompt.kind = kind
    modes.prompt.pastedLines = []
    modes.prompt.completionCycle = nil
    prompt = TextInput(text, history: kind == .command ? history : [])
    modes.prompt.isSelected = kind != .command && !text.isEmpty
    perform(modes.prompt.readFileChoices())
  }

  /// Handles `/` where no window covers the view.
  mutating func askForFilter() {
    let isReadingOutput =
      commandLog.isVisible && status.commands.foreground?.isReading == true && !screen.isFilterable
    if isReadingOutput {
      apply(.commandLog)
      ask(.search)
    } else if screen.isFilterable || screen == .overview, overlays.isEmpty {
      ask(.filter, text: filter)
    }
  }

  /// Filters the list, or searches the sheet, as the user types.
  mutating func narrow(to text: String) {
    guard modes.prompt.kind == .search else { return filter = text }
    guard var overlay = overlays.last as? any SheetOverlay else { return }
    overlay.sheet.search(for: text)
    overlays[overlays.count - 1] = overlay
  }

  mutating func submit(_ line: String) {
    let words: [String] = Array(ShellWords.split(line).drop { $0 == "$" })
    guard !words.isEmpty, !submitFinding(line), !submitInClass(line, words) else { return }
    guard !status.opening.isBooting || !CommandWord.needsCluster(words[0]) else {
      send(.enter([QueuedLine(line)], mayStartAtOnce: false))
      return say("the command will run once the cluster has booted")
    }
    // A title is prose, in which an apostrophe opens no quote.
    if words[0] == "mark", let title = line.wholeMatch(of: /\s*mark\s+(.*\S)\s*/)?.1 {
      let isQuoted = words.count == 2 && (title.hasPrefix("'") || title.hasPrefix("\""))
      return send(.mark(isQuoted ? words[1] : String(title)))
    }
    let isForShell = line.contains { "|<>;&".contains($0) } && !CommandWord.names.contains(words[0])
    guard !isForShell else { return send(.run(line)) }
    if let actions = DrillMode.submit(words, in: layerContext) {
      perform(actions)
    } else if !submitOwn(words), !submitList(words), !submitK9s(words) {
      let mayAsk =
        hasScreen && status.commands.queue.lines.isEmpty && prompt == nil && !isInTerminal
      return send(mayAsk ? .runUnlessMisspelt(line, among: CommandWord.names) : .run(line))
    }
    openLongNotice()
  }

  /// Opens the line with what the user may have meant.
  mutating func offer(_ meant: String, for line: String) {
    let word = ShellWords.split(line).first { $0 != "$" } ?? ""
    ask(.command, text: meant)
    modes.prompt.isSelected = true
    say("\(word): no such command. Did you mean this? Enter runs it, and Esc cancels", .error)
  }
}
