import Basics
import Etcd
import Raft
import SimulationKernel

extension World {
  package var etcdMajority: Majority { Majority(of: etcdVoters) }

  /// The running members, by the cluster that each belongs to. Restores on single machines can
  /// leave several, which may all report the same ID.
  package var etcdClusters: [[Process]] {
    let running = processes.etcd.map { processes[$0] }.filter(\.isRunning)
    return running.grouped { etcd.members[$0.index].config.clusterID }.map(\.members)
  }

  /// The number of running members that reach one another, whether they form a quorum, and the
  /// latest revision.
  public var etcdHealth: (healthy: Int, hasQuorum: Bool, revision: Int64) {
    let healthy = healthyMembers()
    return (healthy, etcdMajority.isReached(by: healthy), store?.revision ?? 0)
  }

  /// The number of running voters that reach the leader. If no leader has a quorum, the size of the
  /// largest group that any one member reaches.
  package var connectedMembers: Int { connectedMembers { _ in true } }

  /// Those of them that take writes. One that restarted with a full disk exits at its next write.
  ///
  /// - Parameter lost: hosts whose members are treated as down.
  package func healthyMembers(without lost: [String] = []) -> Int {
    connectedMembers { process in
      let isAboutToExit = etcd.disks[process.index].isFull && process.backoff > .zero
      return !isAboutToExit && !lost.contains(hosts[process.host].name)
    }
  }

  private func connectedMembers(where isCounted: (Process) -> Bool) -> Int {
    let known = newestEtcdState
    let up = etcd.members.indices.filter {
      let process = processes[processes.etcd[$0]]
      // Learners and removed members do not count, even if they are running.
      if let known, known.member(etcd.members[$0].id)?.isLearner != false { return false }
      return process.isRunning && etcd.launches[$0].clusterID == etcd.clusterID
        && isCounted(process)
    }
    func group(around center: Int) -> Int {
      let host = processes[processes.etcd[center]].host
      return up.count { isOpen(host, processes[processes.etcd[$0]].host) }
    }
    let leader = up.filter { etcd.members[$0].role == .leader }
      .max { etcd.members[$0].term < etcd.members[$1].term }
    let majority = Majority(of: known?.voterCount ?? etcd.members.count)
    if let reached = leader.map(group), majority.isReached(by: reached) { return reached }
    return up.map(group).max() ?? 0
  }

  /// How many members would be healthy if `fault` were injected now and stopped the members on
  /// `lost`.
  public func healthyMembers(after fault: Fault, losing lost: [String]) -> Int {
    guard fault.use?.impact == .disconnects else { return healthyMembers(without: lost) }
    // Simulate the cut only if it can separate members.
    guard concernsMembers(fault.target) else { return healthyMembers() }
    var copy = self
    do { try copy.apply(.fail(fault)) } catch { return healthyMembers() }
    return copy.healthyMembers()
  }

  private func concernsMembers(_ target: Fault.Target) -> Bool {
    switch target {
    case .host(let name): etcdHosts.contains(name)
    case .link(let a, let b, _): etcdHosts.contains(a) && etcdHosts.contains(b)
    case .zone: true
    case .process, .disk, .clock, .cloud, .container, .loop: false
    }
  }

  /// The host names of the etcd members, in machine order.
  public var etcdMemberNames: [String] { processes.etcd.map { hosts[processes[$0].host].name } }

  /// The name of the member with this Raft ID; empty if there is none.
  public func etcdMemberName(_ id: UInt64) -> String {
    memberIndex(id).map { hosts[processes[processes.etcd[$0]].host].name } ?? ""
  }

  /// The view of the member at this index; nil while its process is not running.
  public func etcdView(at index: Int) -> EtcdView? {
    etcd.members.indices.contains(index) ? etcd.members[index].view : nil
  }

  /// The configuration that the member at this index was started with.
  public func etcdConfig(at index: Int) -> EtcdConfig? {
    etcd.members.indices.contains(index) ? etcd.members[index].config : nil
  }
}
