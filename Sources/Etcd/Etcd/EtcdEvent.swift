import Basics
import MVCC
import Raft

/// An input to a member.
public enum EtcdEvent: Sendable {
  /// The process starts with these disk contents.
  case start(DiskContents)
  /// The most recently set timer has fired.
  case tick
  case peerMessage(PeerMessage)
  /// The connection to a member broke. Messages in flight may be lost.
  case peerUnreachable(UInt64)
  /// The write with this ID is durable.
  case diskDone(writeID: UInt64)
  /// The last write fitted into the log, but the disk has no space for the backend to grow.
  case diskFailed
  /// SIGTERM. A leader transfers leadership first. The member emits `stopped` when it is done.
  case stop
  /// `token` identifies the client's connection and its watch stream.
  case client(token: UInt64, requestID: UInt64, EtcdRequest)
  /// The client's connection has closed, which ends its watches.
  case disconnected(token: UInt64)
}

/// The records of a member's write-ahead log as its disk holds them, oldest first.
public struct DiskContents: Sendable {
  public var records: [WALRecord]
  /// The position of `records[0]` in the log, which equals the number of released records.
  public var firstRecord: Int
  /// The position of a record with a bad checksum.
  public var corruptRecord: Int?

  public init(
    records: [WALRecord] = [], firstRecord: Int = 0, corruptRecord: Int? = nil
  ) {
    self.records = records
    self.firstRecord = firstRecord
    self.corruptRecord = corruptRecord
  }
}

/// An action that a member asks its owner to perform.
public enum EtcdEffect: Sendable {
  case send(to: UInt64, PeerMessage)
  case respond(token: UInt64, requestID: UInt64, EtcdResponse)
  /// Events or a progress notice for a watch; `watch.stream` is the client's token.
  case watch(WatchResponse)
  /// A watch has ended. The compact revision is 0 unless its start revision was compacted.
  case watchCanceled(WatchID, EtcdError, compactRevision: Int64)
  /// Write these records and sync; answer with `diskDone`.
  case write(writeID: UInt64, [WALRecord])
  /// The records before this position are no longer needed.
  case releaseWAL(before: Int)
  /// Send `tick` after this span.
  case arm(after: Span)
  /// The process exits with a fatal error.
  case exit(String, code: Int = 1)
  /// The process has shut down gracefully.
  case stopped
  case note(EtcdNote)
}

/// An event to record in the trace.
public enum EtcdNote: Sendable {
  /// The process has started and recovered this state from disk.
  case started(term: UInt64, snapshotIndex: UInt64, commit: UInt64, lastIndex: UInt64)
  case fastForwardedElection(ticks: Int)
  case raft(RaftEvent)
  case snapshotSaved(index: UInt64)
  case snapshotSent(to: UInt64, index: UInt64, bytes: Int)
  /// The follower had not acknowledged the snapshot after this long.
  case snapshotSendFailed(to: UInt64, after: Span)
  case snapshotInstalled(index: UInt64, revision: Int64)
  /// etcd warns when an fsync takes more than a second.
  case slowFsync(Span)
  /// The gap between the leader's heartbeats exceeded twice their interval by this much.
  case lateHeartbeat(exceeded: Span)
  case compacted(revision: Int64)
  case leaseExpired(id: Int64)
  case requestTimedOut(EtcdError)
  /// A linearizable read got no ReadIndex response within half a second and was retried.
  case readIndexRetried
  case watchesLostLeader(count: Int)
  case alarmRaised(Alarm)
  case memberAdded(ClusterMember)
  case memberPromoted(UInt64)
  case memberRemoved(UInt64)
}
