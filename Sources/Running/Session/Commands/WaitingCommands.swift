import Basics
import Branching

/// The commands that go on beside the foreground one, oldest first.
struct WaitingCommands: Sendable {
  /// One that has finished stays until the next command starts, so that its output can be shown.
  private(set) var runs: [CommandRun] = []
  #if PlantedBugs
    /// A planted bug: a command that leaves the foreground is interrupted.
    var interruptsNewcomers: Bool = false
  #else
    let interruptsNewcomers: Bool = false
  #endif

  var hasUnfinished: Bool { runs.contains { !$0.isFinished } }

  mutating func add(_ run: CommandRun, on timeline: inout Timeline) {
    var run = run
    if interruptsNewcomers { run.interrupt(&timeline) }
    runs.insert(run, at: runs.firstIndex { $0.number > run.number } ?? runs.endIndex)
  }

  mutating func forgetFinished() { runs.removeAll(where: \.isFinished) }

  /// Changes each command that has not finished.
  mutating func update(_ change: (inout CommandRun) -> Void) {
    for index in runs.indices where !runs[index].isFinished { change(&runs[index]) }
  }

  /// Removes a command that has come to need the user's editor.
  mutating func takeEditing() -> CommandRun? {
    runs.firstIndex(where: \.isEditing).map { runs.remove(at: $0) }
  }
}
