import TerminalCore

/// The lines of the map, as the cells they pass through. Messages travel along the same cells.
struct TopologyWires {
  let layout: TopologyLayout

  private var model: TopologyModel { layout.model }

  private func machine(_ role: Host.Role) -> Rect? {
    model.middle.first { $0.role == role }.flatMap { layout.machines[$0.host] }
  }

  /// The position of a process's status glyph, where its lines connect.
  private func port(_ role: Process.Role, of box: TopologyModel.Box) -> Point? {
    box.processes.first { $0.role == role }.flatMap { layout.processes[$0.process] }
      .map { Point(x: $0.x + 1, y: $0.y) }
  }

  /// From a machine to the load balancer. On a master it starts at the API server.
  func toBalancer(from box: TopologyModel.Box) -> [Point] {
    guard let hub: Point = machine(.loadBalancer)?.middle else { return [] }
    let rect: Rect = layout.machines[box.host] ?? layout.summary
    switch box.role {
    case .master:
      let end: [Point] = [Point(x: hub.x, y: layout.apiRow), hub]
      guard !layout.packsMasters, let server: Point = port(.apiServer, of: box) else {
        return Point.path([Point(x: rect.middle.x, y: rect.bottom - 1)] + end)
      }
      return Point.path([server, Point(x: rect.x + 1, y: server.y)] + end)
    case .worker:
      let x: Int = min(max(rect.middle.x, rect.x + model.labelWidth), rect.right - 2)
      let isFirstRow: Bool = rect.y - 1 == layout.nodeRow
      let trunk: [Point] = isFirstRow ? [] : [Point(x: layout.area.right - 1, y: rect.y - 1)]
      return Point.path(
        [Point(x: x, y: rect.y)] + trunk + [Point(x: hub.x, y: layout.nodeRow), hub])
    case .laptop: return Point.path([rect.middle, hub])
    case .loadBalancer, .etcd, .cloud: return []
    }
  }

  /// From each client on a master to the API server beside it.
  func toLocalServer(on box: TopologyModel.Box) -> [[Point]] {
    box.processes.map { toLocalServer(from: $0.role, on: box) }
  }

  /// Empty if the map has no line for this client.
  func toLocalServer(from role: Process.Role, on box: TopologyModel.Box) -> [Point] {
    let clients: [Process.Role] =
      [.controllerManager, .scheduler, .cloudControllerManager]
      + (layout.packsMasters ? [] : [.kubelet])
    guard clients.contains(role), let server: Point = port(.apiServer, of: box),
      let client: Point = port(role, of: box)
    else { return [] }
    return Point.path([client, Point(x: client.x - 2, y: client.y), server])
  }

  /// Where an API server's line turns up toward etcd.
  func etcdCorner(on master: TopologyModel.Box) -> Point? {
    guard let server: Point = port(.apiServer, of: master),
      let rect: Rect = layout.machines[master.host]
    else { return nil }
    return Point(x: rect.right - (rect.width > 22 ? 3 : 2), y: server.y)
  }

  /// From a master's API server to an etcd member.
  func toEtcd(from master: TopologyModel.Box, to member: TopologyModel.Box) -> [Point] {
    guard let server: Point = port(.apiServer, of: master),
      let etcd: Point = port(.etcd, of: member),
      let corner: Point = etcdCorner(on: master), let other: Rect = layout.machines[member.host]
    else { return [] }
    if master.host == member.host { return Point.path([server, corner, etcd]) }
    let x: Int = other.x + 4
    return Point.path([
      server, corner, Point(x: x, y: layout.storageRow), Point(x: x, y: other.bottom - 1),
    ])
  }

  func raft(from: TopologyModel.Box, to: TopologyModel.Box) -> [Point] {
    guard let start: Point = port(.etcd, of: from), let end: Point = port(.etcd, of: to) else {
      return []
    }
    return Point.path([start, end])
  }

  /// From a master's cloud controller manager to the cloud.
  func toCloud(from master: TopologyModel.Box) -> [Point] {
    guard let start: Point = port(.cloudControllerManager, of: master),
      let cloud: Rect = machine(.cloud)
    else { return [] }
    let edge: Int = model.masters.last.flatMap { layout.machines[$0.host] }?.right ?? 0
    let x: Int = max(edge, cloud.right - 3)
    return Point.path([start, Point(x: x, y: start.y), Point(x: x, y: cloud.y - 1)])
  }

  /// The cells between two machines.
  func route(from: TopologyModel.Box, to: TopologyModel.Box, isRaft: Bool) -> [Point] {
    if isRaft { return raft(from: from, to: to) }
    switch (from.role, to.role) {
    case (_, .cloud): return toCloud(from: from)
    case (.cloud, _): return toCloud(from: to).reversed()
    case (_, .etcd): return toEtcd(from: from, to: to)
    case (.etcd, _): return toEtcd(from: to, to: from).reversed()
    default: return toBalancer(from: from) + toBalancer(from: to).reversed()
    }
  }
}
