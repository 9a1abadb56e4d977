import TerminalCore

/// A column of a table.
public struct Column: Hashable, Sendable {
  public var title: String
  /// The minimum width in cells.
  public var width: Int
  /// The width beyond which it takes nothing of what is left over.
  public var widest: Int
  /// Its share of the width that is left over; 0 for a fixed column.
  public var weight: Int
  public var alignment: Alignment
  /// Columns with the lowest priority are dropped first from a narrow table.
  public var priority: Int
  /// Whether to truncate long text in the middle, for names that differ only at the end.
  public var cutsMiddle: Bool

  public init(
    _ title: String, width: Int, widest: Int = .max, weight: Int = 0, alignment: Alignment = .left,
    priority: Int = 1,
    cutsMiddle: Bool = false
  ) {
    self.title = title
    self.width = max(width, title.count, 1)
    self.widest = widest
    self.weight = max(weight, 0)
    self.alignment = alignment
    self.priority = priority
    self.cutsMiddle = cutsMiddle
  }
}

/// The content of a table cell.
public enum TableCell: Sendable {
  case text(String, Style = .plain)
  case spans([Span])
  /// The first of them that fits.
  case forms([String], Style = .plain)
  /// A filled box as wide as the column, which keeps its colour in the selected row.
  case label(String, Style)
  /// A percentage with its bar.
  case gauge(value: Int, of: Int, Style)
  /// A bar, `value` of `total` full.
  case bar(value: Int, of: Int, Style)
  /// A tiny graph, newest value at the right; `ceiling` fills a cell.
  case spark([Int], ceiling: Int, Style)

  /// Its words, if it has any.
  public var words: String {
    switch self {
    case .text(let text, _), .label(let text, _): text
    case .forms(let forms, _): forms.first ?? ""
    case .gauge(let value, let total, _): total > 0 ? "\(value * 100 / total)%" : "-"
    case .spans(let spans): spans.map(\.text).joined()
    case .bar, .spark: ""
    }
  }
}

/// A table that requests cells only for its visible rows.
public struct Table: Sendable {
  public var columns: [Column]
  public var rowCount: Int
  public var cursor: ListCursor
  /// Whether the cursor is drawn as active.
  public var focused: Bool
  /// Column that the rows are sorted by, marked in the header.
  public var sortColumn: Int?
  public var sortDescending = false
  /// Shown when there are no rows.
  public var placeholder = ""
  /// Whether a row is shown as selected.
  public var hasCursor: Bool = true
  /// Whether it narrows the gaps to one cell before it drops a column.
  public var isDense: Bool = true

  public init(
    columns: [Column], rowCount: Int, cursor: ListCursor = ListCursor(), focused: Bool = false
  ) {
    self.columns = columns
    self.rowCount = rowCount
    self.cursor = cursor
    self.focused = focused
  }

  /// Where a table was drawn; turns mouse positions into rows.
  public struct Geometry: Hashable, Sendable {
    public var body = Rect.zero
    /// The first visible row.
    public var offset = 0
    public var rowCount = 0
    /// The visible columns.
    public var columns: [Placement] = []

    /// A visible column's index and position.
    public struct Placement: Hashable, Sendable {
      public var index: Int
      public var x: Int
      public var width: Int
    }

    public init() {}

    /// The index of the row at a point.
    public func row(at point: Point) -> Int? {
      guard body.contains(point) else { return nil }
      let row = offset + point.y - body.y
      return row < rowCount ? row : nil
    }
  }

  /// Draws the header and the visible rows. The cursor is clamped first, so a stale one is fine.
  @discardableResult
  public func render(
    into buffer: inout CellBuffer, in rect: Rect, theme: Theme,
    rowStyle: (Int) -> Style = { _ in .plain }, cell: (Int, Int) -> TableCell
  ) -> Geometry {
    var geometry = Geometry()
    guard !rect.isEmpty else { return geometry }
    let (header, body) = rect.cut(top: 1)
    let fitted = cursor.fitted(count: rowCount, visible: body.height)
    geometry.body = body
    geometry.offset = fitted.offset
    geometry.rowCount = rowCount
    let overflows = rowCount > body.height
    geometry.columns = placements(in: rect, scrollBar: overflows)
    renderHeader(into: &buffer, header, geometry, theme)
    if rowCount == 0 {
      buffer.line(placeholder, in: body, style: theme[.dim], align: .center)
    }
    for row in 0..<min(body.height, max(rowCount - fitted.offset, 0)) {
      let index = fitted.offset + row
      renderRow(
        index, into: &buffer, in: body.row(row), geometry, theme, rowStyle(index),
        isSelected: hasCursor && index == fitted.selected, cell)
    }
    if overflows {
      ScrollBar(offset: fitted.offset, visible: body.height, total: rowCount)
        .render(into: &buffer, in: body.cut(right: 1).right, theme: theme)
    }
    return geometry
  }

