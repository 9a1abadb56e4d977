import Session
import TerminalCore
import Widgets

/// Several commands pasted at once. Nothing runs before Enter; then they run one after another.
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
    guard lines.count > 1 || !queuedLines.isEmpty else { return submit(lines.first ?? "") }
    queuedLines += lines
    if topSheet?.content != .log { toggleCommandLog() }
  }

  /// Whether the previous line has finished, so that the next one can start.
  var hasLineReady: Bool {
    !queuedLines.isEmpty && !isBooting && seek == nil && context != .question && !isInShell
      && command.map { $0.isFinished || $0.isEndless } ?? true
  }

  /// Whether Ctrl-C has a command to stop, or its output to close.
  var canInterrupt: Bool {
    var copy = self
    return copy.interrupt()
  }

  /// Ctrl-C. Returns false if there is no command to interrupt.
  mutating func interrupt() -> Bool {
    let hadLines: Bool = !queuedLines.isEmpty
    queuedLines = []
    if command?.isFinished == false || stream?.isFinished == false || session.isDownloading {
      send(.interrupt)
    } else if (command ?? stream)?.isInterrupted == true,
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
