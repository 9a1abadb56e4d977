import Etcd

/// A joining member must get the cluster's state from a listed peer URL.
package enum EtcdJoinCheck {
  /// Nil unless no voter has a peer URL at which another machine could reach it.
  package static func problem(in world: World) -> String? {
    guard world.spec.etcd == .stacked, let state = world.newestEtcdState else { return nil }
    let voters: [ClusterMember] = state.members.filter { !$0.isLearner }
    let urls: [String] = voters.flatMap { $0.peerURLs }
    let isReachable = urls.contains { url in world.hosts.contains { $0.hasPeerURL(url) } }
    guard !isReachable, let member = voters.first, let url = urls.first else { return nil }
    let address: String = world.host(named: member.name)?.peerURL ?? "https://ADDRESS:2380"
    return "not simulated: joining an etcd member whose peer URL is \(url). A real join fails, "
      + "since no other machine reaches it there. First run `etcdctl member update "
      + "\(String(member.id, radix: 16)) --peer-urls=\(address)`"
  }
}
