import Basics
import Branching
import Engine
import Inspection
import Lessons

/// Everything a front end can ask of a session.
///
/// The dashboard makes these from keys, and the main loop gives each to `ClusterSession.perform`, in
/// order. A command has no result: what comes of it is in the events and the status that follow it.
package enum SessionCommand: Sendable {
  // Time
  case toggleRun
  case pause
  case setSpeed(Speed)
  case toggleGuidedPace
  /// One notch faster or slower: the guided pace if that is on, or else the speed.
  case changePace(Int)
  /// Runs the rest of the setup at once.
  case finishSetup
  case step(Basics.Span)
  case nextEvent
  case nextWrite
  case nextReconcile
  /// The step that NEXT names.
  case nextStep
  /// The end of the story.
  case skipToEnding
  case rewind(Basics.Span)
  case forward(Basics.Span)
  case jump(Tick)
  case previousChange(entersSetup: Bool)
  case nextChange
  case mark(String)
  /// The times of the inputs and changes of leader that the front end has read from the trace.
  case noteMoment(turningPoints: [Tick])

  // Branches
  case jumpInBranch(BranchID, Tick)
  case switchBranch(BranchID)
  case renameBranch(String)
  case compareBranches(BranchID, BranchID)
  case changeTopology(String)

  // The cluster
  case apply(Input, notice: String)
  /// Several inputs that are one action.
  case applyAll([Input], name: String)
  /// Does one piece of a component's work.
  case makeMove(Move, isMistake: Bool)
  /// Goes back to just before the user's last action, which then does not happen again.
  case undo
  /// Brings back what was last undone.
  case redo
  /// Undoes all that has happened since the opening.
  case startOver
  case doScenarioStep
  case lesson(LessonAction)
  case drill(DrillAction)

  // kubectl and etcdctl
  /// Queues the lines as one script. A single line that may start at once comes back as `lineIsDue`,
  /// unless it has to wait for an earlier one.
  case enter([QueuedLine], mayStartAtOnce: Bool)
  case run(String)
  /// The same, unless its first word is nearly a program or one of these names.
  case runUnlessMisspelt(String, among: [String])
  case restore(String, notice: String)
  /// Stops the newest command that has not finished, and keeps its output.
  case interrupt
  /// Drops the lines that were pasted after the one that has started last.
  case cancelScript
  /// Closes the foreground command's output. That ends a watch; any other command goes on.
  case closeCommand
  case closeStream
  case finishEdit(String, file: String)
  case cancelEdit(problem: String)
  case listFiles(prefix: String)

  // The terminal
  /// Runs a line on the workstation as bash would, with the keyboard as its input.
  ///
  /// - Parameter lastExitCode: what `$?` stands for.
  case runInTerminal(String, lastExitCode: Int32)
  /// Asks for the event `listedNames`: all paths that begin with a word, as seen from a machine's folder.
  case listNames(prefix: String, machine: String, folder: String)

  // The shell in a pod or on a node
  case typeInShell([UInt8])
  case closeShell
  /// The text that the editor saved; nil if it failed.
  case finishNodeEdit(String?)
}

/// What the user does in a lesson. The dashboard sends it as a `SessionCommand`, and one that the
/// scene has no use for does nothing.
package enum LessonAction: Sendable {
  /// A built-in lesson's ID, or a path.
  case start(String)
  case forward, back, reset, leave, showHint, showSolution
  case openScene(Int)
  /// By its index. One before the first is the scene's opening, and one after the last its result.
  case showBeat(Int)
  case choose(Int)
  /// The finding that the current step asks for.
  case answer(String)
}

/// What the user does in a drill. The dashboard sends it as a `SessionCommand`, and one that is not
/// allowed at the moment gets a notice.
package enum DrillAction: Sendable {
  case showHint, giveUp, replay, next, endExam
  /// Opens an exam's question by its index.
  case question(Int)
}

/// A line that the user has entered. The session keeps it from `enter` until it is due, or is lost.
package struct QueuedLine: Sendable {
  package var text: String
  /// Such a line need not wait for a server that does not answer, and may be what repairs it.
  package let isForSimulator: Bool

  package init(_ text: String, isForSimulator: Bool) {
    self.text = text
    self.isForSimulator = isForSimulator
  }
}

extension SessionCommand {
  package static func heal(_ target: Fault.Target) -> SessionCommand {
    .apply(.heal(target), notice: target.healNotice)
  }

  package static func healAll(count: Int) -> SessionCommand {
    .apply(.healAll, notice: "\(counted(count, "fault")) healed")
  }

  package static func kill(_ process: String, on host: String) -> SessionCommand {
    .apply(.kill(host: host, process: process), notice: "\(process) on \(host) is killed")
  }
}

extension Fault.Target {
  package var healNotice: String { Input.heal(self).actionName }
}
