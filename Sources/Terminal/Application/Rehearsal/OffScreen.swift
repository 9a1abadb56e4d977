import Dashboard
import Screens

extension App {
  /// The frame for a page or a check, with as much of NEXT as is known at once.
  mutating func renderOffScreen() -> ScreenFrame {
    if state.screenSize.width == 0 { state.screenSize = (80, 24) }
    lookAhead { false }
    return state.offScreenFrame()
  }
}
