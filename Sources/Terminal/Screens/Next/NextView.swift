import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The Next view: pending timers, in-flight messages and component deadlines, with their due times
/// and owners.
struct NextView {
  let model: NextModel

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let held = model.items.count { $0.kind == .held }
    var subtitle = [canvas.span("\(model.total) timers and messages", .dim)]
    if held > 0 { subtitle.insert(canvas.span("\(held) held back  ", .warn), at: 0) }
    let inner = canvas.framed(.next, in: rect, subtitle: subtitle)
    let (body, last) = canvas.divide(inner, below: canvas.plannedHeight(of: inner) >= 26 ? 6 : 3)
    renderTable(&canvas, in: body)
    renderSelected(&canvas, in: last)
  }

  private func renderTable(_ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let cluster = canvas.context.cluster
    let hosts = cluster.hosts
    let longestHost = model.items.prefix(100).map {
      hosts[cluster.processes[$0.process].host].name.utf8.count
    }.max()
    let columns = [
      Column("IN", width: 7, alignment: .right, priority: 9),
      Column(" ", width: 8, priority: 3),
      Column("WHO", width: rect.width < 120 ? 11 : 16, widest: 24, weight: 1, priority: 8),
      Column("ON", width: min(max(longestHost ?? 0, 8), 16), priority: 7, cutsMiddle: true),
      Column(
        "OBJECT", width: rect.width < 150 ? 18 : 24, widest: 28, weight: 1, priority: 5,
        cutsMiddle: true),
      Column("WHAT WILL HAPPEN", width: rect.width < 100 ? 40 : 56, weight: 4, priority: 10),
      Column("KIND", width: 8, priority: 2),
      Column("COUNT", width: 5, alignment: .right, priority: 4),
    ]
    canvas.table(.next, columns, in: rect, placeholder: "nothing is pending") {
      [items = model.items] row, column in
      let item = items[row]
      let left = item.due - cluster.now
      let process = cluster.processes[item.process]
      // Dim routine items. They reorder constantly, so in colour they would flicker and saturate a
      // slow link.
      func style(_ role: Role) -> Style {
        item.isRoutine && item.kind != .held
          ? theme[.dim] : Style(foreground: theme[role].foreground)
      }
      switch column {
      case 0: return .text(item.kind == .held ? "held" : Self.countdown(left), style(.warn))
      case 1:
        // The bar is full at one minute, because the nearest items matter most.
        let milliseconds = Int(min(max(left.microseconds, 0), 60_000_000) / 1000)
        return .bar(value: milliseconds, of: 60_000, style(.warn))
      case 2:
        let own = item.controller.map { [Actor(controller: $0).name] } ?? []
        return .forms(own + process.role.boxNames, style(.info))
      case 3: return .text(hosts[process.host].name, theme[.dim])
      case 4: return .text(item.subject?.key.name ?? "", style(.title))
      case 5: return .forms(Self.forms(of: item), style(.text))
      case 6: return .text(Self.word(item.kind), theme[.dim])
      default:
        let more = item.isCountPartial ? "+" : ""
        return .text(item.count > 1 ? "\(item.count)\(more)" : "", theme[.dim])
      }
    }
  }

  /// An item's words without its controller, which has a column, and then without its last remark.
  private static func forms(of item: PendingItem) -> [String] {
    var words = item.words[...]
    if let controller = item.controller, words.hasPrefix(controller) {
      words = words.dropFirst(controller.count + 1)
    }
    let lead = item.kind == .message || item.kind == .held ? "receives: " : ""
    let whole = lead + ActionsPane.shortened(String(words))
    guard whole.last == ")", let remark = whole.lastIndex(of: "(") else { return [whole] }
    return [whole, String(whole[..<remark].dropLast())]
  }

  /// Formats a countdown, more precisely for shorter times: `0.25 ms`, `2.3 s`, `47 s`, `4m10s`.
  static func countdown(_ span: TimeSpan) -> String {
    let microseconds = max(span.microseconds, 0)
    if microseconds < 10_000 {
      return "\(microseconds / 1000).\(String(100 + microseconds % 1000 / 10).dropFirst()) ms"
    }
    if microseconds < 1_000_000 { return "\(microseconds / 1000) ms" }
    if microseconds < 10_000_000 {
      return "\(microseconds / 1_000_000).\(microseconds % 1_000_000 / 100_000) s"
    }
    if microseconds < 120_000_000 { return "\(microseconds / 1_000_000) s" }
    return span.humanDuration
  }

  private static func word(_ kind: PendingItem.Kind) -> String {
    switch kind {
    case .timer: "timer"
    case .message: "message"
    case .deadline: "deadline"
    case .held: "held"
    }
  }

  /// Draws the selected item's description, owner, sender and cause.
  private func renderSelected(_ canvas: inout Canvas, in rect: Rect) {
    let item = model.item(canvas.context.selectedRow(in: .next))
    let due = item.map { [canvas.span("due at \(preciseClockText($0.due))", .dim)] } ?? []
    let title =
      "Selected " + (item.map { Self.word($0.kind == .held ? .message : $0.kind) } ?? "timer")
    let inner = canvas.framed(title, in: rect, subtitle: due)
    guard let item else { return }
    let cluster = canvas.context.cluster
    var lines = [SheetLine([TextRun(item.words, item.isRoutine ? .text : .title)])]
    var about = cluster.processes[item.process].longName(among: cluster.hosts)
    if let from = item.from {
      about += ", sent by " + cluster.processes[from].longName(among: cluster.hosts)
    }
    if let sent = item.sentAt { about += " at \(preciseClockText(sent))" }
    if let subject = item.subject {
      about += ", about \(subject.kind.singular) \(subject.key.text)"
    }
    if item.count > 1 {
      about += "; the first of \(item.count)\(item.isCountPartial ? " or more" : "") like it"
    }
    lines.append(SheetLine(about, .dim))
    if let cause = cluster.trace[item.cause] {
      let text = ActionText(cluster.action(cause))
      lines.append(
        SheetLine([TextRun("because ", .dim), TextRun(text.text, cause.record.note.role)]))
    }
    canvas.paragraphs(lines, in: inner)
  }
}
