import Basics
import ControllerRuntime
import Etcd
import KubeAPI
import SimulationKernel

/// The steps of `kubeadm join` and `kubeadm reset` that wait for the cluster.
///
/// Each second kubeadm reads etcd's member list and asks for the next change. A refused or lost
/// request is therefore repeated, and a join continues once a fault is healed.
extension World {
  private static let retryInterval: Span = .seconds(1)

  mutating func beginKubeadm(_ phase: MachineChanges.Phase, on host: HostID, cause: TraceID) {
    if machineChanges.phases[host] == nil { scheduleKubeadm(on: host, cause: cause) }
    machineChanges.phases[host] = phase
  }

  private mutating func scheduleKubeadm(on host: HostID, cause: TraceID) {
    schedule(
      .control(.kubeadm(Int32(host))), to: processes.user, at: now + Self.retryInterval,
      cause: cause)
  }

  mutating func stepKubeadm(on host: HostID, cause: TraceID) {
    switch machineChanges.phases[host] {
    case .addingLearner, .promotingLearner: joinEtcdAsLearner(host, cause: cause)
    case .removingMember:
      let laptop: HostID = processes[processes.user].host
      // The request comes from the user's machine, so that a dead master can be removed too.
      if leaveEtcd(host, from: laptop, cause: cause) { decommission(host, cause: cause) }
    case .deletingNode(let request): deleteNode(of: host, after: request, cause: cause)
    case nil: break
    }
    if machineChanges.phases[host] != nil { scheduleKubeadm(on: host, cause: cause) }
  }

  /// A joining master's etcd starts once it is a learner, and its API server once it is a voter.
  /// Returns true if the start was put off.
  mutating func postponeStart(of id: ProcessID, cause: TraceID) -> Bool {
    switch (processes[id].role, machineChanges.phases[processes[id].host]) {
    case (.etcd, .addingLearner), (.apiServer, .addingLearner), (.apiServer, .promotingLearner):
      break
    default: guard missingStarter(of: processes[id]) != nil else { return false }
    }
    schedule(.control(.start), to: id, at: now + Self.retryInterval, cause: cause)
    return true
  }

  package func etcdMember(on host: HostID, in state: AppliedState) -> ClusterMember? {
    state.members.first {
      $0.name == hosts[host].name || $0.peerURLs.contains(where: hosts[host].hasPeerURL)
    }
  }

  /// What kubeadm writes into etcd's manifest. A master that has joined nothing lists only itself.
  func etcdStart(on host: HostID) -> NodeSystem.EtcdStart {
    machineChanges.etcdStarts[host]
      ?? NodeSystem.EtcdStart([(hosts[host].name, [hosts[host].peerURL])], joinsExisting: false)
  }

  /// A joining master's manifest lists the members of this moment, and itself.
  package mutating func prepareEtcdJoin(of host: HostID) {
    let members = newestEtcdState?.members.map { (name: $0.name, peerURLs: $0.peerURLs) }
    let machine = hosts[host]
    var cluster = members ?? etcdInitialCluster
    cluster.removeAll { $0.name.isEmpty || $0.name == machine.name }
    cluster.append((machine.name, [machine.peerURL]))
    machineChanges.etcdStarts[host] = NodeSystem.EtcdStart(cluster, joinsExisting: true)
  }

  private mutating func joinEtcdAsLearner(_ host: HostID, cause: TraceID) {
    guard let own: Process = process(.etcd, on: host) else { return }
    if !etcd.launches[own.index].joinsExisting {
      // A restore has made it a founding member.
      machineChanges.phases[host] = nil
      return
    }
    guard process(.kubelet, on: host)?.isRunning == true,
      let leader: Int = etcdLeader(reachableFrom: host),
      let state: AppliedState = etcd.members[leader].state
    else { return }
    guard let member: ClusterMember = etcdMember(on: host, in: state) else {
      // etcd allows one learner at a time.
      guard state.voterCount == state.members.count else { return }
      let learner: ClusterMember = ClusterMember(
        id: 0, peerURLs: [hosts[host].peerURL], isLearner: true)
      return ask(leader, .memberAdd(learner), from: host, cause: cause)
    }
    machineChanges.phases[host] = member.isLearner ? .promotingLearner : nil
    if member.isLearner, own.isRunning {
      ask(leader, .memberPromote(id: member.id), from: host, cause: cause)
    }
  }

