import Screens
import SessionInterface
import TerminalCore
import Widgets

/// Asks before a command that does harm.
struct QuestionBox: Overlay {
  let question: Question
  let level: LayerLevel = .dialog
  let keyContext: KeyMapEntry.Context = .question

  init(_ question: Question) { self.question = question }

  var narration: [String] {
    ["\(question.title): \(question.text) Type y to confirm, or anything else to cancel."]
  }

  var cancellation: String { "canceled without a y: " + question.refusal }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    [
      LayerKey(.intent(.confirm), "Confirm", .closeTopOverlay, .send(question.command)),
      LayerKey(.intent(.back), "Cancel") { box, _ in box.close(in: context) },
      // Someone who types on has not seen the question, and their line must not be taken as keys.
      LayerKey(
        .reserved(context.keys.keys(for: .prompt)), "", .send(.cancelScript), .closeTopOverlay,
        .apply(.prompt), .say(cancellation, .error)),
    ] + LayerKey.signals(in: context)
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    if let actions = lookUp(key, in: context) { return actions }
    switch key {
    case .mouse: return []
    default: return [.say("Press y to confirm or Esc to cancel", .warn)]
    }
  }

  func close(in context: LayerContext) -> [LayerAction] {
    [.send(.cancelScript), .closeTopOverlay]
  }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    let width = min(64, area.width - 4)
    let lines = TextWidth.wrapped(question.text, columns: width - 4)
    let inner = Popup(question.title, width: width, height: lines.count + 5, danger: true)
      .render(into: &frame.buffer, in: area, theme: theme).inset(horizontal: 1)
    for (row, line) in lines.enumerated() {
      frame.buffer.line(line, in: inner, row: row + 1, style: theme[.text])
    }
    frame.buffer.spans(
      [
        Span("y", theme[.hintKey]), Span(" Confirm   "), Span("Esc", theme[.hintKey]),
        Span(" Cancel"),
      ],
      in: inner, row: inner.height - 1, base: theme[.text])
  }
}

extension LayerKey {
  /// Ctrl-C and Ctrl-Z, for a layer that lets no key through.
  static func signals(in context: LayerContext) -> [Self] {
    [
      Self(
        .reserved([.ctrl("z")] + context.keys.keys(for: .suspend).filter(\.text.isEmpty)), "",
        .effect(.suspend)),
      Self(.reserved([.ctrl("c")]), "") { _, _ in
        CommandOutput(context: context).interruption ?? [.effect(.quit)]
      },
    ]
  }
}
