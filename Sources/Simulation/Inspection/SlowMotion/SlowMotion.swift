import Basics
import Branching
import Engine
import KubeAPI

/// One step of the story, opened up: its messages one hop at a time. They are read from a rerun of the
/// timeline, and are never canned.
package struct SlowMotion: Sendable {
  package enum Stage: String, Sendable, CaseIterable {
    // A write
    case client, balancer, authentication, authorization, read, admission, validation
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
    case pod

    /// Whether it happens between the members of etcd.
    package var isInsideEtcd: Bool {
      [.forwarding, .leader, .followers, .commit, .timeout, .trial, .votes, .count].contains(self)
    }
  }

  /// A nil end is whichever API server the other end uses.
  package struct Message: Sendable {
    package let from: ProcessID?
    package let to: ProcessID?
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
    @Shared var world: World

    /// Whether it tells what the leader of etcd makes of its log.
    package internal(set) var isVerdictOfRaft: Bool = false

    package var at: Tick { world.now }
    /// The cluster as it was.
    package var cluster: ClusterView { ClusterView(Timeline(world)) }
  }

  package let title: String
  /// Never empty.
  package private(set) var hops: [Hop]
  /// The Service that a user's request goes to.
  package let service: ObjectReference?

  init?(_ title: String, _ hops: [Hop], service: ObjectReference? = nil) {
    guard !hops.isEmpty else { return nil }
    self.title = title
    self.hops = hops
    self.service = service
  }

  /// The same with only some of its hops, unless that leaves none.
  package func keeping(_ isKept: (Hop) -> Bool) -> SlowMotion {
    SlowMotion(title, hops.filter(isKept), service: service) ?? self
  }
}

extension SlowMotion {
  /// What to open.
  package enum Subject: Sendable {
    case step(Step)
    /// A request that the user or an outside program has sent, by its record.
    case request(TraceID)
    /// A write by anyone, by its record.
    case write(TraceID)
    case lastWrite
    case lastElection
    /// A user's request to this Service, or else to the one at which requests fare worst.
    case traffic(ObjectKey?)
  }

  /// A write is sent at most this long before it is recorded, unless etcd is in trouble.
  private static let writeTime: Span = .seconds(2)

  package init?(_ subject: Subject, in timeline: Timeline) {
    let found: SlowMotion? =
      switch subject {
      case .step(let step): Self.open(step, in: timeline)
      case .request(let record): RequestReplay(of: record, in: timeline).flatMap { Self($0) }
      case .write(let record):
        timeline.world.trace[record].flatMap { Self.write(recordedAs: $0, in: timeline) }
      case .lastWrite: Self.lastWrite(in: timeline)
      case .lastElection: ElectionHops(before: timeline.now, in: timeline)?.motion
      case .traffic(let service): TrafficHops(to: service, in: timeline.world)?.motion
      }
    guard let found else { return nil }
    self = found
  }

  private init?(_ replay: RequestReplay, from pod: ObjectKey? = nil) {
    let request = replay.request
    let noun = request.subresource == .binding ? "Binding" : request.kind.singular
    self.init("Write: \(request.verb.rawValue) \(noun)", WriteHops(replay, from: pod).hops)
  }

  /// The user's latest write, which may have been sent by a command in a pod or on a machine.
  private static func lastWrite(in timeline: Timeline) -> SlowMotion? {
    let inputs = timeline.inputs[..<timeline.seen]
    let direct = inputs.lastIndex { $0.input.isWrite }
    let (mostCommands, commandTime) = (3, Span.seconds(10))
    let commands = inputs[(direct ?? inputs.startIndex)...].filter(\.input.runsCommand)
    for command in commands.suffix(mostCommands).reversed() {
      let period = command.at...min(timeline.now, command.at + commandTime)
      let replay = RequestReplay(during: period, revision: nil, in: timeline) { request, client in
        client.role == .user && !request.opensStream
      }
      if let replay { return SlowMotion(replay, from: command.input.pod) }
    }
    return direct.flatMap { SlowMotion(.request(inputs[$0].record), in: timeline) }
  }

