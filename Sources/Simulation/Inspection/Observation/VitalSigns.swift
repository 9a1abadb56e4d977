import Basics
import Engine
import Etcd
import SimulationKernel

/// The few figures of a world that a timeline shows. Unlike an `Observation` they cost no walk over
/// nodes and pods, and so can be read every virtual second.
public struct VitalSigns: Sendable, Hashable {
  /// The components whose leaders are told.
  public static let components: [Process.Role] = [.etcd, .controllerManager, .scheduler]

  /// For each of `components` the host on which it leads; empty for none.
  public let leaders: [String]
  /// How many faults are in force.
  public let faults: Int
  /// etcd has a quorum, and an API server runs.
  public let canWrite: Bool
  /// The newest of any member.
  public let revision: Int64
}

extension World {
  /// Who leads now, what is broken, and whether anything can be written.
  public var vitalSigns: VitalSigns {
    let health = etcdHealth
    return VitalSigns(
      leaders: VitalSigns.components.map { leadingHost(of: $0).map { hosts[$0].name } ?? "" },
      faults: activeFaults.count,
      canWrite: health.hasQuorum && processes.apiServers.contains { processes[$0].isRunning },
      revision: health.revision)
  }

  private func leadingHost(of role: Process.Role) -> HostID? {
    let candidates =
      role == .etcd
      ? processes.etcd.map { processes[$0] }
      : processes.apiServers.compactMap { process(role, on: processes[$0].host) }
    let leaders = candidates.filter { $0.isRunning && believesToLead($0) }
    guard role == .etcd else { return leaders.first?.host }
    // One that is cut off takes itself for the leader for a while, in an older term.
    return leaders.max { etcd.members[$0.index].term < etcd.members[$1.index].term }?.host
  }
}
