import Basics
import Etcd
import PersistentCollections

/// The rules about leaders, votes, logs and acknowledged writes.
extension InvariantMonitor {
  /// Checks a member that claims to lead a term. It must have every entry acknowledged in earlier
  /// terms. A member that learns of its election late, such as after a long fsync, may lack entries
  /// that a later leader has committed.
  mutating func observeLeader(_ member: Int, term: UInt64, lastIndex: UInt64, at now: Tick) {
    count(.oneLeaderPerTerm)
    if let other = leaders[term], other != member {
      breach(
        .oneLeaderPerTerm, at: now,
        "members \(other + 1) and \(member + 1) both lead term \(term)")
    }
    leaders[term] = member
    count(.acknowledgedWritesSurvive)
    if lastIndex < acknowledged.index, committedTerm(at: lastIndex + 1) < term {
      breach(
        .acknowledgedWritesSurvive, at: now,
        "member \(member + 1) leads term \(term) with a log up to \(lastIndex); "
          + "\(acknowledged.index) was acknowledged")
    }
  }

  /// The term of a committed entry; 0 if the entry is too old to be kept.
  private func committedTerm(at index: UInt64) -> UInt64 {
    Int(index) < log.startIndex ? 0 : UInt64(log[Int(index)])
  }

  /// Checks that a member votes only once per term.
  mutating func observeVote(of member: Int, for candidate: UInt64, term: UInt64, at now: Tick) {
    count(.votesKept)
    let last = votes[member]
    if term == last.term, candidate != last.candidate {
      breach(
        .votesKept, at: now,
        "member \(member + 1) voted for \(last.candidate) and for \(candidate) in term \(term)")
    }
    if term >= last.term { votes[member] = (term, candidate) }
  }

  /// The member starts from another data directory, which has votes of its own.
  mutating func forgetVote(of member: Int) { votes[member] = (0, 0) }

  /// Checks that a restarted member has recovered its last vote from disk.
  mutating func observeStart(of etcd: EtcdMember, member: Int, at now: Tick) {
    let last = votes[member]
    guard last.term > 0 else { return }
    if etcd.lastIndex == 0 {
      // A member with an empty disk counts as a new member.
      votes[member] = (0, 0)
      return
    }
    count(.votesKept)
    if etcd.term < last.term || etcd.term == last.term && etcd.vote != last.candidate {
      breach(
        .votesKept, at: now,
        "member \(member + 1) voted for \(last.candidate) in term \(last.term), and starts in term "
          + "\(etcd.term) with \(etcd.vote == 0 ? "no vote" : "a vote for \(etcd.vote)")")
    }
  }

  /// Whether a member's step changed anything that the monitor checks.
  func mustLook(at member: Int, incarnation: UInt32, commit: UInt64, revision: Int64) -> Bool {
    incarnation != incarnations[member] || commit > checkedCommit[member]
      || revision != revisions[member]
  }

  /// The index up to which a member's log has been checked in this incarnation.
  mutating func checkedCommit(of member: Int, incarnation: UInt32) -> UInt64 {
    if incarnation != incarnations[member] {
      incarnations[member] = incarnation
      checkedCommit[member] = 0
      revisions[member] = 0
    }
    return checkedCommit[member]
  }

  mutating func checked(_ commit: UInt64, of member: Int) { checkedCommit[member] = commit }

  /// Checks that a committed entry is the same on all members.
  mutating func observe(_ index: UInt64, term: UInt64, member: Int, at now: Tick) {
    count(.logsMatch)
    if Int(index) < log.endIndex {
      guard Int(index) >= log.startIndex else { return }
      if UInt64(log[Int(index)]) != term {
        breach(
          .logsMatch, at: now,
          "member \(member + 1) committed index \(index) in term \(term), others in "
            + "\(log[Int(index)])")
      }
    } else if Int(index) == log.endIndex {
      log.append(UInt32(clamping: term))
      if log.count > 40_000 { log.dropPrefix(before: log.endIndex - 20_000) }
    }
  }

  /// Records a member's revision. Returns true if no member has reached it before, in which case
  /// the caller must call `apply`.
  mutating func observe(_ revision: Int64, of member: Int, at now: Tick) -> Bool {
    guard revision != revisions[member] else { return false }
    count(.revisionsGrow)
    if revision < revisions[member] {
      breach(
        .revisionsGrow, at: now,
        "member \(member + 1) went back from revision \(revisions[member]) to \(revision)")
    }
    revisions[member] = revision
    return revision > appliedRevision
  }

  /// A write was acknowledged to an API server.
  mutating func acknowledge(revision: Int64, at now: Tick) {
    count(.acknowledgedWritesSurvive)
    if revision > max(appliedRevision, reused) {
      breach(
        .acknowledgedWritesSurvive, at: now,
        "revision \(revision) was acknowledged and no member has applied it")
    }
    acknowledged = (UInt64(max(0, log.endIndex - 1)), max(acknowledged.revision, revision))
  }
}
