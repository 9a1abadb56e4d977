import Basics
import MVCC
import Raft

/// Accessors that do not copy the member's state, and so are cheap enough to call after every step.
extension EtcdMember {
  /// 0 while the process is not running.
  public var committedIndex: UInt64 { running?.withPointer { $0.pointee.node.committed } ?? 0 }
  public var firstIndex: UInt64 { running?.withPointer { $0.pointee.node.firstIndex } ?? 0 }
  public var lastIndex: UInt64 { running?.wrappedValue.node.lastIndex ?? 0 }
  public var appliedIndex: UInt64 { running?.wrappedValue.state.index ?? 0 }
  public var term: UInt64 { running?.wrappedValue.node.term ?? 0 }
  /// The leader according to this member; 0 if none.
  public var leader: UInt64 { running?.wrappedValue.node.leader ?? 0 }
  public var role: RaftRole? { running?.wrappedValue.node.role }
  /// The candidate that this member voted for in its term; 0 if none.
  public var vote: UInt64 { running?.wrappedValue.node.vote ?? 0 }
  /// The store's revision; 0 while the process is not running.
  public var revision: Int64 { running?.wrappedValue.state.store.revision ?? 0 }

  /// Whether the member has a leader, or lost it less than `timeout` ago. In that case the next
  /// leader may still answer a pending read.
  public func hasLeader(at now: Tick, timeout: Span) -> Bool {
    guard let server = running else { return false }
    if server.wrappedValue.leader != Message.nobody { return true }
    return server.wrappedValue.leaderLostAt.map { now - $0 < timeout } ?? false
  }

  /// Raft's log as the process holds it; nil while it is not running.
  public var log: MemoryStorage? { running?.wrappedValue.node.storage }

  /// The term of the entry at `index`; nil if the member does not have it.
  public func entryTerm(at index: UInt64) -> UInt64? {
    guard let running else { return nil }
    // Fast path for the last applied entry. Calling into Raft would copy the node.
    if running.wrappedValue.state.index == index { return running.wrappedValue.state.term }
    return running.withPointer { $0.pointee.node.term(at: index) }
  }
}
