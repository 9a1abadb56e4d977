import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The bottom of the screen: a notice or suggestion, and the key hints.
struct Footer {
  let state: AppState

  /// The height of the command log and notice. On a narrow screen, every single-step notice gets
  /// two rows, so that the panes don't jump from step to step.
  func messageRows(width: Int) -> Int {
    let isLong = state.guidedPace != nil || state.notice?.isSmallStep == true && width < 140
    return CommandLogView(state: state).height + (isLong ? 2 : 1)
  }

  func render(into frame: inout MainScreen.Frame, layout: ScreenLayout, theme: Theme) {
    let log: CommandLogView = CommandLogView(state: state)
    let (dock, below): (Rect, Rect) = layout.message.cut(top: log.height)
    log.render(into: &frame.buffer, in: dock, theme: theme)
    let message: Rect = below.inset(horizontal: 1)
    if let notice = state.notice {
      for (row, line) in Self.lines(of: notice.text, in: message).enumerated() {
        frame.buffer.line(
          line, in: message, row: row, style: theme[notice.role], ellipsis: theme.glyphs.ellipsis)
      }
    } else if let caption {
      for (row, line) in Self.lines(of: caption.escapingControls, in: message).enumerated() {
        frame.buffer.line(
          line, in: message, row: row,
          style: Style(foreground: theme[.changed].foreground, attributes: .bold),
          ellipsis: theme.glyphs.ellipsis)
      }
    } else {
      let words = proposal(theme)
      let greeting = state.isNew ? Self.greeting(columns: message.width - words.width) : ""
      frame.buffer.spans([Span(greeting, theme[.info])] + words, in: message)
    }
    let hints =
      state.isInShell ? ShellView(state: state).hints(theme.glyphs) : state.hints(theme.glyphs)
    let places = HintLine(hints)
      .render(into: &frame.buffer, in: layout.hints, theme: theme)
    for (hint, area) in places { frame.geometry.hints[hint.number] = area }
  }

  /// The current step's caption. It gives way to a suggestion once the cluster has settled.
  private var caption: String? {
    guard let pace = state.guidedPace, let step = pace.step, state.observation.violations.isEmpty
    else { return nil }
    let isOver =
      state.snapshot.health.isConverged
      && state[OverviewScreen.self].rows?.picture.waits.isEmpty != false
    return pace.isHolding || !isOver && state.guide?.current == nil ? step.caption : nil
  }

  /// Splits the text over two rows if the area has two.
  private static func lines(of text: String, in rect: Rect) -> [String] {
    guard rect.height > 1, let first = TextWidth.wrapped(text, columns: rect.width).first else {
      return [text]
    }
    return [first, String(text.dropFirst(first.count).drop { $0 == " " })]
  }

  /// The setup progress, or a suggestion for what to try next.
  private func proposal(_ theme: Theme) -> [Span] {
    if let setup = state.setup, !setup.isFast {
      return [Span(setup.progress(state.observation), theme[.dim])]
    }
    if let broken = state.observation.violations.first {
      return [Span("\(broken.rule): \(broken.evidence)", theme[.error])]
    }
    guard state.overlays.isEmpty, !state.isInShell, state.lesson == nil, state.session.drill == nil,
      let text = state.suggestion
    else {
      return []
    }
    return [Span("Try: ", theme[.hintKey]), Span(text, theme[.text])]
  }

  /// The longest greeting for new users that fits.
  private static func greeting(columns: Int) -> String {
    let forms = [
      "This is a simulated Kubernetes cluster in virtual time; ? opens help. ",
      "A simulated cluster in virtual time. ", "A simulated cluster. ",
    ]
    return forms.first { $0.count <= columns } ?? ""
  }

}
