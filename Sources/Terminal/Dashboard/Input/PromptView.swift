import Basics
import Screens
import TerminalCore
import Widgets

extension Footer {
  /// Draws the prompt in place of the hint line, with completions above it.
  func renderPrompt(into frame: inout ScreenFrame, layout: ScreenLayout, theme: Theme) {
    guard let input = state.prompt else { return }
    frame.buffer.fill(layout.hints, theme.base)
    let (word, choices) = state.modes.prompt.completions(input, in: state.layerContext)
    let ghost = choices.first.map { String($0.dropFirst(word.count)) } ?? ""
    let shown =
      input.cursor == input.characters.count && !word.isEmpty
        && state.modes.prompt.completionCycle == nil
      ? ghost : ""
    frame.cursor = input.render(
      into: &frame.buffer, in: layout.hints, theme: theme, prompt: state.modes.prompt.kind.sign,
      ghost: shown)
    if state.modes.prompt.isSelected {
      let text = layout.hints.cut(left: TextWidth.of(state.modes.prompt.kind.sign)).rest
      frame.buffer.restyle(
        text.cut(left: TextWidth.of(input.text)).left, theme[.selection])
    }
    guard state.modes.prompt.pastedLines.isEmpty else {
      return renderPastedLines(into: &frame, above: layout.hints, theme)
    }
    // The list would cover the notice.
    guard state.notice?.role != .error, choices.count > 1 || (word.isEmpty && !choices.isEmpty)
    else { return }
    let isFirstWord: Bool = input.head == word
    let list: ChoiceList = ChoiceList(
      choices.map { ChoiceList.Choice($0, detail: isFirstWord ? CommandWord.summary(of: $0) : "") },
      cursor: ListCursor(selected: state.modes.prompt.completionCycle?.index ?? 0, offset: 0))
    let column = TextWidth.of(input.head) - TextWidth.of(word)
    list.renderAbove(
      row: layout.hints.y, x: column, rows: 8, into: &frame.buffer, in: frame.buffer.bounds,
      theme: theme)
  }

  private func renderPastedLines(
    into frame: inout ScreenFrame, above line: Rect, _ theme: Theme
  ) {
    let shown: ArraySlice<String> = state.modes.prompt.pastedLines.suffix(max(line.y - 4, 1))
    let count: Int = state.modes.prompt.pastedLines.count + (state.prompt?.isEmpty == false ? 1 : 0)
    let area: Rect = Rect(
      x: line.x, y: line.y - shown.count - 1, width: line.width, height: shown.count + 1)
    frame.buffer.fill(area, theme.base)
    let inner: Rect = PaneFrame(
      title: "Enter runs \(counted(count, "command")), Esc cancels", isFocused: true
    )
    .render(into: &frame.buffer, in: area, theme: theme)
    for (row, text) in shown.enumerated() {
      frame.buffer.line(
        ":" + text, in: inner, row: row, style: theme[.input], ellipsis: theme.glyphs.ellipsis)
    }
  }
}
