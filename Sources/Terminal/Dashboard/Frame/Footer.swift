import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Session
import TerminalCore
import Widgets

/// The bottom of the screen: a notice or suggestion, and the key hints.
struct Footer {
  let state: AppState

  /// The rows above NOW and NEXT in which the guided pace tells its steps; 0 if it does so below.
  func captionRows(width: Int, height: Int) -> Int {
    let (leastHeight, widthForOneRow) = (22, 140)
    guard isFlexible, state.guidedPace != nil, !state.isZoomed, height >= leastHeight else {
      return 0
    }
    return width >= widthForOneRow ? 1 : 2
  }

  /// The height of the command log and notice. On a narrow screen, every single-step notice gets
  /// two rows, so that the panes don't jump from step to step.
  func messageRows(width: Int, height: Int) -> Int {
    let log = CommandLogView(state: state).height + RoleBar(state: state).height
    guard state.sceneStage == nil else {
      let notice = state.notice.map { TextWidth.wrapped($0.text, columns: width - 2).count } ?? 0
      return log + min(notice, 2)
    }
    guard isFlexible else {
      let isLong = state.guidedPace != nil || state.notice?.isSmallStep == true && width < 140
      return log + (isLong ? 2 : 1)
    }
    let keptRows = captionRows(width: width, height: height) > 0 ? 0 : 1
    return log + keptRows + coveredRows(width: width, height: height)
  }

  /// Under a picture, a row is taken only while a text needs it.
  private var isFlexible: Bool { state.showsPicture && !state.narration.hidesTabs }

  /// The rows that the message takes from a picture.
  func coveredRows(width: Int, height: Int) -> Int {
    guard state.sceneStage == nil else {
      return messageRows(width: width, height: height) - RoleBar(state: state).height
    }
    guard isFlexible else { return 0 }
    let isCaptionAbove = captionRows(width: width, height: height) > 0
    guard let text = state.notice?.text ?? (isCaptionAbove ? nil : caption?.text) else { return 0 }
    return (isCaptionAbove ? 1 : 0) + (TextWidth.of(text) > width - 2 ? 1 : 0)
  }

  func render(into frame: inout MainScreen.Frame, layout: ScreenLayout, theme: Theme) {
    let log: CommandLogView = CommandLogView(state: state)
    let bar = RoleBar(state: state)
    let (above, barPlace) = layout.message.cut(bottom: bar.height)
    let (dock, below): (Rect, Rect) = above.cut(top: log.height)
    if state.sceneStage != nil { frame.buffer.fill(layout.message, theme.base) }
    let barUnderStage = place(ofHeight: bar.height, under: frame.geometry.stage, above: above.y)
    bar.render(into: &frame, in: barUnderStage ?? barPlace, theme: theme)
    log.render(into: &frame.buffer, in: dock, theme: theme)
    let message: Rect = below.inset(horizontal: 1)
    if let notice = state.notice {
      render(notice.text, theme[notice.role], into: &frame, in: message, theme)
    }
    if !layout.caption.isEmpty {
      renderAbove(into: &frame, in: layout.caption, theme)
    } else if state.notice == nil, let caption {
      render(caption, into: &frame, in: message, theme)
    } else if state.notice == nil {
      renderPresent(into: &frame, in: message, theme)
    }
    let hints =
      state.isInShell ? ShellView(state: state).hints(theme.glyphs) : state.hints(theme.glyphs)
    let places = HintLine(hints)
      .render(into: &frame.buffer, in: layout.hints, theme: theme)
    for (hint, area) in places { frame.geometry.hints[hint.number] = area }
  }

  /// On a tall screen, the footer is far from the picture. Nil if there is no room between them.
  private func place(ofHeight height: Int, under stage: Rect, above limit: Int) -> Rect? {
    let place = Rect(x: stage.x, y: stage.bottom + 1, width: stage.width, height: height)
    return !stage.isEmpty && place.bottom <= limit ? place : nil
  }

  /// A request that is stepped through has its own text, and is in the past.
  private var isSilent: Bool {
    state.isBlind || state.isOnCall || !state.observation.violations.isEmpty
      || state.screen == .trace && state[TraceScreen.self].isFollowingRequest
  }

  private var caption: Statement? {
    // After a pause or a jump, what is wrong now matters more than the last step.
    let isCurrent = state.isRunning || state.guidedPace?.lit != nil || state.snapshot.health.isWell
    return isSilent || !isCurrent ? nil : state.guidedPace?.caption(in: state.timeline.world)
  }

