import Basics
import Etcd
import KubeAPI
import SimulationKernel

/// `etcd --force-new-cluster`.
///
/// The forced member's history may differ from the others', so the engine treats it as a new
/// cluster with an ID of its own. Clients still see the old ID, as they do with etcd.
extension World {
  mutating func forceNewEtcdCluster(on host: String) throws(FaultProblem) {
    let index: Int = try etcdIndex(on: host)
    let process: ProcessID = processes.etcd[index]
    guard hosts[processes[process].host].isPowered else {
      throw FaultProblem(message: "\(host) is switched off")
    }
    guard let state: AppliedState = committedState(of: index), state.index > 0 else {
      throw FaultProblem(
        message: "etcd on \(host) has no readable data; restore a snapshot instead")
    }
    let note: Note = Note(
      .input, nil, .member(host, .forcedNewCluster(revision: state.store.revision)))
    let cause: TraceID = record(note, by: nil, cause: .none)
    stopForMaintenance(process, cause: cause)
    replaceEtcdDirectory(index, isErased: false)
    force(index, from: state)
    startAfterMaintenance(process, cause: cause)
  }

  /// Makes a stopped member the only one of a new cluster that begins with `state`.
  mutating func force(_ index: Int, from state: AppliedState) {
    let launch: EtcdLaunch = etcd.launches[index]
    let host = hosts[processes[processes.etcd[index]].host]
    let member: ClusterMember =
      state.member(launch.memberID)
      ?? ClusterMember(id: launch.memberID, name: host.name, peerURLs: [host.peerURL])
    let forced: RestoredCluster = RestoredCluster(
      forcing: member, from: state,
      clusterID: ClusterMember.clusterIdentity([launch.clusterID, UInt64(etcd.restoreCount)]))
    etcd.forcedFrom[forced.clusterID] = etcd.reportedID(of: launch.clusterID)
    layOut(forced, for: member.id, at: index)
    forgetCauses(after: forced.state)
    begin(forced.clusterID, from: forced.state)
  }

  /// A member's applied state, or the state that it would recover from its disk if it were started.
  func committedState(of index: Int) -> AppliedState? {
    if let state: AppliedState = etcd.members[index].state { return state }
    let disk: Disk<WALRecord> = etcd.disks[index]
    guard !disk.durable.isEmpty else { return nil }
    let contents: DiskContents = DiskContents(
      records: Array(disk.durable), firstRecord: disk.durable.startIndex,
      corruptRecord: disk.corruptRecord)
    var member: EtcdMember = makeEtcdMember(
      index, host: processes[processes.etcd[index]].host, incarnation: 0)
    var ignored: [EtcdEffect] = []
    member.step(.start(contents), now: now, into: &ignored)
    let applied: AppliedState? = etcd.files.mounts[processes[processes.etcd[index]].host]?.applied
    return member.state.map { recovered in
      applied.flatMap { $0.index > recovered.index ? $0 : nil } ?? recovered
    }
  }

  /// A forced cluster tells its former members that they were removed, and they exit.
  mutating func rejectFormerMember(_ sender: Int, at receiver: Int, cause: TraceID) -> Bool {
    let from: HostID = processes[processes.etcd[receiver]].host
    let to: HostID = processes[processes.etcd[sender]].host
    guard
      etcd.reportedID(of: etcd.launches[receiver].clusterID)
        == etcd.reportedID(of: etcd.launches[sender].clusterID),
      etcd.members[receiver].state?.removed.contains(etcd.launches[sender].memberID) == true
    else { return false }
    guard isOpen(from, to) else { return true }
    send(
      .peer(PeerMessage(from: etcd.launches[receiver].memberID, .removed)),
      to: processes.etcd[sender], after: network.transit(from: from, to: to, at: now) * 2,
      cause: cause)
    return true
  }
}

extension EtcdCluster {
  /// The cluster ID that clients see.
  package func reportedID(of cluster: UInt64) -> UInt64 { forcedFrom[cluster] ?? cluster }
}

extension Host {
  var peerURL: String { EtcdLaunch.peerURL(etcdAddress) }
  var clientURL: String { EtcdLaunch.clientURL(etcdAddress) }

  /// kubeadm advertises a master's address. External members are set up by name.
  private var etcdAddress: String { role == .etcd ? name : ip }

  /// Whether other members reach this host's etcd at the URL.
  func hasPeerURL(_ text: String) -> Bool {
    let url: EtcdURL = EtcdURL(text)
    return url.port == "2380" && (url.host == name || url.host == ip)
  }
}
