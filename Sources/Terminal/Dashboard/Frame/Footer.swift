import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore
import Widgets

/// The bottom of the screen: a notice or suggestion, and the key hints.
struct Footer {
  let state: AppState
  /// One serves the whole frame.
  let layers: LayerContext
  /// The rows of the command log and of a role's bar.
  private let dockRows: Int
  /// The rows of LAST, NOW and NEXT on this screen.
  let storyRows: Int
  private let width: Int
  private let height: Int

  static let heightForOwnRow: Int = 34

  init(state: AppState, width: Int, height: Int) {
    self.state = state
    layers = state.layerContext
    dockRows = CommandLogView(context: layers).height + RoleBar(context: layers).height
    self.width = width
    self.height = height
    storyRows = StoryLines(state: state).rows(width: width, height: height)
  }

  /// The height of the command log and notice. On a narrow screen, every single-step notice gets
  /// two rows, so that the panes don't jump from step to step.
  var messageRows: Int {
    guard state.sceneStage == nil else {
      let notice = state.notice.map { TextWidth.wrapped($0.text, columns: width - 2).count } ?? 0
      return dockRows + min(notice, 2)
    }
    guard !isFlexible else { return dockRows + keptRows + coveredRows }
    let hasCaption = state.status.story.guided != nil && storyRows == 0
    let hasLongNotice = state.notice?.isSmallStep == true && width < 140
    return dockRows + (hasCaption || hasLongNotice ? 2 : 1)
  }

  /// Whether a row is taken only while a text needs it.
  private var isFlexible: Bool { storyRows > 0 || layers.showsPicture && !state.framing.hidesTabs }

  /// A short screen has its suggestion below NEXT, and so keeps no row for it.
  private var keptRows: Int { storyRows == 0 || height >= Self.heightForOwnRow ? 1 : 0 }

  /// The rows that the message takes from the view. A picture is planned as if it had them.
  var coveredRows: Int {
    guard state.sceneStage == nil else {
      // Before a room, the picture makes way for a command, which is a question about it.
      return messageRows - (layers.isBeforeRoom ? dockRows : RoleBar(context: layers).height)
    }
    guard isFlexible, let text = state.notice?.text ?? (storyRows > 0 ? nil : state.caption?.text)
    else { return 0 }
    return (TextWidth.of(text) > width - 2 ? 2 : 1) - keptRows
  }

  /// - Parameter spareRow: the row below NEXT, if that is free.
  func render(
    into frame: inout ScreenFrame, layout: ScreenLayout, spareRow: Rect, view: ScreenContext,
    theme: Theme
  ) {
    let log: CommandLogView = CommandLogView(context: layers)
    let bar = RoleBar(context: layers)
    let (above, barPlace) = layout.message.cut(bottom: bar.height)
    let (dock, below): (Rect, Rect) = above.cut(top: dockRows - bar.height)
    if let notice = state.notice, showsNoticeBelowNext {
      let place = place(of: notice, at: spareRow.isEmpty ? layout.main.y : spareRow.y, in: frame)
      frame.buffer.fill(place, theme.base)
      render(notice.text, theme[notice.role], into: &frame, in: place.inset(horizontal: 1), theme)
      return renderKeys(into: &frame, in: layout.hints, view: view, theme)
    }
    if layers.showsPicture || state.sceneStage != nil {
      frame.buffer.fill(layout.message, theme.base)
    }
    let barUnderStage = place(ofHeight: bar.height, under: frame.geometry.stage, above: above.y)
    bar.render(into: &frame, in: barUnderStage ?? barPlace, theme: theme)
    log.render(into: &frame.buffer, in: dock, theme: theme)
    let message: Rect = below.inset(horizontal: 1)
    if let notice = state.notice {
      render(notice.text, theme[notice.role], into: &frame, in: message, theme)
    }
    if state.notice == nil, storyRows == 0, let caption = state.caption {
      render(caption, into: &frame, in: message, theme)
    } else if message.isEmpty || keptRows == 0 && isFlexible {
      renderPresent(into: &frame, in: spareRow.inset(horizontal: 1), theme)
    } else if state.notice == nil {
      renderPresent(into: &frame, in: message, theme)
    }
    renderKeys(into: &frame, in: layout.hints, view: view, theme)
  }

  /// There it covers at most the top edge of a picture that fills the screen.
  private var showsNoticeBelowNext: Bool {
    let isFull = layers.showsPicture && state.sceneStage == nil && keptRows + dockRows == 0
    return isFull && state.overlays.isEmpty && !state.showsTerminal
  }

  /// On the first row of the pane Nodes, it leaves the title in sight.
  private func place(of notice: AppState.Notice, at top: Int, in frame: ScreenFrame) -> Rect {
    let whole = Rect(x: 0, y: top, width: width, height: coveredRows)
    guard let nodes = frame.geometry.panes[.nodes], whole.bottom > nodes.y else { return whole }
    let indent = " \(Pane.nodes.title) -".count
    let rows = TextWidth.of(notice.text) > width - indent - 2 ? 2 : 1
    return Rect(x: indent, y: top, width: width - indent, height: rows)
  }

  func renderKeys(
    into frame: inout ScreenFrame, in row: Rect, view: ScreenContext, _ theme: Theme
  ) {
    guard !state.framing.hidesKeys else { return }
    KeyRow(state: state, context: layers).render(into: &frame, in: row, theme: theme, view: view)
  }

  /// On a tall screen, the footer is far from the picture. Nil if there is no room between them.
  private func place(ofHeight height: Int, under stage: Rect, above limit: Int) -> Rect? {
    let place = Rect(x: stage.x, y: stage.bottom + 1, width: stage.width, height: height)
    return !stage.isEmpty && place.bottom <= limit ? place : nil
  }

