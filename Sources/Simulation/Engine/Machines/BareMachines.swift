import Basics
import Etcd
import KubeAPI
import NodeOS
import SimulationKernel

/// What `kubeadm init` was told.
package struct Founding: Sendable {
  /// Nil leaves the pods' addresses to the network add-on.
  package var podNetwork: CIDR?
  /// The address and port in the kubeconfigs.
  package var endpoint: String
  /// Whether that is a `--control-plane-endpoint`, without which no further master can join.
  package var isEndpointStable: Bool = false
  package var version: KubernetesVersion

  package init(endpoint: String, version: KubernetesVersion) {
    (self.endpoint, self.version) = (endpoint, version)
  }
}

// A cluster that the user builds. Every process has its slot from the start, and stays stopped until
// its package or its manifest is there.
extension World {
  package static let bareBootTime: Span = .seconds(2)

  package var founding: Founding? { machineChanges.founding }

  /// `kubeadm init` has begun to set up the control plane.
  package mutating func foundCluster(as founding: Founding) { machineChanges.founding = founding }

  /// Makes a key for a certificate authority, and returns its generation. Nobody trusts it yet.
  package mutating func makeAuthority(named name: String) -> Int {
    machineChanges.authorities.makeGeneration(of: name)
  }

  /// From now on the cluster accepts only what these authorities have signed.
  package mutating func trust(_ authorities: Authorities) {
    machineChanges.authorities = authorities
  }

  /// Whether a bare machine lacks the process's package or pod.
  package func isAbsent(_ process: Process) -> Bool {
    guard spec.isBare, process.state == .stopped,
      [.master, .worker].contains(hosts[process.host].role)
    else { return false }
    return process.container.map {
      !$0.isWanted && (!process.isStaticPod || manifest(of: process) == nil)
    }
      ?? !self[filesOf: process.host].exists(NodePath.unit(process.role.name))
  }

  /// False for a bare machine on which neither `kubeadm init` nor `kubeadm join` has run.
  package func hasJoined(_ host: HostID) -> Bool {
    !spec.isBare || self[filesOf: host].exists(NodePath.kubeletKubeconfig)
  }

  /// No machine has been given a control plane.
  package var awaitsInit: Bool { spec.isBare && !masterHosts.contains(where: hasJoined) }

  /// Makes a master's empty etcd start a cluster of its own.
  package mutating func foundEtcd(on host: HostID) {
    guard spec.isBare, let own = process(.etcd, on: host), etcd.disks[own.index].durable.isEmpty,
      !processes.etcd.contains(where: { processes[$0].isAlive })
    else { return }
    machineChanges.etcdStarts[host] = nil
    let launch = EtcdLaunch.founding(on: [hosts[host]])[0]
    let isFirst = store?.revision ?? 0 <= 1
    etcd.launches = etcd.launches.map { _ in .joining }
    etcd.launches[own.index] = launch
    // After `kubeadm reset` the new cluster has to replace the old one, as after a restore.
    etcd.files.mounts[host] = EtcdFiles.Mount(
      path: "/var/lib/etcd", formerMembers: isFirst ? nil : launch.initialCluster)
    if isFirst { etcd.clusterID = launch.clusterID }
  }
}

extension EtcdLaunch {
  /// A member that learns its own ID and the cluster's from its peers when it starts.
  static let joining: EtcdLaunch = EtcdLaunch(
    memberID: .max, clusterID: 0, initialCluster: [], joinsExisting: true)
}
