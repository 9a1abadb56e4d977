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
    var subtitle = [canvas.span("\(model.total) timers and messages pending", .dim)]
    if held > 0 { subtitle.insert(canvas.span("\(held) held back  ", .warn), at: 0) }
    let inner = canvas.framed(.next, in: rect, title: "What comes next", subtitle: subtitle)
    let (body, last) = inner.cut(bottom: inner.height >= 26 ? 6 : 3)
    renderTable(&canvas, in: body)
    renderSelected(&canvas, in: last)
  }

  private func renderTable(_ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let now = canvas.context.cluster.now
    // The countdown bar is full at one minute, because the nearest items matter most.
    let longest = model.items.prefix(100).map { shortProcessName($0.owner).count }.max() ?? 0
    let columns = [
      Column("IN", width: 8, alignment: .right, priority: 9),
      Column(" ", width: 8, priority: 3),
      Column("KIND", width: 10, priority: 6),
      Column("WHAT", width: 36, weight: 4, priority: 10),
      Column("WHO", width: rect.width >= 150 ? max(longest, 18) : 18, priority: 8),
      Column(
        "OBJECT", width: rect.width >= 180 ? 46 : 18, weight: 2, priority: 2, cutsMiddle: true),
      Column("TOPIC", width: 10, priority: 1),
      Column("COUNT", width: 5, alignment: .right, priority: 4),
    ]
    canvas.table(.next, columns, in: rect, placeholder: "nothing is pending") {
      [items = model.items] row, column in
      let item = items[row]
      let left = item.due - now
      // Dim routine items. They reorder constantly, so in colour they would flicker and saturate a
      // slow link.
      func style(_ role: Role) -> Style {
        theme[item.isRoutine && item.kind != .held ? .dim : role]
      }
      switch column {
      case 0: return .text(item.kind == .held ? "held" : Self.countdown(left), style(.title))
      case 1:
        let seconds = Int(min(max(left.microseconds, 0), 60_000_000) / 1000)
        return .bar(
          value: seconds, of: 60_000, style(item.kind == .message ? .info : Self.role(item)))
      case 2:
        let (glyph, word, role) = Self.kind(item, theme.glyphs)
        return .spans([Span(glyph + " ", style(role)), Span(word, theme[.dim])])
      case 3: return .text(item.words, style(.text))
      case 4: return .text(shortProcessName(item.owner), theme[.dim])
      case 5: return .text(item.subject.map { $0.key.text } ?? "", theme[.dim])
      case 6: return .text(item.topic.name, style(Self.role(item)))
      default:
        let more = item.isCountPartial ? "+" : ""
        return .text(item.count > 1 ? "\(item.count)\(more)" : "", theme[.dim])
      }
    }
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

  private static func kind(
    _ item: PendingItem, _ glyphs: Glyphs
  ) -> (glyph: String, word: String, role: Role) {
    switch item.kind {
    case .timer: (glyphs.pending, "timer", .info)
    case .message: (glyphs.arrow, "message", .accent2)
    case .deadline: (glyphs.info, "deadline", .accent3)
    case .held: (glyphs.paused, "held", .warn)
    }
  }

  private static func role(_ item: PendingItem) -> Role {
    switch item.topic {
    case .grace, .toleration, .taint: .error
    case .backoff, .retry, .timeout, .connection: .warn
    case .election, .lease: .leader
    default: .dim
    }
  }

  /// Draws the selected item's description, owner, sender and cause.
  private func renderSelected(_ canvas: inout Canvas, in rect: Rect) {
    let rule = rect.cut(top: 1)
    canvas.frame.buffer.rule(
      rule.top, canvas.glyphs.box.horizontal, style: canvas.theme[.barTrack])
    guard let item = model.item(canvas.context.selectedRow(in: .next)) else { return }
    let cluster = canvas.context.cluster
    var lines = [SheetLine([TextRun(" " + item.words, item.isRoutine ? .text : .title)])]
    var about = " \(item.owner) at \(preciseClockText(item.due))"
    if let from = item.from { about += ", sent by \(cluster.name(of: from))" }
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
        SheetLine([TextRun(" because ", .dim), TextRun(text.text, cause.record.note.role)]))
    }
    canvas.lines(lines, in: rule.rest, wraps: rect.height > 4)
  }
}
