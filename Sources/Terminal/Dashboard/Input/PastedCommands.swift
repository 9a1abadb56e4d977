import Basics
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// Lines that are pasted or typed ahead. Nothing runs before Enter; then they run in order.
extension AppState {

  /// Runs one line at once, and several as a script.
  mutating func enter(_ lines: [String]) {
    remember(lines)
    if lines.count < 2, !status.commands.queue.hasOpenDocument {
      let line = lines.first ?? ""
      // Typed alone, the word is a guess. In a script it restarts the control plane.
      if ShellWords.split(line) == ["restart"], hasScreen, !isOnCall {
        return perform([.openMenu(.restart)])
      }
      guard !line.isEmpty, !["q", "quit", "q!"].contains(line) else { return submit(line) }
    }
    let entered = (lines.isEmpty ? [""] : lines).map(QueuedLine.init)
    let isClockFree = !status.clock.isSeeking || CommandWord.isForSimulator(lines.first ?? "")
    send(.enter(entered, mayStartAtOnce: isClockFree))
  }

  mutating func remember(_ lines: [String]) {
    for line in lines where line != history.last && !line.contains("\n") { history.append(line) }
    history = history.suffix(TextInput.historyLimit)
  }

  /// Whether a queued line can start.
  package var hasLineReady: Bool {
    status.commands.queue.hasLineReady && !status.opening.isBooting && !status.clock.isSeeking
      && context != .question
      && !(isInTerminal && status.isShellOpen)
  }
}

extension QueuedLine {
  package init(_ text: String) { self.init(text, isForSimulator: CommandWord.isForSimulator(text)) }
}

extension CommandWord {
  static func isForSimulator(_ line: String) -> Bool {
    let word = String(line.split(whereSeparator: \.isWhitespace).first ?? "")
    return word != "ssh"
      && (names + ["drill", "hint", "q!", TerminalLine.answerWord]).contains(word)
  }
}

extension LostWork {
  /// As it is printed when Orrery ends.
  package var report: String { "\(fate): \(line)" }

  var line: String {
    switch self {
    case .notRun(let line), .unfinished(let line): line.headline
    }
  }

  var fate: String { if case .notRun = self { "not run" } else { "unfinished" } }
}

extension String {
  /// The first line of a command, with a sign if it has more.
  var headline: String {
    let first = prefix { !$0.isNewline }
    return first.endIndex == endIndex ? self : first + " ..."
  }
}
