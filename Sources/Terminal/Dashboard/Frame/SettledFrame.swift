import Screens
import TerminalCore
import Themes

extension AppState {
  /// Draws a frame, and again for as long as its geometry moves a cursor.
  package mutating func settledFrame(theme: Theme, reusing spare: consuming CellBuffer? = nil)
    -> ScreenFrame
  {
    let mostRedraws = 8
    let (width, height) = screenSize
    var frame = MainScreen.render(self, width: width, height: height, theme: theme, reusing: spare)
    for _ in 0..<mostRedraws {
      guard adopt(frame.geometry) else { break }
      frame = MainScreen.render(self, width: width, height: height, theme: theme)
    }
    return frame
  }

  /// The whole screen. The size is kept for the keys that follow.
  package mutating func frame(
    width: Int, height: Int, theme: Theme, reusing spare: consuming CellBuffer?
  ) -> ScreenFrame {
    // A page scrolls sideways, so a phone gets the narrowest screen that there is.
    screenSize = (isInBrowser ? max(width, leastWidth) : width, height)
    var frame = settledFrame(theme: theme, reusing: spare)
    if modes.typingGuard.cause != nil {
      modes.typingGuard.render(into: &frame, layerContext, theme: theme)
    }
    return frame
  }

  /// While it is set, frames are drawn without the command line.
  package var hidesPrompt: Bool {
    get { framing.hidesPrompt }
    set { framing.hidesPrompt = newValue }
  }

  /// Adds the command line to a frame that was drawn without it.
  package func drawPrompt(into frame: inout ScreenFrame, theme: Theme) {
    let (width, height) = (frame.buffer.width, frame.buffer.height)
    Footer(state: self, width: width, height: height).renderPrompt(
      into: &frame, layout: ScreenLayout(width: width, height: height), theme: theme)
  }

  /// The frame for a page or a check, which have no terminal. It is 80x24 unless one has been drawn.
  package mutating func offScreenFrame() -> ScreenFrame {
    if screenSize.width == 0 { screenSize = (80, 24) }
    return settledFrame(theme: Self.pageTheme)
  }

  package static let pageTheme: Theme = Theme(
    ThemeLibrary.standard, depth: .trueColor, ascii: false)
}

extension AppState {
  /// Stores a frame's geometry. Returns true if that changed the cursors or hints, so that the
  /// frame must be drawn again.
  mutating func adopt(_ new: ScreenGeometry) -> Bool {
    guard new != geometry || modes.lesson.focusSearch != nil else { return false }
    let before = (cursors, openScreen.hints(ScreenContext(self)))
    let isResized = new.view.width != geometry.view.width || new.view.height != geometry.view.height
    // That pane shows the user's command.
    let movesActions = new.panes[.actions] != geometry.panes[.actions]
    geometry = new
    // A wide overview has more rows.
    if isResized, screen == .overview { readRows() }
    settleCursors()
    // A new size may change the rows, so the search waits for the next frame.
    return isResized || followFocusSearch() || movesActions
      || before != (cursors, openScreen.hints(ScreenContext(self)))
  }

  /// Returns whether the search for a scene's focus needs another frame.
  private mutating func followFocusSearch() -> Bool {
    guard modes.lesson.focusSearch != nil else { return false }
    withMode(\.lesson) { $0.followFocusSearch(in: $1) }
    return modes.lesson.focusSearch != nil
  }
}
