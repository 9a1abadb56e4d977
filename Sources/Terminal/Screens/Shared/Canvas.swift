import Inspection
import TerminalCore
import Widgets

/// A frame that is being drawn, with the context and theme needed to draw it.
package struct Canvas: ~Copyable {
  package let context: ScreenContext
  package var frame: ScreenFrame
  package let theme: Theme
  /// The rows of the view that a long caption takes.
  package var coveredRows: Int = 0

  package init(context: ScreenContext, frame: ScreenFrame, theme: Theme) {
    self.context = context
    self.frame = frame
    self.theme = theme
  }

  package var glyphs: Glyphs { theme.glyphs }

  func isFocused(_ pane: Pane) -> Bool { pane == context.focus && !context.hasOverlay }

  func isSelected(_ row: RowID) -> Bool {
    context.rules.showsSelection && !context.hasOverlay && context.selectedRow == row
  }

  /// The view as it is without a notice. Panes are planned for it, so that a notice moves none.
  package func plannedHeight(of view: Rect) -> Int { view.height + coveredRows }

  /// Divides a view into a list and some rows below it, which are the ones that a notice covers.
  func divide(_ view: Rect, below rows: Int) -> (top: Rect, rest: Rect) {
    view.cut(top: view.height + coveredRows - rows)
  }

  /// Draws a pane's frame, records its position, and returns the area inside.
  mutating func framed(
    _ pane: Pane, in rect: Rect, title: String? = nil, subtitle: [Span] = []
  ) -> Rect {
    frame.geometry.panes[pane] = rect
    let narrowed = context.filter.isEmpty || !pane.isFilterable ? "" : " /\(context.filter)"
    // A lesson asks its own questions.
    let asks = pane == context.screen.panes.first && !context.rules.isUnderNarration
    return PaneFrame(
      title: (title ?? pane.title) + narrowed,
      isFocused: isFocused(pane) && context.rules.showsSelection,
      subtitle: subtitle, question: asks ? context.screen.question : []
    ).render(into: &frame.buffer, in: rect, theme: theme)
  }

  /// The subtitle of a table of API objects: `counts`, or why the table cannot be trusted.
  func subtitle(counts: String) -> [Span] {
    if let reason: String = context.snapshot.health.frozenBy {
      return [span("frozen: " + reason, .error)]
    }
    return context.snapshot.health.staleCaches.isEmpty
      ? [Span(counts)] : [span("stale caches", .warn)]
  }

  /// Draws a frame around content that cannot take the focus.
  mutating func framed(_ title: String, in rect: Rect, subtitle: [Span] = []) -> Rect {
    PaneFrame(title: title, isFocused: false, subtitle: subtitle)
      .render(into: &frame.buffer, in: rect, theme: theme)
  }

  /// Draws a table whose rows cannot be selected.
  mutating func table(
    _ columns: [Column], rows: Int, in rect: Rect, placeholder: String = "",
    cell: (Int, Int) -> TableCell
  ) {
    var table = Table(columns: columns, rowCount: rows)
    table.placeholder = placeholder
    table.hasCursor = false
    table.isDense = false
    table.render(into: &frame.buffer, in: rect, theme: theme, cell: cell)
  }

  /// Draws a pane's table with its cursor.
  mutating func table(
    _ pane: Pane, _ columns: [Column], in rect: Rect, placeholder: String = "",
    sortedBy sort: Int? = nil, descending: Bool = false,
    rowStyle: (Int) -> Style = { _ in .plain }, cell: (Int, Int) -> TableCell
  ) {
    let cursor = context.cursor(pane)
    var table = Table(
      columns: columns, rowCount: context.rows.count(pane),
      cursor: ListCursor(selected: cursor.index, offset: cursor.offset), focused: isFocused(pane))
    table.placeholder = placeholder
    // The overview's tables share the screen, and need every column.
    table.isDense = context.screen == .overview
    table.sortColumn = sort
    table.sortDescending = descending
    let geometry = table.render(
      into: &frame.buffer, in: rect, theme: theme, rowStyle: rowStyle, cell: cell)
    frame.geometry.tables[pane] = geometry
    frame.geometry.rows[pane] = geometry.body.height
    reportFocus(in: pane, count: table.rowCount) { row in
      columns.indices.map { cell(row, $0).words }.joined(separator: " ")
    }
  }

  /// Records what the visible rows of a pane's table assert.
  mutating func claimRows(of pane: Pane, _ statement: (Int) -> Statement?) {
    guard let table = frame.geometry.tables[pane] else { return }
    frame.statements += (table.offset..<table.offset + table.body.height).compactMap(statement)
  }

  /// One line of text in a row of `rect`. If it is too long, it loses its last words.
  package mutating func line(_ spans: [Span], in rect: Rect, row: Int = 0) {
    frame.buffer.spans(wholeWords(rect.width).spans(spans), in: rect, row: row, base: theme[.text])
  }

  package func wholeWords(_ columns: Int) -> WholeWords {
    WholeWords(columns: columns, ellipsis: glyphs.ellipsis)
  }

  /// The display width of the spans, without trailing spaces.
  static func width(of spans: [Span]) -> Int {
    var (width, seen) = (0, 0)
    for span in spans {
      let blanks = span.text.reversed().prefix { $0 == " " }.count
      width += TextWidth.of(span.text)
      if blanks < span.text.count { seen = width - blanks }
    }
    return seen
  }

  package mutating func line(_ text: String, _ role: Role = .text, in rect: Rect, row: Int = 0) {
    frame.buffer.line(wholeWords(rect.width).text(text), in: rect, row: row, style: theme[role])
  }

  /// Formats a revision in at most six columns. A large one, as after a restore with
  /// `--bump-revision`, shows only its last digits.
  func revision(_ revision: Int64) -> String {
    let digits = "\(revision)"
    return digits.count <= 6 ? digits : theme.glyphs.ellipsis + digits.suffix(5)
  }

  package func span(_ text: String, _ role: Role = .text) -> Span { Span(text, theme[role]) }

  /// Draws lines that wrap, with a margin. The last row ends in a whole word.
  mutating func paragraphs(_ lines: [SheetLine], in rect: Rect) {
    let area = rect.inset(horizontal: 1)
    guard !area.isEmpty else { return }
    var row = 0
    for line in lines where row < area.height {
      let spans = line.runs.map { Span($0.text, theme[$0.role]) }
      var pieces = TextPane.wrapped(spans, columns: area.width)
      let last = area.height - row - 1
      if pieces.count > last + 1 {
        pieces = pieces[..<last] + [Array(pieces[last...].joined(separator: [Span(" ")]))]
      }
      for piece in pieces {
        self.line(piece, in: area, row: row)
        row += 1
      }
    }
  }

  /// Draws lines from the top of an area, and omits those that don't fit.
  mutating func lines(_ lines: [SheetLine], in rect: Rect, wraps: Bool = true) {
    var row = 0
    for line in lines where row < rect.height {
      let spans = line.runs.map { Span($0.text, theme[$0.role]) }
      let pieces = wraps ? TextPane.wrapped(spans, columns: max(rect.width - 1, 1)) : [spans]
      for piece in pieces where row < rect.height {
        self.line(piece, in: rect, row: row)
        row += 1
      }
    }
  }
}
