import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The Trace view: records in time order, with a lane for each component. An arrow points to each
/// record from the write's requester, or else from its cause.
struct TraceView {
  let model: TraceModel

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let title =
      switch model.scope {
      case .all: "Trace"
      case .component(let role): "Trace of \(role.name)"
      case .object(let object): "Trace of \(object.kind.singular) \(object.key.text)"
      case .causes(let id): "Causes and effects of record \(id.rawValue)"
      case .events: "Events"
      }
    let inner = canvas.framed(
      .trace, in: rect, title: title,
      subtitle: [canvas.span(subtitle(canvas, beside: title, in: rect), .dim)])
    if model.scope == .events {
      renderEvents(&canvas, in: inner)
    } else {
      renderLanes(&canvas, in: inner)
    }
  }

  private func subtitle(_ canvas: borrowing Canvas, beside title: String, in rect: Rect) -> String {
    guard model.scope != .events else { return counted(model.events.count, "event") }
    let filter = canvas.context.filter
    let taken = TextWidth.of(title) + (filter.isEmpty ? 0 : TextWidth.of(filter) + 2)
    return TraceLegend.text(
      shown: model.shown, folded: model.folded,
      // Subtract the frame's padding around the title and subtitle.
      columns: rect.width - taken - 6, canvas.glyphs)
  }

  // MARK: Lanes

  private func renderLanes(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    let cluster = context.cluster
    let lanes = TraceLanes(context, rect.width)
    let (head, rest) = rect.cut(top: 1)
    let isNarrow = rect.width < 100
    // A narrow screen truncates rows, so show the selected one in full below.
    let (body, last) = rest.cut(bottom: isNarrow && rest.height >= 12 ? 3 : 0)
    let clock = isNarrow ? 8 : 12
    let left = rect.x + 1 + clock
    canvas.line(isNarrow ? "   TIME" : "       TIME", .header, in: head)
    for (index, lane) in lanes.lanes.enumerated() {
      let label = String(lane.label.prefix(lanes.width - (lanes.width > 3 ? 1 : 0)))
      canvas.frame.buffer.text(
        label, x: left + index * lanes.width, y: head.y, style: canvas.theme[.header], clip: head)
    }
    let textX = left + lanes.columns + 1
    canvas.frame.buffer.text(
      "WHAT HAPPENED", x: textX, y: head.y, style: canvas.theme[.header], clip: head)
    let cursor = context.cursor(.trace)
    let fitted = ListCursor(selected: cursor.index, offset: cursor.offset)
      .fitted(count: model.ids.count, visible: body.height)
    var geometry = Table.Geometry()
    geometry.body = body
    geometry.offset = fitted.offset
    geometry.rowCount = model.ids.count
    canvas.frame.geometry.tables[.trace] = geometry
    canvas.frame.geometry.rows[.trace] = body.height
    guard !model.ids.isEmpty else {
      return canvas.line("   No records match", .dim, in: body)
    }
    let selected = model.ids[min(max(fitted.selected, 0), model.ids.count - 1)]
    let chain = Set(cluster.trace.chain(from: selected).map(\.id))
    for row in 0..<min(body.height, max(model.ids.count - fitted.offset, 0)) {
      let id = model.ids[fitted.offset + row]
      guard let entry = cluster.trace[id] else { continue }
      render(
        entry, lanes, &canvas, body.row(row), clock: clock, left: left, textX: textX,
        isSelected: id == selected, isInChain: chain.contains(id), cluster)
    }
    ScrollBar(offset: fitted.offset, visible: body.height, total: model.ids.count)
      .render(into: &canvas.frame.buffer, in: body.cut(right: 1).right, theme: canvas.theme)
    if !last.isEmpty, let entry = cluster.trace[selected] {
      renderInFull(cluster.action(entry), &canvas, in: last)
    }
  }

  private func renderInFull(_ action: Observation.Action, _ canvas: inout Canvas, in rect: Rect) {
    let rule = rect.cut(top: 1)
    canvas.frame.buffer.rule(
      rule.top, canvas.glyphs.box.horizontal, style: canvas.theme[.barTrack])
    let text = ActionText(action)
    let runs = [TextRun(" " + text.text, action.note.role), TextRun("  " + text.tail, .dim)]
    canvas.lines([SheetLine(runs)], in: rule.rest)
  }

  private func render(
    _ entry: Trace.Entry, _ lanes: TraceLanes, _ canvas: inout Canvas, _ rect: Rect, clock: Int,
    left: Int, textX: Int, isSelected: Bool, isInChain: Bool, _ cluster: ClusterView
  ) {
    let theme = canvas.theme
    var ground = theme[.text]
    if isSelected {
      ground = theme.selected(ground, active: canvas.isFocused(.trace))
      canvas.frame.buffer.fill(rect, ground)
    }
    let isActive = canvas.isFocused(.trace)
    let drawn: (Style) -> Style = { style in
      isSelected ? theme.selected(style.over(theme[.text]), active: isActive) : style
    }
    let time = clock >= 12 ? preciseClockText(entry.at) : Self.shortClock(entry.at)
    canvas.frame.buffer.text(
      isSelected ? theme.glyphs.selected : " ", x: rect.x, y: rect.y, style: drawn(theme[.hintKey]),
      clip: rect)
    canvas.frame.buffer.text(
      time, x: rect.x + 1, y: rect.y, style: drawn(theme[isInChain ? .changed : .dim]), clip: rect)
    drawLanes(entry, lanes, &canvas, rect, left, isInChain: isInChain, cluster, drawn)
    let more = model.more[entry.id] ?? 0
    let action = cluster.action(entry)
    let full = ActionText(action).text
    let text = clock >= 12 ? full : lanes.withoutAuthor(full, action)
    let space = Rect(x: textX, y: rect.y, width: rect.right - textX - 1, height: 1)
    let role: Role = isInChain ? .changed : entry.record.note.role
    canvas.frame.buffer.line(
      more > 0 ? "\(text) (and \(more) more)" : text, in: space, style: drawn(theme[role]),
      ellipsis: theme.glyphs.ellipsis)
  }

  /// Formats a time in seven columns by dropping the least significant digits: `1:23.45`,
  /// `41:23.4`, `1:41:23`.
  static func shortClock(_ tick: Tick) -> String {
    let full = preciseClockText(tick)
    let minutes = tick.microseconds / 60_000_000
    guard minutes < 60 else { return String(full.prefix { $0 != "." }) }
    return String(full.dropFirst(minutes < 10 ? 3 : 2).prefix(7))
  }

  private func drawLanes(
    _ entry: Trace.Entry, _ lanes: TraceLanes, _ canvas: inout Canvas, _ rect: Rect, _ left: Int,
    isInChain: Bool, _ cluster: ClusterView, _ drawn: (Style) -> Style
  ) {
    let theme = canvas.theme
    let isAscii = theme.glyphs.alphabet == .ascii
    let line: Unicode.Scalar = isAscii ? "|" : "│"
    for lane in lanes.lanes.indices {
      canvas.frame.buffer.put(
        line, x: left + lanes.x(lane), y: rect.y, style: drawn(theme[.barTrack]))
    }
    let own: Int = lanes.lane(of: entry, cluster)
    let style: Style = drawn(theme[isInChain ? .changed : .info])
    func arrow(from: Int, to: Int) {
      guard from != to else { return }
      let shaft: String = String(
        repeating: isAscii ? "-" : "─", count: abs(to - from) * lanes.width - 2)
      let text: String =
        from < to
        ? (isAscii ? "+\(shaft)>" : "├\(shaft)▶") : (isAscii ? "<\(shaft)+" : "◀\(shaft)┤")
      canvas.frame.buffer.text(
        text, x: left + min(lanes.x(from), lanes.x(to) + 1), y: rect.y, style: style, clip: rect)
    }
    if let origin: Int = lanes.origin(of: entry, cluster) { arrow(from: origin, to: own) }
    if entry.record.note.kind == .write, let store: Int = lanes.store(of: entry, cluster) {
      arrow(from: own, to: store)
      canvas.frame.buffer.text(
        theme.glyphs.bullet, x: left + lanes.x(store), y: rect.y, style: style, clip: rect)
    }
    canvas.frame.buffer.text(
      TraceLegend.glyph(entry.record.note.kind, theme.glyphs), x: left + lanes.x(own), y: rect.y,
      style: drawn(theme[isInChain ? .changed : entry.record.note.role].adding(.bold)), clip: rect)
  }

  // MARK: Events

  private func renderEvents(_ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let wall = canvas.context.cluster.wallClock
    let columns = [
      Column("LAST", width: 5, alignment: .right, priority: 8),
      Column("TYPE", width: 7, priority: 6),
      Column("REASON", width: 18, weight: 1, priority: 9),
      Column("OBJECT", width: 20, weight: 2, priority: 7, cutsMiddle: true),
      Column("COUNT", width: 5, alignment: .right, priority: 3),
      Column("FROM", width: 14, priority: 1),
      Column("MESSAGE", width: 20, weight: 5, priority: 5),
    ]
    canvas.table(.trace, columns, in: rect, placeholder: "no events") {
      [events = model.events] row, column in
      let event = events[row].event
      let isWarning = event.type == "Warning"
      switch column {
      case 0: return .text((wall - events[row].last).humanDuration, theme[.dim])
      case 1: return .text(event.type, theme[isWarning ? .warn : .dim])
      case 2: return .text(event.reason, theme[isWarning ? .warn : .text])
      case 3: return .text("\(event.involvedObject.kind)/\(event.involvedObject.name)")
      case 4: return .text("\(event.occurrences)", theme[.dim])
      case 5:
        return .text(event.component, theme[.dim])
      default: return .text(event.message, theme[.dim])
      }
    }
  }
}
