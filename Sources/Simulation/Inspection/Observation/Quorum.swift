import Basics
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
      healthy: left, spare: majority.spare(among: left), losesMembers: left < healthyMembers,
      losesQuorum: hasQuorum && left < healthyMembers && !majority.isReached(by: left))
  }

  /// How many members etcd can lose; below 0 its quorum is lost.
  package var spareMembers: Int { majority.spare(among: healthyMembers) }

  /// Whether etcd is still starting up: it has never had a quorum, but enough members are running
  /// or starting.
  package var isEtcdStarting: Bool {
    guard !hasQuorum, revision <= 1, faults.isEmpty else { return false }
    let coming = members.count { $0.status == .running || $0.status == .starting }
    return majority.isReached(by: coming)
  }

  /// The healthy etcd members that the fault would take down.
  private func membersLost(to fault: Fault, in world: World) -> [String] {
    guard let impact = fault.use?.impact, impact == .stops || impact == .erases else { return [] }
    let healthy = members.filter { $0.state == .running && $0.isReachable }.map(\.name)
    let target = fault.target
    switch target.kind {
    case .host, .cloud, .disk: return healthy.filter { $0 == target.place }
    case .process: return healthy.filter { $0 == target.place && target.role == .etcd }
    case .zone: return healthy.filter { world.host(named: $0)?.zone == target.place }
    case .link, .clock, .container, .loop: return []
    }
  }
}
