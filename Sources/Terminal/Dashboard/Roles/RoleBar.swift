import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// The rows above the footer in which the user plays a role, or answers "Who acts next?".
struct RoleBar {
  let context: LayerContext

  private static let labelWidth: Int = ScreenLayout.labelWidth
  private static let gap: String = "  "

  var height: Int {
    if let quiz = context.modes.quiz.quiz {
      return quiz.question?.isRevealed == true && quiz.question?.objection != nil ? 3 : 2
    }
    guard context.playedRole != nil else { return 0 }
    // A stage keeps the rows for a move's result, so that its picture stays still.
    return context.modes.role.lastMove(in: context) != nil || context.sceneStage != nil ? 4 : 2
  }

  func render(into frame: inout ScreenFrame, in rect: Rect, theme: Theme) {
    guard !rect.isEmpty else { return }
    frame.buffer.fill(rect, theme.base)
    if let quiz = context.modes.quiz.quiz { return render(quiz, into: &frame, in: rect, theme) }
    guard let role = context.playedRole, let duty = RoleMode.duty(in: context) else { return }
    let lines = label(
      context.sceneStage == nil ? " YOU  " : " WORK ", into: &frame, in: rect, theme)
    // A stage does not name a component that it has yet to introduce.
    let isNamed = context.sceneStage == nil
    let forms = (isNamed ? ["are the \(role.title). \(duty.situation)"] : []) + [duty.situation]
    let isMistaken = context.modes.role.lastMove(in: context)?.verdict.isRight == false
    let offer = (isNamed ? "can" : "You can") + " take that move back with Backspace."
    let heading = isMistaken && duty.isIdle ? offer : forms.fitting(lines.width)
    put(heading, theme[.text].adding(.bold), into: &frame, in: lines.row(0), theme)
    let choices = render(context.modes.role.score, into: &frame, in: lines.row(1), theme)
    renderChoices(
      duty.moves.map(\.label), chosen: context.modes.role.chosenMove(of: duty), into: &frame,
      in: choices,
      theme)
    guard let result = context.modes.role.lastMove(in: context), rect.height >= 4 else { return }
    let wide = rect.inset(horizontal: 1)
    put("You sent " + result.request, theme[.info], into: &frame, in: wide.row(2), theme)
    renderVerdict(
      result.verdict.isRight, result.verdict.reason, into: &frame, in: wide.row(3), theme)
  }

  private func render(
    _ quiz: Quiz, into frame: inout ScreenFrame, in rect: Rect, _ theme: Theme
  ) {
    let lines = label(" QUIZ ", into: &frame, in: rect, theme)
    guard let question = quiz.question else {
      let text =
        context.status.clock.isRunning
        ? "Press Enter to stop the clock and be asked." : "Looking ahead…"
      return put(
        text.replacing("…", with: theme.glyphs.ellipsis), theme[.info], into: &frame, in: lines,
        theme)
    }
    let heading = render(context.modes.quiz.score, into: &frame, in: lines.row(0), theme)
    put(
      chain(of: question, columns: heading.width), theme[.text].adding(.bold), into: &frame,
      in: heading, theme)
    guard question.isRevealed else {
      let isShort =
        question.labels().map { $0.count + 2 + Self.gap.count }.reduce(0, +) > lines.width
      return renderChoices(
        question.labels(isShort: isShort), chosen: question.choice, into: &frame, in: lines.row(1),
        theme)
    }
    let room = rect.width - " Wrong. ".count - 1
    let answer =
      question.step?.captions.fitting(room)?.text ?? "Nobody acts until you change something."
    renderVerdict(
      question.choice.map { $0 == question.answer }, answer, into: &frame,
      in: rect.inset(horizontal: 1).row(1), theme)
    guard let objection = question.objection, rect.height > 2 else { return }
    put(objection, theme[.warn], into: &frame, in: rect.inset(horizontal: 1).row(2), theme)
  }

