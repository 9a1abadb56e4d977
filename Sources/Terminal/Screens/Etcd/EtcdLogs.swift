import Inspection
import TerminalCore
import Widgets

/// Draws the ends of the members' Raft logs, one index per row: each member's term for the entry,
/// whether it is committed, and its content.
struct EtcdLogs {
  let model: EtcdContents

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let cluster = canvas.context.cluster
    let views = model.members.indices.map { cluster.etcdView(at: $0) }
    guard let last = views.compactMap({ $0?.lastIndex }).max() else {
      return canvas.line(" No member is running", .error, in: rect)
    }
    let commit = views.compactMap { $0?.committed }.max() ?? 0
    let wide = model.members.map(\.count).max() ?? 8
    let space = rect.width / 2 - 8
    let isShort = (wide + 1) * model.members.count > space
    let column = isShort ? 4 : max(wide, 5) + 1
    var head = [canvas.span(" " + padded("INDEX", 8), .header)]
    for name in model.members {
      head.append(canvas.span(padded(isShort ? ControlPane.short(name) : name, column), .header))
    }
    head.append(canvas.span("ENTRY", .header))
    canvas.line(head, in: rect, row: 0)
    let rows = UInt64(max(rect.height - 1, 0))
    let first = last >= rows ? last - rows + 1 : 1
    guard last > 0, rows > 0 else { return }
    let logs = model.members.indices.map { cluster.etcdEntries(member: $0, first...last) }
    for (row, index) in (first...last).enumerated() {
      // Draw the index and the entry in one colour. Only they change as the log scrolls, and over a
      // slow link a colour change costs more bytes than both.
      var spans = [canvas.span(" " + padded("\(index)", 7), index <= commit ? .text : .warn)]
      spans.append(canvas.span(index == commit ? canvas.glyphs.arrow : " ", .ok))
      var text = ""
      for (member, view) in views.enumerated() {
        let entry = logs[member][row]
        if text.isEmpty, let entry { text = entry.text }
        let cell = self.cell(entry, view, index, canvas.theme)
        spans.append(cell)
        spans.append(Span(String(repeating: " ", count: max(column - cell.width, 0))))
      }
      spans.append(canvas.span(Self.withoutRegistry(text)))
      canvas.line(spans, in: rect, row: row + 1)
    }
  }

  /// Removes the `/registry/` prefix from keys. It works word by word because `replacing` would
  /// take a quarter of this view's drawing time.
  private static func withoutRegistry(_ text: String) -> String {
    let prefix = "/registry/".utf8
    return text.utf8.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
      .map { Substring($0.starts(with: prefix) ? $0.dropFirst(prefix.count) : $0) }
      .joined(separator: " ")
  }

  /// A glyph for applied, committed or only stored, followed by the entry's term.
  private func cell(
    _ entry: EtcdContents.LogEntry?, _ view: EtcdContents.MemberView?, _ index: UInt64,
    _ theme: Theme
  ) -> Span {
    let isAscii = theme.glyphs.alphabet == .ascii
    guard let view else { return Span(isAscii ? "x" : "✗", theme[.error]) }
    guard let entry else {
      if index < view.firstIndex { return Span(isAscii ? ":" : "░", theme[.dim]) }
      return Span(isAscii ? "." : "·", theme[.barTrack])
    }
    let glyph =
      index <= view.applied
      ? (isAscii ? "#" : "█")
      : index <= view.committed ? (isAscii ? "=" : "▓") : (isAscii ? "-" : "▒")
    return Span("\(glyph)\(entry.term)", theme[Role.term(Int(entry.term))])
  }
}
