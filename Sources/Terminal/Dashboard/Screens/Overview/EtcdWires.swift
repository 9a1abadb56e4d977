import Inspection
import TerminalCore
import Widgets

/// What stands above the masters: Raft's wire between the etcd members and, if those have machines of
/// their own, these machines and the API servers' wire to them.
struct EtcdWires {
  let wiring: Wiring
  let masters: [MasterCard]

  /// The rows for external etcd: with the members' names on Raft's wire, and with cards.
  static let externalRows: (least: Int, most: Int) = (2, 5)
  private static let role: Role = .accent4

  func render(into circuit: inout Circuit, _ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty else { return }
    let members = canvas.context.observation.members.filter {
      !$0.isRemoved || $0.state == .running
    }
    guard canvas.context.hasExternalEtcd else {
      let taps = members.compactMap { member in
        masters.first { $0.node.name == member.name }.map { (member.name, $0.upperTap) }
      }
      for (_, x) in taps where taps.count > 1 {
        canvas.join(Point(x: x, y: rect.bottom), "╨", Self.role)
      }
      for (name, x) in taps { circuit.raftTaps[name] = Point(x: x, y: rect.y) }
      return renderRaft(taps.sorted { $0.1 < $1.1 }, &canvas, in: rect)
    }
    let (above, link) = rect.cut(bottom: 1)
    let hasCards = rect.height >= Self.externalRows.most
    let slots = MachineCards.row(
      of: members.count, in: above.cut(top: hasCards ? 1 : 0).rest, widest: 60)
    let taps = zip(members, slots).map { ($0.name, $1.x + ($1.width - 1) / 2) }
    for (name, x) in taps {
      circuit.raftTaps[name] = Point(x: x, y: rect.y)
      circuit.storeTaps[name] = Point(x: x - 3, y: link.y)
    }
    for card in masters { circuit.storeTaps[card.node.name] = Point(x: card.lowerTap, y: link.y) }
    renderRaft(taps, &canvas, in: above.row(0))
    for (member, slot) in zip(members, slots) {
      if hasCards {
        renderCard(
          member, &canvas, in: slot.centered(width: min(slot.width, 26), height: slot.height))
      } else {
        renderName(member, &canvas, in: slot)
      }
    }
    // Off the middle, so that a member's broken wire is not taken for a master's.
    renderLink(members.map(\.isReachable), taps.map { $0.1 - 3 }, &canvas, in: link)
  }

  /// The wire is whole between the members that exchange messages. Entries flow from the leader.
  private func renderRaft(_ taps: [(name: String, x: Int)], _ canvas: inout Canvas, in row: Rect) {
    guard let first = taps.first?.x, let last = taps.last?.x, first < last else { return }
    let isAscii = canvas.glyphs.alphabet == .ascii
    let linked = taps.filter { wiring.linkedMembers.contains($0.name) }.map(\.x)
    let style = canvas.colour(Self.role)
    func put(_ span: Span, _ x: Int) { canvas.put(span, at: Point(x: x, y: row.y), clip: row) }
    put(
      Span(String(repeating: isAscii ? "." : "╌", count: last - first), canvas.colour(.error)),
      first)
    if let start = linked.first, let end = linked.last {
      put(Span(String(repeating: isAscii ? "=" : "═", count: end - start), style), start)
    }
    let leader = taps.first { $0.name == wiring.leader }?.x
    for (_, x) in taps {
      guard linked.contains(x) else {
        put(canvas.mark(.cut), x)
        continue
      }
      put(Span(isAscii ? "+" : x == linked.first ? "╔" : x == linked.last ? "╗" : "╦", style), x)
      guard let leader, leader != x else { continue }
      let arrow = canvas.arrow(from: Point(x: leader, y: 0), to: Point(x: x, y: 0))
      put(Span(arrow, style), x + (leader < x ? -2 : 2))
    }
    let room = canvas.context.hasExternalEtcd ? 26 : 11
    let isLost = !canvas.context.observation.hasQuorum && !canvas.context.isBooting
    let label = isLost ? Span(" no quorum ", canvas.colour(.error)) : Span(" Raft ", style)
    guard taps[1].x - first >= room else { return }
    put(label, (first + taps[1].x) / 2 + 1 - label.width / 2)
  }

