import Lessons
import Screens
import SessionInterface
import TerminalCore

/// Where the terminal is: below the view, in its place, or beside the whole lesson.
struct TerminalLayout {
  let view: TerminalView

  private var context: LayerContext { view.context }

  /// From this height of the screen on, it may have half of that.
  static let roomyHeight: Int = 30
  private static let widthForBeside: Int = 140
  private static let widestLesson: Int = 100
  /// Its title and its prompt.
  private static let leastRows: Int = 2
  private static let rowsUnderSteps: Int = 8
  private static let leastPictureRows: Int = 8

  /// The columns that it leaves to a lesson that it stands beside. Nil if it does not.
  static func widthOfLesson(in context: LayerContext) -> Int? {
    let width = context.screenSize.width
    guard context.hasTerminal, context.lesson != nil, !context.isBlind, !context.isBig,
      !context.modes.lesson.isHidden || context.isUnderBanner, width >= widthForBeside
    else { return nil }
    return min(width / 2, widestLesson)
  }

  /// The rows that the view leaves it, whatever is typed.
  func reservedRows(of area: Rect) -> Int {
    guard context.showsTerminal, Self.widthOfLesson(in: context) == nil else { return 0 }
    guard context.hasTerminal else { return rowsOfPane(in: area) }
    guard !context.isBlind else { return area.height }
    let height = context.screenSize.height
    let isOnSteps = context.lesson?.scene.hasSteps == true
    guard height >= Self.roomyHeight else {
      return min(isOnSteps ? Self.rowsUnderSteps : Self.leastRows, area.height / 2)
    }
    // The picture of a task without steps was made for more rows.
    guard isOnSteps else { return min(height * 3 / 10, area.height / 2) }
    return min(height / 2, max(area.height - Self.leastPictureRows, area.height / 2))
  }

  /// A task's terminal also takes the rows that a small stage leaves. Its output may take half of the
  /// screen, and that of the latest command all of the picture's rows.
  func place(in area: Rect, below stage: Rect) -> Rect {
    var rows = reservedRows(of: area)
    guard context.hasTerminal, rows > 0, rows < area.height else {
      return area.cut(bottom: rows).bottom
    }
    let height = context.screenSize.height
    if height >= Self.roomyHeight, context.lesson?.scene.hasSteps == true {
      rows = max(rows, view.rowsOfAll(width: area.width, limit: height / 2))
    }
    rows = max(rows, view.rowsOfLatest(width: area.width, limit: area.height))
    if !stage.isEmpty { rows = max(rows, area.bottom - stage.bottom) }
    return area.cut(bottom: rows).bottom
  }

  /// If it does not fit beside the view, the one with the focus gets all the rows.
  private func rowsOfPane(in area: Rect) -> Int {
    let terminal = context.modes.terminal
    let isOnMachine = context.status.shell?.isOnMachine ?? true
    if terminal.isFocused, isOnMachine || terminal.isOpen,
      context.status.activity != .drill(.replay)
    {
      // A machine's tools print far more than a pod's.
      let leastForBoth = 36
      let viewRows = context.status.activity.isOnCall ? 10 : area.height / 3
      return terminal.isOpen || area.height < leastForBoth ? area.height : area.height - viewRows
    }
    let rows = min(context.screenSize.height * 2 / 5, area.height - 7)
    guard rows < 4 else { return rows }
    return terminal.isFocused || context.status.shell?.ending != nil ? area.height : 0
  }
}
