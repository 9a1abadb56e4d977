import Basics
import MVCC

/// A client request: one of the RPCs of etcd's v3 API. Cases with large payloads are boxed, so that
/// a request takes one word in a queue.
public enum EtcdRequest: Sendable {
  indirect case range(RangeRequest)
  indirect case put(PutRequest)
  indirect case deleteRange(DeleteRangeRequest)
  case txn(TxnRequest)
  case compact(revision: Int64)
  /// ID 0 lets the server choose one. TTL in seconds.
  case leaseGrant(id: Int64, ttl: Int64)
  case leaseRevoke(id: Int64)
  case leaseKeepAlive(id: Int64)
  case leaseTimeToLive(id: Int64, keys: Bool)
  case leases
  /// `requireLeader` ends the watch when the member has had no leader for three election time-outs.
  indirect case watchCreate(id: Int64, WatchRequest, requireLeader: Bool)
  case watchCancel(id: Int64)
  /// Requests the stream's progress. The response is a progress notification with watch ID -1.
  /// There is no response while one of the stream's watches lags behind.
  case watchProgress
  case status
  case memberList(linearizable: Bool)
  /// ID 0 lets the server compute one from the peer URLs and the time.
  indirect case memberAdd(ClusterMember)
  case memberRemove(id: UInt64)
  case memberPromote(id: UInt64)
  case memberUpdate(id: UInt64, peerURLs: [String])
  case moveLeader(to: UInt64)
  case hashKV(revision: Int64)
  case defragment
  case alarmList
  case alarmActivate(Alarm)
  /// Member ID 0 means all members.
  case alarmDeactivate(Alarm)
  /// Clears all alarms, as `etcdctl alarm disarm` does.
  case alarmDisarm
  /// Requests a snapshot of this member's current backend.
  case snapshot
}

public enum EtcdResponse: Sendable {
  case range(RangeResponse)
  case put(PutResponse)
  case deleteRange(DeleteRangeResponse)
  case txn(TxnResponse)
  case compact(revision: Int64)
  case leaseGrant(id: Int64, ttl: Int64)
  case leaseRevoke(revision: Int64)
  case leaseKeepAlive(id: Int64, ttl: Int64)
  /// The TTL is -1 if the lease does not exist.
  indirect case leaseTimeToLive(id: Int64, ttl: Int64, grantedTTL: Int64, keys: [Key])
  case leases([Int64])
  case watchCreated(id: Int64, revision: Int64)
  case watchCanceled(id: Int64)
  indirect case status(StatusResponse)
  case members([ClusterMember])
  case leaderMoved
  case hashKV(HashKV)
  case defragmented
  /// The active alarms, or, in response to a disarm request, the alarms that were cleared.
  case alarms([Alarm])
  indirect case snapshot(AppliedState)
  indirect case failure(EtcdError)
}

/// `etcdctl endpoint status`.
public struct StatusResponse: Sendable {
  public var version = EtcdConfig.version
  public var memberID: UInt64
  public var leader: UInt64
  public var raftTerm: UInt64
  public var raftIndex: UInt64
  public var raftAppliedIndex: UInt64
  public var revision: Int64
  public var dbSize: Int
  public var dbSizeInUse: Int
  public var dbSizeQuota: Int
  public var isLearner: Bool
  public var errors: [String]
}

/// A cluster-wide alarm, which stays active until it is disarmed.
public struct Alarm: Hashable, Sendable {
  public enum Kind: Int, Hashable, Sendable {
    case noSpace = 1
    case corrupt = 2

    /// As etcdctl prints it.
    public var name: String { self == .noSpace ? "NOSPACE" : "CORRUPT" }
  }

  public let memberID: UInt64
  public let kind: Kind

  public init(memberID: UInt64, kind: Kind) {
    self.memberID = memberID
    self.kind = kind
  }
}
