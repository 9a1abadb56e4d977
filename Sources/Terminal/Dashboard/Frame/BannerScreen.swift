import Screens
import SessionInterface
import TerminalCore

/// The whole screen in a lesson or a drill: its banner, and the dashboard in the rows below it.
struct BannerScreen {
  let state: AppState
  let width: Int
  let height: Int

  /// Nil if there is no banner.
  func render(theme: Theme) -> ScreenFrame? {
    guard state.lesson != nil || state.status.activity.isDrill else { return nil }
    let context = state.layerContext
    let ownWidth = TerminalLayout.widthOfLesson(in: context) ?? width
    if let banner = LessonBanner(context, width: ownWidth, height: height) {
      let lesson = BannerScreen(state: state, width: ownWidth, height: height)
        .render(below: banner, theme: theme)
      return ownWidth == width ? lesson : addTerminal(beside: lesson, below: banner, theme: theme)
    }
    return DrillBanner(context, width: width, height: height).map {
      render(below: $0, theme: theme)
    }
  }

  private func render(below banner: LessonBanner, theme: Theme) -> ScreenFrame {
    let rows = banner.rows
    var frame: ScreenFrame = ScreenFrame(
      buffer: CellBuffer(width: width, height: height, style: theme.base))
    var below: AppState = state
    below.modes.lesson.isHidden = true
    if rows < height {
      below.framing.isAbove = true
      below.framing.hidesKeys = hasKeys
      below.framing.hidesTabs = !banner.isTall && !state.isBig || state.sceneStage != nil
      if state.sceneStage != nil { below.isBig = false }
      below.framing.hidesMessages =
        (state.sceneStage != nil
          || !banner.isTall && state.prompt == nil && state.status.story.guided == nil)
        && RoleBar(context: state.layerContext).height == 0
        && state.notice == nil && !state.commandLog.isVisible
        && state.observation.violations.isEmpty
      let body: ScreenFrame = MainScreen.render(
        below, width: width, height: height - rows, theme: theme)
      frame.buffer.copy(rows: 0..<height - rows, of: body.buffer, x: 0, y: rows)
      frame.geometry = body.geometry
      if state.isBig, state.sceneStage != nil {
        BigScreen.embolden(&frame.buffer, below: rows, theme)
      }
      frame.cursor = body.cursor.map { Point(x: $0.x, y: $0.y + rows) }
      // The projector's board moves the dashboard further down.
      let inner: Int = BigScreen.inner(Point(x: 0, y: height), height: height - rows).y
      let top: Int = rows + (below.isBig ? height - inner : 0)
      if !state.isBlind {
        frame.geometry.evidence = [
          Rect(x: 0, y: top, width: width, height: 1), body.geometry.story.lowered(by: top),
          body.geometry.view.lowered(by: top),
        ]
        if state.overlays.isEmpty {
          Spotlight(state.layerContext).light(in: &frame, top: top, theme: theme)
        }
      }
    } else if !hasKeys {
      return MainScreen.render(below, width: width, height: height, theme: theme)
    }
    banner.render(into: &frame, theme: theme)
    guard hasKeys, !state.framing.hidesKeys else {
      frame.geometry.lessonKeys = [:]
      return frame
    }
    if width == state.screenSize.width || !state.hasTerminal {
      renderKeys(into: &frame, below: banner, theme: theme)
    }
    return frame
  }

  private var hasKeys: Bool { state.prompt == nil && state.overlays.isEmpty }

  private func renderKeys(into frame: inout ScreenFrame, below banner: LessonBanner, theme: Theme) {
    var paged = state
    paged.modes.lesson.knownPages = banner.pages.count
    KeyRow(state: paged, context: paged.layerContext).render(
      into: &frame, in: frame.buffer.bounds.row(height - 1), theme: theme)
  }

  private func addTerminal(beside lesson: ScreenFrame, below banner: LessonBanner, theme: Theme)
    -> ScreenFrame
  {
    var frame = lesson
    frame.buffer = CellBuffer(width: width, height: height, style: theme.base)
    frame.buffer.copy(rows: 0..<height, of: lesson.buffer, x: 0, y: 0)
    let (edge, place) = frame.buffer.bounds.cut(bottom: 1).rest.cut(left: lesson.buffer.width).rest
      .cut(left: 1)
    let layers = state.layerContext
    var canvas = Canvas(context: ScreenContext(state, beside: layers), frame: frame, theme: theme)
    for row in 0..<edge.height {
      canvas.line(String(theme.glyphs.box.vertical), .border, in: edge, row: row)
    }
    TerminalView(context: layers, notice: state.notice).render(&canvas, in: place)
    frame = canvas.frame
    // A click is counted from below the banner.
    frame.geometry.shell = frame.geometry.shell.lowered(by: -banner.rows)
    if hasKeys, !state.framing.hidesKeys { renderKeys(into: &frame, below: banner, theme: theme) }
    return frame
  }

  private func render(below banner: DrillBanner, theme: Theme) -> ScreenFrame {
    let rows = banner.rows
    var below: AppState = state
    below.framing.isAbove = true
    below.framing.hidesKeys = hasKeys
    below.framing.hidesTabs = state.isOnCall || !banner.isTall && !state.isBig
    let body = MainScreen.render(below, width: width, height: height - rows, theme: theme)
    var frame = ScreenFrame(buffer: CellBuffer(width: width, height: height, style: theme.base))
    frame.cursor = body.cursor.map { Point(x: $0.x, y: $0.y + rows) }
    frame.geometry = body.geometry
    frame.buffer.copy(rows: 0..<height - rows, of: body.buffer, x: 0, y: rows)
    banner.render(into: &frame, theme: theme)
    if hasKeys {
      KeyRow(state: state, context: state.layerContext).render(
        into: &frame, in: frame.buffer.bounds.row(height - 1), theme: theme)
    }
    return frame
  }
}
