import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// The messages of one step: the news that reaches its actor, and its write on the way to etcd's
/// followers. It has no hop that is not known.
package struct MessagePath: Sendable {
  package typealias Message = SlowMotion.Message

  /// Messages that travel side by side.
  package struct Leg: Sendable {
    package enum Kind: Sendable { case news, request, handover, forwarding, copies }

    package let kind: Kind
    package let messages: [Message]
  }

  /// Where a write has failed.
  package struct Stop: Sendable {
    /// Nil if it has reached no API server.
    package let process: ProcessID?
    package let reason: String
  }

  /// In the order in which they are travelled. None is empty.
  package private(set) var legs: [Leg] = []
  package private(set) var stop: Stop?
  package private(set) var entry: SlowMotion.Entry?
  /// What the entry writes.
  package private(set) var subject: ObjectReference?

  /// A replay of a larger cluster would hold up the screen.
  private static let mostHostsToReplay: Int = 100
  private static let mostActors: Int = 60

  /// Nil if nothing travels in the step.
  package init?(of whole: Step, in timeline: Timeline) {
    let step = whole.parts[0]
    guard !step.isElection, step.kind != .takesLease, step.kind != .losesLease else { return nil }
    let world = timeline.world
    let actors = Self.actors(of: step, in: world)
    addNews(of: step, for: actors, in: world)
    if let record = step.storedWrite(in: world) {
      addWrite(record, by: actors, in: world)
    } else if step.mayHaveSentWrite, world.hosts.count <= Self.mostHostsToReplay,
      let motion = SlowMotion.ownWrite(of: step, in: timeline)
    {
      addHops(of: motion, until: step.isAttempt ? step.at : .distantFuture)
    } else {
      addFailedRead(of: step, in: world)
    }
    if legs.isEmpty, stop == nil { return nil }
  }

  /// The way of a write, as its replay shows it.
  package init(_ motion: SlowMotion) { addHops(of: motion, until: .distantFuture) }

  package func messages(of kind: Leg.Kind) -> [Message] {
    legs.first { $0.kind == kind }?.messages ?? []
  }

  private mutating func add(_ kind: Leg.Kind, _ messages: [Message]) {
    if !messages.isEmpty { legs.append(Leg(kind: kind, messages: messages)) }
  }

  // MARK: From the records

  /// The one that the step is named for comes first.
  private static func actors(of step: Step, in world: World) -> [ProcessID] {
    guard let role = step.role else { return step.request == nil ? [] : [world.processes.user] }
    return ([step.host] + step.otherHosts.prefix(mostActors)).compactMap { name in
      world.host(named: name).flatMap { world.process(role, on: $0.id)?.id }
    }
  }

  private mutating func addNews(of step: Step, for actors: [ProcessID], in world: World) {
    guard step.answersNews, !step.isAboutStaticPod(in: world), let first = actors.first,
      let record = world.trace[step.record], let server = record.serverOfActor
    else { return }
    // A merged step keeps the record of its first actor alone.
    let others = actors.dropFirst().map { Message(from: nil, to: $0) }
    add(.news, [Message(from: server, to: first)] + others)
  }

  private mutating func addWrite(_ record: Trace.Entry, by actors: [ProcessID], in world: World) {
    let note = record.record.note
    guard let server = record.record.process, let writer = actors.first else { return }
    let others = actors.dropFirst().map { Message(from: $0, to: nil) }
    add(.request, [Message(from: writer, to: server)] + others)
    guard let storage = note.circumstances?.storage else { return }
    entry = SlowMotion.Entry(index: storage.index, term: storage.term)
    subject = note.subject
    let label = WriteLabel(note).forms
    add(.handover, [Message(from: server, to: storage.member)])
    if storage.member != storage.leader, !world.isPlanted(.wayIgnoresLeader) {
      add(.forwarding, [Message(from: storage.member, to: storage.leader, label: label)])
    }
    let copies = world.peers(of: storage.leader).map { peer in
      let isLost = !world.holds(entry, on: peer) && !world.carries(from: storage.leader, to: peer)
      return Message(from: storage.leader, to: peer, fate: isLost ? .isLost : .arrives)
    }
    addCopies(copies, of: label)
  }

  /// A command often fails at its first read, which has no replay.
  private mutating func addFailedRead(of step: Step, in world: World) {
    let user = world.processes.user
    switch step.kind {
    case .requestUnanswered:
      add(.request, [Message(from: user, to: nil, fate: .isLost)])
      stop = Stop(process: nil, reason: "no answer")
    case .requestRefused(let code, _):
      guard let server = world.trace[step.record]?.serverOfActor else { return }
      add(.request, [Message(from: user, to: server)])
      stop = Stop(process: server, reason: code == Step.Kind.timeoutCode ? "timeout" : "refused")
    default: break
    }
  }

  /// The write is named once.
  private mutating func addCopies(_ copies: [Message], of label: [String]) {
    var labelled = copies
    for index in labelled.indices { labelled[index].label = ["copy"] }
    if messages(of: .forwarding).isEmpty, !labelled.isEmpty { labelled[0].label = label }
    add(.copies, labelled)
  }

  // MARK: From a replay

  private mutating func addHops(of motion: SlowMotion, until end: Tick) {
    let hops = motion.hops.filter { $0.at <= end || $0.isFailure }
    guard let call = hops.first else { return }
    let label = call.messages.first?.label ?? call.remark?.forms.suffix(2) ?? []
    add(.request, call.messages.map(\.unlabelled))
    let server = call.messages.first?.to
    let passing = hops.last {
      [.forwarding, .leader, .commit].contains($0.stage) && $0.bringsEntry
    }
    let failure = hops.first(where: \.isFailure)
    if let message = passing?.messages.first, message.from != server {
      add(.handover, server.map { [Message(from: $0, to: message.from)] } ?? [])
      add(.forwarding, [message])
    } else if let message = passing?.messages.first {
      add(.handover, [message.unlabelled])
    } else if let server, let member = failure?.actors.first, failure?.stage == .forwarding,
      member != server
    {
      add(.handover, [Message(from: server, to: member)])
    }
    let copies = hops.last { $0.stage == .followers }?.messages ?? []
    addCopies(copies.map(\.arrivingUnlessLost), of: label)
    entry = hops.last?.entry
    if let failure {
      stop = Stop(at: failure)
    } else if hops.count < motion.hops.count, !hops.contains(where: { $0.stage == .commit }) {
      stop = Stop(process: legs.last { $0.kind != .copies }?.messages.first?.to, reason: "waits")
    }
  }
}

