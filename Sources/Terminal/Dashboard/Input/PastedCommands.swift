import Basics
import Inspection
import Session
import TerminalCore
import Widgets

/// Lines that are pasted or typed ahead. Nothing runs before Enter; then they run in order.
extension AppState {

  /// Runs one line at once, and several as a script.
  mutating func enter(_ lines: [String]) {
    for line in lines where line != history.last && !line.contains("\n") { history.append(line) }
    history = history.suffix(TextInput.historyLimit)
    guard lines.count > 1 else { return enter(lines.first ?? "") }
    lineQueue.add(lines)
    if !(overlays.last is LogSheet) { apply(.commandLog) }
  }

  /// Starts a typed line, or queues it behind what it has to wait for.
  private mutating func enter(_ line: String) {
    let isClockFree = seek == nil || LineQueue.isForSimulator(line)
    let isQuit = ["q", "quit", "q!"].contains(line)
    let isBlank = line.isEmpty && session.openDocument == nil && lineQueue.isEmpty
    guard isQuit || isBlank || isClockFree && lineQueue.admits(line, in: session) else {
      return lineQueue.add([line])
    }
    submit(line)
  }

  /// Whether a queued line can start.
  var hasLineReady: Bool {
    !lineQueue.isEmpty && lineQueue.hasLineReady(in: session) && !isBooting && seek == nil
      && context != .question
      && !isInShell
  }

  mutating func startQueuedLine() {
    logDropped(lineQueue.takeInterrupted(in: session))
    guard hasLineReady, let line = lineQueue.takeLine(in: session) else { return }
    handle(Intent.submit(line))
  }

  mutating func dropQueuedLines() {
    logDropped(lineQueue.lines)
    lineQueue = LineQueue()
  }

  private mutating func logDropped(_ lines: [String]) {
    guard !lines.isEmpty else { return }
    for line in lines { commandLog.begin(line.headline, output: [SheetLine("not run", .dim)]) }
    say("\(counted(lines.count, "queued line")) not run", .warn)
    refreshOverlays(isForced: true)
  }

  /// A sentence for each command and line that leaving cuts short. A watch has no end to miss.
  public var unfinishedWork: [String] {
    let running = session.commands.filter(\.isAwaited).map { "unfinished: " + $0.title }
    return running + lineQueue.lines.map { "not run: " + $0.headline }
  }

}

extension String {
  /// The first line of a command, with a sign if it has more.
  var headline: String {
    let first = prefix { !$0.isNewline }
    return first.endIndex == endIndex ? self : first + " ..."
  }
}
