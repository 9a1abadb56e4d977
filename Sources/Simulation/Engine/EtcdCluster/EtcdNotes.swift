import Basics
import Etcd
import KubeAPI
import MVCC
import Raft

/// Converts an etcd member's events to trace records. Individual votes and progress updates are
/// omitted.
extension World {
  package func memberName(_ id: UInt64) -> String {
    guard let index = memberIndex(id) ?? etcd.launches.firstIndex(where: { $0.memberID == id })
    else { return "member \(String(id, radix: 16))" }
    return hosts[processes[processes.etcd[index]].host].name
  }

  func describe(_ note: EtcdNote, member: Int) -> Note? {
    let host = hosts[processes[processes.etcd[member]].host].name
    switch note {
    case .started(let term, let snapshot, let commit, let last):
      let event: Note.MemberEvent =
        last == 0
        ? .startedEmpty
        : .recovered(snapshot: snapshot, commit: commit, lastIndex: last, term: term)
      return Note(.lifecycle, nil, .member(host, event))
    case .raft(let event): return describe(event, host)
    case .snapshotSaved(let index):
      return Note(.observation, nil, .member(host, .snapshotSaved(index: index)))
    case .snapshotSent(let to, let index, _):
      return Note(
        .observation, nil, .member(host, .snapshotSent(index: index, peer: memberName(to))))
    case .snapshotSendFailed(let to, let span):
      let peer = memberName(to)
      return Note(
        .failure, nil, .member(host, .snapshotFailed(peer: peer)),
        basis: Basis(
          "snapshotSender.send",
          absence: Basis.Absence("an acknowledgment", from: "etcd@\(peer)", silence: span)))
    case .snapshotInstalled(let index, let revision):
      return Note(
        .observation, nil, .member(host, .snapshotInstalled(index: index, revision: revision)))
    case .slowFsync(let span):
      // server/storage/wal/wal.go
      let limit = Basis.Parameter("warnSyncDuration", .span(.seconds(1)))
      return Note(
        .failure, nil, .member(host, .slowFsync(span)),
        basis: Basis("WAL.sync", parameters: [limit], absence: lateWrite(host, span)))
    case .lateHeartbeat(let span):
      return Note(
        .failure, nil,
        .member(host, .lateHeartbeat(span)),
        basis: Basis("TimeoutDetector.Observe", absence: lateWrite(host, span)))
    case .compacted(let revision):
      return Note(.observation, nil, .member(host, .compacted(revision: revision)))
    case .requestTimedOut(let error):
      let limit = etcd.members[member].config.requestTimeout
      return Note(
        .failure, nil, .member(host, .requestTimedOut(error: error.message)),
        basis: Basis(
          "EtcdServer.Cfg.ReqTimeout", parameters: [Basis.Parameter("ReqTimeout", .span(limit))],
          absence: Basis.Absence("responses from a majority", from: "etcd", silence: limit)))
    case .alarmRaised(let alarm):
      return Note(
        .failure, nil, .member(host, .alarmRaised(alarm.kind.name)), basis: basis(alarm, at: member)
      )
    case .memberAdded(let added):
      return Note(.leadership, nil, .member(host, .memberAdded(memberName(added.id))))
    case .memberPromoted(let id):
      return Note(.leadership, nil, .member(host, .memberPromoted(memberName(id))))
    case .memberRemoved(let id):
      return Note(.leadership, nil, .member(host, .memberRemoved(memberName(id))))
    case .fastForwardedElection, .leaseExpired, .readIndexRetried, .watchesLostLeader: return nil
    }
  }

  /// A follower that was cut off has been asking for pre-votes, and returns without a new term.
  mutating func recordReturn(after note: EtcdNote, of id: ProcessID, cause: TraceID) {
    guard case .raft(let event) = note, case .becameFollower(let leader, .leaderFound) = event.kind
    else { return }
    let host = hosts[processes[id].host].name
    let follows = Note.MemberEvent.follows(leader: memberName(leader), term: event.term)
    _ = record(Note(.leadership, nil, .member(host, follows)), by: id, cause: cause)
    undigestedRecords += 1
  }