  private func render(
    _ caption: Statement, into frame: inout ScreenFrame, in rect: Rect, _ theme: Theme
  ) {
    frame.statements.append(caption)
    let style = Style(foreground: theme[.text].foreground, attributes: .bold)
    render(caption.text.escapingControls, style, into: &frame, in: rect, theme)
  }

  private func render(
    _ text: String, _ style: Style, into frame: inout ScreenFrame, in rect: Rect,
    _ theme: Theme
  ) {
    for (row, line) in Self.lines(of: text, in: rect).enumerated() {
      let words = WholeWords(columns: rect.width, ellipsis: theme.glyphs.ellipsis)
      frame.buffer.line(words.text(line), in: rect, row: row, style: style)
    }
  }

  /// NOW and NEXT in one line, from the longest form to the shortest. Empty if nothing is wrong.
  private var nowAndNext: [Statement] {
    let health = state.snapshot.health
    guard !state.isSilent, !state.status.opening.isBooting, !health.isWell, !state.isQuizzing,
      !state.isPuzzling
    else { return [] }
    let present = health.present
    let next = state.next
    guard state.showsNext, let countdown = next.countdown(at: state.observation.now),
      let words = next.sentences.last
    else { return present }
    let coming = Statement(
      unchecked: "\(words) in \(countdown.remaining(at: state.observation.now).humanDuration).")
    return present.map { $0.followed(by: coming) } + present
  }

  /// Describes what is wrong, and suggests what to try. In a single row the suggestion comes first,
  /// because the header names the trouble too.
  private func renderPresent(into frame: inout ScreenFrame, in rect: Rect, _ theme: Theme) {
    guard !rect.isEmpty else { return }
    let (words, hint) = proposal(theme)
    frame.statements += hint.map { [$0] } ?? []
    let forms = frame.hasNextLine ? [] : nowAndNext
    let columns = rect.height > 1 || words.isEmpty ? rect.width : rect.width - words.width - 2
    let fitting =
      forms.first { TextWidth.of($0.text) <= columns } ?? (columns == rect.width ? forms.last : nil)
    guard let present = fitting else {
      let greeting = state.isNew ? greeting(columns: rect.width - words.width) : ""
      let line = Box.text([[Span(greeting, theme[.info])] + words])
      Layout(line, in: rect, ellipsis: theme.glyphs.ellipsis).render(
        into: &frame.buffer, theme: theme)
      return
    }
    frame.statements.append(present)
    let (text, style) = (present.text.escapingControls, Style(foreground: theme[.warn].foreground))
    render(text, style, into: &frame, in: rect.row(0), theme)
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
    let opening = state.status.opening
    if opening.stage != .done, !opening.isBooting, storyRows == 0 || opening.stage == .booting {
      return ([Span(opening.stage.progress(state.observation), theme[.dim])], nil)
    }
    if let broken = state.observation.violations.first {
      return ([Span("\(broken.rule): \(broken.evidence)", theme[.error])], nil)
    }
    guard state.isSuggesting, let hint = state.hint else { return ([], nil) }
    return (
      [Span("Try: ", theme[.hintKey]), Span(state.keys.naming(hint.text), theme[.hint])], hint
    )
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

extension AppState {
  /// Slow motion has its own text, and is in the past.
  fileprivate var isSilent: Bool {
    isBlind || isOnCall || !observation.violations.isEmpty || screen == .slowMotion
  }

  /// Whether this is a moment to suggest what to try.
  var isSuggesting: Bool {
    let playsRole = !timeline.world.playedRoles.isEmpty && layerContext.playedRole != nil
    let isLed = status.activity != .free || isQuizzing || playsRole
    return overlays.isEmpty && !isInTerminal && !isLed && !isSilent && !isStoryPlaying
  }

  /// While the user follows the steps, NEXT says all that there is to do.
  var isStoryPlaying: Bool {
    guard let pace = status.story.guided else { return false }
    // Until the copy that runs ahead has found the end of the story, it may go on.
    var goesOn = status.story.forecast.nextStep.entry?.matters == true
    if case .looking = status.story.forecast.nextStep { goesOn = true }
    guard status.clock.isRunning else {
      let isOnStep =
        pace.lit.map { $0.actor != .user && timeline.now <= $0.at + .seconds(1) } == true
      return isOnStep && goesOn
    }
    return pace.tempo.isHolding || goesOn
  }

  /// The newest of the actions that the viewer has been shown.
  var lastRow: ActionLog.Row? {
    if let pace = status.story.guided, pace.isAbridged, let told = pace.step,
      let row = snapshot.log.rows.last(where: { $0.holds(told) })
    {
      return row
    }
    let unshown = status.story.guided?.firstUnshown ?? TraceID(.max)
    // What has begun of the step that NEXT promises would have another number.
    let promised =
      status.story.guided == nil
      ? nil : status.story.forecast.nextStep.entry.flatMap { $0.isRepeat ? nil : $0 }
    return snapshot.log.rows.last {
      $0.step.id < unshown && promised?.step.continues($0.step) != true
    }
  }

  /// The guided pace's words for its step, while they are fresh and true.
  var caption: Statement? {
    // After a pause or a jump, what is wrong now matters more than the last step.
    let isCurrent =
      status.clock.isRunning || status.story.guided?.lit != nil || snapshot.health.isWell
    return isSilent || !isCurrent ? nil : status.story.guided?.caption
  }
}

extension [Statement] {
  /// The first form that fits, or else the last.
  func fitting(_ columns: Int) -> Statement? { first { TextWidth.of($0.text) <= columns } ?? last }
}
