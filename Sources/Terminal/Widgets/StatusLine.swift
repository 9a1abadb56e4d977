import TerminalCore

/// A line of left-aligned and right-aligned segments. If they don't all fit, the lowest priorities
/// are dropped first.
public struct StatusLine: Sendable {
  /// Text that is shown whole or not at all.
  public struct Segment: Sendable {
    public var spans: [Span]
    public var priority: Int

    public init(_ spans: [Span], priority: Int = 1) {
      self.spans = spans
      self.priority = priority
    }

    var width: Int { spans.width }
  }

  public var left: [Segment]
  public var right: [Segment]

  public init(left: [Segment], right: [Segment] = []) {
    self.left = left
    self.right = right
  }

  /// Returns the free space between the two sides.
  @discardableResult
  public func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) -> Rect {
    guard rect.width > 2, rect.height > 0 else { return .zero }
    let line = rect.cut(top: 1).top
    let base = theme[.text]
    if base.background != .inherit { buffer.fill(line, base.over(theme.base)) }
    let area = line.inset(horizontal: 1)
    let (leftKept, rightKept) = fitting(area.width)
    let separator = Span("  ")
    let used = buffer.spans(Self.joined(leftKept, separator), in: area, base: base)
    let tail = Self.joined(rightKept, separator)
    let width = tail.width
    buffer.spans(tail, in: area.cut(right: width).right, base: base)
    return area.cut(left: used).rest.cut(right: width).rest
  }

  private static func joined(_ segments: [Segment], _ separator: Span) -> [Span] {
    Array(segments.map(\.spans).joined(separator: [separator]))
  }

  private func fitting(_ columns: Int) -> ([Segment], [Segment]) {
    var (l, r) = (left, right)
    func width() -> Int { (l + r).reduce(0) { $0 + $1.width + 2 } - 2 }
    while l.count + r.count > 1, width() > columns {
      let least = (l + r).map(\.priority).min() ?? 0
      if let index = r.firstIndex(where: { $0.priority == least }) {
        r.remove(at: index)
      } else if let index = l.lastIndex(where: { $0.priority == least }) {
        l.remove(at: index)
      }
    }
    return (l, r)
  }
}
