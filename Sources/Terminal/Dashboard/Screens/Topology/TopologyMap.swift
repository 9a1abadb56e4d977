import Inspection
import TerminalCore
import Widgets

/// The Overview's drawing of the machines with every part in it, and the messages on its wires.
struct TopologyMap {
  let rows: MachineRows
  let action: MapAction?
  /// False while the map replays a request: it then has no selection and no other messages.
  var isLive: Bool = true

  /// From this height on, the cards have spare rows.
  private static let roomyHeight: Int = 28

  func plan(_ context: ScreenContext, in rect: Rect) -> MachinePlan {
    MachinePlan(
      rows, context, width: rect.width, height: rect.height,
      isRoomy: rect.height >= Self.roomyHeight)
  }

  func render(_ plan: MachinePlan, _ canvas: inout Canvas, in rect: Rect) {
    let area = rect.cut(top: plan.height).top
    canvas.litProcesses = action?.actors ?? []
    let circuit = MachineCards(rows: rows, plan: plan).render(&canvas, in: area)
    let messages = MapMessages(circuit: circuit, area: area)
    if isLive {
      for flight in Flight.all(in: canvas.context.cluster, limit: 400) {
        messages.draw(flight, &canvas)
      }
    }
    messages.drawLinkFaults(&canvas)
    if let action { messages.draw(action, wordsRow: area.y + plan.etcd + plan.master, &canvas) }
  }
}

/// What is drawn on top of the map's wires.
private struct MapMessages {
  let circuit: Circuit
  let area: Rect

  func draw(_ flight: Flight, _ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    let (from, to) = (cluster.processes[flight.from], cluster.processes[flight.to])
    let route = circuit.route(from: from, to: to, in: cluster)
    let receiver = RowID(to.role, on: cluster.hosts[to.host].name)
    var point = canvas.frame.geometry.components.first { $0.value == receiver }.map {
      Point(x: $0.key.right, y: $0.key.y)
    }
    if from.host != to.host { point = wireCell(of: route, at: flight.progress, canvas) }
    if let point { canvas.put(flight.kind.badge(canvas.theme), at: point, clip: area) }
  }

  func drawLinkFaults(_ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    for (a, b, fault) in cluster.network.faultyDirections {
      let (from, to) = (cluster.hosts[min(a, b)].name, cluster.hosts[max(a, b)].name)
      let isRaft = circuit.raftTaps[from] != nil && circuit.raftTaps[to] != nil
      let route = circuit.route(from: from, to: to, isRaft: isRaft)
      guard let point = wireCell(of: route, at: 500, canvas) else { continue }
      let weakness = fault.lossPercent > 0 ? "%" : "~"
      let sign = fault.isCut ? canvas.mark(.cut) : canvas.span(weakness, .warn)
      canvas.put(sign, at: point, clip: area)
    }
  }

  /// Lights each route with an arrow on it, and puts the words under the masters, near the actor.
  func draw(_ action: MapAction, wordsRow: Int, _ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    let style =
      action.isFailure ? canvas.colour(.error).adding([.bold, .reverse]) : canvas.litStyle
    for route in action.hops.map({ self.route(of: $0, in: cluster) }) {
      for point in route where isWire(point, canvas) {
        let cell = Rect(x: point.x, y: point.y, width: 1, height: 1)
        canvas.frame.buffer.restyle(cell, canvas.colour(.changed))
      }
      guard let point = wireCell(of: route.dropLast(), at: 500, canvas),
        let index = route.firstIndex(of: point)
      else { continue }
      canvas.put(
        Span(canvas.arrow(from: point, to: route[index + 1]), style), at: point, clip: area)
    }
    let machine = action.actors.first.map { cluster.hosts[cluster.processes[$0].host].name } ?? ""
    let wireEnd = circuit.toBalancer[machine]?.first ?? circuit.raftTaps[machine]
    let middle = (wireEnd ?? area.middle).x
    let text = " \(action.words) ".escapingControls
    let width = min(TextWidth.of(text), area.width)
    let x = min(max(middle - width / 2, area.x), area.right - width)
    canvas.frame.buffer.line(
      text, in: Rect(x: x, y: wordsRow, width: width, height: 1), style: style,
      ellipsis: canvas.glyphs.ellipsis)
  }

  /// A hop with an open end goes to the load balancer, or comes from it.
  private func route(of hop: RequestSteps.Hop, in cluster: ClusterView) -> [Point] {
    let ends = [hop.from, hop.to].compactMap { $0.map { cluster.processes[$0] } }
    guard let first = ends.first else { return [] }
    if ends.count == 2 { return circuit.route(from: first, to: ends[1], in: cluster) }
    let host = cluster.hosts[first.host]
    // A master's components talk to the API server beside them.
    let path = host.role == .master ? [] : circuit.toBalancer[host.name] ?? []
    return hop.from == nil ? path.reversed() : path
  }

  /// The cell at so many thousandths of a route, or the nearest one that has no words.
  private func wireCell(of route: [Point], at progress: Int, _ canvas: borrowing Canvas) -> Point? {
    let passed = min(progress, 1000) * max(route.count - 1, 0) / 1000
    for point in route[passed...] + route[..<passed].reversed() where isWire(point, canvas) {
      return point
    }
    return nil
  }

  private func isWire(_ point: Point, _ canvas: borrowing Canvas) -> Bool {
    let boxDrawing: ClosedRange<UInt32> = 0x2500...0x257F
    guard area.contains(point), canvas.frame.buffer.bounds.contains(point) else { return false }
    let scalar = canvas.frame.buffer[point.x, point.y].scalar
    return boxDrawing.contains(scalar) || "-|+=.".unicodeScalars.contains { $0.value == scalar }
  }
}
