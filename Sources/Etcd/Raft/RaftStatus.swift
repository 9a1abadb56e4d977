/// A member's state and, on a leader, the progress of the other members.
public struct RaftStatus: Sendable {
  public var id: UInt64
  public var hardState: HardState
  public var softState: SoftState
  public var applied: UInt64
  /// The target of the leadership transfer in progress; 0 if none.
  public var leadTransferee: UInt64
  public var membership: Membership
  /// Each member's progress, by ascending ID; empty unless this member is the leader.
  public var progress: [(id: UInt64, progress: Progress)]
}

extension RaftNode {
  public var status: RaftStatus {
    var progress: [(id: UInt64, progress: Progress)] = []
    if role == .leader {
      for position in 0..<tracker.progress.count {
        progress.append((tracker.progress.ids[position], tracker.progress[at: position]))
      }
    }
    return RaftStatus(
      id: id, hardState: hardState, softState: softState, applied: log.applied,
      leadTransferee: leadTransferee, membership: tracker.membership, progress: progress)
  }

  public var membership: Membership { tracker.membership }

  /// What this leader knows of member `id`'s log.
  public func progress(of id: UInt64) -> Progress? { tracker.progress[id] }
}
