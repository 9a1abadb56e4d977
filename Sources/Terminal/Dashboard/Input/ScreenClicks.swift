import TerminalCore

/// Turns a click on the whole screen into the key that it stands for, or into a click on the dashboard
/// below a banner or a board.
struct ScreenClicks {
  let state: AppState

  /// The command in a lesson's text that is clicked.
  func command(at key: Key) -> String? {
    guard let point = key.leftClick, state.context == .main || state.context == .popup else {
      return nil
    }
    return state.geometry.lessonCommands.first { $0.key.contains(point) }?.value
  }

  /// What the clicked word means, if it is a term of the glossary.
  func meaning(at key: Key) -> String? {
    guard let point = key.leftClick, state.context == .main, state.prompt == nil, !state.isOnCall
    else { return nil }
    return Words(on: state).meaning(at: point)
  }

  func translate(_ key: Key) -> Key {
    guard case .mouse(var mouse) = key else { return key }
    if let pressed = key.leftClick.flatMap(self.key(at:)) { return pressed }
    let (width, height) = state.screenSize
    let banner =
      LessonBanner(state.layerContext)?.rows
      ?? DrillBanner(state.layerContext, width: width, height: height)?.rows
    mouse.position = Point(x: mouse.position.x, y: mouse.position.y - (banner ?? 0))
    if state.isBig, state.sceneStage == nil, BigScreen.fits(width: width, height: height) {
      mouse.position = BigScreen.inner(mouse.position, height: height)
    }
    return .mouse(mouse)
  }

  private func key(at point: Point) -> Key? {
    guard point.y == state.screenSize.height - 1 else {
      return state.geometry.lessonKeys.first { $0.key.contains(point) }?.value
    }
    if state.modes.typingGuard.isActive(in: state.layerContext) { return .escape }
    guard state.prompt == nil else { return nil }
    return state.geometry.hints.first { $0.key.contains(point.x) }?.value
  }
}

extension Key {
  fileprivate var leftClick: Point? {
    guard case .mouse(let mouse) = self, mouse.action == .press, mouse.button == .left else {
      return nil
    }
    return mouse.position
  }
}

extension Words {
  init(on state: AppState) {
    var copy = state
    self.init(buffer: copy.offScreenFrame().buffer, scene: state.lesson?.scene)
  }
}
