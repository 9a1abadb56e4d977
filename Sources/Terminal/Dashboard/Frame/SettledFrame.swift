import TerminalCore
import Themes

extension AppState {
  /// Draws a frame, and again for as long as its geometry moves a cursor.
  mutating func settledFrame(theme: Theme, reusing spare: consuming CellBuffer? = nil)
    -> MainScreen.Frame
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

  /// The frame for a page or a check, which have no terminal. It is 80x24 unless one has been drawn.
  mutating func renderOffScreen() -> MainScreen.Frame {
    if screenSize.width == 0 { screenSize = (80, 24) }
    lookAhead { false }
    return settledFrame(theme: Self.pageTheme)
  }

  static let pageTheme: Theme = Theme(ThemeLibrary.standard, depth: .trueColor, ascii: false)
}