  /// The last step, with a label like those of NOW and NEXT. Between stories, a suggestion.
  private func renderAbove(into frame: inout MainScreen.Frame, in rect: Rect, _ theme: Theme) {
    guard let caption else {
      return renderPresent(into: &frame, in: rect.row(rect.height - 1).inset(horizontal: 1), theme)
    }
    let isShort = TextWidth.of(caption.text) <= rect.width - OutlookLines.labelWidth
    let (label, text) = (isShort ? rect.row(rect.height - 1) : rect).cut(
      left: OutlookLines.labelWidth)
    let style = Style(foreground: theme[.changed].foreground, attributes: [.bold, .reverse])
    frame.buffer.spans([Span(" LAST ", style)], in: label)
    render(caption, into: &frame, in: text, theme)
  }

  private func render(
    _ caption: Statement, into frame: inout MainScreen.Frame, in rect: Rect, _ theme: Theme
  ) {
    frame.statements.append(caption)
    let style = Style(foreground: theme[.text].foreground, attributes: .bold)
    render(caption.text.escapingControls, style, into: &frame, in: rect, theme)
  }

  private func render(
    _ text: String, _ style: Style, into frame: inout MainScreen.Frame, in rect: Rect,
    _ theme: Theme
  ) {
    for (row, line) in Self.lines(of: text, in: rect).enumerated() {
      frame.buffer.line(line, in: rect, row: row, style: style, ellipsis: theme.glyphs.ellipsis)
    }
  }

  /// NOW and NEXT in one line, from the longest form to the shortest. Empty if nothing is wrong.
  private var outlook: [Statement] {
    let health = state.snapshot.health
    guard !isSilent, !state.isBooting, !health.isWell, !state.isQuizzing else { return [] }
    let next = state.next
    guard state.showsOutlook, let countdown = next.countdown(at: state.timeline.now),
      let words = next.sentences.last
    else { return health.present }
    let coming = Statement(
      "\(words) in \(countdown.remaining(at: state.timeline.now).humanDuration).")
    return health.present.map { $0.followed(by: coming) } + health.present
  }

  /// Describes what is wrong, and suggests what to try. In a single row the suggestion comes first,
  /// because the header names the trouble too.
  private func renderPresent(into frame: inout MainScreen.Frame, in rect: Rect, _ theme: Theme) {
    let (words, hint) = proposal(theme)
    frame.statements += hint.map { [$0] } ?? []
    let forms = frame.hasOutlook ? [] : outlook
    let columns = rect.height > 1 || words.isEmpty ? rect.width : rect.width - words.width - 2
    let fitting =
      forms.first { TextWidth.of($0.text) <= columns } ?? (columns == rect.width ? forms.last : nil)
    guard let present = fitting else {
      let greeting = state.isNew ? greeting(columns: rect.width - words.width) : ""
      frame.buffer.spans([Span(greeting, theme[.info])] + words, in: rect)
      return
    }
    frame.statements.append(present)
    let (text, style) = (present.text.escapingControls, Style(foreground: theme[.warn].foreground))
    frame.buffer.line(text, in: rect, style: style, ellipsis: theme.glyphs.ellipsis)
    frame.buffer.spans(
      words, in: rect.height > 1 ? rect.row(1) : rect.cut(left: TextWidth.of(text) + 2).rest)
  }

  /// Splits the text over two rows if the area has two.
  private static func lines(of text: String, in rect: Rect) -> [String] {
    guard rect.height > 1, let first = TextWidth.wrapped(text, columns: rect.width).first else {
      return [text]
    }
    return [first, String(text.dropFirst(first.count).drop { $0 == " " })]
  }

  /// The setup progress, or a suggestion for what to try next.
  private func proposal(_ theme: Theme) -> ([Span], Statement?) {
    if let setup = state.setup, !setup.isFast {
      return ([Span(setup.progress(state.observation), theme[.dim])], nil)
    }
    if let broken = state.observation.violations.first {
      return ([Span("\(broken.rule): \(broken.evidence)", theme[.error])], nil)
    }
    guard state.overlays.isEmpty, !state.isInShell, state.lesson == nil, state.session.drill == nil,
      !isSilent, !isStoryPlaying, RoleBar(state: state).height == 0, let hint = state.hint
    else { return ([], nil) }
    return (
      [Span("Try: ", theme[.hintKey]), Span(state.keys.naming(hint.text), theme[.text])], hint
    )
  }

  private var isStoryPlaying: Bool {
    guard state.isRunning, let pace = state.guidedPace else { return false }
    return pace.isHolding || state.session.outlook.hasNews
  }

  /// The longest greeting for new users that fits.
  private func greeting(columns: Int) -> String {
    let forms = [
      "This is a simulated Kubernetes cluster in virtual time; ? opens help. ",
      "A simulated cluster in virtual time. ", "A simulated cluster. ",
    ]
    let offer =
      state.offersTour ? [state.keys.naming("New to Kubernetes? Press I for the tour. ")] : []
    return (offer + forms).first { $0.count <= columns } ?? ""
  }

}