  /// Asks for the next change that takes a host's member out of etcd. True once it has gone.
  package mutating func leaveEtcd(_ host: HostID, from client: HostID, cause: TraceID) -> Bool {
    guard let leader: Int = etcdLeader(reachableFrom: client),
      let state: AppliedState = etcd.members[leader].state
    else { return false }
    guard let member: ClusterMember = etcdMember(on: host, in: state) else { return true }
    guard member.id == etcd.members[leader].id else {
      ask(leader, .memberRemove(id: member.id), from: client, cause: cause)
      return false
    }
    // Transferring leadership first avoids an election.
    let successor: ClusterMember? = state.members.first { other in
      guard !other.isLearner, let index: Int = memberIndex(other.id) else { return false }
      let process: Process = processes[processes.etcd[index]]
      return process.isRunning && process.host != host && machineChanges.phases[process.host] == nil
        && isOpen(host, process.host)
    }
    if let successor { ask(leader, .moveLeader(to: successor.id), from: client, cause: cause) }
    return false
  }

  /// What `kubeadm reset` does to the processes, and to the data of a local etcd member.
  package mutating func removeContainers(on host: HostID, cause: TraceID) {
    if machineChanges.phases[host] != .removingMember { machineChanges.phases[host] = nil }
    if let runtime: Process = process(.containerRuntime, on: host), runtime.isRunning {
      runtimes[runtime.index].powerLost()
      startRuntime(runtime.id, cause: cause)
    }
    for id in hosts[host].processes where processes[id].container != nil {
      processes[id].container?.isWanted = false
      processes[id].container?.waiting = nil
      stopForMaintenance(id, cause: cause)
      processes[id].container?.starts = 0
      if processes[id].role == .etcd { eraseEtcdData(processes[id].index) }
    }
  }

  private mutating func eraseEtcdData(_ index: Int) {
    replaceEtcdDirectory(index, isErased: true)
    etcd.disks[index].erase()
    monitor.forgetVote(of: index)
  }

  /// Has a master whose member has left etcd join it again.
  package mutating func rejoinEtcd(_ host: HostID, cause: TraceID) {
    guard let own: Process = process(.etcd, on: host) else { return }
    eraseEtcdData(own.index)
    etcd.launches[own.index] = .joining
    beginKubeadm(.addingLearner, on: host, cause: cause)
  }

  /// One attempt is enough: the cloud controller manager also deletes a Node without a machine.
  private mutating func deleteNode(of host: HostID, after pending: RequestID?, cause: TraceID) {
    let isGone: Bool = object(.node, ObjectKey(name: hosts[host].name)) == nil
    if let pending {
      _ = user.take(pending)
    } else if !isGone {
      var request: APIRequest = APIRequest(.delete, .node, name: hosts[host].name)
      request.user = "kubernetes-admin"
      let id: RequestID = user.begin(request, at: now)
      machineChanges.phases[host] = .deletingNode(id)
      request.dialsAnew = true
      sendForCommand(request, id: id, cause: cause)
    }
    if isGone { machineChanges.phases[host] = nil }
  }

  private func etcdLeader(reachableFrom host: HostID) -> Int? {
    etcd.members.indices.filter { index in
      let process: Process = processes[processes.etcd[index]]
      return process.isRunning && etcd.launches[index].clusterID == etcd.clusterID
        && etcd.members[index].leader == etcd.members[index].id && isOpen(host, process.host)
    }.max { etcd.members[$0].term < etcd.members[$1].term }
  }

  /// No client has the number 0, so the response is dropped.
  private mutating func ask(
    _ member: Int, _ request: EtcdRequest, from host: HostID, cause: TraceID
  ) {
    let process: ProcessID = processes.etcd[member]
    send(
      .etcdOutside(EtcdClients.token(0, 0), events, request), to: process,
      after: network.transit(from: host, to: processes[process].host, at: now), cause: cause)
  }
}
