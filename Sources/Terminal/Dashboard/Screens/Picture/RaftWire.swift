import Inspection
import TerminalCore
import Widgets

/// The wire between the etcd members that run, with the votes that travel on it. A member that is
/// not linked to the others has a cross on its own tap, and never on the wire that they share.
struct RaftWire {
  let placed: PlacedPicture
  let wiring: Wiring
  let circuit: Circuit

  func render(_ canvas: inout Canvas) {
    let context = canvas.context
    guard let row = placed[.raftRow], context.parts.has(.raft) else { return }
    let members = context.drawnMembers.filter { circuit.raftTaps[$0.name] != nil }
    let taps = members.compactMap { circuit.raftTaps[$0.name]?.x }
    let running = zip(members, taps).filter { $0.0.state == .running }.map(\.1).sorted()
    let isAscii = canvas.glyphs.alphabet == .ascii
    let ballots = context.isSlow || context.step != nil ? wiring.ballots : []
    let isLit = context.step?.isElection == true || !ballots.isEmpty
    let style = isLit ? canvas.litWire : canvas.colour(.wire)
    if let first = running.first, let last = running.last, first < last {
      for x in first...last where placed.layout.isFree(Point(x: x, y: row.y)) {
        var stroke: Unicode.Scalar = running.contains(x) ? "╦" : "═"
        if x == first { stroke = "╔" }
        if x == last { stroke = "╗" }
        if isAscii { stroke = running.contains(x) ? "+" : "=" }
        canvas.frame.buffer.put(stroke, x: x, y: row.y, style: style)
      }
    }
    for member in members {
      guard let port = placed[.port(member.name)] else { continue }
      let isLinked = wiring.linkedMembers.contains(member.name)
      guard isLinked || !context.isBooting else { continue }
      let sign = isLinked ? Span(isAscii ? "|" : "║", style) : canvas.mark(.cut)
      canvas.put(sign, at: Point(x: port.x, y: port.y), clip: port)
    }
    var labels = Labels(row: row, layout: placed.layout, taken: taps.map { $0..<$0 + 1 })
    for ballot in ballots { label(ballot, with: &labels, &canvas) }
    name(
      between: running.count > 1 ? running : taps.sorted(), isWired: running.count > 1, &labels,
      &canvas)
  }

  private func name(
    between taps: [Int], isWired: Bool, _ labels: inout Labels, _ canvas: inout Canvas
  ) {
    guard taps.count > 1 else { return }
    let context = canvas.context
    let middle = (taps[0] + taps[1]) / 2
    // The overview says it in the title just above.
    if !context.observation.hasQuorum, !context.isBooting, !context.parts.isOverview {
      labels.put([" no quorum ", "no quorum"], canvas.colour(.error), near: middle, &canvas)
    } else if isWired {
      labels.put([" Raft "], canvas.colour(.text), near: middle, &canvas)
    }
  }

  /// A message stands beside its sender, on the side of its receiver.
  private func label(_ ballot: RaftMessage, with labels: inout Labels, _ canvas: inout Canvas) {
    let members = canvas.context.observation.members
    guard members.indices.contains(ballot.from), members.indices.contains(ballot.to),
      let from = circuit.raftTaps[members[ballot.from].name],
      let to = circuit.raftTaps[members[ballot.to].name],
      wiring.linkedMembers.contains(members[ballot.to].name)
    else { return }
    let arrow = canvas.arrow(from: from, to: to)
    let isLeftward = to.x < from.x
    let forms = ballot.forms.suffix(2).map { isLeftward ? " \(arrow) \($0) " : " \($0) \(arrow) " }
    let offset = (forms.first?.count ?? 0) / 2 + 3
    labels.put(
      forms, canvas.theme[.boxActor], near: from.x + (isLeftward ? -offset : offset), &canvas)
  }
}

/// Places words on a wire, clear of its taps and of one another.
private struct Labels {
  let row: Rect
  let layout: Layout
  var taken: [Range<Int>]

  private static let mostShift: Int = 8

  /// Draws the first form that has room, or nothing.
  mutating func put(_ forms: [String], _ style: Style, near middle: Int, _ canvas: inout Canvas) {
    let shifts = (0...Self.mostShift).flatMap { [$0, -$0] }
    for text in forms {
      let places = shifts.map { middle - text.count / 2 + $0 }.map { $0..<$0 + text.count }
      guard let place = places.first(where: isFree) else { continue }
      canvas.put(Span(text, style), at: Point(x: place.lowerBound, y: row.y), clip: row)
      return taken.append(place)
    }
  }

  private func isFree(_ columns: Range<Int>) -> Bool {
    !taken.contains { $0.overlaps(columns) }
      && columns.allSatisfy { layout.isFree(Point(x: $0, y: row.y)) }
  }
}
