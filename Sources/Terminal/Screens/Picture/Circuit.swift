import Engine
import Inspection
import TerminalCore
import Widgets

/// The cells of the wires between the laid-out machines, so that a message can travel along them.
struct Circuit {
  /// From each machine to the row of the load balancer, by its name.
  private(set) var toHub: [String: [Point]] = [:]
  /// Where each member meets Raft's wire.
  private(set) var raftTaps: [String: Point] = [:]
  /// Where masters and external members meet the wire between them.
  private(set) var storeTaps: [String: Point] = [:]
  /// From the masters to the cloud.
  private(set) var toCloud: [Point] = []
  private(set) var placed: PlacedPicture?

  init() {}

  init(_ placed: PlacedPicture, plan: MachinePlan, context: ScreenContext) {
    self.placed = placed
    findTaps(placed, context)
    guard let hub = placed[.hub] else { return }
    let nodes = context.observation.nodes
    let masters = plan.masters.map { nodes[$0].name }
    for name in masters {
      guard let card = placed[.item(.node(name))] else { continue }
      let x = placed[.aisle(name)]?.x ?? card.middle.x
      let start = placed[.apiServer, on: name]?.bottom ?? card.bottom
      toHub[name] = Point.path([Point(x: x, y: min(start, hub.y)), Point(x: x, y: hub.y)])
    }
    if case .cards = plan.arrangement {
      for name in plan.workers.map({ nodes[$0].name }) {
        guard let card = placed[.item(.node(name))] else { continue }
        let x = placed[.uplink(name)]?.x ?? card.middle.x
        toHub[name] = [Point(x: x, y: card.y - 1), Point(x: x, y: hub.y)]
      }
    }
    for host in context.cluster.hosts where host.role == .laptop || host.role == .cloud {
      guard let box = placed[.item(.host(host.name))] else { continue }
      if host.role == .laptop { toHub[host.name] = [Point(x: box.right, y: hub.y)] }
      if host.role == .cloud, plan.hasUplinks {
        toCloud = [Point(x: box.x + 1, y: box.y == hub.y ? hub.y - 1 : hub.y)]
      }
    }
  }

  private mutating func findTaps(_ placed: PlacedPicture, _ context: ScreenContext) {
    for name in context.drawnMembers.map(\.name) {
      guard let x = placed[.port(name)]?.x ?? placed[.item(.host(name))]?.middle.x else { continue }
      if let row = placed[.raftRow] { raftTaps[name] = Point(x: x, y: row.y) }
      if let row = placed[.storeRow] { storeTaps[name] = Point(x: x, y: row.y) }
    }
    guard let row = placed[.storeRow] else { return }
    for name in context.masters {
      if let port = placed[.port(name)] { storeTaps[name] = Point(x: port.x, y: row.y) }
    }
  }

  var hubRow: Int? { placed?[.hub]?.y }

  /// Whether a message may be drawn in a cell.
  func isFree(_ point: Point) -> Bool { placed?.layout.isFree(point) ?? false }

  func route(from: String, to: String, isRaft: Bool) -> [Point] {
    guard from != to else { return [] }
    let taps = isRaft ? raftTaps : storeTaps
    if let start = taps[from], let end = taps[to] { return Point.path([start, end]) }
    guard !isRaft else { return [] }
    let down = toHub[from] ?? []
    let up = Array((toHub[to] ?? []).reversed())
    guard let start = down.last, let end = up.first else { return down + up }
    return down.dropLast() + Point.path([start, end]) + up.dropFirst()
  }

  /// Empty within one machine.
  func route(from: Process, to: Process, in cluster: ClusterView) -> [Point] {
    if to.role == .cloud || from.role == .cloud { return toCloud }
    return route(
      from: cluster.hosts[from.host].name, to: cluster.hosts[to.host].name,
      isRaft: from.role == .etcd && to.role == .etcd)
  }

  /// The free cell at so many thousandths of a route, or the nearest one.
  func cell(of route: [Point], at progress: Int) -> Point? {
    let passed = min(progress, 1000) * max(route.count - 1, 0) / 1000
    return (route[passed...] + route[..<passed].reversed()).first(where: isFree)
  }
}
