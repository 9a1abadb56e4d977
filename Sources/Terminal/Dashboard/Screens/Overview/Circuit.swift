import Inspection
import TerminalCore

/// The cells of the wires that have been drawn, so that a message can travel along them.
struct Circuit {
  /// From each machine to the load balancer, by its name.
  var toBalancer: [String: [Point]] = [:]
  /// Where each member meets Raft's wire.
  var raftTaps: [String: Point] = [:]
  /// Where masters and external members meet the wire between them.
  var storeTaps: [String: Point] = [:]
  var toCloud: [Point] = []
  /// The free space beside the load balancer; empty if that has no row of its own.
  var besideBalancer: Rect = .zero

  func route(from: String, to: String, isRaft: Bool) -> [Point] {
    guard from != to else { return [] }
    let taps = isRaft ? raftTaps : storeTaps
    if let start = taps[from], let end = taps[to] { return Point.path([start, end]) }
    return (toBalancer[from] ?? []) + (toBalancer[to] ?? []).reversed()
  }

  /// Empty within one machine.
  func route(from: Process, to: Process, in cluster: ClusterView) -> [Point] {
    if to.role == .cloud { return toCloud }
    if from.role == .cloud { return toCloud.reversed() }
    return route(
      from: cluster.hosts[from.host].name, to: cluster.hosts[to.host].name,
      isRaft: from.role == .etcd && to.role == .etcd)
  }
}
