import Basics
import Engine
import Etcd
import Inspection
import KubeAPI
import SimulationKernel

/// Words the control plane's outages, and finds its other obstacles.
package struct ControlPlaneDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// Nil while a majority of etcd's members can reach each other.
  var lostQuorum: Obstacle.ControlPlane? {
    guard !ClusterAbility(of: world).hasQuorum else { return nil }
    let healthy = world.healthyMembers()
    let voters = world.etcdVoters
    let majority = Majority(of: voters)
    let masters = world.masterHosts.map { world.hosts[$0] }
    // A member whose disk is full counts as down, but each of its restarts lets a write through.
    let fullDisks = world.activeFaults.filter { $0.effect == .full }.map(\.target.place)
      .filter { world.host(named: $0)?.isPowered == true }
    let members = world.processes.etcd.map { world.processes[$0] }.filter { !world.isAbsent($0) }
    var cause = Obstacle.Quorum.Cause.membersDown
    if masters.count == 1, !masters[0].isPowered {
      cause = .onlyMasterOff(masters[0].name)
    } else if masters.count == 1, let master = masters.first,
      let member = world.process(.etcd, on: master.id),
      !member.isRunning, world.startWait(of: member) == .process(.kubelet),
      let kubelet = world.process(.kubelet, on: master.id),
      ProcessDiagnosis(world).misconfiguration(of: kubelet) != nil
    {
      cause = .kubeletDown(master.name)
    } else if let name = fullDisks.first, majority.isReached(by: healthy + fullDisks.count),
      let member = members.first(where: { world.hosts[$0.host].name == name })
    {
      cause = .fullDisk(name, ProcessStatus(of: member, in: world))
    } else if voters == 1, let member = members.only, !member.isRunning {
      cause = .onlyMemberDown(ProcessStatus(of: member, in: world))
    }
    return .noQuorum(Obstacle.Quorum(healthy: healthy, voters: voters, cause: cause))
  }

  /// Whether no write of a client can succeed.
  package var isDown: Bool { lostQuorum != nil || lostEntrance != nil }

  var alarm: Obstacle.ControlPlane? {
    guard let alarms = world.newestEtcdState?.alarms, let first = alarms.first else { return nil }
    let list = alarms.map { "\($0.kind.name) on \(world.etcdMemberName($0.memberID))" }
    return .alarm(first.kind.name, list: list.joined(separator: ", "))
  }

  /// Nil while a client reaches a ready API server through the load balancer.
  var lostEntrance: Obstacle.ControlPlane? {
    switch ClusterAbility(of: world).entranceOutage(for: .user) {
    case nil: nil
    case .balancerDown?: .balancerDown
    case .noBackend?, .noWay?: .notThroughBalancer
    default: .noAPIServer
    }
  }

  /// Nil unless running members belong to different clusters, as after a restore of only one.
  package var split: Obstacle.ControlPlane? {
    let clusters = world.etcdClusters
    guard clusters.count > 1 else { return nil }
    return .splitEtcd(clusters.map { $0.map { world.hosts[$0.host].name } })
  }

  /// Nil unless the machine waits to join etcd, and one of the members is out of reach.
  package func blockedJoin(of host: HostID) -> Obstacle.ControlPlane? {
    guard world.machineChanges.phases[host] == .addingLearner else { return nil }
    let name = world.hosts[host].name
    let away = world.observe().members.filter {
      !$0.isRemoved && !$0.isReachable && $0.name != name
    }
    let founded = away.filter { member in
      world.machineChanges.phases[world.processes[member.process].host] == nil
    }
    return founded.isEmpty ? nil : .joinBlocked(machine: name, by: founded.map(\.name))
  }

}