extension MessagePath.Stop {
  fileprivate init(at hop: SlowMotion.Hop) {
    switch hop.stage {
    case .client, .balancer, .response: self.init(process: nil, reason: "no answer")
    case .leader: self.init(process: hop.actors.first, reason: "no quorum")
    case .forwarding: self.init(process: hop.actors.first, reason: "not stored")
    default: self.init(process: hop.actors.first, reason: "refused")
    }
  }
}

extension SlowMotion.Hop {
  fileprivate var bringsEntry: Bool { messages.first?.bringsEntry == true }
}

extension SlowMotion.Message {
  fileprivate var unlabelled: Self { Self(from: from, to: to, fate: fate) }
  fileprivate var arrivingUnlessLost: Self {
    Self(from: from, to: to, fate: fate == .isLost ? .isLost : .arrives)
  }
}

extension Step {
  /// Whether a watch has woken its actor, and not a timer. Only controllers record their sightings.
  fileprivate var answersNews: Bool {
    switch kind {
    case .picksNode, .startsContainers, .stopsDeletedPod, .updatesRules: cause != nil
    case .marksNotReady, .evicts, .reportsReady: false
    default: grounds?.circumstances?.sightings.contains { $0.source == .watch } == true
    }
  }

  /// A kubelet learns of such a pod from a file, and not from an API server.
  fileprivate func isAboutStaticPod(in world: World) -> Bool {
    guard role == .kubelet, let pod = pods.first, let node = world.host(named: host) else {
      return false
    }
    let manifests = world.nodes[node.id]?.manifests ?? []
    let hasManifest = manifests.contains { $0.mirrorKey(on: node.name) == pod }
    return hasManifest || grounds?.objects(in: world).pod(pod)?.isMirror == true
  }

  /// Whether it is about a write that has left no record of its own.
  fileprivate var mayHaveSentWrite: Bool {
    if case .runsCommand = kind { return true }
    return isAttempt || request != nil && isTrouble
  }
}

extension Trace.Entry {
  /// The API server that the record's actor was connected to. A write is recorded by that server.
  package var serverOfActor: ProcessID? {
    record.note.kind == .write ? record.process : record.note.circumstances?.server
  }
}

extension World {
  fileprivate func holds(_ entry: SlowMotion.Entry?, on member: ProcessID) -> Bool {
    guard let entry, processes[member].isRunning else { return false }
    return etcd.members[processes[member].index].entryTerm(at: entry.index) == entry.term
  }
}

extension ClusterView {
  package func path(of step: Step) -> MessagePath? { MessagePath(of: step, in: timeline) }

  /// Whether a member has the entry in its log, and a quorum has it too.
  package func hasStored(_ entry: SlowMotion.Entry, on member: ProcessID) -> Bool {
    world.holds(entry, on: member)
      && world.etcd.members.contains { $0.committedIndex >= entry.index }
  }
}