  /// The evidence for an alarm: the database would exceed its quota, or differs from the other
  /// members'.
  private func basis(_ alarm: Alarm, at member: Int) -> Basis {
    let config = etcd.members[member].config
    switch alarm.kind {
    case .noSpace:
      let quota = "quota-backend-bytes"
      let size = etcd.members[member].store?.size ?? 0
      return Basis(
        "BackendQuota.Available",
        inputs: [Basis.Input("database size", .count(Int(size)), .memory)],
        parameters: [
          Basis.Parameter(
            quota, .count(Int(config.quotaBackendBytes)), isDefault: spec.flag("etcd", quota) == nil
          )
        ])
    case .corrupt:
      return Basis(
        "corruptionChecker.PeriodicCheck",
        inputs: [Basis.Input("hash of \(memberName(alarm.memberID))", "not the leader's", .memory)],
        parameters: [
          Basis.Parameter(
            "corrupt-check-time", config.corruptCheckTime?.brief ?? "0s",
            isDefault: config.corruptCheckTime == nil)
        ])
    }
  }

  /// Describes the write that a member with a slow disk is waiting for.
  private func lateWrite(_ host: String, _ silence: Span) -> Basis.Absence {
    Basis.Absence("a completed write", from: Fault.Target.disk(host).text, silence: silence)
  }

  private func describe(_ event: RaftEvent, _ host: String) -> Note? {
    switch event.kind {
    case .becameLeader(let votes, let majority):
      return Note(
        .leadership, nil, .member(host, .becameLeader(term: event.term)),
        basis: Basis(
          "poll", comparing: .count(Basis.Count(votes, .votes, wanted: majority, .atLeast))))
    case .becamePreCandidate(let reason):
      return Note(
        .leadership, nil, .member(host, .preVote(term: event.term, trigger(reason))),
        basis: basis(reason, event.term))
    case .becameCandidate(let reason):
      return Note(
        .leadership, nil, .member(host, .campaign(term: event.term, trigger(reason))),
        basis: basis(reason, event.term))
    case .becameFollower(_, let reason):
      switch reason {
      case .quorumLost:
        return Note(
          .leadership, nil,
          .member(host, .lostQuorum(term: event.term)),
          basis: Basis(
            "checkQuorum", parameters: [electionTimeout],
            absence: Basis.Absence(
              "responses from a majority", from: "etcd", silence: RaftTiming(spec).election)))
      case .higherTerm(let from, _):
        return Note(
          .leadership, nil, .member(host, .sawHigherTerm(event.term, peer: memberName(from))))
      case .electionLost:
        return Note(.leadership, nil, .member(host, .lostElection(term: event.term)))
      default: return nil
      }
    case .leaderChanged(let leader):
      return leader == 0
        ? Note(.leadership, nil, .member(host, .lostLeader(term: event.term)))
        : Note(
          .leadership, nil, .member(host, .follows(leader: memberName(leader), term: event.term)))
    case .entriesReplaced(let index):
      return Note(.observation, nil, .member(host, .entriesReplaced(from: index)))
    case .transferStarted(let to):
      return Note(.leadership, nil, .member(host, .transfersLeadership(peer: memberName(to))))
    default: return nil
    }
  }

  private func trigger(_ reason: RaftEvent.CampaignReason) -> Note.CampaignTrigger {
    switch reason {
    case .electionTimeout(let ticks): .timeout(span(ofTicks: ticks))
    case .requested: .requested
    case .preVoteWon: .wonPreVote
    case .transfer(let from): .transfer(leader: memberName(from))
    }
  }

  private func span(ofTicks ticks: Int) -> Span { RaftTiming(spec).heartbeat * ticks }

  private var electionTimeout: Basis.Parameter {
    let timing = RaftTiming(spec)
    return Basis.Parameter(
      "election-timeout", RaftTiming.text(timing.election), isDefault: timing.hasUsualElection)
  }

  /// The evidence for a campaign that was not requested: the previous leader went silent.
  private func basis(_ reason: RaftEvent.CampaignReason, _ term: UInt64) -> Basis? {
    guard case .electionTimeout(let ticks) = reason else { return nil }
    // Find the previous leader in the trace.
    let followed = trace.newest(1, scanning: 8192) { entry in
      if case .member(_, .becameLeader) = entry.record.note.reason { true } else { false }
    }.first?.record.process
    let timeout = Basis.Patience(
      .leader, limit: RaftTiming(spec).election, elapsed: span(ofTicks: ticks))
    return Basis(
      "campaign", comparing: .time(timeout),
      parameters: [
        electionTimeout, Basis.Parameter("drawn", RaftTiming.text(span(ofTicks: ticks))),
      ],
      absence: followed.map {
        Basis.Absence(
          "heartbeats of the leader", from: self.name(of: $0), silence: span(ofTicks: ticks))
      })
  }
}
