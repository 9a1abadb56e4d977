import Inspection
import TerminalCore
import Widgets

/// The wire between the etcd members that run, with the votes that travel on it. A machine that is
/// off or cut off as a whole has a cross on its own tap, and never on the wire that they share.
struct RaftWire {
  private let placed: PlacedPicture
  private let wiring: Wiring
  private let circuit: Circuit
  private let row: Rect
  private let members: [Observation.Member]
  private let ballots: [RaftMessage]
  /// The columns of the taps of all members, and of those that run, from the left.
  private let taps: [Int]
  private let running: [Int]

  private static let mostShift: Int = 8

  /// Nil if the picture has no such wire.
  init?(placed: PlacedPicture, wiring: Wiring, circuit: Circuit, context: ScreenContext) {
    guard let row = placed[.raftRow], context.parts.has(.raft) else { return nil }
    self.placed = placed
    self.wiring = wiring
    self.circuit = circuit
    self.row = row
    members = context.drawnMembers.filter { circuit.raftTaps[$0.name] != nil }
    taps = members.compactMap { circuit.raftTaps[$0.name]?.x }.sorted()
    running = members.filter { $0.state == .running }.compactMap { circuit.raftTaps[$0.name]?.x }
      .sorted()
    // A hop has messages of its own.
    let showsBallots = context.hop == nil && (context.isSlow || context.step != nil)
    ballots = showsBallots ? wiring.ballots : []
  }

  func render(_ canvas: inout Canvas) {
    let context = canvas.context
    let isAscii = canvas.glyphs.alphabet == .ascii
    let isLit = context.step?.isElection == true || !ballots.isEmpty
    let style = isLit ? canvas.theme.litWire : canvas.colour(.wire)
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
      let isLinked = wiring.linkedMembers.contains(member.name) || hasCutLink(member)
      guard isLinked || !context.isBooting else { continue }
      guard isLinked else {
        renderCut(of: member, at: port, &canvas)
        continue
      }
      canvas.put(Span(isAscii ? "|" : "║", style), at: Point(x: port.x, y: port.y), clip: port)
    }
  }

  /// Beside the name of a machine that runs, a cross would seem to be that machine's own.
  private func renderCut(of member: Observation.Member, at port: Rect, _ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    let host = cluster.processes[member.process].host
    guard !cluster.hosts[host].isPowered || cluster.isCutOff(host) else { return }
    canvas.put(canvas.mark(.cut), at: Point(x: port.x, y: port.y), clip: port)
  }

  /// Whether its own wire is sound, and the cross belongs between it and another member.
  private func hasCutLink(_ member: Observation.Member) -> Bool {
    let cut = wiring.faultyLinks.filter { $0.trouble == .cut }.map {
      [$0.ends.first, $0.ends.second]
    }
    return member.state == .running && !member.isRemoved
      && cut.contains { $0.contains(member.name) && $0.allSatisfy { circuit.raftTaps[$0] != nil } }
  }

  /// Adds the votes, and the wire's name where they leave room for it.
  ///
  /// - Parameter isTravelled: whether a step's way is drawn.
  func label(isTravelled: Bool, _ labels: inout WireLabels, _ canvas: inout Canvas) {
    for ballot in ballots { label(ballot, with: &labels, &canvas) }
    let between = running.count > 1 ? running : taps
    guard between.count > 1 else { return }
    let context = canvas.context
    let middle = (between[0] + between[1]) / 2
    // The overview says it in the title just above.
    if !context.observation.hasQuorum, !context.isBooting, !context.parts.isOverview {
      put([" no quorum ", "no quorum"], canvas.colour(.error), near: middle, &labels, &canvas)
    } else if running.count > 1 {
      // The name does not dodge a label that moves.
      let hasLabels = isTravelled || context.hop?.stage.isInsideEtcd == true
      let reach = hasLabels && !taps.contains(middle) ? 0 : Self.mostShift
      put([" Raft "], canvas.colour(.text), near: middle, reach: reach, &labels, &canvas)
    }
  }

  /// A message stands beside its sender, on the side of its receiver.
  private func label(_ ballot: RaftMessage, with labels: inout WireLabels, _ canvas: inout Canvas) {
    let members = canvas.context.observation.members
    guard members.indices.contains(ballot.from), members.indices.contains(ballot.to),
      let from = circuit.raftTaps[members[ballot.from].name],
      let to = circuit.raftTaps[members[ballot.to].name],
      wiring.linkedMembers.contains(members[ballot.to].name)
    else { return }
    let arrow = canvas.glyphs.arrow(from: from, to: to)
    let isLeftward = to.x < from.x
    let forms = ballot.forms.suffix(2).map { isLeftward ? " \(arrow) \($0) " : " \($0) \(arrow) " }
    let offset = (forms.first?.count ?? 0) / 2 + 3
    let middle = from.x + (isLeftward ? -offset : offset)
    put(forms, canvas.theme[.boxActor], near: middle, &labels, &canvas)
  }

  /// Draws the first form that has room, or nothing.
  private func put(
    _ forms: [String], _ style: Style, near middle: Int, reach: Int = mostShift,
    _ labels: inout WireLabels, _ canvas: inout Canvas
  ) {
    let point = Point(x: middle, y: row.y)
    _ = forms.contains {
      labels.put(Span($0, style), near: point, reach: reach, &canvas)
    }
  }
}
