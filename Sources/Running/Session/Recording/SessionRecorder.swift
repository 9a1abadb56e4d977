import Basics
import Branching
import Engine
import FileAccess
import Scenarios

/// Writes one branch's inputs to a recording as they happen.
package struct SessionRecorder {
  package var path: String { file.path }
  var isLost: Bool { file.isLost }
  private let file: AppendingFile
  private var recording: Recording?
  private var branch: BranchID = 0
  private var written: Int = 0
  private var last: (at: Tick, events: UInt64) = (.zero, 0)

  package init(_ file: AppendingFile) { self.file = file }

  /// Appends the new inputs. If the branch has changed, the file is rewritten for the new one.
  package mutating func update(_ log: BranchLog) -> String? { file.appendOrReport(newText(log)) }

  /// Ends the file with the digest at the end of the current branch.
  package mutating func finish(_ timeline: Timeline) throws(FileProblem) {
    let text = newText(timeline.branchLog)
    try file.append(text + (recording?.end(timeline.latestWorld) ?? ""))
    if isLost { throw FileProblem(path, "the file was deleted or replaced meanwhile") }
  }

  package mutating func flush(_ log: BranchLog) throws(FileProblem) {
    try file.append(newText(log))
  }

  private mutating func newText(_ log: BranchLog) -> String {
    var text = ""
    let isContinued =
      recording != nil && branch == log.id && written <= log.inputs.count
      && (written == 0 || (log.inputs[written - 1].at, log.inputs[written - 1].events) == last)
    if !isContinued {
      file.restart()
      let fresh = Recording(log.keyframes[0].world.spec)
      (recording, branch, written) = (fresh, log.id, 0)
      text = fresh.header(name: Paths.name(of: path))
    }
    for input in log.inputs[written...] {
      text += recording?.step(input) ?? ""
      last = (input.at, input.events)
    }
    written = log.inputs.count
    return text
  }
}

extension AppendingFile {
  /// Returns the problem only the first time, so that a full disk is reported once.
  func appendOrReport(_ text: String) -> String? {
    let wasBehind = isBehind
    do throws(FileProblem) { try append(text) } catch {
      if !wasBehind { return "kept, and tried again: " + error.reasonFirst }
    }
    return nil
  }
}
