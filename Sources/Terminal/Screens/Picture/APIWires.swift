import Engine
import Inspection
import TerminalCore
import Widgets

/// The wires that end at an API server: from its etcd, from the components beside it, and from the
/// load balancer. They run between the laid-out frames, and only through cells that are free.
struct APIWires {
  let placed: PlacedPicture
  let plan: MachinePlan
  let wiring: Wiring
  let circuit: Circuit

  /// - Parameter isBar: whether the load balancer is a filled bar, which needs no taps.
  func render(isBar: Bool, _ canvas: inout Canvas, in rect: Rect) {
    guard let hub = placed[.hub] else { return }
    let context = canvas.context
    let masters = plan.masters.map { context.observation.nodes[$0] }
    var strokes = StrokeGrid(rect)
    for master in masters where master.isPowered {
      addInnerWires(of: master.name, to: &strokes)
    }
    addStoreWire(masters, context, to: &strokes)
    for (part, frame) in placed.parts {
      if case .uplink = part { strokes.add([frame.middle], role: .wire, upright: true) }
    }
    strokes.add(circuit.toCloud, role: .wire, upright: true)
    let crossesWords = context.cluster.isPlanted(.wiresCrossWords)
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme) {
      crossesWords || $0.y != hub.y && placed.layout.isFree($0)
    }
    if !isBar { tap(hub, masters, &canvas) }
    for master in masters where !context.isBooting { markBreaks(of: master, hub: hub, &canvas) }
  }

  private func addInnerWires(of master: String, to strokes: inout StrokeGrid) {
    guard let server = placed[.apiServer, on: master], let down = circuit.toHub[master],
      let trunk = down.first?.x
    else { return }
    func add(_ start: Point, _ end: Point) {
      strokes.add(Point.path([start, end]), role: .wire, upright: true)
    }
    strokes.add([Point(x: trunk, y: server.bottom - 1)] + down, role: .wire, upright: true)
    if let store = placed[.etcd, on: master] {
      add(Point(x: trunk, y: store.bottom - 1), Point(x: trunk, y: server.y))
    }
    let managers: [Process.Role] = [.scheduler, .controllerManager]
    let hasManagers = managers.contains { placed[$0, on: master] != nil }
    let belowServer = hasManagers ? managers : [.cloudControllerManager]
    for role in belowServer {
      guard let box = placed[role, on: master] else { continue }
      add(Point(x: box.middle.x, y: server.bottom - 1), Point(x: box.middle.x, y: box.y))
    }
    // The runtime is the one component that does not talk to the API server.
    for role in [Process.Role.kubelet, .cloudControllerManager, .kubeProxy]
    where !belowServer.contains(role) {
      guard let box = placed[role, on: master], box.y > server.y else { continue }
      let isLeft = box.right <= trunk
      guard isLeft || box.x > trunk else { continue }
      add(Point(x: isLeft ? box.right - 1 : box.x, y: box.y), Point(x: trunk, y: box.y))
    }
  }

  /// The wire on which the API servers, and nothing else, reach external etcd.
  private func addStoreWire(
    _ masters: [Observation.Node], _ context: ScreenContext, to strokes: inout StrokeGrid
  ) {
    let members = context.drawnMembers.filter(\.isReachable).compactMap {
      circuit.storeTaps[$0.name]
    }
    let servers = masters.filter(\.isPowered).compactMap { circuit.storeTaps[$0.name] }
    let taps = (members + servers).sorted { $0.x < $1.x }
    guard let first = taps.first, let last = taps.last else { return }
    if first != last { strokes.add(Point.path([first, last]), role: .wire, upright: false) }
    for tap in members {
      strokes.add([tap, Point(x: tap.x, y: tap.y - 1)], role: .wire, upright: true)
    }
    for tap in servers {
      strokes.add(Point.path([tap, Point(x: tap.x, y: tap.y + 2)]), role: .wire, upright: true)
    }
  }

  /// Where the load balancer is a line, the wires join it.
  private func tap(_ hub: Rect, _ masters: [Observation.Node], _ canvas: inout Canvas) {
    let above = Set(masters.filter(\.isPowered).compactMap { circuit.toHub[$0.name]?.last?.x })
    var below: Set<Int> = []
    for (part, frame) in placed.parts where frame.y == hub.bottom {
      if case .uplink = part { below.insert(frame.x) }
    }
    for x in above.union(below) where placed.layout.isFree(Point(x: x, y: hub.y)) {
      var stroke: Unicode.Scalar = above.contains(x) ? "┷" : "┯"
      if above.contains(x), below.contains(x) { stroke = "┿" }
      if canvas.glyphs.alphabet == .ascii { stroke = "+" }
      canvas.frame.buffer.put(stroke, x: x, y: hub.y, style: canvas.colour(.wire))
    }
  }

  /// Crosses a master's own wires to the load balancer and to etcd, if nothing gets through.
  private func markBreaks(of master: Observation.Node, hub: Rect, _ canvas: inout Canvas) {
    let name = master.name
    let server = placed[.apiServer, on: name]
    guard server != nil || !master.isPowered else { return }
    var broken: [Point?] = []
    if !wiring.servers.contains(name) {
      // Between the scheduler and the controllers, a cross would seem to be theirs.
      let wire = circuit.toHub[name] ?? []
      let last = wire.last { $0.y < hub.y && placed.layout.isFree($0) }
      let isInAisle = last.map { placed[.aisle(name)]?.contains($0) == true } ?? false
      broken.append(isInAisle ? wire.last : last)
    }
    if !wiring.storers.contains(name) {
      if circuit.storeTaps[name] != nil {
        broken.append(placed[.port(name)]?.middle)
      } else if let server, placed[.etcd, on: name] != nil, let x = circuit.toHub[name]?.first?.x {
        broken.append(Point(x: x, y: server.y - 1))
      }
    }
    for case let point? in broken where placed.layout.isFree(point) {
      canvas.put(canvas.mark(.cut), at: point, clip: canvas.frame.buffer.bounds)
    }
  }
}
