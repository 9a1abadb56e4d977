import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Shows one object as each component sees it: etcd members, watch caches, informers, the kubelet
/// and the proxies. Copies that differ from etcd are marked.
struct BeliefsView {
  let model: BeliefsModel

  private static let heightForCards: Int = 26
  /// The heading, and the copies of a Node in a cluster with three masters.
  private static let usualTableRows: Int = 14

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let subject = model.subject, let beliefs = model.beliefs else {
      let inner = canvas.framed(.beliefs, in: rect)
      return canvas.line(
        " select a node, a pod or another object first, then press 0", .dim, in: inner)
    }
    let differing = beliefs.differing.count
    let name = canvas.wholeWords(max(rect.width - 64, 12)).name(subject.key.name)
    let inner = canvas.framed(
      .beliefs, in: rect, title: "Beliefs about \(subject.kind.singular) \(name)",
      subtitle: [
        differing == 0
          ? canvas.span("all agree with etcd", .ok)
          : canvas.span("\(differing) differ\(differing == 1 ? "s" : "") from etcd", .warn)
      ])
    let (head, body) = inner.cut(top: 2)
    renderFacts(beliefs.truth, of: subject, &canvas, in: head.inset(horizontal: 1))
    let isTall = canvas.plannedHeight(of: body) >= Self.heightForCards
    let (cards, below) = body.cut(top: isTall ? BeliefCards.rows + 2 : 0)
    if isTall {
      BeliefCards(beliefs: beliefs).render(&canvas, in: cards.inset(horizontal: 1, vertical: 1))
    }
    let differenceRows = min(max(canvas.plannedHeight(of: below) - Self.usualTableRows, 3), 10)
    let (list, last) = canvas.divide(below, below: differenceRows)
    renderTable(beliefs, &canvas, in: list)
    renderDifferences(&canvas, in: last)
  }

  /// What etcd holds, and what is really so.
  private func renderFacts(
    _ truth: Belief, of subject: ObjectReference, _ canvas: inout Canvas, in rect: Rect
  ) {
    var history = truth.revision > 0 ? "  revision \(truth.revision)" : ""
    if let age = truth.age { history += ", written \(age.humanDuration) ago" }
    let value = [
      canvas.span("etcd holds  ", .dim),
      canvas.span(truth.object == nil ? "no such object" : truth.value, .title),
    ]
    let fitsHistory = value.width + history.count <= rect.width
    canvas.line(value + (fitsHistory ? [canvas.span(history, .dim)] : []), in: rect)
    guard let reality = canvas.context.cluster.reality(of: subject) else { return }
    canvas.line(
      [canvas.span("in truth    ", .dim), canvas.span(reality, .title)], in: rect, row: 1)
  }

  private func renderTable(_ beliefs: Beliefs, _ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let cluster = canvas.context.cluster
    let truth = beliefs.truth
    let longestHost = beliefs.rows.prefix(100).map {
      cluster.hosts[cluster.processes[$0.process].host].name.count
    }.max()
    let columns = [
      Column(" ", width: 1, priority: 10),
      Column(" WHO", width: 18, priority: 9),
      Column(
        "ON", width: 8, widest: max(longestHost ?? 0, 8), weight: 1, priority: 9, cutsMiddle: true),
      Column("SEES", width: 30, widest: 64, weight: 4, priority: 8),
      Column("REVISION", width: 8, alignment: .right, priority: 7),
      Column("DIFFERS IN", width: 10, priority: 6),
      Column("KEPT IN", width: 11, priority: 4),
      Column("HAS READ TO", width: 11, alignment: .right, priority: 3),
      Column("LAST NEWS", width: 9, alignment: .right, priority: 5),
    ]
    canvas.table(.beliefs, columns, in: rect, placeholder: "no component watches it") {
      [rows = beliefs.rows] row, column in
      let belief = rows[row]
      let process = cluster.processes[belief.process]
      switch column {
      case 0:
        return .text(
          belief.isCurrent ? theme.glyphs.ok : theme.glyphs.warn,
          theme[belief.isCurrent ? .ok : .warn])
      case 1: return .label(process.role.columnName, theme[BeliefCards.look(of: belief)])
      case 2: return .text(cluster.hosts[process.host].name)
      case 3:
        return .text(
          belief.object == nil ? "not found" : belief.value,
          theme[belief.isCurrent ? .text : .warn])
      case 4:
        return .text(
          belief.revision > 0 ? "\(belief.revision)" : "-",
          theme[belief.revision == truth.revision ? .dim : .warn])
      case 5:
        let count = belief.differences.count
        return .text(count > 0 ? counted(count, "field") : "", theme[.warn])
      case 6: return .text(Self.word(belief.holder), theme[.dim])
      case 7: return .text(belief.seenRevision > 0 ? "\(belief.seenRevision)" : "-", theme[.dim])
      default: return .text(belief.silence.map { $0.humanDuration + " ago" } ?? "", theme[.dim])
      }
    }
  }

  private static func word(_ holder: Belief.Holder) -> String {
    switch holder {
    case .etcd: "store"
    case .watchCache: "watch cache"
    case .informer: "informer"
    case .own: "memory"
    case .rules: "rules"
    }
  }

  /// Draws the fields in which the selected copy differs from etcd.
  private func renderDifferences(_ canvas: inout Canvas, in rect: Rect) {
    let cluster = canvas.context.cluster
    let selected = model.belief(canvas.context.selectedRow(in: .beliefs))
    let holder = selected.map { cluster.processes[$0.process].longName(among: cluster.hosts) }
    let rest = canvas.framed(holder ?? "Selected copy", in: rect)
    guard let belief = selected else { return }
    guard !belief.differences.isEmpty else {
      guard belief.isCurrent else {
        return canvas.line(" Its copy is of another revision.", .warn, in: rest)
      }
      return canvas.line(" Its copy is up to date.", .dim, in: rest)
    }
    canvas.lines(
      belief.differences.map { change in
        SheetLine([
          TextRun(" \(change.path): ", .dim), TextRun(change.old ?? "unset", .text),
          TextRun(" in etcd, but ", .dim), TextRun(change.new ?? "unset", .warn),
        ])
      }, in: rest, wraps: false)
  }
}
