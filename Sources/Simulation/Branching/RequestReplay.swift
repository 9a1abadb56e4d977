import APIServer
import Basics
import Engine
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// Follows one write, by anyone, from its client to its watchers, or a read of the user's to its answer.
package struct RequestReplay: Sendable {
  package enum Event: Sendable {
    case sent
    case received(user: String?)
    /// Admission and validation passed, and the transaction was sent.
    case accepted
    case forwarded(to: ProcessID)
    case appended(index: UInt64, term: UInt64)
    case acknowledged(index: UInt64)
    case committed(index: UInt64, voters: Int)
    case applied(revision: Int64)
    /// The key did not have the revision that the transaction expected.
    case conflict
    case storageFailed(String)
    /// etcd has answered a read, with the revision of the key's last change if it has the key.
    case read(revision: Int64?)
    case answered(APIResponse)
    case watched(WatchEvent)
  }

  package struct Moment: Sendable {
    package let process: ProcessID
    package let event: Event
    /// The cluster at that moment.
    @Shared package var world: World
  }

  package let request: APIRequest
  package let client: ProcessID
  /// Never empty.
  package private(set) var moments: [Moment] = []
  package private(set) var audit: RequestAudit?
  package private(set) var server: ProcessID?
  /// Whether its connection passes through the load balancer; nil if it reached no API server.
  package private(set) var isBalanced: Bool?

  @Shared private var rerun: Rerun
  /// When to stop looking for further events.
  private var deadline: Tick
  /// The number that its client has given it.
  package let id: UInt64
  /// The record that the request and its transaction both have as their cause.
  private let cause: TraceID
  private var connection: ConnectionID?
  private var isAccepted: Bool = false
  private var transaction: (number: UInt64, body: TxnRequest)?
  /// The number of the API server's request to etcd, for a read.
  private var reading: UInt64?
  private var watch: EntryWatch = EntryWatch()

  /// No client waits longer for its answer.
  private static let patience: Span = .seconds(70)
  /// Watchers and slow followers may receive a write after its client has the response.
  private static let aftermath: Span = .seconds(1)
  /// How many like requests are tried to find the one that made a revision.
  private static let mostCandidates: Int = 8

  /// Nil unless `record` is a request that the user sent on this branch, after the timeline began.
  package init?(of record: TraceID, in timeline: Timeline) {
    let index = timeline.inputs[..<timeline.seen].lastIndex { $0.record == record }
    guard let index else { return nil }
    self.init(ofInput: index, in: timeline)
  }

  /// The same for an input by its number, since a read leaves no record.
  package init?(ofInput index: Int, in timeline: Timeline) {
    let given = timeline.inputs[index]
    guard case .request(let request) = given.input,
      let (rerun, id) = Rerun.giving(input: index, of: timeline)
    else { return nil }
    self.init(request, id: id, from: rerun.world.processes.user, cause: given.record, rerun)
    finish()
  }

  /// A component's write that reaches an API server within a period.
  ///
  /// - Parameters:
  ///   - revision: the one that it made, if that is known. Otherwise the first write that matches is meant.
  ///   - matches: whether a request of a client may be the one.
  package init?(
    during period: ClosedRange<Tick>, revision: Int64?, in timeline: Timeline,
    matches: (APIRequest, Process) -> Bool
  ) {
    var rerun = Rerun(timeline, from: period.lowerBound)
    var candidates: [(replay: RequestReplay, arrival: Delivery)] = []
    while let delivery = rerun.next(through: period.upperBound) {
      if case .apiRequest(let connection, let id, let request)? = rerun.message(in: delivery)?
        .content,
        request.isMutating, let client = rerun.world.api.connections[Int(connection)]?.client,
        matches(request, rerun.world.processes[client])
      {
        let replay = RequestReplay(request, id: id, from: client, cause: delivery.cause, rerun)
        candidates = candidates.suffix(Self.mostCandidates - 1) + [(replay, delivery)]
        if revision == nil { break }
      }
      rerun.world.deliver(delivery)
    }
    var fallback: RequestReplay?
    for (candidate, arrival) in candidates.reversed() {
      var replay = candidate
      replay.deliver(arrival)
      replay.finish()
      fallback = fallback ?? replay
      guard replay.revision == revision else { continue }
      self = replay
      return
    }
    guard let fallback else { return nil }
    self = fallback
  }

  private init(
    _ request: APIRequest, id: UInt64, from client: ProcessID, cause: TraceID, _ rerun: Rerun
  ) {
    self.request = request
    self.id = id
    self.client = client
    self.cause = cause
    _rerun = Shared(wrappedValue: rerun)
    deadline = rerun.world.now + Self.patience
    add(.sent, client)
  }

  /// The revision that it made.
  package var revision: Int64? {
    for moment in moments {
      if case .applied(let revision) = moment.event { return revision }
    }
    return nil
  }

  private var world: World { _read { yield rerun.world } }

  private mutating func finish() {
    while let delivery = rerun.next(through: deadline) { deliver(delivery) }
  }

  private mutating func add(_ event: Event, _ process: ProcessID) {
    // A thousand nodes may watch the same object, and they share one picture.
    let isAnotherWatcher =
      if case .watched = event { moments.count > Self.mostPictures } else { false }
    let picture = isAnotherWatcher ? moments[moments.count - 1].world : world
    moments.append(Moment(process: process, event: event, world: picture))
  }

  private static let mostPictures: Int = 40

  private mutating func deliver(_ delivery: Delivery) {
    let target = world.processes[ProcessID(delivery.target)]
    if let (content, _) = rerun.message(in: delivery) {
      observe(content, to: target, cause: delivery.cause)
    }
    let lastIndex = target.role == .etcd ? world.etcd.members[target.index].lastIndex : 0
    rerun.world.deliver(delivery)
    switch target.role {
    case .etcd: observeLog(of: target, after: lastIndex)
    case .apiServer where target.id == server:
      audit = world.apiServers[target.index].audit ?? audit
      guard !isAccepted, world.apiServers[target.index].isAuditedRequestCommitting else { return }
      isAccepted = true
      add(.accepted, target.id)
    case .user where target.id == client:
      if let answer = rerun.world.takeAnswer(id) { receive(answer) }
    default: break
    }
  }

  private mutating func receive(_ answer: APIResponse) {
    add(.answered(answer), client)
    deadline = world.now + (watch.isAppended ? Self.aftermath : .zero)
  }

  private mutating func observe(
    _ message: World.Message.Content, to target: Process, cause: TraceID
  ) {
    switch message {
    case .apiRequest(let connection, id, let request)
    where cause == self.cause && server == nil
      && world.api.connections[Int(connection)]?.client ?? client == client:
      server = target.id
      self.connection = connection
      isBalanced = world.api.connections[Int(connection)]?.via != nil
      rerun.world.beginAudit(of: request, connection, id, at: target)
      add(.received(user: world.apiServers[target.index].audit?.user), target.id)
    case .apiResponse(let connection, id, let answer)
    where connection == self.connection && target.role != .user:
      receive(answer)
    case .etcd(let from, _, let number, .txn(let body))
    where from == server && cause == self.cause && isAwaited(body):
      begin(transaction: number, body, at: target)
    case .etcd(let from, _, let number, .range(let body))
    where from == server && request.verb == .get && isOwn(key: body.key.text):
      reading = number
    case .etcdEvent(.etcdResponse(let number, .range(let found)), _, let member)
    where target.id == server && number == reading:
      add(.read(revision: found.kvs.first?.modRevision), member)
    case .peer(let message): observe(message, to: target)
    case .etcdEvent(.etcdResponse(let number, let response), _, let member)
    where target.id == server && number == transaction?.number:
      switch response {
      case .txn(let result):
        add(result.succeeded ? .applied(revision: result.revision) : .conflict, member)
        if !result.succeeded { transaction = nil }
      case .failure(let error): add(.storageFailed(error.message), member)
      default: break
      }
    case .watchEvents(_, _, let changes) where watch.isCommitted:
      for change in changes where change.kind != .bookmark && change.object.kind == request.kind {
        add(.watched(change), target.id)
      }
    default: break
    }
  }

  /// Other requests of one batch have the same cause.
  private func isAwaited(_ body: TxnRequest) -> Bool {
    guard isAccepted, transaction == nil else { return false }
    return isOwn(key: body.compare.first?.key.text ?? "")
  }

  private func isOwn(key: String) -> Bool {
    let isOfKind = key.hasPrefix(request.kind.registryPrefix) || request.kind == .binding
    return isOfKind && key.hasSuffix(request.name)
  }

  private mutating func begin(transaction number: UInt64, _ body: TxnRequest, at member: Process) {
    transaction = (number, body)
    watch = EntryWatch()
    if let event = EntryWatch.forwarding(by: member, in: world) { add(event, member.id) }
  }

  private mutating func observe(_ message: PeerMessage, to target: Process) {
    guard let (event, follower) = watch.acknowledgment(in: message, to: target, in: rerun.world)
    else { return }
    add(event, follower)
  }

  private mutating func observeLog(of process: Process, after lastIndex: UInt64) {
    guard let sent = transaction?.body, let key = sent.compare.first?.key else { return }
    let events = watch.changes(at: process, after: lastIndex, in: rerun.world) { operation in
      guard case .txn(let body) = operation else { return false }
      return body.compare.first?.key == key && body.writtenObject === sent.writtenObject
    }
    for event in events { add(event, process.id) }
  }
}

extension TxnRequest {
  fileprivate var writtenObject: APIObject? {
    if case .put(let put)? = success.first { put.value.storedObject } else { nil }
  }
}
