import TerminalCore

/// A labelled bar followed by its value: `cpu ━━━━╸──── 1.2/4`.
public struct Gauge: Sendable {
  public var label: String
  public var value: Int
  public var total: Int
  /// The value's text.
  public var text: String
  /// Columns kept for the label, so that gauges under each other line up.
  public var labelWidth: Int
  /// The columns reserved for the value's text.
  public var textWidth: Int
  /// The bar's style; nil takes it from the theme's heat scale.
  public var style: Style?

  public init(
    _ label: String, value: Int, of total: Int, text: String, labelWidth: Int = 0,
    textWidth: Int = 4, style: Style? = nil
  ) {
    self.label = label
    self.value = value
    self.total = total
    self.text = text
    self.labelWidth = labelWidth
    self.textWidth = textWidth
    self.style = style
  }

  /// Draws the gauge in one row. If space is short, the bar is dropped first, then the label.
  public func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) {
    guard !rect.isEmpty else { return }
    let figureWidth = max(TextWidth.of(text), textWidth)
    var rest = rect.cut(top: 1).top
    let labelColumns = label.isEmpty ? 0 : max(TextWidth.of(label), labelWidth) + 1
    if labelColumns + figureWidth <= rest.width {
      buffer.line(label, in: rest, style: theme[.dim])
      rest = rest.cut(left: labelColumns).rest
    }
    let (bar, end) = rest.cut(right: figureWidth)
    buffer.line(
      text, in: end, style: theme[.text], align: .right, ellipsis: theme.glyphs.ellipsis)
    let track = bar.cut(right: 1).rest
    guard track.width >= 3 else { return }
    buffer.bar(
      track, value: value, of: total, glyphs: theme.glyphs,
      style: style ?? theme.heat(value, of: total), trackStyle: theme[.barTrack],
      thin: true)
  }
}
