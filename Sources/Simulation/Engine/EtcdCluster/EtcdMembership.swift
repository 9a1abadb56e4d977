import Basics
import Etcd
import KubeAPI
import MVCC
import PersistentCollections
import Raft
import SimulationKernel

/// How a host's etcd process is started: its flags, and the member that its data directory belongs
/// to.
package struct EtcdLaunch: Sendable {
  var memberID: UInt64
  var clusterID: UInt64
  var initialCluster: [ClusterMember]
  /// `--initial-cluster-state existing`: the member gets its ID from the running members.
  var joinsExisting = false
  /// The revision of the snapshot that its data directory was made from.
  var restoredRevision: Int64?

  /// The `--initial-cluster-token` of a world's first cluster. A restore without a token uses
  /// etcd's default, and therefore gets new member and cluster IDs.
  static let foundingToken = "etcd-cluster-1"

  package static func peerURL(_ host: String) -> String { "https://\(host):2380" }
  package static func clientURL(_ host: String) -> String { "https://\(host):2379" }

  /// The initial members of a world's cluster, in machine order.
  ///
  /// Scenarios name members by ID, so an ID depends on the host's name and not on its address.
  static func founding(on hosts: [Host]) -> [EtcdLaunch] {
    let members = hosts.map { host in
      ClusterMember(
        id: ClusterMember.identity(peerURLs: [peerURL(host.name)], token: foundingToken),
        name: host.name, peerURLs: [host.peerURL], clientURLs: [host.clientURL])
    }
    let cluster = ClusterMember.clusterIdentity(members.map(\.id))
    let sorted = members.sorted { $0.id < $1.id }
    return members.map {
      EtcdLaunch(
        memberID: $0.id, clusterID: cluster, initialCluster: sorted, joinsExisting: false)
    }
  }

  init(memberID: UInt64, clusterID: UInt64, initialCluster: [ClusterMember], joinsExisting: Bool) {
    self.memberID = memberID
    self.clusterID = clusterID
    self.initialCluster = initialCluster
    self.joinsExisting = joinsExisting
  }
}

/// A snapshot restore on one host. It holds the snapshot's bytes, so a replay does not need the
/// file.
public final class EtcdRestore: Sendable {
  /// The member's host; `--name`.
  public let host: String
  /// `--initial-cluster`: names and peer URLs.
  public let cluster: [(name: String, peerURLs: [String])]
  /// `--initial-cluster-token`.
  public let token: String
  public let snapshot: [UInt8]
  /// `--bump-revision`, with `--mark-compacted`; 0 for neither.
  public let bump: UInt64
  public let skipHashCheck: Bool

  public init(
    host: String, cluster: [(name: String, peerURLs: [String])], token: String = "etcd-cluster",
    snapshot: [UInt8], bump: UInt64 = 0, skipHashCheck: Bool = false
  ) {
    self.host = host
    self.cluster = cluster
    self.token = token
    self.snapshot = snapshot
    self.bump = bump
    self.skipHashCheck = skipHashCheck
  }
}

extension World {
  /// The names and peer URLs of the etcd machines, for the `--initial-cluster` of a restore.
  public var etcdInitialCluster: [(name: String, peerURLs: [String])] {
    processes.etcd.map { hosts[processes[$0].host] }.map { ($0.name, [$0.peerURL]) }
  }

  /// The member IDs in the latest known membership, ascending.
  public var etcdMemberIDs: [UInt64] { newestEtcdState?.members.map(\.id).sorted() ?? [] }

  /// The number of voters in the latest known membership, which determines the quorum.
  package var etcdVoters: Int { newestEtcdState?.voterCount ?? etcd.members.count }

  /// The applied state of the most up-to-date running member.
  package var newestEtcdState: AppliedState? {
    var newest: (index: UInt64, state: AppliedState)?
    for member in etcd.members where member.config.clusterID == etcd.clusterID {
      let index = member.appliedIndex
      guard index > newest?.index ?? 0, let state = member.state else { continue }
      newest = (index, state)
    }
    return newest?.state
  }

  func etcdIndex(on name: String) throws(FaultProblem) -> Int {
    guard let host = host(named: name), let process = process(.etcd, on: host.id) else {
      throw FaultProblem(
        message: "no etcd member on \"\(name)\"; there are \(etcdHosts.joined(separator: ", "))")
    }
    return process.index
  }

  // MARK: Restoring

