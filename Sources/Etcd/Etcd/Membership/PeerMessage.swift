import Basics
import MVCC
import Raft

/// A message between members: a Raft message or one of etcd's own peer requests. Immutable and
/// boxed, so that it takes one word in the network's queues.
public final class PeerMessage: Sendable {
  public enum Content: Sendable {
    case raft(Message)
    /// A keep-alive that checks the stream between two members.
    case ping
    case pong
    /// The response to any message from a removed member: 410 Gone.
    case removed
    /// Lease renewals and TTL queries bypass Raft: a follower forwards them to the leader.
    case leaseRenew(sequence: UInt64, lease: Int64)
    case leaseTimeToLive(sequence: UInt64, lease: Int64, keys: Bool)
    case leaseAnswer(sequence: UInt64, EtcdResponse)
    /// The recipient is not the leader, so the sender must retry.
    case leaseNotLeader(sequence: UInt64)
    /// Requests the hash of the store up to a revision, for the corruption check.
    case hash(sequence: UInt64, revision: Int64)
    case hashAnswer(sequence: UInt64, HashKV?)
    /// Forwarded to the leader, because only it knows whether the learner is in sync.
    case promote(sequence: UInt64, member: UInt64)
  }

  public let from: UInt64
  public let content: Content

  public init(from: UInt64, _ content: Content) {
    self.from = from
    self.content = content
  }

}
