import Basics
import Inspection
import Session
import TerminalCore
import Widgets

/// Lines that are pasted or typed ahead. Nothing runs before Enter; then they run in order.
extension AppState {
  mutating func paste(_ text: String, into input: inout TextInput) {
    let script: ShellScript = ShellScript(
      input.head + text + String(input.characters[input.cursor...]))
    modes.prompt.pastedLines += script.lines
    // The input line would truncate long text and replace its line breaks.
    let fits: Bool = script.rest.count <= TextInput.lengthLimit && !script.rest.contains("\n")
    if !fits { modes.prompt.pastedLines.append(script.rest) }
    input.set(fits ? script.rest : "")
  }

  /// Runs the pasted lines, then the line that was being edited.
  mutating func submitWithPastedLines(_ last: String) {
    let lines: [String] = modes.prompt.pastedLines + (last.allSatisfy(\.isWhitespace) ? [] : [last])
    modes.prompt.pastedLines = []
    for line in lines where line != history.last && !line.contains("\n") { history.append(line) }
    history = history.suffix(TextInput.historyLimit)
    guard lines.count > 1 else { return enter(lines.first ?? "") }
    lineQueue.add(lines)
    if topSheet?.content != .log { toggleCommandLog() }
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
    lineQueue.hasLineReady(in: session) && !isBooting && seek == nil && context != .question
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
    updateSheets(isForced: true)
  }

  /// A sentence for each command and line that leaving cuts short. A watch has no end to miss.
  public var unfinishedWork: [String] {
    let running = session.commands.filter(\.isAwaited).map { "unfinished: " + $0.title }
    return running + lineQueue.lines.map { "not run: " + $0.headline }
  }

  /// Whether Ctrl-C has a command to stop, or its output to close.
  var canInterrupt: Bool {
    var copy = self
    return copy.interrupt()
  }

  /// Ctrl-C. Returns false if there is no command to interrupt.
  mutating func interrupt() -> Bool {
    let hadLines: Bool = !lineQueue.isEmpty
    dropQueuedLines()
    if session.commands.contains(where: { !$0.isFinished }) || session.isDownloading {
      send(.interrupt)
    } else if session.commands.contains(where: \.isInterrupted),
      topSheet?.isOutput ?? (overlays.isEmpty && commandLog.isVisible)
    {
      // An extra Ctrl-C closes the output instead of quitting the session.
      back()
    } else {
      return hadLines
    }
    return true
  }

  /// Without bracketed paste, a line break arrives as Enter and the next line as hotkeys. This is
  /// true if `keys`, which came in one burst, start with such a line break.
  func isPastedLineBreak(_ keys: ArraySlice<Key>) -> Bool {
    guard prompt != nil, modes.prompt.kind == .command, keys.first == .enter else { return false }
    let next: ArraySlice<Key> = keys.drop { $0 == .enter }
    return ["kubectl ", "etcdctl ", "etcdutl ", "sudo ", "$ ", "# ", "ETCDCTL_"].contains {
      (start: String) in
      next.starts(with: start.unicodeScalars.map { Key.char($0) })
    }
  }
}

extension String {
  /// The first line of a command, with a sign if it has more.
  var headline: String {
    let first = prefix { !$0.isNewline }
    return first.endIndex == endIndex ? self : first + " ..."
  }
}
