import Basics
import Engine
import TerminalCore

/// What a person wants, whatever key or click said it.
public enum Intent: Sendable, Hashable {
  case toggleRun, tick, nextEvent, nextWrite, nextReconcile, nextMoment
  case faster, slower
  /// Fast while nothing happens, slow while something does.
  case slowMotion
  case rewind, forward
  /// To the change of leader, faults or quorum before or after.
  case changeBefore, changeAfter
  case focus(Pane)
  /// One of the ten views.
  case view(Screen)
  /// Other columns.
  case columns
  /// The next column to sort by, and the other way round.
  case sort, reverseSort
  /// Another arrangement of the rows: groups, maps, filters; each view has its own.
  case arrange
  /// Shows what is folded away, or folds it.
  case fold
  /// A message under way is delivered at once, held back, lost.
  case message(MessageAction)
  case focusNext, focusPrevious
  case move(Direction)
  /// By so many rows; pages are as high as the pane.
  case scroll(Scroll)
  case zoom
  case open, back
  case failOrHeal, healAll
  case turnLoad(isUp: Bool)
  /// What the scenario proposes.
  case doStep
  case why
  /// What is asked about, without the action that led to it.
  case runWithout
  /// What can be done to the selection; what is broken.
  case faultMenu, broken, nodeMenu
  /// Everything by name.
  case palette
  /// The argument of `:lesson`; empty opens the menu.
  case lesson(String)
  case themes, big
  case filter
  /// A bookmark here; the list of them; one of them.
  case mark, marks
  case goTo(Tick)
  /// A moment of another branch.
  case goToIn(BranchID, Tick)
  /// The list of branches; one of them; two side by side.
  case branches
  case switchBranch(BranchID)
  case compareBranches(BranchID, BranchID)
  case copy
  /// What is selected, in the person's editor.
  case edit
  case help
  case prompt, commandLog
  case nextTheme
  case confirm
  case shell, suspend, quit
  case click(Point)
  /// The right button: the fault menu of what is there.
  case menuAt(Point)
  case drag(Point)
  /// A key that the prompt takes as text.
  case typed(Key)
  case submit(String)

  /// What can be done with a message on its way.
  public enum MessageAction: Sendable, Hashable { case deliver, hold, drop }
  public enum Direction: Sendable, Hashable { case up, down, left, right }
  public enum Scroll: Sendable, Hashable { case pageUp, pageDown, top, bottom, lines(Int) }
}
