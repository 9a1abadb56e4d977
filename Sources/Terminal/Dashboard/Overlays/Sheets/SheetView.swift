import Inspection
import Screens
import TerminalCore
import Widgets

/// Draws a sheet.
struct SheetView {
  let sheet: Sheet
  /// The overlay's own keys, for its bottom border.
  var hints: [HintLine.Hint] = []
  /// Whether its last lines stay in view as more arrive.
  var isStreaming: Bool = false
  /// On call the screen stands for a terminal, which has no sideways scrolling.
  var wrapsTables: Bool = false

  /// Draws the border around so many rows, and returns the area inside it.
  private func renderFrame(
    rows: Int, footer: [Span], into frame: inout ScreenFrame, in area: Rect, theme: Theme
  ) -> Rect {
    let width = Self.width(in: area)
    let height = Self.height(forRows: rows, in: area)
    let inner = Popup(sheet.title, width: width, height: height, footer: footer)
      .render(into: &frame.buffer, in: area, theme: theme).inset(horizontal: 1)
    frame.geometry.sheet = area.centered(width: width, height: height)
    frame.geometry.sheetRows = inner.height
    return inner
  }

  private static func height(forRows rows: Int, in area: Rect) -> Int {
    min(max(rows + 2, 5), area.height - (area.height > 30 ? 4 : 0))
  }

  private static func width(in area: Rect) -> Int {
    min(area.width - (area.width > 90 ? 8 : 0), 140)
  }

  /// The columns that a text has.
  static func columns(in area: Rect) -> Int { width(in: area) - 4 }

  func render(into frame: inout ScreenFrame, in area: Rect, theme: Theme) {
    for line in sheet.lines where !line.claims.isEmpty {
      frame.statements.append(Statement(line.runs.map(\.text).joined(), line.claims))
    }
    render(wrapped(columns: Self.columns(in: area), theme), into: &frame, in: area, theme: theme)
  }

  /// For a text that has been laid out already, in place of the sheet's own lines.
  func render(rows: [[Span]], into frame: inout ScreenFrame, in area: Rect, theme: Theme) {
    let lines = rows.enumerated().map { Wrapped(source: $0, spans: $1) }
    render(lines, into: &frame, in: area, theme: theme)
  }

  private func render(
    _ lines: [Wrapped], into frame: inout ScreenFrame, in area: Rect, theme: Theme
  ) {
    let columns = Self.columns(in: area)
    let hidden = sheet.isOutput ? max((lines.map(\.width).max() ?? 0) - columns, 0) : 0
    let matches = sheet.search?.matches(
      in: lines.map { ($0.source, $0.spans.map(\.text).joined()) }
    ) {
      sheet.lines[$0].runs.map(\.text).joined()
    }
    let isLong = lines.count + 2 > Self.height(forRows: lines.count, in: area)
    let footer =
      matches.map { footerSpans(of: $0, theme) }
      ?? footerSpans(theme, isTooWide: hidden > 0, isLong: isLong)
    let inner = renderFrame(rows: lines.count, footer: footer, into: &frame, in: area, theme: theme)
    let followed = sheet.search?.isFollowed == true ? matches?.currentMatch : nil
    let skipped = min(
      followed.map { max($0.columns.upperBound - columns, 0) } ?? sheet.column, hidden)
    let offset = offset(lines, visible: inner.height, showing: followed?.row)
    frame.geometry.sheetLines = lines.count
    frame.geometry.sheetHidden = hidden
    frame.geometry.sheetOffset = offset
    for row in 0..<min(inner.height, max(lines.count - offset, 0)) {
      let line = lines[offset + row]
      let place = inner.row(row)
      frame.geometry.sheetSources[place.y] = line.source
      if line.source == sheet.selected {
        let style = theme.selected(theme[.text], active: true)
        frame.buffer.fill(place, style)
        frame.buffer.spans(
          line.spans.map {
            Span($0.text, theme.selected($0.style.over(theme[.text]), active: true))
          },
          in: place, skipping: skipped)
        frame.buffer.text(theme.glyphs.selected, x: place.x, y: place.y, style: style, clip: place)
      } else {
        frame.buffer.spans(line.spans, in: place, base: theme[.text], skipping: skipped)
      }
    }
    matches?.mark(in: &frame.buffer, area: inner, offset: offset, skipped: skipped, theme: theme)
    ScrollBar(offset: offset, visible: inner.height, total: lines.count).render(
      into: &frame.buffer, in: Rect(x: inner.right, y: inner.y, width: 1, height: inner.height),
      theme: theme)
  }

  private struct Wrapped {
    let source: Int
    let spans: [Span]
    var width: Int { spans.width }
  }

  private func wrapped(columns: Int, _ theme: Theme) -> [Wrapped] {
    var printed = PrintedLines(columns: columns, wrapsTables: wrapsTables)
    var wrapped: [Wrapped] = []
    for (index, line) in sheet.lines.enumerated() {
      // Command output has one style per line. Errors are prose, so they use normal word wrapping.
      if sheet.isOutput, let runs = line.runs.first, runs.role != .error {
        for piece in printed.wrap(runs.text) {
          wrapped.append(Wrapped(source: index, spans: [Span(piece, theme[runs.role])]))
        }
        continue
      }
      let spans = line.runs.map { Span($0.text, theme[$0.role]) }
      for piece in TextPane.wrapped(spans, columns: max(columns, 1)) {
        wrapped.append(Wrapped(source: index, spans: piece))
      }
    }
    return wrapped
  }

  /// The first visible line: the scroll offset, adjusted to follow a match, the selection or the end of a
  /// stream.
  private func offset(_ lines: [Wrapped], visible: Int, showing match: Int?) -> Int {
    let last = max(lines.count - visible, 0)
    if let match { return min(max(match - visible / 2, 0), last) }
    if sheet.followsEnd, isStreaming { return last }
    let wanted = min(max(sheet.offset, 0), last)
    guard sheet.followsSelection,
      let selected = lines.firstIndex(where: { $0.source == sheet.selected })
    else { return wanted }
    return min(max(wanted, selected - visible + 2), max(selected - 1, 0))
  }

  private func footerSpans(of matches: SheetSearch.Matches, _ theme: Theme) -> [Span] {
    let steps = matches.all.count > 1 ? [("n", "Next"), ("N", "Previous")] : []
    return [Span(matches.summary + "  ", theme[matches.all.isEmpty ? .warn : .title])]
      + Self.spans(of: steps + [("Esc", "End the search")], theme)
  }

  private func footerSpans(_ theme: Theme, isTooWide: Bool, isLong: Bool) -> [Span] {
    var offers = [(key: "Esc", title: "Close")]
    if isTooWide { offers.append(("h l", "Scroll sideways")) }
    if sheet.selectedTarget != nil { offers.append(("f", "Stop or start")) }
    if let link = sheet.selectedLink { offers.append(("Enter", link.title)) }
    offers += hints.map { ($0.key, $0.title) }
    if isLong { offers.append(("/", "Search")) }
    return Self.spans(of: offers, theme)
  }

  private static func spans(of offers: [(key: String, title: String)], _ theme: Theme) -> [Span] {
    offers.enumerated().flatMap { place, offer in
      let gap = place < offers.count - 1 ? "  " : ""
      return [Span(offer.key, theme[.hintKey]), Span(" " + offer.title + gap, theme[.dim])]
    }
  }
}