  private func words(_ member: Observation.Member, _ canvas: borrowing Canvas) -> (
    badge: String?, state: String
  ) {
    let cluster = canvas.context.cluster
    let host = cluster.hosts[cluster.processes[member.process].host]
    let badge = !host.isPowered ? "OFF" : cluster.network.isIsolated(host.id) ? "CUT" : nil
    return (badge, member.state == .running ? EtcdPane.word(member) : member.state.word)
  }

  private func renderCard(_ member: Observation.Member, _ canvas: inout Canvas, in rect: Rect) {
    let (mark, (badge, state)) = (Mark(member), words(member, canvas))
    spot(member, &canvas, in: rect)
    let inner = canvas.card(
      member.name, in: rect, border: member.isReachable ? .border : .error, badge: badge,
      isSelected: isSelected(member, canvas), isLit: isActing(member, canvas))
    let text = ["etcd " + state, state].fitting(inner.width - 3)
    canvas.line([Span(" "), canvas.mark(mark), canvas.span(" " + text)], in: inner)
  }

  private func renderName(_ member: Observation.Member, _ canvas: inout Canvas, in slot: Rect) {
    let (mark, badge) = (Mark(member), words(member, canvas).badge)
    let text = [member.name + (badge.map { " " + $0 } ?? ""), member.name].fitting(slot.width - 5)
    var style = canvas.colour(member.isReachable ? .title : .error).adding(.bold)
    if isActing(member, canvas) { style = canvas.litStyle }
    if isSelected(member, canvas) { style = canvas.theme.selected(style, active: true) }
    let spans = [Span(" "), canvas.mark(mark), Span(" " + text, style), Span(" ")]
    let place = slot.centered(width: min(spans.width, slot.width), height: 1)
    canvas.line(spans, in: place)
    spot(member, &canvas, in: place)
  }

  private func isActing(_ member: Observation.Member, _ canvas: borrowing Canvas) -> Bool {
    canvas.context.isActing(.etcd, on: member.name) || canvas.litProcesses.contains(member.process)
  }

  /// The Map can select an external member's machine too.
  private func isSelected(_ member: Observation.Member, _ canvas: borrowing Canvas) -> Bool {
    canvas.isSelected(.member(member.name)) || canvas.isSelected(.host(member.name))
  }

  private func spot(_ member: Observation.Member, _ canvas: inout Canvas, in rect: Rect) {
    if canvas.context.parts.isMap { canvas.spot(.host(member.name), of: .map, in: rect) }
    canvas.spot(.member(member.name), of: .etcd, in: rect)
  }

  /// The wire on which the API servers, and nothing else, reach external etcd.
  private func renderLink(_ areUp: [Bool], _ taps: [Int], _ canvas: inout Canvas, in row: Rect) {
    let all = taps + masters.map(\.lowerTap)
    var strokes = StrokeGrid(row)
    func point(_ x: Int, _ dy: Int = 0) -> Point { Point(x: x, y: row.y + dy) }
    strokes.add(
      Point.path([point(all.min() ?? 0), point(all.max() ?? 0)]), role: APIWires.role, upright: true
    )
    for x in taps { strokes.add([point(x), point(x, -1)], role: APIWires.role, upright: true) }
    for card in masters {
      strokes.add(
        [point(card.lowerTap), point(card.lowerTap, 1)], role: APIWires.role, upright: true)
      canvas.join(point(card.lowerTap, 1))
    }
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme)
    for (x, isUp) in zip(taps, areUp) where !isUp {
      canvas.put(canvas.mark(.cut), at: point(x), clip: row)
    }
  }
}

extension ScreenContext {
  var hasExternalEtcd: Bool { observation.members.contains { !masters.contains($0.name) } }
}

extension Canvas {
  /// Lets a wire from above meet a card's upper edge, unless there are words at that point.
  mutating func join(_ point: Point, _ sign: String = "┴", _ role: Role = APIWires.role) {
    guard frame.buffer.bounds.contains(point), frame.buffer[point.x, point.y].scalar == 0x2500
    else {
      return
    }
    put(Span(sign, colour(role)), at: point, clip: frame.buffer.bounds)
  }
}