  /// Chooses the columns that fit, by priority, and shares what is left by weight. One column is
  /// kept free at the left for the mark of the selected row.
  func placements(in rect: Rect, scrollBar: Bool) -> [Geometry.Placement] {
    let space = max(rect.width - 1 - (scrollBar || !isDense ? 1 : 0), 1)
    var kept = Array(columns.indices)
    // A mark stands close to the name that follows it.
    func gap(after index: Int, _ usual: Int) -> Int { columns[index].width == 1 ? 1 : usual }
    func needed(gap usual: Int) -> Int {
      kept.reduce(0) { $0 + columns[$1].width }
        + kept.dropLast().reduce(0) { $0 + gap(after: $1, usual) }
    }
    let wideGap = 2
    while kept.count > 1, needed(gap: isDense ? 1 : wideGap) > space {
      // Among equal priorities, drop the rightmost column.
      var victim = kept.count - 1
      for position in kept.indices.reversed()
      where columns[kept[position]].priority < columns[kept[victim]].priority {
        victim = position
      }
      kept.remove(at: victim)
    }
    let usualGap = needed(gap: wideGap) <= space ? wideGap : 1
    let boxes = kept.flatMap { index in
      let column = columns[index]
      let width = Box.Extent.growing(least: column.width, most: column.widest, share: column.weight)
      return [
        Box.spacer.width(width).tagged(index), .spacer.width(.exactly(gap(after: index, usualGap))),
      ]
    }
    // A single column that is too wide may reach under the scroll bar.
    let width = max(space, min(needed(gap: usualGap), rect.width - 1))
    let row = Rect(x: rect.x + 1, y: rect.y, width: width, height: 1)
    return Layout(.row(boxes.dropLast()), in: row, ellipsis: "").frames.map {
      Geometry.Placement(index: $0.tag, x: $0.frame.x, width: $0.frame.width)
    }
  }

  private func renderHeader(
    into buffer: inout CellBuffer, _ rect: Rect, _ geometry: Geometry, _ theme: Theme
  ) {
    for place in geometry.columns {
      let column = columns[place.index]
      var title = column.title
      if place.index == sortColumn {
        title += sortDescending ? theme.glyphs.down : theme.glyphs.up
      }
      let area = Rect(x: place.x, y: rect.y, width: place.width, height: 1)
      buffer.line(
        title, in: area, style: theme[.header], align: column.alignment,
        ellipsis: theme.glyphs.ellipsis)
    }
  }

  private func renderRow(
    _ row: Int, into buffer: inout CellBuffer, in rect: Rect, _ geometry: Geometry,
    _ theme: Theme, _ rowStyle: Style, isSelected: Bool, _ cell: (Int, Int) -> TableCell
  ) {
    let ground = rowStyle.over(theme[.text])
    if isSelected {
      let style = theme.selected(ground, active: focused)
      buffer.fill(rect, style)
      // Only the focused table shows the selection mark.
      if focused {
        buffer.text(
          theme.glyphs.selected, x: rect.x, y: rect.y,
          style: theme[.borderFocused].on(style.background), clip: rect)
      }
    }
    func drawn(_ style: Style) -> Style {
      let full = style.over(ground)
      return isSelected ? theme.selected(full, active: focused) : full
    }
    for place in geometry.columns where place.width > 0 {
      let area = Rect(x: place.x, y: rect.y, width: place.width, height: 1)
      let column = columns[place.index]
      let words = WholeWords(columns: area.width, ellipsis: theme.glyphs.ellipsis)
      func write(_ text: String, _ style: Style) {
        let shown = column.cutsMiddle ? words.name(text) : words.text(text)
        buffer.line(shown, in: area, style: drawn(style), align: column.alignment)
      }
      let content = cell(row, place.index)
      switch content {
      case .text(let text, let style): write(text, style)
      case .forms(let forms, let style):
        write(forms.first { TextWidth.of($0) <= area.width } ?? forms.last ?? "", style)
      case .label(let text, let style):
        buffer.fill(area, style.over(theme.base))
        let hasMargin = TextWidth.of(text) < area.width
        buffer.line(hasMargin ? " " + text : words.text(text), in: area, style: style)
      case .spans(let spans):
        buffer.spans(words.spans(spans).map { Span($0.text, drawn($0.style)) }, in: area)
      case .gauge(let value, let total, let style):
        let (figure, bar) = area.cut(left: "100%".count)
        buffer.line(content.words, in: figure, style: drawn(theme[.dim]), align: .right)
        buffer.bar(
          bar.cut(left: 1).rest, value: value, of: total, glyphs: theme.glyphs, style: drawn(style),
          trackStyle: drawn(theme[.barTrack]), thin: true)
      case .bar(let value, let total, let style):
        buffer.bar(
          area, value: value, of: total, glyphs: theme.glyphs, style: drawn(style),
          trackStyle: drawn(theme[.barTrack]), thin: true)
      case .spark(let values, let ceiling, let style):
        buffer.sparkline(
          area, values: values, ceiling: ceiling, glyphs: theme.glyphs, styles: [drawn(style)],
          gap: true)
      }
    }
  }
}
