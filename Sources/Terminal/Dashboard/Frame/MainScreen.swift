import Basics
import Engine
import Screens
import TerminalCore
import Widgets

/// Renders the whole screen as a pure function of the state.
public enum MainScreen {

  /// Renders the screen, or a one-line message if the size is too small.
  ///
  /// - Parameter spare: an old buffer whose memory can be reused.
  package static func render(
    _ state: AppState, width: Int, height: Int, theme: Theme,
    reusing spare: consuming CellBuffer? = nil
  ) -> ScreenFrame {
    if let frame = BannerScreen(state: state, width: width, height: height).render(theme: theme) {
      return frame
    }
    if state.isBig, !state.isBlind, BigScreen.fits(width: width, height: height) {
      return BigScreen.render(state, width: width, height: height, theme: theme)
    }
    var frame = ScreenFrame(buffer: spare.take() ?? CellBuffer(width: 0, height: 0))
    frame.buffer.reset(width: width, height: height, style: theme.base)
    let minimum = ScreenLayout.minimum
    guard width >= state.leastWidth, height >= minimum.height || state.framing.isAbove else {
      let text = "too small: \(width)x\(height), needs \(minimum.width)x\(minimum.height)"
      frame.buffer.line(
        text, in: frame.buffer.bounds, row: max(height / 2, 0), style: theme[.warn],
        align: .center, ellipsis: theme.glyphs.ellipsis)
      return frame
    }
    let footer = Footer(state: state, width: width, height: height)
    let layout = ScreenLayout(
      width: width, height: height,
      messageRows: state.framing.hidesMessages || footer.layers.hasTerminal
        ? 0 : footer.messageRows,
      storyRows: footer.storyRows)
    var canvas = Canvas(
      context: ScreenContext(state, beside: footer.layers), frame: frame, theme: theme)
    canvas.coveredRows = footer.layers.hasTerminal ? 0 : footer.coveredRows
    frame.buffer = CellBuffer(width: 0, height: 0)
    renderView(state, footer, &canvas, layout)
    frame = canvas.frame
    frame.geometry.alphabet = theme.glyphs.alphabet
    // Keep overlays above the notice line.
    let area = Rect(x: 0, y: 1, width: width, height: layout.message.y - 1)
    for overlay in state.overlays.suffix(2) {
      // A sheet leaves LAST, NOW and NEXT in sight where there is room.
      let leavesStory = overlay is any SheetOverlay && height >= Footer.heightForOwnRow
      let place = leavesStory ? area.cut(top: layout.story.height).rest : area
      overlay.render(into: &frame, in: place, footer.layers, theme: theme)
    }
    if !state.framing.hidesPrompt {
      footer.renderPrompt(into: &frame, layout: layout, theme: theme)
    }
    return frame
  }

  /// Draws everything below the overlays: the header, the three lines, the view and the footer.
  private static func renderView(
    _ state: AppState, _ footer: Footer, _ canvas: inout Canvas, _ layout: ScreenLayout
  ) {
    let theme = canvas.theme
    Header(state: state, layers: footer.layers, isBrief: !layout.story.isEmpty)
      .render(into: &canvas.frame, in: layout.header, theme: theme)
    var spareRow = Rect.zero
    if let hopLines = state.hopLines {
      hopLines.render(&canvas, in: layout.story)
    } else {
      spareRow = StoryLines(state: state).render(&canvas, in: layout.story)
    }
    let layers = footer.layers
    let terminal = TerminalView(context: layers, notice: layers.hasTerminal ? state.notice : nil)
    let places = TerminalLayout(view: terminal)
    let (main, below) = layout.main.cut(bottom: places.reservedRows(of: layout.main))
    if OnCall(context: layers).showsList {
      if !main.isEmpty { state.openScreen.render(&canvas, in: main) }
    } else if state.isBlind, !layers.hasTerminal {
      let bottom = below.isEmpty ? layout.message.y : below.y
      BlindScreen.render(
        layers, &canvas,
        in: Rect(x: 0, y: 1, width: layout.header.width, height: bottom - 1))
    } else if !state.isBlind {
      canvas.frame.geometry.view = main
      canvas.frame.geometry.plannedHeight = canvas.plannedHeight(of: main) + canvas.context.dockRows
      if below.isEmpty || !main.isEmpty { state.openScreen.render(&canvas, in: main) }
    }
    let place = places.place(in: layout.main, below: canvas.frame.geometry.stage)
    terminal.render(&canvas, in: place)
    guard !layers.hasTerminal else {
      // The scene's focus is sought in the view, and what lies around it is dimmed.
      canvas.frame.geometry.view = main.cut(top: layout.main.height - place.height).top
      return footer.renderKeys(into: &canvas.frame, in: layout.hints, view: canvas.context, theme)
    }
    footer.render(
      into: &canvas.frame, layout: layout, spareRow: spareRow, view: canvas.context, theme: theme)
  }
}

extension AppState {
  /// Whether the open view is one of the overview's pictures.
  package var showsPicture: Bool {
    homeScreen == .overview && self[OverviewScreen.self].layout != .tables && !isBlind
  }

  /// A lesson's text and the projector's board leave the picture no row to spare.
  var hasRoomForUsers: Bool {
    let least = ScreenLayout.sizeForUsers
    let isFramed = isBig || framing.isUnderBoard || framing.hidesTabs
    return screenSize.width >= least.width && screenSize.height >= least.height && !isFramed
  }
}