  mutating func restoreEtcd(_ restore: EtcdRestore) throws(FaultProblem) {
    let index = try etcdIndex(on: restore.host)
    let process = processes.etcd[index]
    let url = EtcdLaunch.peerURL(restore.host)
    guard hosts[processes[process].host].isPowered else {
      throw FaultProblem(message: "\(restore.host) is switched off")
    }
    guard !etcd.disks[index].isFull else {
      throw FaultProblem(
        message: "write /var/lib/etcd/member/snap/db: no space left on device")
    }
    let restored: RestoredCluster
    do throws(BackendFile.Problem) {
      let file = try etcd.decodeSnapshot(of: restore)
      restored = try RestoredCluster(
        file, cluster: restore.cluster, token: restore.token, bump: restore.bump)
    } catch {
      throw FaultProblem(message: error.description)
    }
    guard let own = restored.members.first(where: { $0.name == restore.host }) else {
      throw FaultProblem(
        message: "couldn't find local name \"\(restore.host)\" in the initial cluster "
          + "configuration \"\(restore.cluster.map { "\($0.name)=\($0.peerURLs.joined(separator: ","))" }.joined(separator: ","))\""
      )
    }
    // A member without peers may advertise any address, as etcdutl's default of localhost does.
    let machine: Host = hosts[processes[process].host]
    guard restored.members.count == 1 || own.peerURLs.contains(where: machine.hasPeerURL) else {
      throw FaultProblem(
        message: "--initial-cluster has \(restore.host)=\(own.peerURLs.joined(separator: ",")) but "
          + "its peers reach it at \(url) or \(EtcdLaunch.peerURL(machine.ip))")
    }
    let note = Note(
      .input, nil,
      .member(restore.host, .restored(revision: restored.state.store.revision)))
    // Only the first member's restore is reported. Restoring the same snapshot on the others loses
    // no further data.
    let isFirst = !continuesRestore(restored, of: restore)
    let cause = isFirst ? report(restored, of: restore, note) : record(note, by: nil, cause: .none)
    stopForMaintenance(process, cause: cause)
    replaceEtcdDirectory(index, isErased: false)
    layOut(restored, for: own.id, at: index)
    if isFirst { forgetCauses(after: restored.state) }
    begin(restored.clusterID, from: restored.state)
    installAddons(ifForeign: restored.state.store)
    noteDivergence()
    etcd.restoredHosts = (isFirst ? [] : etcd.restoredHosts) + [restore.host]
    startAfterMaintenance(process, cause: cause)
  }

  /// Writes a member's data directory as `etcdutl snapshot restore` does.
  mutating func layOut(_ restored: RestoredCluster, for member: UInt64, at index: Int) {
    etcd.disks[index].replace(with: restored.records(for: member))
    etcd.launches[index] = EtcdLaunch(
      memberID: member, clusterID: restored.clusterID, initialCluster: restored.members,
      joinsExisting: false)
    etcd.launches[index].restoredRevision = restored.state.store.revision
  }

  /// Raft compares logs and not data, so members that were restored from different snapshots form
  /// one cluster, in which each keeps its own data.
  mutating func noteDivergence() {
    let current = etcd.launches.filter { $0.clusterID == etcd.clusterID }
    let revisions = current.compactMap(\.restoredRevision)
    if revisions.min() != revisions.max() { monitor.hasDivergedStores = true }
  }

  /// Makes the restored cluster the current one, even if members of the old cluster still run.
  mutating func begin(_ cluster: UInt64, from state: AppliedState) {
    etcd.clusterID = cluster
    etcd.restoreCount += 1
    etcd.lastStore = state.store
    activateKinds(in: state.store)
    monitor.restored(state.store, index: state.index, at: now)
  }

  /// Forgets the causes of revisions after the snapshot, because the new cluster reuses those
  /// numbers.
  mutating func forgetCauses(after state: AppliedState) {
    let newest = state.store.revisions.map(\.modRevision).max() ?? 0
    revisionCauses.forget(after: newest)
    earlyRecords = []
  }

  /// Whether this snapshot has already been restored on another member, but not yet on this one.
  private func continuesRestore(_ restored: RestoredCluster, of restore: EtcdRestore) -> Bool {
    etcd.clusterID == restored.clusterID && restores.last?.restoresSameSnapshot(restore) == true
      && !etcd.restoredHosts.contains(restore.host)
  }

  /// Records a restore and the changes that it lost.
  mutating func report(
    _ restored: RestoredCluster, of restore: EtcdRestore, _ note: Note, cause: TraceID = .none
  ) -> TraceID {
    guard let before = store else { return record(note, by: nil, cause: cause) }
    let difference = RestoreReport.Difference(from: before, to: restored.state.store)
    var note = note
    note.basis = difference.basis
    let id = record(note, by: nil, cause: cause)
    restores.append(RestoreReport(of: restore, difference, record: id, at: now))
    return id
  }

  // MARK: Joining

