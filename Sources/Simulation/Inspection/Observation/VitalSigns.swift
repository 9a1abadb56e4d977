import Basics
import Engine
import Etcd
import SimulationKernel

/// The few metrics that the timeline shows. Unlike an `Observation`, they need no scan of nodes and
/// pods, so they can be read every virtual second.
public struct VitalSigns: Sendable, Hashable {
  /// The components whose leaders are reported.
  public static let components: [Process.Role] = [.etcd, .controllerManager, .scheduler]

  /// The leader's host for each of `components`, or `outside`; empty if there is no leader.
  public let leaders: [String]
  /// The number of active faults.
  public let faults: Int
  /// Whether at least some of the user's writes succeed.
  public let canWrite: Bool
  /// The latest revision of any member.
  public let revision: Int64
}

extension World {
  public var vitalSigns: VitalSigns {
    VitalSigns(
      leaders: VitalSigns.components.map(leadersPlace),
      faults: activeFaults.count,
      canWrite: ClusterAbility(of: self).writes > .down,
      revision: store?.revision ?? 0)
  }

  private func leadersPlace(of role: Process.Role) -> String {
    if let host = leadingHost(of: role) { return hosts[host].name }
    return outsideLeader(of: role) == nil ? "" : "outside"
  }

  private func leadingHost(of role: Process.Role) -> HostID? {
    let candidates =
      role == .etcd
      ? processes.etcd.map { processes[$0] }
      : processes.apiServers.compactMap { process(role, on: processes[$0].host) }
    let leaders = candidates.filter { $0.isRunning && believesToLead($0) }
    guard role == .etcd else { return leaders.first?.host }
    // A partitioned member still considers itself the leader for a while, so pick the highest term.
    return leaders.max { etcd.members[$0.index].term < etcd.members[$1.index].term }?.host
  }
}
