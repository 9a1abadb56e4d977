import SessionInterface

/// The queue through which a front end's lines wait for their turn.
extension ClusterSession {
  /// Queues the lines as one script. Returns whether the first of them has nothing to wait for.
  @discardableResult
  package mutating func enter(_ lines: [QueuedLine], fromStandardInput: Bool = false) -> Bool {
    commands.enter(lines, fromStandardInput: fromStandardInput)
  }

  mutating func enter(_ lines: [QueuedLine], mayStartAtOnce: Bool) {
    let isFree = enter(lines)
    guard lines.count < 2 else { return emit(.scriptQueued) }
    guard isFree, mayStartAtOnce, let line = takeLine() else { return }
    endLine()
    emit(.lineIsDue(line))
  }

  /// The next whole command that can start. Call `endLine` once it has been carried out.
  package mutating func takeLine() -> String? { commands.takeLine() }

  package mutating func endLine() { commands.endStart() }

  /// The next line of standard input, for a shell or a question.
  package mutating func takeInput() -> String? { commands.takeInput() }
}