  /// Returns what it leaves of the row.
  private func render(
    _ score: Score, into frame: inout ScreenFrame, in row: Rect, _ theme: Theme
  ) -> Rect {
    guard let text = score.text else { return row }
    let (rest, end) = row.cut(right: text.count + 2)
    put(" " + text, theme[.dim], into: &frame, in: end, theme)
    return rest
  }

  /// `1 you  2 deployment  3 Who acts next?`, without its first links if it is too long.
  private func chain(of question: Quiz.Question, columns: Int) -> String {
    let last = question.isRevealed ? question.step?.actor.name ?? "nobody" : Quiz.text
    guard !question.chain.isEmpty else { return Quiz.text }
    let links = (question.chain.map(\.actor.name) + [last]).enumerated().map { "\($0 + 1) \($1)" }
    return links.indices.map { links[$0...].joined(separator: " > ") }.fitting(columns)
  }

  /// Returns the area beside the label.
  private func label(
    _ text: String, into frame: inout ScreenFrame, in rect: Rect, _ theme: Theme
  ) -> Rect {
    let (label, rest) = rect.cut(left: Self.labelWidth)
    let style = Style(foreground: theme[.changed].foreground, attributes: [.bold, .reverse])
    frame.buffer.spans([Span(text, style)], in: label)
    return rest
  }

  /// Choices that do not fit scroll, so that the chosen one stays in view.
  private func renderChoices(
    _ labels: [String], chosen: Int?, into frame: inout ScreenFrame, in row: Rect,
    _ theme: Theme
  ) {
    let texts = labels.map { " " + $0.escapingControls + " " }
    let margin = theme.glyphs.ellipsis.count
    func width(from first: Int) -> Int {
      texts[first...(chosen ?? 0)].map { $0.count + 1 }.reduce(0, +)
    }
    let last = chosen ?? 0
    let first = (0...last).first { width(from: $0) + 2 * margin <= row.width } ?? last
    var x =
      row.x
      + (first > 0
        ? frame.buffer.text(theme.glyphs.ellipsis, x: row.x, y: row.y, style: theme[.dim]) : 0)
    for index in first..<texts.count {
      guard index == first || x + texts[index].count + margin <= row.right else {
        _ = frame.buffer.text(theme.glyphs.ellipsis, x: x, y: row.y, style: theme[.dim])
        return
      }
      let isChosen = index == chosen
      let text = isChosen ? "[" + texts[index].dropFirst().dropLast() + "]" : texts[index]
      let style = isChosen ? theme[.hintKey].adding([.bold, .reverse]) : theme[.text]
      let columns = frame.buffer.text(text, x: x, y: row.y, style: style.over(theme.base))
      frame.geometry.choices[Rect(x: x, y: row.y, width: columns, height: 1)] = index
      x += columns + 1
    }
  }

  private func renderVerdict(
    _ isRight: Bool?, _ reason: String, into frame: inout ScreenFrame, in row: Rect,
    _ theme: Theme
  ) {
    let word = isRight.map { $0 ? "Right. " : "Wrong. " } ?? ""
    frame.buffer.spans([Span(word, theme[isRight == true ? .ok : .error].adding(.bold))], in: row)
    let rest = row.cut(left: word.count).rest
    // Only a wrong move needs its reason, even if that is cut short.
    let bare = reason.firstRange(of: ": ").map { String(reason[..<$0.lowerBound]) + "." }
    let forms = [reason, isRight == true ? bare : nil].compactMap(\.self)
    put(forms.fitting(rest.width), theme[.text], into: &frame, in: rest, theme)
  }

  private func put(
    _ text: String, _ style: Style, into frame: inout ScreenFrame, in row: Rect, _ theme: Theme
  ) {
    frame.buffer.line(text.escapingControls, in: row, style: style, ellipsis: theme.glyphs.ellipsis)
  }
}
