/// Finds what a shell's last command printed. A terminal gets no mark between output and prompt,
/// so the prompt is recognised by its end, whenever the output pauses.
///
/// The session feeds it, and the status has a copy. It is asked only when the user copies that output.
package struct LastOutput: Sendable, Equatable {
  private static let promptEnds: [String] = ["# ", "$ "]

  private var prompt: String?
  /// The number of the line after the latest prompt.
  private var start: Int = 0
  /// The output of the last command that has ended and had any.
  private var finished: [String] = []

  package init() {}

  /// Call it after each write.
  package mutating func follow(_ scrollback: Scrollback) {
    guard scrollback.lineCount >= start else { return }
    let line = scrollback.currentLine
    guard Self.promptEnds.contains(where: line.hasSuffix) else { return }
    var output = scrollback.lines(after: start)
    if let prompt, line != prompt, line.hasSuffix(prompt) {
      // The output did not end with a line break.
      output.append(String(line.dropLast(prompt.count)))
    } else {
      prompt = line
    }
    if !output.isEmpty { finished = output }
    start = scrollback.lineCount + 1
  }

  func lines(in scrollback: Scrollback) -> [String] {
    let running = scrollback.lines(after: start)
    return running.isEmpty ? finished : running
  }
}
