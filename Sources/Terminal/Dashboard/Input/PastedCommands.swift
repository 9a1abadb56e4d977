import Basics
import Screens
import Session
import TerminalCore
import Widgets

/// Lines that are pasted or typed ahead. Nothing runs before Enter; then they run in order.
extension AppState {

  /// Runs one line at once, and several as a script.
  mutating func enter(_ lines: [String]) {
    for line in lines where line != history.last && !line.contains("\n") { history.append(line) }
    history = history.suffix(TextInput.historyLimit)
    if lines.count < 2, !session.jobs.hasOpenDocument {
      let line = lines.first ?? ""
      // Typed alone, the word is a guess. In a script it restarts the control plane.
      if ShellWords.split(line) == ["restart"], session.hasScreen, !isOnCall {
        return perform([.openMenu(.restart)])
      }
      guard !line.isEmpty, !["q", "quit", "q!"].contains(line) else { return submit(line) }
    }
    let entered = (lines.isEmpty ? [""] : lines).map(Jobs.Line.init)
    let isFree = session.enter(entered)
    guard lines.count < 2 else { return overlays.last is LogSheet ? () : apply(.commandLog) }
    let isClockFree = seek == nil || CommandWord.isForSimulator(lines.first ?? "")
    guard isFree, isClockFree, let line = session.takeLine() else { return }
    session.endLine()
    submit(line)
  }

  /// Whether a queued line can start.
  var hasLineReady: Bool {
    session.jobs.hasLineReady && !isBooting && seek == nil && context != .question && !isInShell
  }

  mutating func startQueuedLine() {
    guard hasLineReady, let line = session.takeLine() else { return }
    handle(Intent.submit(line))
    session.endLine()
  }
}

extension Jobs.Line {
  init(_ text: String) { self.init(text, isForSimulator: CommandWord.isForSimulator(text)) }
}

extension CommandWord {
  static func isForSimulator(_ line: String) -> Bool {
    let word = String(line.split(whereSeparator: \.isWhitespace).first ?? "")
    return word != "ssh" && (names + ["drill", "hint", "q!"]).contains(word)
  }
}

extension ClusterSession {
  /// A line for each command and line that leaving cuts short.
  public var unfinishedWork: [String] {
    pendingWork.map { "\($0.fate): \($0.line)" }
  }
}

extension Jobs.Loss {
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
