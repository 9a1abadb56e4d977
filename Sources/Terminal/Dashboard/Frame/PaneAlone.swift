import Screens
import TerminalCore

extension AppState {
  /// The stage, or else the pane that has the focus, without the header and the keys.
  package func paneAlone(size: (width: Int, height: Int), theme: Theme) -> CellBuffer {
    var shown = self
    shown.isBig = false
    shown.notice = nil
    shown.overlays = []
    shown.framing.isForSlide = true
    shown.commandLog.isVisible = false
    shown[SlowMotionScreen.self].travel = .arrived
    let frame = MainScreen.render(shown, width: size.width, height: size.height, theme: theme)
    let pane = sceneStage == nil ? frame.geometry.panes[focus] : nil
    let place = (pane ?? frame.geometry.view).lowered(
      by: LessonBanner(shown.layerContext)?.rows ?? 0)
    let rows = place.y..<min(place.bottom, size.height)
    let last = rows.last { y in frame.buffer.row(y).contains { $0.character != " " } } ?? place.y
    var buffer = CellBuffer(width: place.width, height: last + 1 - place.y, style: theme.base)
    buffer.copy(rows: place.y..<last + 1, of: frame.buffer, x: -place.x, y: 0)
    return buffer
  }
}
