import Basics
import Etcd
import MVCC
import PersistentCollections
import SimulationKernel

/// The etcd members, their disks, and the API servers' connections to them.
package struct EtcdCluster: Sendable {
  package var members: [EtcdMember] = []
  package var disks: [Disk<WALRecord>] = []
  /// How each member is started. A restore or a replacement changes it.
  var launches: [EtcdLaunch] = []
  /// The snapshots and data directories in the nodes' files.
  var files: EtcdFiles = EtcdFiles()
  /// The current cluster. A restore creates a new one.
  package var clusterID: UInt64 = 0
  /// For each cluster made by `--force-new-cluster` or from a node's files, the ID that clients see.
  var forcedFrom: LookupTable<UInt64, UInt64> = LookupTable()
  /// How many times a restore has replaced the store.
  package var restoreCount: Int = 0
  /// The hosts that have received the latest restore.
  var restoredHosts: [String] = []
  /// The latest restore and its decoded snapshot, which the other members' restores reuse.
  private var lastDecoded: (restore: EtcdRestore, file: BackendFile)?
  /// Pairs of members that have noticed they belong to different clusters.
  var mismatchedPairs: LookupSet<Int> = LookupSet()
  /// The newest store of a stopped member, shown while no member is running.
  var lastStore: MVCC.Store?
  /// Revisions built by the first member to apply them, reused by the others.
  var recentRevisions: RecentRevisions = RecentRevisions()
  /// The last arrival for each pair of members, which keeps their streams in order.
  var raftArrivals: [Tick] = []
  /// When each member's process last probed its peers. Only its log depends on it.
  var peersProbedAt: LookupTable<ProcessID, Tick> = LookupTable()
  /// Each API server's connections to its members.
  var pools: [EtcdPool] = []

  mutating func decodeSnapshot(of restore: EtcdRestore) throws(BackendFile.Problem) -> BackendFile {
    if let last = lastDecoded, last.restore.snapshot == restore.snapshot,
      last.restore.skipHashCheck == restore.skipHashCheck
    {
      return last.file
    }
    let file = try BackendFile(
      snapshot: restore.snapshot, skipHashCheck: restore.skipHashCheck, box: StoredObject.box)
    lastDecoded = (restore, file)
    return file
  }

  /// Makes the members share storage for identical data. Their behavior does not change.
  package mutating func shareReplicas() {
    for member in members.indices {
      let applied: UInt64 = appliedByAll(in: members[member].config.clusterID)
      members[member].settle(through: applied)
      // Entries that all members have applied now refer to the revisions they wrote, on disk too.
      if let log = members[member].log {
        disks[member].replaceRecent(unless: { $0.isBeyond(applied) }, by: { $0.settled(by: log) })
      }
      for other in 0..<member {
        members[member].share(with: members[other])
        disks[member].share(with: disks[other]) { $0.isIdentical(to: $1) }
      }
    }
  }

  /// The last entry that every running member of the cluster has applied.
  private func appliedByAll(in cluster: UInt64) -> UInt64 {
    var last: UInt64 = .max
    for member in members where member.isRunning && member.config.clusterID == cluster {
      last = min(last, member.appliedIndex)
    }
    return last
  }
}
