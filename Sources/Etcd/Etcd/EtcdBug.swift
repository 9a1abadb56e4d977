import Raft

/// A bug planted in a member to prove that a check detects it. Only tests set one.
public enum EtcdBug: Sendable, Hashable {
  case raft(RaftBug)
  /// Hard state is written without the vote.
  case votesNotWritten
  /// A compaction also removes the revision that it should keep.
  case compactsOneTooFar
  /// A watch that catches up from history misses the last event of the response.
  case watchGap
}
