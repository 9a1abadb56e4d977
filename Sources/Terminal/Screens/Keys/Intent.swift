import Basics
import Branching
import KubeAPI
import TerminalCore

/// A user action, independent of the key or click that triggered it.
package enum Intent: Sendable, Hashable {
  case toggleRun, tick, nextEvent, nextWrite, nextReconcile, nextMoment
  /// Skips to the end of the story.
  case skipToEnding
  case faster, slower
  /// Toggles the mode that skips idle periods and slows down for changes.
  case guidedPace
  /// Opens the shown step, one hop at a time.
  case slowMotion
  case rewind, forward
  /// Takes back the user's last action, or all of them.
  case undo, redo, startOver
  /// Jumps to the previous or next change of leader, faults or quorum.
  case changeBefore, changeAfter
  case focus(Pane)
  /// Opens a view.
  case view(ScreenID)
  /// Opens the menu of all views.
  case views
  /// Switches to another set of columns.
  case columns
  /// A key that one screen declares, by the ID of its binding.
  case screenKey(String)
  /// Switches to the view's next layout, such as a grouping, a map or a scope.
  case arrange
  /// Folds or unfolds rows.
  case fold
  case focusNext, focusPrevious
  case move(Direction)
  /// Scrolls the pane or popup. A page is the pane's height.
  case scroll(Scroll)
  case zoom
  case open, back
  case failOrHeal, healAll
  case turnLoad(isUp: Bool)
  /// Changes the selected workload's replicas.
  case scale(by: Int)
  /// Runs the scenario's next step.
  case doStep
  case why, whyCluster
  /// Tries every single failure on copies of the cluster.
  case whatIf
  /// Replays the simulation without the action that a "why" answer names as the cause.
  case runWithout
  /// Opens the fault menu, the list of active faults or the node menu.
  case faultMenu, broken, nodeMenu
  /// Opens the command palette.
  case palette
  /// The argument of `:lesson`; empty opens the menu.
  case lesson(String)
  case themes, big
  case filter
  /// Adds a bookmark, or lists the bookmarks.
  case mark, marks
  case goTo(Tick)
  /// Jumps to a time in another branch.
  case goToIn(BranchID, Tick)
  /// Lists the branches.
  case branches
  case switchBranch(BranchID)
  case compareBranches(BranchID, BranchID)
  case copy
  /// Opens the selected object in the user's editor.
  case edit
  /// Shows the logs or the description of what is selected.
  case logs, describe
  /// Gives the keys to a shell in the selected pod, or takes them back.
  case podShell, leaveShell
  /// Opens the workstation's terminal.
  case workstation
  case help
  /// Explains the glossary's terms that are on the screen.
  case words
  /// Starts or ends "Who acts next?".
  case quiz
  /// Takes the selected component's place, or hands it back.
  case role
  case takeRole(PlayedRole)
  case prompt, commandLog
  case nextTheme
  case confirm
  case shell, suspend, quit
  case click(Point)
  /// A right click, which opens the fault menu for the row at that point.
  case menuAt(Point)
  /// A key that the prompt takes as text.
  case typed(Key)
  case submit(String)

  package enum Direction: Sendable, Hashable { case up, down, left, right }
  package enum Scroll: Sendable, Hashable { case pageUp, pageDown, top, bottom, lines(Int) }
}
