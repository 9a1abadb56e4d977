import TerminalCore

/// A vertical scroll bar, one column wide.
public struct ScrollBar: Sendable {
  public var offset: Int
  public var visible: Int
  public var total: Int

  public init(offset: Int, visible: Int, total: Int) {
    self.offset = offset
    self.visible = visible
    self.total = total
  }

  public func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) {
    guard total > visible, visible > 0, !rect.isEmpty else { return }
    let length = min(max(rect.height * visible / total, 1), rect.height)
    let span = max(total - visible, 1)
    let start = min(max(offset, 0), span) * (rect.height - length) / span
    for row in 0..<rect.height {
      let inside = row >= start && row < start + length
      buffer.text(
        inside ? theme.glyphs.scrollThumb : theme.glyphs.scrollTrack, x: rect.right - 1,
        y: rect.y + row, style: theme[inside ? .dim : .barTrack], clip: rect)
    }
  }
}
