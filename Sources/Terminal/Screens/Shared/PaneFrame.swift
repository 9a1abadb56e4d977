import TerminalCore

/// The first row of a pane: its title, a rule, and a remark at the end.
package struct PaneFrame {
  let title: String
  let isFocused: Bool
  let subtitle: [Span]
  /// What the view answers, from the longest form to the shortest.
  let question: [String]

  package init(title: String, isFocused: Bool, subtitle: [Span] = [], question: [String] = []) {
    self.title = title
    self.isFocused = isFocused
    self.subtitle = subtitle
    self.question = question
  }

  /// Draws it; returns the area below.
  package func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) -> Rect {
    let (top, rest) = rect.cut(top: 1)
    let row = top.inset(horizontal: 1)
    let lines = isFocused ? theme.glyphs.boxFocused : theme.glyphs.box
    buffer.rule(row, lines.horizontal, style: theme[isFocused ? .borderFocused : .border])
    let style =
      isFocused ? theme[.title].adding(.bold) : theme[.text].adding(theme[.title].attributes)
    let used = buffer.spans([Span(title + " ", style)], in: row)
    let hasRemark = !subtitle.isEmpty && used + subtitle.width + 2 <= row.width
    let free = row.cut(left: used + 1).rest.cut(right: hasRemark ? subtitle.width + 2 : 0).rest
    if let words = question.first(where: { $0.utf8.count + 2 <= free.width }) {
      buffer.spans([Span(" \(words) ", theme[.info])], in: free)
    }
    if hasRemark {
      let remark = [Span(" ")] + subtitle
      buffer.spans(remark, in: row.cut(right: remark.width).right, base: theme[.dim])
    }
    return rest
  }

  /// The part of the rule that has no words.
  func freeRule(in rect: Rect) -> Rect {
    let remark = subtitle.isEmpty ? 1 : subtitle.width + 3
    return rect.row(0).cut(left: TextWidth.of(title) + 3).rest.cut(right: remark).rest
  }
}
