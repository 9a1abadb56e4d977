import KubeAPI

/// Refuses nodes on which one of the pod's host ports is in use.
struct NodePorts: FilterPlugin {
  static let reason = "node(s) didn't have free ports for the requested pod ports"
  private let wanted: [HostPort]

  /// Nil (Skip) if the pod has no host ports.
  init?(_ info: PodInfo) {
    if info.hostPorts.isEmpty { return nil }
    wanted = info.hostPorts
  }

  func filter(_ slot: Int, _ cache: SchedulerCache) -> Verdict {
    let taken = cache.details[slot].ports
    if taken.isEmpty { return .feasible }
    for port in wanted {
      for other in taken where port.conflicts(with: other) {
        return Verdict(.nodePorts, isResolvable: true)
      }
    }
    return .feasible
  }

  func objection(on slot: Int, _ cache: SchedulerCache) -> Objection? {
    for other in cache.details[slot].pods {
      let taken = wanted.first { port in other.hostPorts.contains { port.conflicts(with: $0) } }
      if let taken { return .portInUse(taken.port, by: other.key) }
    }
    return nil
  }
}
