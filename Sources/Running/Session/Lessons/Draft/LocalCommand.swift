import Basics
import Branching

/// A kubectl or etcdctl command that has left no input on the timeline, as after a misspelt flag.
struct LocalCommand: Sendable {
  let command: RecordedCommand
  let branch: BranchID
  /// Just before it.
  let start: SessionCut
  let exitCode: Int32

  private static let readingVerbs: Set<String> = ["get", "describe", "logs", "explain", "top"]

  /// A command that could not be parsed has only its words to tell what it was meant for.
  var role: DraftAction.Role {
    let verb = command.verb ?? command.words.dropFirst().first
    let onlyReads = verb.map(Self.readingVerbs.contains) == true
    return exitCode == 0 || onlyReads ? .look : .attempt
  }
}
