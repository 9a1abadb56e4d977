import Basics
import Branching
import Engine
import Etcd
import KubeAPI
import Raft
import SimulationKernel

/// The hops of one etcd member's attempt to become the leader.
struct ElectionHops {
  private typealias Message = SlowMotion.Message

  private var hops: [SlowMotion.Hop] = []
  private var rerun: Rerun
  private let candidate: ProcessID
  /// The votes that it has in the current round, its own among them.
  private var votes: Int = 1
  /// The cluster when the round had got as far as it ever does.
  @Shared private var lastWorld: World

  var motion: SlowMotion? { SlowMotion("Election", hops) }

  private var name: String { rerun.world.hostName(of: candidate) }
  private var voters: Int { rerun.world.etcdVoters }

  /// A round that takes longer has failed.
  private static let roundTime: Span = .milliseconds(900)

  /// The attempt that began last, up to a time. One that has succeeded just then comes first.
  init?(before time: Tick, in timeline: Timeline) {
    let trace = timeline.world.trace
    func newest(where matches: (Trace.Entry, Note.MemberEvent) -> Bool) -> Trace.Entry? {
      trace.newest(1, scanning: .max) { entry in
        guard entry.at <= time, case .member(_, let event) = entry.record.note.reason else {
          return false
        }
        return matches(entry, event)
      }.first
    }
    let latest = newest { _, event in event.isCanvass || event.isVictory }
    let start = newest { entry, event in
      event.beginsAttempt && entry.record.process == latest?.record.process
    }
    guard let start, let candidate = start.record.process, start.at > timeline.start else {
      return nil
    }
    self.candidate = candidate
    rerun = Rerun(timeline, from: start.at - .microseconds(1))
    _lastWorld = Shared(wrappedValue: rerun.world)
    follow(until: start.at + Self.roundTime)
  }

  private mutating func follow(until deadline: Tick) {
    while let delivery = rerun.next(through: deadline) {
      let seen = TraceID(rerun.world.trace.total)
      let ballot = ballot(in: delivery)
      // An answer is drawn while it is on its way.
      if let ballot { add(ballot.answer, from: ballot.voter, in: lastWorld) }
      rerun.world.deliver(delivery)
      for entry in rerun.world.trace.after(seen) where entry.record.process == candidate {
        guard case .member(_, let event) = entry.record.note.reason else { continue }
        describe(event)
        if event.isVictory { return }
      }
      if rerun.world.nextDelivery?.process == candidate { lastWorld = rerun.world }
    }
    addDefeat()
  }

  private func ballot(in delivery: Delivery) -> (answer: Raft.Message, voter: ProcessID)? {
    guard !hops.isEmpty, let (content, target) = rerun.message(in: delivery),
      target.id == candidate,
      case .peer(let peer) = content, case .raft(let answer) = peer.content,
      let voter = rerun.world.memberIndex(peer.from)
    else { return nil }
    let isTrial = rerun.world.etcd.members[target.index].role == .preCandidate
    guard answer.type == (isTrial ? .preVoteResp : .voteResp) else { return nil }
    return (answer, rerun.world.etcdProcess(voter))
  }

  private mutating func add(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: String..., by actor: ProcessID,
    to receivers: [ProcessID] = [], in world: World
  ) {
    var hop = SlowMotion.Hop(
      stage: stage, host: world.hostName(of: actor), summary: summary, sentences: sentences,
      world: world)
    hop.actors = [actor]
    hop.messages = receivers.map { Message(from: actor, to: $0) }
    hops.append(hop)
  }

  private mutating func describe(_ event: Note.MemberEvent) {
    let world = rerun.world
    let others = world.processes.etcd.filter { $0 != candidate && world.processes[$0].isRunning }
    switch event {
    case .preVote(_, let trigger):
      if case .timeout(let silence) = trigger {
        add(
          .timeout, "hears no leader for \(silence.brief)",
          "etcd on \(name) has heard from no leader for \(silence.brief), and stops waiting.",
          by: candidate, in: lastWorld)
      }
      votes = 1
      add(
        .trial, "asks who would vote for it",
        "It first asks the others whether they would vote for it. That is the pre-vote.",
        "It first asks the others whether they would vote for it.", by: candidate, to: others,
        in: world)
    case .campaign(let term, _):
      votes = 1
      add(
        .votes, "asks for votes in term \(term)",
        "etcd on \(name) begins term \(term), votes for itself, and asks for the others' votes.",
        "etcd on \(name) votes for itself, and asks for the others' votes.", by: candidate,
        to: others, in: world)
    case .becameLeader:
      add(
        .count, "has \(votes) votes of \(voters), and leads",
        "It has \(counted(votes, "vote")) of \(voters), which is a quorum. \(name) is the leader.",
        "It has \(counted(votes, "vote")) of \(voters), more than half. \(name) is the leader.",
        by: candidate, in: world)
    default: break
    }
  }

  private mutating func add(_ answer: Raft.Message, from voter: ProcessID, in world: World) {
    let member = "etcd on \(world.hostName(of: voter))"
    let isTrial = answer.type == .preVoteResp
    if !answer.reject { votes += 1 }
    let (summary, sentence) =
      switch (isTrial, answer.reject) {
      case (true, false): ("would vote for it", "\(member) would: it misses the leader too.")
      case (true, true): ("would not", "\(member) would not vote for \(name).")
      case (false, false): ("votes for it", "\(member) votes for \(name), whose log is up to date.")
      case (false, true): ("refuses its vote", "\(member) refuses its vote.")
      }
    add(isTrial ? .trial : .votes, summary, sentence, by: voter, to: [candidate], in: world)
  }

  private mutating func addDefeat() {
    guard let world = hops.last?.world else { return }
    add(
      .count, "has \(votes) of \(voters), and fails",
      "It stops here: \(votes) of \(voters) is no quorum, so \(name) does not become the leader.",
      by: candidate, in: world)
    hops[hops.count - 1].isFailure = true
  }
}

extension Note.MemberEvent {
  fileprivate var isVictory: Bool { if case .becameLeader = self { true } else { false } }

  fileprivate var isCanvass: Bool {
    switch self {
    case .preVote, .campaign: true
    default: false
    }
  }

  fileprivate var beginsAttempt: Bool {
    if case .campaign(_, .wonPreVote) = self { false } else { isCanvass }
  }
}
