import TerminalCore

/// A framed area above everything else, for dialogs, details and help.
public struct Popup: Sendable {
  public var title: String
  public var width: Int
  public var height: Int
  public var footer: [Span]
  /// Whether to draw the frame in the error colour.
  public var danger: Bool

  /// - Parameter width: the preferred width, including the frame; clipped to the available area.
  /// - Parameter height: the preferred height, including the frame.
  public init(
    _ title: String, width: Int, height: Int, footer: [Span] = [], danger: Bool = false
  ) {
    self.title = title
    self.width = width
    self.height = height
    self.footer = footer
    self.danger = danger
  }

  /// Clears its area in the middle of `rect` and frames it. Returns the area inside.
  @discardableResult
  public func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) -> Rect {
    let area = rect.centered(width: width, height: height)
    return renderFrame(into: &buffer, area: area, theme: theme)
  }

  /// Like `render`, but fills exactly `area`.
  @discardableResult
  public func renderFrame(into buffer: inout CellBuffer, area: Rect, theme: Theme) -> Rect {
    let ground = theme[.popup].over(theme.base)
    buffer.fill(area, ground)
    let inner = Panel(title, focused: true, footer: footer)
      .render(into: &buffer, in: area, theme: theme)
    if danger && area.width >= 4 && area.height >= 3 {
      let lines = theme.glyphs.boxFocused
      let style = theme[.error]
      buffer.restyle(area.cut(top: 1).top, Style(foreground: style.foreground))
      for y in area.y + 1..<area.bottom - 1 {
        buffer.put(lines.vertical, x: area.x, y: y, style: style)
        buffer.put(lines.vertical, x: area.right - 1, y: y, style: style)
      }
      buffer.restyle(area.cut(bottom: 1).bottom, Style(foreground: style.foreground))
    }
    return inner
  }
}
