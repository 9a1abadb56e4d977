import Basics
import Branching
import Engine
import Inspection
import KubeAPI

extension SlowMotion {
  package enum Stage: String, Sendable, CaseIterable {
    // A write
    case client, balancer, checks, authentication, authorization, read, admission, validation
    case forwarding = "etcd follower"
    case leader = "etcd leader"
    case followers, commit, response, watchers
    // An election
    case timeout
    case trial = "trial round"
    case votes, count
    // A user's request
    case caller
    case rule = "kube-proxy"
    case proxy, pod

    /// Whether it happens between the members of etcd.
    package var isInsideEtcd: Bool {
      isOfElection || [.forwarding, .leader, .followers, .commit].contains(self)
    }

    package var isOfElection: Bool { [.timeout, .trial, .votes, .count].contains(self) }
  }

  package struct Message: Sendable {
    package enum Fate: Sendable {
      case arrives
      /// It is still on its way when the hop ends.
      case isLate
      case isLost
    }

    /// A nil end is the load balancer.
    package let from: ProcessID?
    package let to: ProcessID?
    /// What it carries, from the longest form to the shortest.
    package internal(set) var label: [String] = []
    package internal(set) var fate: Fate = .arrives
    /// Whether its receiver gets the write into its log from it.
    package internal(set) var bringsEntry: Bool = false
  }

  /// One of the API server's checks, in a word.
  package struct Check: Sendable, Equatable {
    package let name: String
    package let isPassed: Bool
  }

  /// The entry that a write has become in Raft's log.
  package struct Entry: Sendable {
    package let index: UInt64
    let term: UInt64
  }

  /// A few words in a member's box, such as a count of votes.
  package struct Remark: Sendable {
    package let process: ProcessID
    /// From the longest form to the shortest.
    package let forms: [String]
  }

  package struct Hop: Sendable {
    package let stage: Stage
    package internal(set) var host: String
    /// A few words, for a list.
    package let summary: String
    /// From the longest form to the shortest. Later forms use fewer terms, too.
    package let sentences: [String]
    package internal(set) var isFailure: Bool = false
    package internal(set) var actors: [ProcessID] = []
    package internal(set) var messages: [Message] = []
    /// The objects that it is about.
    package internal(set) var subjects: [ObjectReference] = []
    /// The checks that the acting API server has made so far.
    package internal(set) var checks: [Check] = []
    package internal(set) var entry: Entry?
    package internal(set) var remark: Remark?
    /// The smaller hops that it stands for, in order.
    package internal(set) var details: [Hop] = []
    /// Whether it tells what the leader of etcd makes of its log.
    package internal(set) var isVerdictOfRaft: Bool = false
    @Shared var world: World

    init(
      _ stage: Stage, _ summary: String, _ sentences: [String], by actor: ProcessID?,
      in world: World
    ) {
      self.stage = stage
      self.summary = summary
      self.sentences = sentences
      _world = Shared(wrappedValue: world)
      host = actor.map(world.hostName) ?? ""
      actors = actor.map { [$0] } ?? []
    }

    package var at: Tick { world.now }
    /// Equal for hops that show the same moment.
    package var events: UInt64 { world.events }
    /// The cluster as it was.
    package var cluster: ClusterView { ClusterView(Timeline(world)) }
    /// Its details, or itself if it has none.
    package var opened: [Hop] { details.isEmpty ? [self] : details }
  }
}

extension SlowMotion.Hop {
  /// The end of a member's log, as far as the write's entry.
  package struct LogEnd: Sendable {
    /// The last index before the entry's that the member has.
    package let previous: UInt64
    package let hasEntry: Bool
    /// Whether the member knows that the entry is committed.
    package let isCommitted: Bool
  }

  /// Nil unless the hop has an entry, and the member runs.
  package func logEnd(of process: ProcessID) -> LogEnd? {
    guard let entry, world.processes[process].isRunning else { return nil }
    let member = world.etcd.members[world.processes[process].index]
    let hasEntry = member.entryTerm(at: entry.index) == entry.term
    return LogEnd(
      previous: min(member.lastIndex, entry.index - 1), hasEntry: hasEntry,
      isCommitted: hasEntry && member.committedIndex >= entry.index)
  }

  func sending(_ messages: [SlowMotion.Message]) -> Self {
    var hop = self
    hop.messages = messages
    return hop
  }

  func failing(_ fails: Bool = true) -> Self {
    var hop = self
    hop.isFailure = fails
    return hop
  }

  func standing(for details: [Self]) -> Self {
    var hop = self
    hop.details = details
    return hop
  }

  func remarking(_ forms: [String], at process: ProcessID) -> Self {
    var hop = self
    hop.remark = SlowMotion.Remark(process: process, forms: forms)
    return hop
  }
}

extension [SlowMotion.Hop] {
  /// Lets the hops that have no entry yet show the members' logs up to this one.
  func showing(_ entry: SlowMotion.Entry?) -> Self {
    var hops = self
    for index in hops.indices where hops[index].entry == nil {
      hops[index].entry = entry
      for detail in hops[index].details.indices { hops[index].details[detail].entry = entry }
    }
    return hops
  }
}

extension World {
  func hostName(of process: ProcessID) -> String { hosts[processes[process].host].name }

  func carries(from sender: ProcessID, to receiver: ProcessID) -> Bool {
    network.isOpen(from: processes[sender].host, to: processes[receiver].host)
  }

  /// The members that run, besides one.
  func peers(of member: ProcessID) -> [ProcessID] {
    processes.etcd.filter { $0 != member && processes[$0].isRunning }
  }
}
