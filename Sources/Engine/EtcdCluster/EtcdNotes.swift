import Basics
import Etcd
import KubeAPI
import MVCC
import Raft

/// What an etcd member noticed, in words. Votes and progress that nobody asks about are left out.
extension World {
  package func memberName(_ id: UInt64) -> String {
    guard let index = memberIndex(id) ?? etcd.launches.firstIndex(where: { $0.memberID == id })
    else { return "member \(String(id, radix: 16))" }
    return hosts[processes[processes.etcd[index]].host].name
  }

  func describe(_ note: EtcdNote, member: Int) -> Note? {
    let host = hosts[processes[processes.etcd[member]].host].name
    let name = "etcd on " + host
    switch note {
    case .started(let term, let snapshot, let commit, let last):
      let found =
        last == 0
        ? "an empty log" : "snapshot \(snapshot), commit \(commit), log up to \(last), term \(term)"
      return Note(.lifecycle, nil, "\(name) started with \(found)")
    case .raft(let event): return describe(event, name)
    case .snapshotSaved(let index):
      return Note(.observation, nil, "\(name) saved snapshot \(index)")
    case .snapshotSent(let to, let index, _):
      return Note(.observation, nil, "\(name) sends snapshot \(index) to \(memberName(to))")
    case .snapshotSendFailed(let to, let span):
      let peer = memberName(to)
      return Note(
        .failure, nil, "\(name) could not send a snapshot to \(peer)",
        basis: Basis(
          "snapshotSender.send",
          absence: Basis.Absence("a sign of its arrival", from: "etcd@\(peer)", silence: span)))
    case .snapshotInstalled(let index, let revision):
      return Note(
        .observation, nil, "\(name) installed snapshot \(index), now at revision \(revision)")
    case .slowFsync(let span):
      // server/storage/wal/wal.go
      let limit = Basis.Parameter("warnSyncDuration", "1s")
      return Note(
        .failure, nil, "\(name): slow fsync took \(span.microseconds / 1000) ms",
        basis: Basis("WAL.sync", parameters: [limit], absence: lateWrite(host, span)))
    case .lateHeartbeat(let span):
      return Note(
        .failure, nil,
        "\(name): leader failed to send out heartbeat on time, \(span.microseconds / 1000) ms late; "
          + "it is overloaded, likely from slow disk",
        basis: Basis("TimeoutDetector.Observe", absence: lateWrite(host, span)))
    case .compacted(let revision):
      return Note(.observation, nil, "\(name) compacted revision \(revision)")
    case .requestTimedOut(let error):
      let limit = etcd.members[member].config.requestTimeout
      return Note(
        .failure, nil, "\(name): \(error.message)",
        basis: Basis(
          "EtcdServer.Cfg.ReqTimeout", parameters: [Basis.Parameter("ReqTimeout", limit.brief)],
          absence: Basis.Absence("the word of a majority", from: "etcd", silence: limit)))
    case .alarmRaised(let alarm):
      return Note(
        .failure, nil, "\(name) raised alarm \(alarm.kind.name)", basis: basis(alarm, at: member))
    case .memberAdded(let added):
      return Note(.leadership, nil, "\(name) sees \(memberName(added.id)) added")
    case .memberPromoted(let id):
      return Note(.leadership, nil, "\(name) sees \(memberName(id)) promoted")
    case .memberRemoved(let id):
      return Note(.leadership, nil, "\(name) sees \(memberName(id)) removed")
    case .fastForwardedElection, .leaseExpired, .readIndexRetried, .watchesLostLeader: return nil
    }
  }

  /// What an alarm is raised by: a database that would grow beyond its quota, or one that differs.
  private func basis(_ alarm: Alarm, at member: Int) -> Basis {
    let config = etcd.members[member].config
    switch alarm.kind {
    case .noSpace:
      let quota = "quota-backend-bytes"
      let size = etcd.members[member].store?.size ?? 0
      return Basis(
        "BackendQuota.Available", inputs: [Basis.Input("database size", String(size), .memory)],
        parameters: [
          Basis.Parameter(
            quota, String(config.quotaBackendBytes), isDefault: spec.flag("etcd", quota) == nil)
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

  /// What a member misses whose disk takes long.
  private func lateWrite(_ host: String, _ silence: Span) -> Basis.Absence {
    Basis.Absence("the end of a write", from: Fault.Target.disk(host).text, silence: silence)
  }

  private func describe(_ event: RaftEvent, _ name: String) -> Note? {
    switch event.kind {
    case .becameLeader:
      return Note(.leadership, nil, "\(name) became leader of term \(event.term)")
    case .becamePreCandidate(let reason):
      return Note(
        .leadership, nil, "\(name) asks for pre-votes in term \(event.term): \(words(reason))",
        basis: basis(reason, event.term))
    case .becameCandidate(let reason):
      return Note(
        .leadership, nil, "\(name) campaigns for term \(event.term): \(words(reason))",
        basis: basis(reason, event.term))
    case .becameFollower(_, let reason):
      switch reason {
      case .quorumLost:
        return Note(
          .leadership, nil,
          "\(name) stepped down in term \(event.term): no majority answered for an election timeout",
          basis: Basis(
            "checkQuorum", parameters: [electionTimeout],
            absence: Basis.Absence(
              "answers of a majority", from: "etcd", silence: RaftTiming(spec).election)))
      case .higherTerm(let from, _):
        return Note(
          .leadership, nil, "\(name) follows term \(event.term), heard from \(memberName(from))")
      case .electionLost:
        return Note(.leadership, nil, "\(name) lost the election of term \(event.term)")
      default: return nil
      }
    case .leaderChanged(let leader):
      return leader == 0
        ? Note(.leadership, nil, "\(name) has no leader in term \(event.term)")
        : Note(
          .leadership, nil, "\(name) follows \(memberName(leader)) in term \(event.term)")
    case .transferStarted(let to):
      return Note(.leadership, nil, "\(name) hands leadership to \(memberName(to))")
    default: return nil
    }
  }

  private func span(ofTicks ticks: Int) -> Span { RaftTiming(spec).heartbeat * ticks }

  private var electionTimeout: Basis.Parameter {
    let timing = RaftTiming(spec)
    return Basis.Parameter(
      "election-timeout", RaftTiming.text(timing.election), isDefault: timing.hasUsualElection)
  }

  /// A campaign that nobody asked for rests on the silence of the leader before.
  private func basis(_ reason: RaftEvent.CampaignReason, _ term: UInt64) -> Basis? {
    guard case .electionTimeout(let ticks) = reason else { return nil }
    // Whom the members followed last, by what the trace says.
    let followed = trace.newest(1, scanning: 8192) { entry in
      entry.record.note.kind == .leadership
        && entry.record.note.message.contains("became leader of")
    }.first?.record.process
    return Basis(
      "campaign",
      parameters: [
        electionTimeout, Basis.Parameter("drawn", RaftTiming.text(span(ofTicks: ticks))),
      ],
      absence: followed.map {
        Basis.Absence(
          "heartbeats of the leader", from: self.name(of: $0), silence: span(ofTicks: ticks))
      })
  }

  private func words(_ reason: RaftEvent.CampaignReason) -> String {
    switch reason {
    case .electionTimeout(let ticks):
      "no leader heard for \(span(ofTicks: ticks).microseconds / 1000) ms"
    case .requested: "asked to"
    case .preVoteWon: "a majority would vote for it"
    case .transfer(let from): "\(memberName(from)) hands over"
    }
  }
}
