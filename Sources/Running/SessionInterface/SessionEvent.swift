import Basics
import Inspection
import Lessons
import Story

/// What a session reports to its front end.
///
/// The main loop takes them after each command and each turn, and gives them to the dashboard in
/// order, together with the status that holds after the last of them. Each is reported once.
package enum SessionEvent: Sendable {
  package enum Level: Sendable { case info, changed, warn, error }

  case notice(String, Level)
  /// An error that must be shown in full.
  case refused(String)
  /// The last notice describes a single message, timer or reconcile.
  case stepped
  /// Without the guided pace, the user has gone to the step that the last notice tells.
  case reachedStep
  /// A search stopped at the newest trace record.
  case foundRecord
  /// A seek that the last notice announced has finished.
  case arrived
  /// The user has gone to the end of a story.
  case reachedEnding
  /// The cluster has booted and its application is running.
  case opened
  /// A jump back stopped at the end of the setup.
  case reachedSetup
  /// An input or a jump changed the world.
  case worldChanged
  /// A lesson opened a scene, or ended.
  case timelineReplaced
  /// A lesson has taken the place of the user's own cluster.
  case setClusterAside
  case sceneFinished
  /// The learner has typed a finding.
  case replied(FindingReply)
  case reachedBeat
  /// The user has made a change that the scene did not plan.
  case leftScript
  /// The user has done something that is no command, such as a fault.
  case acted(String)
  /// An action, or all of them, have been taken back.
  case undid(String)
  case redid(String)
  /// This line has had its turn in the queue, and the front end is to carry it out.
  case lineIsDue(String)
  /// Several lines have been queued as one script.
  case scriptQueued
  /// The line has not run, because its first word looks like a slip of the finger.
  case misspelt(String, meant: String)
  case commandStarted
  case commandRefused(line: String, reason: String)
  /// A command finished, began to wait or returned from the editor.
  case commandUpdated
  /// The foreground watch became the background `stream`.
  case movedToBackground
  /// Lines will not run, or commands will not finish.
  case lost([LostWork])
  case shellOpened
  case needsConfirmation(Question)
  case compared(BranchComparison, at: Tick, ComparisonNotes)
  case listedFiles([String])
  /// That of a folder ends in a slash.
  case listedNames([String])

  package static let bootingNotice: String = "the cluster is still booting"
}

/// A line that will not run, or a command that will not finish. A session reports each once.
package enum LostWork: Sendable, Equatable {
  case notRun(line: String)
  case unfinished(command: String)
}

/// What a reader must know beside a comparison of two branches. It comes with the event `compared`.
package struct ComparisonNotes: Sendable {
  /// The branch that ends too early, with its end. A copy of it has run on for the comparison.
  package let shorter: (name: String, end: Tick)?
  package let caveats: [String]
  /// In the order of the branches; empty unless both have a story.
  package let charts: [Chart]

  package init(shorter: (name: String, end: Tick)?, caveats: [String], charts: [Chart]) {
    self.shorter = shorter
    self.caveats = caveats
    self.charts = charts
  }
}

/// A command that runs only after the user confirms it.
///
/// The session or the dashboard asks it. The dashboard sends the command after a yes, and nothing after a no.
package struct Question: Sendable {
  package let title: String
  package let text: String
  /// What does not happen if the user does not confirm.
  package let refusal: String
  package let command: SessionCommand

  package init(title: String, text: String, refusal: String, command: SessionCommand) {
    self.refusal = refusal
    self.title = title
    self.text = text
    self.command = command
  }
}
