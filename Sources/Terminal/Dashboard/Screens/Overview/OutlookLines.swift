import Basics
import Explain
import Inspection
import Session
import TerminalCore

/// NOW and NEXT: what is so, and who acts next and when.
struct OutlookLines {
  static let rows: Int = 2
  static let labelWidth: Int = 7

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    let (labels, lines) = rect.cut(left: Self.labelWidth)
    for (row, (label, role)) in [(" NOW  ", mood(context)), (" NEXT ", .info)].enumerated() {
      let style = canvas.colour(role).adding([.bold, .reverse])
      canvas.line([Span(label, style)], in: labels, row: row)
    }
    canvas.frame.hasOutlook = true
    canvas.frame.isGreen = mood(context) == .ok
    let strong = canvas.colour(.text).adding(.bold)
    guard !context.isBooting else {
      canvas.line([Span("The cluster is starting.", strong)], in: lines)
      return canvas.line(
        "Each component starts once those that it needs are up.", in: lines, row: 1)
    }
    guard !context.isQuizzing else {
      canvas.line("During the quiz, the picture is all that you have.", .info, in: lines)
      return canvas.line([Span(Quiz.text, strong)], in: lines, row: 1)
    }
    if let now = present(context).fitting(lines.width) {
      canvas.frame.statements.append(now)
      canvas.frame.now = now
      canvas.line([Span(now.text.escapingControls, strong)], in: lines)
    }
    guard let next = context.next else {
      return canvas.line("What do you expect?", .info, in: lines, row: 1)
    }
    canvas.frame.next = next
    canvas.announce(next.sentences, of: next, ending: ".", style: strong, in: lines.row(1))
  }

  private func mood(_ context: ScreenContext) -> Role {
    guard !context.isBooting else { return .pending }
    guard context.snapshot.health.isWell else { return .warn }
    // A cordon may be what is left of a drain that has given up.
    let isUnfinished =
      context.runningCommand != nil || context.observation.nodes.contains(where: \.isCordoned)
    return isUnfinished ? .pending : .ok
  }

  private func present(_ context: ScreenContext) -> [Statement] {
    let health = context.snapshot.health
    guard health.isWell, let command = context.runningCommand else { return health.present }
    return [Statement("\(command) is still running."), Statement("Your command is still running.")]
  }
}

extension Canvas {
  /// Draws the longest form that fits. A step is followed by its time and a bar, or by `ending`.
  mutating func announce(
    _ forms: [String], of next: NextWords, ending: String, style: Style, in rect: Rect
  ) {
    let leastBar = 5
    let countdown = next.countdown(at: context.cluster.now)
    let time = countdown.map { " in " + padded(self.text(of: $0), $0.timeWidth) }
    let tail = time ?? (next.outlook.entry == nil ? "" : ending)
    let words = forms.fitting(rect.width - tail.count - (time == nil ? 0 : leastBar))
    let text = TextWidth.truncated(
      words.escapingControls.replacing("…", with: glyphs.ellipsis),
      columns: max(rect.width - tail.count, 1), ellipsis: glyphs.ellipsis)
    let spans = [Span(text, style), Span(tail, time == nil ? style : colour(.warn).adding(.bold))]
    line(spans, in: rect)
    guard let countdown else { return }
    let rest = rect.cut(left: spans.width + 1).rest.cut(right: 1).rest
    bar(of: countdown, in: rest.cut(left: 40).left)
  }
}

extension [Statement] {
  /// The first form that fits, or else the last.
  func fitting(_ columns: Int) -> Statement? { first { TextWidth.of($0.text) <= columns } ?? last }
}
