import Inspection
import TerminalCore
import Widgets

/// Marks each faulty link between its two ends. Other links share that wire, so the mark names them.
struct FaultyLinks {
  let wiring: Wiring
  let circuit: Circuit

  /// On a shorter wire, a hop's label needs the room of the whole names.
  private static let lengthForNamesInHop: Int = 60

  func render(_ labels: inout WireLabels, _ canvas: inout Canvas) {
    for link in wiring.faultyLinks where link.trouble == .cut || canvas.context.parts.isMap {
      let (first, second) = link.ends
      let isRaft =
        circuit.raftTaps[first] != nil && circuit.raftTaps[second] != nil
        && canvas.context.parts.has(.raft)
      let route = circuit.route(from: first, to: second, isRaft: isRaft)
      let sign = sign(of: link.trouble, canvas)
      let hasBothEnds = [first, second].allSatisfy {
        circuit.toHub[$0] != nil || circuit.storeTaps[$0] != nil || isRaft
      }
      if hasBothEnds, name(link, sign, on: route, &labels, &canvas) { continue }
      // The wire to the load balancer is a machine's own, and lies between the two all the same.
      guard canvas.context.parts.isMap, let cell = circuit.cell(of: route, at: 500) else {
        continue
      }
      canvas.put(sign, at: cell, clip: canvas.frame.buffer.bounds)
    }
  }

  private func sign(of trouble: Wiring.FaultyLink.Impairment, _ canvas: borrowing Canvas) -> Span {
    switch trouble {
    case .cut: canvas.mark(.cut)
    case .lossy: Span("%", canvas.colour(.warn))
    case .slow: Span("~", canvas.colour(.warn))
    }
  }

  /// `w2` for `worker-2`.
  private static func short(_ name: String) -> String {
    let parts = name.split(separator: "-")
    guard parts.count > 1 else { return name }
    return String(parts[parts.count - 2].prefix(1) + parts[parts.count - 1])
  }

  /// Returns false if not even the sign has room.
  private func name(
    _ link: Wiring.FaultyLink, _ sign: Span, on route: [Point], _ labels: inout WireLabels,
    _ canvas: inout Canvas
  ) -> Bool {
    let level = zip(route, route.dropFirst()).first { $0.y == $1.y }?.0.y
    guard let start = route.first, let end = route.last, let row = level ?? circuit.hubRow else {
      return false
    }
    let columns = min(start.x, end.x)...max(start.x, end.x)
    let names = [link.ends.first, link.ends.second]
    let inOrder = start.x <= end.x ? names : names.reversed()
    var forms = [inOrder, inOrder.map(Self.short)].map {
      " \($0[0]) \(sign.text) \($0[1]) "
    }
    if canvas.context.hop != nil, columns.count < Self.lengthForNamesInHop { forms.removeFirst() }
    let middle = Point(x: (start.x + end.x) / 2, y: row)
    func put(_ text: String, within columns: ClosedRange<Int>?, reach: Int) -> Bool {
      labels.put(
        Span(text, sign.style.adding(.bold)), near: middle, reach: reach, within: columns, &canvas)
    }
    // Two machines may stand one above the other, or the wire between them may have a name.
    let farthest = 40
    return forms.contains { put($0, within: columns, reach: columns.count) }
      || (forms + [sign.text]).contains { put($0, within: nil, reach: farthest) }
  }
}