  /// A step that sends nothing opens the write that it answers, or else what the users now meet.
  private static func open(_ turn: Step, in timeline: Timeline) -> SlowMotion? {
    let step = turn.parts[0]
    if let request = step.request { return SlowMotion(.request(request), in: timeline) }
    if step.actor == .callers {
      return SlowMotion(.traffic(step.targets.first?.reference.key), in: timeline)
    }
    let own = step.isElection ? election(of: step, in: timeline) : write(of: step, in: timeline)
    return (own ?? writeBehind(step, in: timeline)) ?? SlowMotion(.traffic(nil), in: timeline)
  }

  private static func election(of step: Step, in timeline: Timeline) -> SlowMotion? {
    let mostAge = Span.seconds(10)
    guard let found = ElectionHops(before: step.at, in: timeline)?.motion else { return nil }
    return step.at - found.hops[0].at < mostAge ? found : nil
  }

  private static func write(of step: Step, in timeline: Timeline) -> SlowMotion? {
    guard let role = step.role, role != .etcd, role != .loadBalancer else { return nil }
    if let record = timeline.world.trace[step.id], record.revisionWritten != nil {
      return write(recordedAs: record, in: timeline)
    }
    if let record = step.revision.flatMap(timeline.world.causeOf(revision:)).flatMap({
      timeline.world.trace[$0]
    }) {
      return write(recordedAs: record, in: timeline)
    }
    // Its write follows it, or has not been stored.
    let decidedAt = timeline.world.trace[step.record]?.at ?? step.at
    let isLease = step.kind == .takesLease || step.kind == .losesLease
    let start = isLease ? decidedAt - min(decidedAt - .zero, writeTime) : decidedAt
    let replay = RequestReplay(
      during: start...decidedAt + writeTime, revision: nil, in: timeline
    ) { request, client in
      guard client.role == role, step.isActing(on: timeline.world.hosts[client.host].name) else {
        return false
      }
      return isLease ? request.kind == .lease : step.subjects.contains(where: request.isAbout)
    }
    return replay.flatMap { SlowMotion($0) }
  }

  private static func write(recordedAs record: Trace.Entry, in timeline: Timeline) -> SlowMotion? {
    let note = record.record.note
    guard let subject = note.subject else { return nil }
    if case .requestSent? = timeline.world.trace[record.cause]?.record.note.reason {
      return SlowMotion(.request(record.cause), in: timeline)
    }
    let start = record.at - min(record.at - .zero, writeTime)
    let replay = RequestReplay(during: start...record.at, revision: note.revision, in: timeline) {
      request, _ in request.isAbout(subject)
    }
    return replay.flatMap { SlowMotion($0) }
  }

  private static func writeBehind(_ step: Step, in timeline: Timeline) -> SlowMotion? {
    guard step.actor != .user else { return nil }
    let cause = timeline.world.trace.chain(from: step.record, limit: 4).first {
      $0.revisionWritten != nil && !$0.record.note.isRoutine
    }
    guard let found = cause.flatMap({ write(recordedAs: $0, in: timeline) }) else { return nil }
    return SlowMotion(
      "Its cause, the " + found.title.prefix(1).lowercased() + found.title.dropFirst(), found.hops)
  }
}

extension APIRequest {
  fileprivate var opensStream: Bool { subresource == .exec || subresource == .attach }

  /// A new object may get its name only from the API server.
  fileprivate func isAbout(_ object: ObjectReference) -> Bool {
    let isNamed = name == object.key.name || name.isEmpty && verb == .create
    return kind == object.kind && isNamed
  }
}

extension Input {
  fileprivate var isWrite: Bool {
    if case .request(let request) = self {
      request.isMutating && !request.opensStream
    } else {
      false
    }
  }

  /// The pod in which it runs a command.
  fileprivate var pod: ObjectKey? {
    guard case .request(let request) = self, request.opensStream else { return nil }
    return ObjectKey(namespace: request.namespace, name: request.name)
  }

  fileprivate var runsCommand: Bool {
    switch self {
    case .request(let request): request.opensStream
    case .ssh, .terminal: true
    default: false
    }
  }
}

extension World {
  func hostName(of process: ProcessID) -> String { hosts[processes[process].host].name }
}
