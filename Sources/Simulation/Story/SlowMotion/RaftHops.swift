import Basics
import Branching
import Engine
import Etcd
import KubeAPI

/// The hops of one transaction inside etcd: to the leader, to its followers, and the commit.
struct RaftHops {
  private typealias Hop = SlowMotion.Hop
  private typealias Message = SlowMotion.Message
  typealias Moment = RequestReplay.Moment

  /// Nil for etcdctl, which has no place in the picture.
  private let server: ProcessID?
  private let label: [String]
  private let isDryRun: Bool
  private var forwarding: (moment: Moment, leader: ProcessID)?
  private var appending: (moment: Moment, entry: SlowMotion.Entry)?
  /// The followers' answers that the leader has had before the commit, and the others.
  private var answers: [Moment] = []
  private var lateAnswers: [Moment] = []
  private var commit: Moment?
  /// The member's answer to the API server.
  private var result: Moment?

  var entry: SlowMotion.Entry? { appending?.entry }
  var isDecided: Bool { result != nil }

  init(_ replay: RequestReplay, label: [String]) {
    server = replay.server
    self.label = label
    isDryRun = replay.request.options.dryRun
  }

  init(ofEtcdctl label: [String]) {
    server = nil
    self.label = label
    isDryRun = false
  }

  /// For the start of a sentence.
  private var client: String { server == nil ? "etcdctl" : "The API server" }

  private func handover(to member: ProcessID) -> [Message] {
    server.map { [Message(from: $0, to: member, label: label, bringsEntry: true)] } ?? []
  }

  mutating func add(_ moment: Moment) {
    switch moment.event {
    case .forwarded(let leader): forwarding = (moment, leader)
    case .appended(let index, let term):
      appending = (moment, SlowMotion.Entry(index: index, term: term))
    case .acknowledged where commit == nil: answers.append(moment)
    case .acknowledged: lateAnswers.append(moment)
    case .committed: commit = moment
    case .applied, .conflict, .storageFailed: result = moment
    case .sent, .received, .accepted, .read, .answered, .watched: break
    }
  }

  var hops: [SlowMotion.Hop] {
    guard let (moment, entry) = appending else {
      return [forwardingHop, resultHop].compactMap(\.self)
    }
    let leader = leaderHop(moment, entry)
    guard moment.world.etcdVoters > 1 else {
      let details = leader.opened + [commitDetail, resultHop].compactMap(\.self)
      return commit == nil ? details : [onlyMemberHop(moment, entry).standing(for: details)]
    }
    return [leader] + [followersHop(moment, entry), commitHop].compactMap(\.self)
  }

  // MARK: To the leader

  private var forwardingHop: Hop? {
    guard let (moment, leader) = forwarding else { return nil }
    let world = moment.world
    let member = "etcd on \(world.hostName(of: moment.process))"
    let name = world.hostName(of: leader)
    let sentences = [
      "\(client) gives the write to \(member). That is a follower, so it passes it to the leader, \(name).",
      "\(member) is a follower, so it passes the write to the leader, \(name).",
    ]
    let fate: Message.Fate = appending == nil ? .isLost : .arrives
    return Hop(
      .forwarding, "forwards the write to \(name)", sentences, by: moment.process, in: world
    )
    .sending([
      Message(from: moment.process, to: leader, label: label, fate: fate, bringsEntry: true)
    ])
  }

  private func leaderHop(_ moment: Moment, _ entry: SlowMotion.Entry) -> Hop {
    let name = moment.world.hostName(of: moment.process)
    let summary = "appends entry \(entry.index) in term \(entry.term)"
    let sentences = [
      "Every write goes through the leader: etcd on \(name) adds it to its log as entry \(entry.index).",
      "The leader, \(name), adds the write to its log.",
    ]
    var own = Hop(.leader, summary, sentences, by: moment.process, in: moment.world)
    own.isVerdictOfRaft = true
    guard let forwarded = forwardingHop else { return own.sending(handover(to: moment.process)) }
    let whole =
      "Every write goes through the leader, so \(forwarded.host) passes it on. "
      + "\(name) adds it to its log as entry \(entry.index)."
    var hop = Hop(.leader, summary, [whole] + sentences, by: moment.process, in: moment.world)
    hop.isVerdictOfRaft = true
    return hop.sending(forwarded.messages).standing(for: [forwarded, own])
  }

  /// One member has nobody to ask.
  private func onlyMemberHop(_ moment: Moment, _ entry: SlowMotion.Entry) -> Hop {
    let outcome = resultHop
    let opening = "\(client) gives the write to etcd, which adds it to its log."
    let sentences = (outcome?.sentences ?? []).map { opening + " " + $0 }
    let summary = outcome?.summary ?? "commits entry \(entry.index)"
    let world = outcome?.world ?? moment.world
    return Hop(
      .commit, summary, sentences.isEmpty ? [opening] : sentences, by: moment.process, in: world
    )
    .sending(handover(to: moment.process))
    .failing(outcome?.isFailure == true)
  }

  // MARK: To the followers, and back

