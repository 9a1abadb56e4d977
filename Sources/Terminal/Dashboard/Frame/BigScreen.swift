import Screens
import TerminalCore

/// Projector mode: the whole view in bold and full contrast, under a status board.
enum BigScreen {
  /// A short screen has a board of one row, and the shortest none.
  private static func boardRows(height: Int) -> Int {
    guard height > ScreenLayout.minimum.height else { return 0 }
    return height >= 28 ? StatusBoard.rows : 1
  }

  static func fits(width: Int, height: Int) -> Bool {
    width >= ScreenLayout.minimum.width && height >= ScreenLayout.minimum.height
  }

  /// Converts a point on the screen to the view's coordinates.
  static func inner(_ point: Point, height: Int) -> Point {
    Point(x: point.x, y: max(point.y - boardRows(height: height), 0))
  }

  static func embolden(_ buffer: inout CellBuffer, below top: Int, _ theme: Theme) {
    let faint = [Role.dim, .border, .tab].map { theme[$0].foreground }
    let text = theme[.text].over(theme.base).foreground
    buffer.embolden(buffer.bounds.cut(top: top).rest, replacing: faint, with: text)
  }

  static func render(_ state: AppState, width: Int, height: Int, theme: Theme) -> ScreenFrame {
    let top: Int = boardRows(height: height)
    var plain: AppState = state
    plain.isBig = false
    plain.framing.isUnderBoard = true
    let body: ScreenFrame = MainScreen.render(
      plain, width: width, height: height - top, theme: theme)
    var frame: ScreenFrame = body
    frame.buffer = CellBuffer(width: width, height: height, style: theme.base)
    frame.cursor = body.cursor.map { Point(x: $0.x, y: $0.y + top) }
    frame.buffer.copy(rows: 0..<body.buffer.height, of: body.buffer, x: 0, y: top)
    embolden(&frame.buffer, below: top, theme)
    let board: Rect = frame.buffer.bounds.cut(top: top).top
    StatusBoard(
      observation: state.observation, isFrozen: state.snapshot.health.frozenBy != nil,
      requests: state.snapshot.health.reach?.percent
    )
    .render(into: &frame.buffer, in: board, theme: theme)
    return frame
  }
}
