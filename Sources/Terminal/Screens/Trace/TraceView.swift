import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The Trace view: records in time order, each with its actor and its object. Where there is room for
/// lanes, an arrow points to each record from the write's requester, or else from its cause.
struct TraceView {
  let model: TraceModel

  private static let heightForSelected: Int = 13
  private static let heightForCause: Int = 24
  private static let widthBesideLanes: Int = 105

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
      .trace, in: rect, title: title, subtitle: [canvas.span(subtitle(width: rect.width), .dim)])
    guard model.scope != .events else { return renderEvents(&canvas, in: inner) }
    let height = canvas.plannedHeight(of: inner)
    let usualRows = height >= Self.heightForCause ? 4 : 3
    let (list, last) = canvas.divide(inner, below: height >= Self.heightForSelected ? usualRows : 0)
    let cursor = canvas.context.cursor(.trace).index
    let selected = model.ids.isEmpty ? nil : model.ids[min(max(cursor, 0), model.ids.count - 1)]
    renderRecords(selected: selected, &canvas, in: list)
    if !last.isEmpty { renderSelected(selected, &canvas, in: last) }
  }

  private func subtitle(width: Int) -> String {
    guard model.scope != .events else { return counted(model.events.count, "event") }
    let shown = counted(model.shown, "record")
    let widthForFolded = 120
    guard model.folded > 0, width >= widthForFolded else { return shown }
    return "\(shown), \(model.folded) heartbeats, leases and events folded"
  }

  // MARK: Records

  private enum Part { case time, symbol, actor, lanes, object, details }

  private func columns(_ lanes: TraceLanes, width: Int) -> [(part: Part, column: Column)] {
    let isPrecise = Self.hasPreciseTime(width: width, lanes)
    let hasLanes = width >= TraceLanes.widthForOneClient
    // On a narrow screen, all spare room goes to what happened.
    let weight = hasLanes ? 1 : 0
    var columns: [(part: Part, column: Column)] = [
      (.time, Column("TIME", width: isPrecise ? 11 : 7, alignment: .right, priority: 2))
    ]
    if !hasLanes { columns.append((.symbol, Column(" ", width: 1))) }
    if !lanes.namesClients {
      columns.append((.actor, Column("WHO", width: 15, widest: 19, weight: weight, priority: 3)))
    }
    if hasLanes { columns.append((.lanes, Column(lanes.heading, width: 1))) }
    return columns + [
      (
        .object,
        Column("OBJECT", width: 16, widest: 28, weight: weight, priority: 4, cutsMiddle: true)
      ),
      (.details, Column("WHAT HAPPENED", width: hasLanes ? 38 : 28, weight: 3, priority: 5)),
    ]
  }

  private static func hasPreciseTime(width: Int, _ lanes: TraceLanes) -> Bool {
    width - lanes.heading.count >= widthBesideLanes
  }

  private func renderRecords(selected: TraceID?, _ canvas: inout Canvas, in rect: Rect) {
    let cluster = canvas.context.cluster
    let theme = canvas.theme
    let lanes = TraceLanes(canvas.context, rect.width)
    let columns = columns(lanes, width: rect.width)
    let chain = Set(selected.map { cluster.trace.chain(from: $0).map(\.id) } ?? [])
    // Cells are requested row by row.
    var last: (id: TraceID, row: TraceRow)?
    canvas.table(.trace, columns.map(\.column), in: rect, placeholder: "No records match") {
      index, column in
      guard let entry = cluster.trace[model.ids[index]] else { return .text("") }
      if last?.id != entry.id { last = (entry.id, TraceRow(cluster.action(entry))) }
      guard let row = last?.row else { return .text("") }
      let note = entry.record.note
      let isInChain = chain.contains(entry.id)
      switch columns[column].part {
      case .time:
        let isPrecise = Self.hasPreciseTime(width: rect.width, lanes)
        let time = isPrecise ? preciseClockText(entry.at) : Self.shortClock(entry.at)
        return .text(time, theme[isInChain ? .changed : .dim])
      case .symbol:
        let symbol = TraceLegend.glyph(note.kind, theme.glyphs)
        return .text(symbol, theme[isInChain ? .changed : note.role])
      case .actor: return .forms(row.actors, theme[.info])
      case .lanes: return .spans(lanes.spans(of: entry, isInChain: isInChain, cluster, theme))
      case .object: return .text(row.object, theme[.title])
      case .details:
        let qualifier = lanes.namesClients ? row.qualifier.map { $0 + ": " } : nil
        let more = model.more[entry.id].map { " (and \($0) more)" }
        let text = (qualifier ?? "") + ActionsPane.shortened(row.details)
        return .forms([text + (more ?? ""), text], theme[note.role])
      }
    }
  }

  /// The selected record as a whole sentence, and its cause.
  private func renderSelected(_ id: TraceID?, _ canvas: inout Canvas, in rect: Rect) {
    let legend = canvas.span(TraceLegend.text(canvas.glyphs), .dim)
    let inner = canvas.framed("Selected record", in: rect, subtitle: [legend])
    let cluster = canvas.context.cluster
    guard let entry = id.flatMap({ cluster.trace[$0] }) else { return }
    let text = ActionText(cluster.action(entry))
    var lines = [SheetLine([TextRun(text.text), TextRun("  " + text.tail, .dim)])]
    if let cause = cluster.trace[entry.cause] {
      let words = ActionText(cluster.action(cause)).text
      lines.append(SheetLine([TextRun("because ", .dim), TextRun(words, .changed)]))
    }
    canvas.paragraphs(lines, in: inner)
  }

  /// Formats a time in seven columns by dropping the least significant digits: `1:23.45`,
  /// `41:23.4`, `1:41:23`.
  static func shortClock(_ tick: Tick) -> String {
    let full = preciseClockText(tick)
    let minutes = tick.microseconds / 60_000_000
    guard minutes < 60 else { return String(full.prefix { $0 != "." }) }
    return String(full.dropFirst(minutes < 10 ? 3 : 2).prefix(7))
  }

  // MARK: Events

  private func renderEvents(_ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let wall = canvas.context.cluster.wallClock
    let columns = [
      Column("AGO", width: 5, alignment: .right, priority: 8),
      Column("OBJECT", width: 20, widest: 44, weight: 2, priority: 9, cutsMiddle: true),
      Column("TYPE", width: 7, priority: 4),
      Column("REASON", width: 18, widest: 28, weight: 1, priority: 8),
      Column("COUNT", width: 5, alignment: .right, priority: 3),
      Column("FROM", width: 24, priority: 1),
      Column("MESSAGE", width: 20, weight: 5, priority: 5),
    ]
    canvas.table(.trace, columns, in: rect, placeholder: "no events") {
      [events = model.events] row, column in
      let event = events[row].event
      let isWarning = event.type == "Warning"
      switch column {
      case 0: return .text((wall - events[row].last).humanDuration, theme[.dim])
      case 1: return .text("\(event.involvedObject.kind)/\(event.involvedObject.name)")
      case 2: return .text(event.type, theme[isWarning ? .warn : .dim])
      case 3: return .text(event.reason, theme[isWarning ? .warn : .text])
      case 4: return .text("\(event.occurrences)", theme[.dim])
      case 5:
        return .text(event.component, theme[.dim])
      default: return .text(event.message, theme[.dim])
      }
    }
  }
}
