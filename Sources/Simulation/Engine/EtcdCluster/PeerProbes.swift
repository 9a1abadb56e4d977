import Basics
import Etcd
import KubeAPI
import SimulationKernel

// etcd probes each of its peers, and logs those that it cannot reach (rafthttp's prober). A probe
// here reads the state of the network, and sends no message.
extension World {
  private static let peerProbeInterval: Span = .seconds(5)

  mutating func probePeersIfDue(of id: ProcessID) {
    let last = max(processes[id].startedAt, etcd.peersProbedAt[id] ?? .zero)
    guard now - last >= Self.peerProbeInterval else { return }
    etcd.peersProbedAt[id] = now
    let index = processes[id].index
    let peers = etcd.members[index].state?.members ?? []
    for peer in peers where peer.id != etcd.members[index].id {
      guard let error = dialError(toPeer: peer, from: id) else { continue }
      let peerID = String(peer.id, radix: 16)
      logRoutine(
        "\"prober detected unhealthy status\" remote-peer-id=\"\(peerID)\" error=\(error.goQuoted)",
        by: id)
    }
  }

  private func dialError(toPeer peer: ClusterMember, from id: ProcessID) -> String? {
    guard let url = peer.peerURLs.first else { return nil }
    let cluster = etcd.launches[processes[id].index].clusterID
    let known = memberIndex(peer.id, in: cluster).map(etcdProcess)
    guard
      let listener = known
        ?? processes.etcd.first(where: { hosts[processes[$0].host].hasPeerURL(url) })
    else { return dialError(to: EtcdURL(url), port: "2380") }
    let there = processes[listener].host
    let dial = "dial tcp \(hosts[there].ip):2380: "
    guard hosts[there].isPowered, isOpen(processes[id].host, there) else {
      return dial + "i/o timeout"
    }
    return processes[listener].isAlive ? nil : dial + "connect: connection refused"
  }
}