  mutating func joinEtcd(_ host: String) throws(FaultProblem) {
    let index = try etcdIndex(on: host)
    let process = processes.etcd[index]
    guard hosts[processes[process].host].isPowered else {
      throw FaultProblem(message: "\(host) is switched off")
    }
    let note = Note(
      .input, nil,
      .member(host, .joining))
    let cause = record(note, by: nil, cause: .none)
    stopForMaintenance(process, cause: cause)
    replaceEtcdDirectory(index, isErased: true)
    etcd.disks[index].erase()
    etcd.launches[index].joinsExisting = true
    startAfterMaintenance(process, cause: cause)
  }

  /// Stops the process so that the caller can replace its data directory.
  mutating func stopForMaintenance(_ process: ProcessID, cause: TraceID) {
    let wasHeldDown = processes[process].isHeldDown
    processes[process].isHeldDown = true
    if processes[process].state == .starting { endIncarnation(of: process) }
    kill(process, cause: cause)
    setState(of: process, to: .stopped)
    processes[process].isHeldDown = wasHeldDown
  }

  mutating func startAfterMaintenance(_ process: ProcessID, cause: TraceID) {
    processes[process].backoff = .zero
    guard !processes[process].isHeldDown else { return }
    setState(of: process, to: .starting)
    let delay = Process.bootDelay(.etcd, isFirst: false)
    var draws = draws(.boot, process)
    schedule(
      .control(.start), to: process, at: now + draws.span(delay.low, delay.high), cause: cause)
  }

  // MARK: Starting with an empty data directory

  /// Whether the current etcd cluster began without data, in the place of an earlier one.
  package var hasEtcdStartedEmpty: Bool {
    let isReplacement = etcd.forcedFrom.contains(etcd.clusterID)
    let emptyRevision = Store().revision
    return isReplacement
      && etcd.launches.contains {
        $0.clusterID == etcd.clusterID && $0.restoredRevision == emptyRevision
      }
  }

  /// Prepares a member's start. A joining member without data gets its ID from its peers. Returns
  /// the error that prevents the start, or nil (server/etcdserver/bootstrap.go).
  mutating func prepareLaunch(_ index: Int) -> String? {
    guard etcd.disks[index].durable.isEmpty else { return nil }
    let host = processes[processes.etcd[index]].host
    let peers = etcd.members.indices.compactMap {
      other -> (state: AppliedState, cluster: UInt64)? in
      let process = processes[processes.etcd[other]]
      guard other != index, process.isRunning, isOpen(host, process.host) else { return nil }
      return etcd.members[other].state.map { ($0, etcd.launches[other].clusterID) }
    }
    let newest = peers.max { $0.state.index < $1.state.index }
    let (known, cluster) = (newest?.state, newest?.cluster ?? etcd.clusterID)
    let own = known?.members.first { $0.peerURLs.contains(where: hosts[host].hasPeerURL) }
    guard etcd.launches[index].joinsExisting else {
      // Initial members start together, before any has published its client URLs. One that has
      // published them and lost its data cannot bootstrap again.
      guard let own, own.id == etcd.launches[index].memberID, !own.clientURLs.isEmpty,
        processes[processes.etcd[index]].incarnation > 0
      else { return nil }
      return "member \(String(own.id, radix: 16)) has already been bootstrapped"
    }
    guard let known else {
      return
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
        + "the given URLs"
    }
    guard let own else {
      return "error validating peerURLs: member count is unequal"
    }
    etcd.launches[index] = EtcdLaunch(
      memberID: own.id, clusterID: cluster, initialCluster: known.members, joinsExisting: true)
    return nil
  }

  /// Handles a message for a member that is no longer at its known address. A member of another
  /// cluster may be listening there, in which case the two reject each other.
  mutating func handleClusterMismatch(_ from: Int, _ id: UInt64, cause: TraceID) {
    guard let state = etcd.members[from].state,
      let url = state.member(id)?.peerURLs.first,
      let other = etcd.launches.indices.first(where: {
        hosts[processes[processes.etcd[$0]].host].hasPeerURL(url)
      }),
      processes[processes.etcd[other]].isRunning,
      !rejectFormerMember(from, at: other, cause: cause),
      etcd.mismatchedPairs.insert(from * etcd.members.count + other)
    else { return }
    let name = hosts[processes[processes.etcd[from]].host].name
    let peer = hosts[processes[processes.etcd[other]].host].name
    let reason =
      etcd.launches[from].clusterID == etcd.launches[other].clusterID
      ? "member ID mismatch" : "cluster ID mismatch"
    _ = record(
      Note(
        .failure, nil,
        .member(name, .ignoredByPeer(peer, error: reason))),
      by: processes.etcd[from], cause: cause)
  }
}
