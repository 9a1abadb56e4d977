import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// One step of the story, opened up: its messages one hop at a time. They are read from a rerun of the
/// timeline, and are never canned.
package struct SlowMotion: Sendable {
  package let title: String
  /// Never empty.
  package private(set) var hops: [Hop]
  /// The way of a user's request.
  package let path: RequestPath?
  /// Whether only the members of etcd take part.
  package internal(set) var staysInsideEtcd: Bool = false

  init?(_ title: String, _ hops: [Hop], path: RequestPath? = nil) {
    guard !hops.isEmpty else { return nil }
    self.title = title
    self.hops = hops
    self.path = path
  }

  /// The same with only some of its hops, unless that leaves none. The details of a hop that is left
  /// out may stay in its place.
  package func keeping(_ isKept: (Hop) -> Bool) -> SlowMotion {
    let kept = hops.flatMap { hop in
      let details = hop.details.filter(isKept)
      return isKept(hop) ? [hop.standing(for: details)] : details
    }
    var motion = self
    if !kept.isEmpty { motion.hops = kept }
    return motion
  }

  package func reduced(to hop: Hop) -> SlowMotion {
    var motion = self
    motion.hops = [hop.standing(for: [])]
    return motion
  }

  /// A whole hop is preferred to a detail of the same stage.
  package func reduced(toFirst stage: Stage) -> SlowMotion? {
    (hops + hops.flatMap(\.details)).first { $0.stage == stage }.map(reduced)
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
    /// The last write among these inputs of the timeline, or else the last read.
    case inputs(Range<Int>)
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
      case .request(let record):
        RequestReplay(of: record, in: timeline).flatMap { Self($0, in: timeline) }
      case .write(let record):
        timeline.world.trace[record].flatMap { Self.write(recordedAs: $0, in: timeline) }
      case .inputs(let range): Self.lastRequest(among: range, in: timeline)
      case .lastWrite: Self.lastWrite(in: timeline)
      case .lastElection: ElectionHops(before: timeline.now, in: timeline)?.motion
      case .traffic(let service): Self.traffic(to: service, in: timeline.world)
      }
    guard let found else { return nil }
    self = found
  }

  private init?(_ replay: RequestReplay, from pod: ObjectKey? = nil, in timeline: Timeline) {
    let write = WriteHops(replay, from: pod, present: timeline.world)
    self.init(write.title, write.hops)
  }

  /// - Parameter key: of a Service, or else of an Ingress or a route. With nil, the worst entrance.
  private static func traffic(to key: ObjectKey?, in world: World) -> SlowMotion? {
    let routed = ClusterFacts(world).requests.filter {
      world.object($0.target.kind, $0.target.key)?.service?.spec.isHeadless != true
    }
    var target = routed.min { $0.percent < $1.percent }?.target
    if let key {
      let named = world.object(.service, key) ?? world.proxyRoutes.first { $0.key == key }
      target = named?.reference
    }
    return target.flatMap { TrafficHops(to: $0, in: world)?.motion }
  }

  /// The user's latest write, which may have been sent by a command in a pod or on a machine.
  private static func lastWrite(in timeline: Timeline) -> SlowMotion? {
    let inputs = timeline.inputs[..<timeline.seen]
    let direct = inputs.lastIndex { $0.input.isWrite || $0.input.writesToEtcd }
    if let write = writeOfCommand(among: inputs[(direct ?? inputs.startIndex)...], in: timeline) {
      return write
    }
    guard let record = direct.map({ inputs[$0].record }) else { return nil }
    return etcdctlWrite(record, in: timeline) ?? SlowMotion(.request(record), in: timeline)
  }

  private static func writeOfCommand(
    among inputs: ArraySlice<Timeline.Recorded>, in timeline: Timeline
  )
    -> SlowMotion?
  {
    let (mostCommands, commandTime) = (3, Span.seconds(10))
    for command in inputs.filter(\.input.runsCommand).suffix(mostCommands).reversed() {
      let period = command.at...min(timeline.now, command.at + commandTime)
      let replay = RequestReplay(during: period, revision: nil, in: timeline) { request, client in
        client.role == .user && !request.opensStream
      }
      if let replay { return SlowMotion(replay, from: command.input.pod, in: timeline) }
    }
    return nil
  }

  private static func lastRequest(among range: Range<Int>, in timeline: Timeline) -> SlowMotion? {
    let inputs = timeline.inputs[range]
    if let write = inputs.last(where: { $0.input.isWrite || $0.input.writesToEtcd }) {
      return etcdctlWrite(write.record, in: timeline)
        ?? SlowMotion(.request(write.record), in: timeline)
    }
    if let write = writeOfCommand(among: inputs, in: timeline) { return write }
    let read =
      inputs.lastIndex(where: \.input.readsOneObject) ?? inputs.lastIndex(where: \.input.isList)
    return read.flatMap { RequestReplay(ofInput: $0, in: timeline) }.flatMap {
      ReadHops(replay: $0).motion
    }
  }

  private static func etcdctlWrite(_ record: TraceID, in timeline: Timeline) -> SlowMotion? {
    guard let replay = EtcdctlReplay(of: record, in: timeline) else { return nil }
    return EtcdctlHops(replay: replay, present: timeline.world).motion
  }

  /// A step that sends nothing opens the write that it answers, or else what the users now meet.
  private static func open(_ whole: Step, in timeline: Timeline) -> SlowMotion? {
    let step = whole.parts[0]
    let own = step.isElection ? election(of: step, in: timeline) : ownWrite(of: step, in: timeline)
    guard own == nil, step.request == nil else { return own }
    return writeBehind(step, in: timeline) ?? SlowMotion(.traffic(nil), in: timeline)
  }

  static func ownWrite(of step: Step, in timeline: Timeline) -> SlowMotion? {
    if let request = step.request { return SlowMotion(.request(request), in: timeline) }
    return etcdctlWrite(step.record, in: timeline) ?? write(of: step, in: timeline)
  }

  private static func election(of step: Step, in timeline: Timeline) -> SlowMotion? {
    let mostAge = Span.seconds(10)
    guard let found = ElectionHops(before: step.at, in: timeline)?.motion else { return nil }
    return step.at - found.hops[0].at < mostAge ? found : nil
  }

  private static func write(of step: Step, in timeline: Timeline) -> SlowMotion? {
    guard let role = step.role, role != .etcd, role != .loadBalancer else { return nil }
    if let record = step.storedWrite(in: timeline.world) {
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
    return replay.flatMap { SlowMotion($0, in: timeline) }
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
    return replay.flatMap { SlowMotion($0, in: timeline) }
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

extension Step {
  /// The record of its write. A merged step ends with its last member, but is named for its first.
  func storedWrite(in world: World) -> Trace.Entry? {
    let end = firstEnd ?? End(id: id, revision: revision)
    if let record = world.trace[end.id], record.revisionWritten != nil { return record }
    return end.revision.flatMap(world.causeOf(revision:)).flatMap { world.trace[$0] }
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

  fileprivate var readsOneObject: Bool {
    guard case .request(let request) = self else { return false }
    return request.verb == .get && request.subresource == nil
  }

  fileprivate var isList: Bool {
    if case .request(let request) = self { request.verb == .list } else { false }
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
