import Basics
import Etcd
import Raft
import SimulationKernel

extension World {
  /// How many members run and reach one another, whether that is a quorum, and the newest revision.
  public var etcdHealth: (healthy: Int, hasQuorum: Bool, revision: Int64) {
    let healthy = healthyMembers()
    return (healthy, healthy > etcdVoters / 2, store?.revision ?? 0)
  }

  /// The running voters that reach their leader; where none has a quorum behind it, the size of the
  /// largest group around one member.
  ///
  /// - Parameter lost: hosts whose members do not count, as if they were down.
  package func healthyMembers(without lost: [String] = []) -> Int {
    let known = newestEtcdState
    let up = etcd.members.indices.filter {
      let process = processes[processes.etcd[$0]]
      // Started again with its disk still full, it ends at its next write.
      if etcd.disks[$0].isFull, process.backoff > .zero { return false }
      // One that was removed counts no more than a learner, though it may still run.
      if let known, known.member(etcd.members[$0].id)?.isLearner != false { return false }
      return process.isRunning && etcd.launches[$0].clusterID == etcd.clusterID
        && !lost.contains(hosts[process.host].name)
    }
    func group(around center: Int) -> Int {
      let host = processes[processes.etcd[center]].host
      return up.count { isOpen(host, processes[processes.etcd[$0]].host) }
    }
    let leader = up.filter { etcd.members[$0].role == .leader }
      .max { etcd.members[$0].term < etcd.members[$1].term }
    if let leader, group(around: leader) > (known?.voterCount ?? etcd.members.count) / 2 {
      return group(around: leader)
    }
    return up.map(group).max() ?? 0
  }

  /// How many members would be healthy if `fault` struck now and the members on `lost` ended of it.
  public func healthyMembers(after fault: Fault, losing lost: [String]) -> Int {
    switch fault.effect {
    case .cut, .flap:
      // Only where members are apart, who still reaches whom is for the network to say.
      guard concernsMembers(fault.target) else { return healthyMembers() }
      var copy = self
      do { try copy.apply(.fail(fault)) } catch { return healthyMembers() }
      return copy.healthyMembers()
    default: return healthyMembers(without: lost)
    }
  }

  private func concernsMembers(_ target: Fault.Target) -> Bool {
    switch target {
    case .host(let name): etcdHosts.contains(name)
    case .link(let a, let b, _): etcdHosts.contains(a) && etcdHosts.contains(b)
    case .zone: true
    default: false
    }
  }

  /// The etcd members in the order of their machines, by their hosts' names.
  public var etcdMemberNames: [String] { processes.etcd.map { hosts[processes[$0].host].name } }

  /// The member of this Raft identity; empty for nobody.
  public func etcdMemberName(_ id: UInt64) -> String {
    memberIndex(id).map { hosts[processes[processes.etcd[$0]].host].name } ?? ""
  }

  /// What the member on this host shows; nil while its process is not running.
  public func etcdView(at index: Int) -> EtcdView? {
    etcd.members.indices.contains(index) ? etcd.members[index].view : nil
  }

  /// The figures every member was started with.
  public func etcdConfig(at index: Int) -> EtcdConfig? {
    etcd.members.indices.contains(index) ? etcd.members[index].config : nil
  }
}
