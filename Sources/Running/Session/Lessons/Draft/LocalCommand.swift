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

extension ClusterSession {
  package var wordsOfLocalCommands: [[String]] { localCommands.map(\.command.words) }

  /// Those in the past of the current branch.
  var localCommandsHere: [LocalCommand] {
    let shared = timeline.sharedPast
    return localCommands.filter { local in
      guard let limit = shared[local.branch] else { return false }
      return local.start.at <= min(limit, timeline.now) && local.start.input <= timeline.seen
    }
  }

  /// Call it when the command has had its first chance to send.
  mutating func noteIfLocal(_ run: CommandRun) {
    let hasSent = timeline.inputs.last?.command === run.recorded
    guard !hasSent, !run.isOnNode, let exitCode = run.exitCode else { return }
    let start = SessionCut(
      at: timeline.now, input: timeline.seen, localCommand: localCommands.count)
    localCommands.append(
      LocalCommand(
        command: run.recorded, branch: timeline.branchID, start: start, exitCode: exitCode))
  }
}