  /// It shows the moment at which the leader has the last answer that counts.
  private func followersHop(_ moment: Moment, _ entry: SlowMotion.Entry) -> Hop? {
    let leader = moment.process
    let world = answers.last?.world ?? moment.world
    let peers = moment.world.peers(of: leader)
    guard !peers.isEmpty else { return nil }
    let messages = peers.map { peer in
      let hasIt = world.etcd.members[world.processes[peer].index].entryTerm(at: entry.index)
      var message = Message(from: leader, to: peer, label: ["\(entry.index)"], bringsEntry: true)
      if hasIt != entry.term {
        message.fate = moment.world.carries(from: leader, to: peer) ? .isLate : .isLost
      }
      return message
    }
    let lost = messages.filter { $0.fate == .isLost }.compactMap(\.to).map(world.hostName)
    let loss = lost.isEmpty ? "" : " It cannot reach \(lost.listed)."
    let sentences = [
      "The leader sends entry \(entry.index) to its followers. Each that gets it saves it to its disk.\(loss)",
      "The leader sends the write to its followers.\(loss)",
    ]
    return Hop(.followers, "sends entry \(entry.index)", sentences, by: leader, in: world)
      .sending(messages).standing(for: answers.map(answerDetail))
  }

  private func answerDetail(_ moment: Moment) -> Hop {
    let member = "etcd on \(moment.world.hostName(of: moment.process))"
    let index = entry?.index ?? 0
    let sentences = [
      "\(member) has saved entry \(index) to its disk, and tells the leader.",
      "\(member) has saved its copy, and tells the leader.",
    ]
    return Hop(
      .followers, "acknowledges entry \(index)", sentences, by: moment.process, in: moment.world
    ).sending([answer(of: moment)])
  }

  private func answer(of moment: Moment) -> Message {
    let forms = ["I have \(entry?.index ?? 0)", "have it"]
    return Message(from: moment.process, to: appending?.moment.process, label: forms)
  }

  private func commitHop(at moment: Moment, opening: String) -> Hop {
    let index = entry?.index ?? 0
    let voters = moment.world.etcdVoters
    let majority = "\(Majority(of: voters).size) of \(voters)"
    let sentences = [
      "\(opening)Now \(majority) members have it, a quorum, so the leader commits it.",
      "\(opening)Now \(majority) members have it, so the leader lets it count.",
    ]
    var hop = Hop(
      .commit, "commits entry \(index) (quorum \(majority))", sentences, by: moment.process,
      in: moment.world)
    hop.isVerdictOfRaft = true
    return hop.remarking([majority], at: moment.process)
  }

  private var commitDetail: Hop? { commit.map { commitHop(at: $0, opening: "") } }

  private var commitHop: Hop? {
    guard let commit, let commitDetail else { return nil }
    let names = answers.map { commit.world.hostName(of: $0.process) }
    let verbs = names.count == 1 ? "has saved it, and tells" : "have saved it, and tell"
    let first = lateAnswers.isEmpty ? "" : " first"
    let opening = names.isEmpty ? "" : "\(names.listed) \(verbs) the leader\(first). "
    let later = lateAnswers.map(answerDetail) + [resultHop].compactMap(\.self)
    let details = [commitDetail] + later.filter { !$0.isFailure }.sorted { $0.events < $1.events }
    return commitHop(at: commit, opening: opening).sending(answers.map(answer))
      .standing(for: details)
  }

  // MARK: The result

  /// A result that the hops do not tell, although the entry is committed.
  var rejection: SlowMotion.Hop? {
    guard let world = appending?.moment.world, world.etcdVoters > 1 else { return nil }
    return resultHop.flatMap { $0.isFailure ? $0 : nil }
  }

  private var resultHop: Hop? {
    guard let result else { return nil }
    let member = "etcd on \(result.world.hostName(of: result.process))"
    func hop(_ summary: String, _ sentences: String..., says label: [String]) -> Hop {
      Hop(.commit, summary, sentences, by: result.process, in: result.world)
        .sending([Message(from: result.process, to: server, label: label)])
    }
    switch result.event {
    case .applied where isDryRun:
      return hop("stores nothing (dry run)", "etcd only checks that the name is free.", says: [])
    case .applied(let revision):
      return hop(
        "applies it as revision \(revision)",
        "\(member) stores it as revision \(revision), and answers the API server.",
        "\(member) has stored it, and answers the API server.", says: ["stored"])
    case .storageFailed(let message):
      return hop(message, "\(member) answers the API server: \(message).", says: ["error"])
        .failing()
    default:
      return hop(
        "the transaction's condition fails",
        "The key already exists, or has changed since it was read, so etcd stores nothing.",
        says: ["conflict"]
      ).failing()
    }
  }

  // MARK: A write that gets stuck

  /// Nil unless it has reached a member that has, or is, a leader.
  ///
  /// - Parameter present: the cluster as it is now, which may have decided since.
  func deadEnd(present: World) -> SlowMotion.Hop? {
    guard let (moment, entry) = appending else {
      return forwarding.map { moment, leader in
        let name = moment.world.hostName(of: leader)
        let sentence = "It stops here: the leader, \(name), is out of reach."
        return Hop(.leader, "does not get it", [sentence], by: moment.process, in: moment.world)
          .failing()
      }
    }
    let world = answers.last?.world ?? moment.world
    let count = "\(1 + answers.count) of \(world.etcdVoters)"
    let opening = "It stops at the leader for now: \(count) members is no quorum."
    let sentences = ["\(opening) \(Self.fate(of: entry, in: present))", opening]
    return Hop(.leader, "has no quorum yet (\(count))", sentences, by: moment.process, in: world)
      .sending(answers.map(answer)).remarking([count], at: moment.process).failing()
  }

  private static func fate(of entry: SlowMotion.Entry, in present: World) -> String {
    let members = present.etcd.members.indices.map { present.etcd.members[$0] }
    let terms = members.filter { $0.committedIndex >= entry.index }.compactMap {
      $0.entryTerm(at: entry.index)
    }
    guard let term = terms.first else {
      return "It is not committed yet, and may still be when more members return."
    }
    return term == entry.term
      ? "It was committed later, after its sender had given up."
      : "It was not committed, and a later leader has replaced it."
  }
}
