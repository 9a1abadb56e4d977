import Engine

/// What a fault would do to etcd's quorum.
package struct QuorumForecast: Sendable {
  /// Healthy members after the fault.
  package let healthy: Int
  /// How many more members could fail then. Negative without quorum.
  package let spare: Int
  package let losesMembers: Bool
  /// False if the quorum is already lost.
  package let losesQuorum: Bool
}

extension Observation {
  package func quorumForecast(for fault: Fault, in world: World) -> QuorumForecast {
    let left: Int = world.healthyMembers(after: fault, losing: membersLost(to: fault, in: world))
    return QuorumForecast(
      healthy: left, spare: left - quorum, losesMembers: left < healthyMembers,
      losesQuorum: hasQuorum && left < healthyMembers && left < quorum)
  }

  /// How many members etcd can lose; below 0 its quorum is lost.
  package var spareMembers: Int { healthyMembers - quorum }

  /// Whether etcd is still starting up: it has never had a quorum, but enough members are running
  /// or starting.
  package var isEtcdStarting: Bool {
    guard !hasQuorum, revision <= 1 else { return false }
    let coming = members.count { $0.state == .running || $0.state == .starting }
    return coming >= quorum
  }

  /// The healthy etcd members that the fault would take down.
  private func membersLost(to fault: Fault, in world: World) -> [String] {
    let healthy = members.filter { $0.state == .running && $0.isReachable }.map(\.name)
    func ofZone(_ zone: String) -> [String] {
      healthy.filter { world.host(named: $0)?.zone == zone }
    }
    switch (fault.target, fault.effect) {
    case (.host(let name), .powerOff), (.host(let name), .shutdown), (.cloud(let name), _):
      return healthy.filter { $0 == name }
    case (.process(let host, Process.Role.etcd.name), .stop),
      (.process(let host, Process.Role.etcd.name), .terminate),
      (.process(let host, Process.Role.etcd.name), .removeManifest),
      (.process(let host, Process.Role.etcd.name), .pause):
      return healthy.filter { $0 == host }
    // A member with an empty disk fails to start again.
    case (.disk(let name), .full), (.disk(let name), .lost): return healthy.filter { $0 == name }
    case (.zone(let zone), .powerOff): return ofZone(zone)
    default: return []
    }
  }
}
