import Basics
import Engine
import Etcd
import Linearizability
import MVCC

/// External etcd clients, each connected to one member. Writers read and write a few keys and
/// record their operations in a history. Other clients read old revisions, compact and watch; their
/// responses are checked against the ledger on arrival.
///
/// Clients never retry. Depending on the etcd error, an operation has either failed or has an
/// unknown outcome. After an unknown outcome the client takes a new ID, because the operation may
/// still be in flight.
public struct EtcdWorkload: Sendable {
  /// A failed check and its evidence.
  public struct CheckFailure: Sendable, Equatable {
    public let check: Check
    public let at: Tick
    public let evidence: String
  }

  /// The checks. Reports print the raw values.
  public enum Check: String, Sendable, CaseIterable {
    case linearizable = "etcd is linearizable"
    case revisionOrder = "revisions grow in real time"
    case pastReads = "a past revision reads as it was, until it is compacted"
    case watches = "an etcd watch tells everything once, in order"
    case goesOn = "etcd answers once everything is healed"
  }

  enum Role: Sendable { case writer, historian, compactor, watcher }

  struct Client: Sendable {
    let role: Role
    /// The client's ID in the history.
    var name: Int
    var connection: UInt64?
    var member = ""
    /// The request in flight and its deadline.
    var request: (number: UInt64, asked: RequestPurpose, deadline: Tick)?
    /// When the client sends its next request.
    var nextAt: Tick
    /// The last value and revision that a writer saw for each key.
    var known: [Known?]
    /// The index of the next ledger line that a watcher must receive; nil if it has no watch.
    var watchPosition: Int?
    var watchStart: Int64 = 0
    /// When the watch was requested.
    var watchRequestedAt = Tick.zero

    /// When the client next acts: its request times out, or it sends a new one.
    var due: Tick { request.map(\.deadline) ?? nextAt }
  }

  struct Known: Sendable {
    let value: String?
    let modRevision: Int64
  }

  enum RequestPurpose: Sendable {
    /// An operation, identified by its index in `history`.
    case operation(Int, key: Int)
    case past(Int64, isSerializable: Bool)
    case compaction
    case watch
  }

  /// Time allowed for a standalone etcd cluster to boot and elect a leader.
  package static let bootTime: Span = .seconds(15)

  public private(set) var history: [Operation] = []
  public internal(set) var breaches: [CheckFailure] = []
  /// The numbers of historical reads and watch events checked against the ledger.
  public internal(set) var pastReads = 0
  public internal(set) var watchEvents = 0
  var clients: [Client]
  /// What the clients sent during the latest `advance`.
  private(set) var log: InputLog = InputLog()
  var ledger = EtcdLedger()
  /// The highest revision for which compaction was requested.
  var compacted: Int64 = 0
  var prng: PRNG
  let members: [String]
  private let keyCount: Int
  private var names: Int
  private var values = 0
  private var isStopping = false

  public init(seed: UInt64, members: [String], writers: Int = 5, keys: Int = 4, at now: Tick) {
    precondition(
      !members.isEmpty && writers > 0 && keys > 0, "nobody to ask, or nothing to ask for")
    prng = PRNG(seed: seed, stream: 77)
    self.members = members
    keyCount = keys
    let roles =
      Array(repeating: Role.writer, count: writers) + [.historian, .compactor, .watcher, .watcher]
    names = roles.count
    clients = roles.indices.map { number in
      Client(
        role: roles[number], name: number + 1, nextAt: now,
        known: Array(repeating: nil, count: keys))
    }
  }

  // MARK: Time

  /// Advances the world to `deadline` while running the clients.
  public mutating func advance(_ world: inout World, to deadline: Tick) {
    log = InputLog()
    while true {
      let due = clients.reduce(deadline) { min($0, $1.due) }
      while world.now < due, world.step(through: due) {
        if collect(&world) { break }
      }
      let isOver = world.now >= deadline
      for number in clients.indices where clients[number].due <= world.now && !isOver {
        act(number, &world)
      }
      if isOver { return }
    }
  }

  /// Stops new requests. Watches continue.
  public mutating func stop() { isStopping = true }

  /// Handles the pending events of all clients. Returns whether there were any.
  private mutating func collect(_ world: inout World) -> Bool {
    var any = false
    for number in clients.indices {
      guard let connection = clients[number].connection, world.hasEtcdEvents(connection) else {
        continue
      }
      any = true
      for event in world.takeEtcdEvents(connection) {
        // Ignore the remaining events if the client has closed this connection.
        guard clients[number].connection == connection else { break }
        take(event, number, &world)
      }
    }
    return any
  }

  private mutating func take(_ event: EtcdClientEvent, _ number: Int, _ world: inout World) {
    switch event {
    case .response(let request, let response):
      guard let under = clients[number].request, under.number == request else { return }
      clients[number].request = nil
      answered(under.asked, response, number, &world)
    case .watch(let response): told(response.events, number, world)
    case .watchCanceled(_, let error, _):
      if error == .compacted, clients[number].watchStart >= compacted {
        breach(
          .watches, world,
          "a watch from revision \(clients[number].watchStart) was refused as compacted; "
            + "\(compacted) is all that was asked for")
      }
      hangUp(number, &world)
    case .disconnected: hangUp(number, &world)
    }
  }

  package mutating func breach(_ check: Check, _ world: World, _ evidence: String) {
    guard !breaches.contains(where: { $0.check == check }) else { return }
    breaches.append(CheckFailure(check: check, at: world.now, evidence: evidence))
  }

  // MARK: Asking

  private mutating func act(_ number: Int, _ world: inout World) {
    if clients[number].request != nil {
      // The request timed out.
      hangUp(number, &world)
      return
    }
    guard !isStopping || clients[number].role == .watcher else {
      clients[number].nextAt = .distantFuture
      return
    }
    let pause = pause(clients[number].role)
    clients[number].nextAt = world.now + pause
    if clients[number].connection == nil || prng.index(below: 30) == 0 {
      close(number, &world)
      clients[number].member = members[prng.index(below: members.count)]
      guard let opened = try? log.apply(.etcdOpen(member: clients[number].member), to: &world)
      else { return }
      clients[number].connection = opened
    }
    switch clients[number].role {
    case .writer: askAsWriter(number, &world)
    case .historian: askForPast(number, &world)
    case .compactor: askForCompaction(number, &world)
    case .watcher: watch(number, &world)
    }
  }

  private mutating func pause(_ role: Role) -> Span {
    switch role {
    case .writer: prng.span(.milliseconds(1), .milliseconds(250))
    case .historian: prng.span(.milliseconds(50), .milliseconds(600))
    case .compactor: prng.span(.seconds(2), .seconds(6))
    case .watcher: prng.span(.seconds(2), .seconds(8))
    }
  }

  mutating func ask(
    _ request: EtcdRequest, _ asked: RequestPurpose, _ number: Int, _ world: inout World
  ) {
    guard let connection = clients[number].connection,
      let id = try? log.apply(.etcdRequest(client: connection, request), to: &world)
    else { return }
    let timeout = prng.span(.seconds(2), .seconds(9))
    clients[number].request = (id, asked, world.now + timeout)
  }

  private mutating func askAsWriter(_ number: Int, _ world: inout World) {
    let which = prng.index(below: keyCount)
    let name = "k\(which)"
    let key = Key(name)
    values += 1
    let value = "v\(values)"
    let action: Operation.Action
    let request: EtcdRequest
    switch prng.index(below: 20) {
    case 0..<8:
      action = .get
      request = .range(RangeRequest(key: key))
    case 8..<13:
      action = .put(value)
      request = .put(PutRequest(key: key, value: Blob(value)))
    case 13..<15:
      action = .delete
      request = .deleteRange(DeleteRangeRequest(key: key))
    default:
      // Compare and swap on the last seen revision, as Kubernetes does. A conflict returns the
      // current value.
      let known = clients[number].known[which] ?? Known(value: nil, modRevision: 0)
      action = .compareAndSwap(expected: known.value, value: value)
      request = .txn(
        TxnRequest(
          compare: [Compare(key: key, .equal, .mod(known.modRevision))],
          success: [.put(PutRequest(key: key, value: Blob(value)))],
          failure: [.range(RangeRequest(key: key))]))
    }
    history.append(
      Operation(
        client: clients[number].name, key: name, action, .unknown, call: world.now, end: world.now))
    ask(request, .operation(history.count - 1, key: which), number, &world)
    if clients[number].request == nil { history[history.count - 1].outcome = .failed }
  }

  // MARK: Answers

  private mutating func answered(
    _ asked: RequestPurpose, _ response: EtcdResponse, _ number: Int, _ world: inout World
  ) {
    switch asked {
    case .operation(let line, let key):
      let outcome = Self.outcome(of: history[line].action, response)
      history[line].outcome = outcome.outcome
      history[line].revision = outcome.revision
      history[line].end = world.now
      if let known = outcome.known { clients[number].known[key] = known }
      if outcome.outcome == .unknown { rename(number) }
    case .past(let revision, let isSerializable):
      answeredPast(revision, isSerializable, response, number, world)
    case .watch:
      // A member that is shutting down rejects the watch.
      if case .failure = response { clients[number].watchPosition = nil }
    case .compaction: break
    }
  }

  private static func outcome(
    of action: Operation.Action, _ response: EtcdResponse
  ) -> (outcome: Operation.Outcome, revision: Int64, known: Known?) {
    func read(_ range: RangeResponse) -> Known {
      let kv = range.kvs.first
      return Known(
        value: kv.map { String(decoding: $0.value.encoded(), as: UTF8.self) },
        modRevision: kv?.modRevision ?? 0)
    }
    switch (action, response) {
    case (.put(let value), .put(let put)):
      return (.put, put.revision, Known(value: value, modRevision: put.revision))
    case (.get, .range(let range)):
      let known = read(range)
      return (.got(known.value), range.revision, known)
    case (.delete, .deleteRange(let delete)):
      return (
        .deleted(delete.deleted > 0), delete.revision, Known(value: nil, modRevision: 0)
      )
    case (.compareAndSwap(_, let value), .txn(let txn)):
      if txn.succeeded {
        return (.swapped, txn.revision, Known(value: value, modRevision: txn.revision))
      }
      guard case .range(let range)? = txn.responses.first else { return (.unknown, 0, nil) }
      let known = read(range)
      return (.notSwapped(found: known.value), txn.revision, known)
    case (_, .failure(let error)): return (isCertain(error) ? .failed : .unknown, 0, nil)
    default: return (.unknown, 0, nil)
    }
  }

  /// Whether the error guarantees that the request never takes effect. A timeout or a server
  /// shutdown does not, because the proposal may already be in the log.
  private static func isCertain(_ error: EtcdError) -> Bool {
    switch error.code {
    case .invalidArgument, .resourceExhausted, .failedPrecondition, .notFound, .outOfRange: true
    case .unknown: error == .proposalDropped
    default: false
    }
  }

  // MARK: Connections

  private mutating func rename(_ number: Int) {
    names += 1
    clients[number].name = names
  }

  private mutating func close(_ number: Int, _ world: inout World) {
    guard let connection = clients[number].connection else { return }
    clients[number].connection = nil
    clients[number].watchPosition = nil
    _ = try? log.apply(.etcdClose(client: connection), to: &world)
  }

  /// Closes the connection. The outcome of any request in flight stays unknown.
  private mutating func hangUp(_ number: Int, _ world: inout World) {
    if clients[number].request != nil { rename(number) }
    clients[number].request = nil
    close(number, &world)
    clients[number].nextAt = world.now + prng.span(.milliseconds(10), .seconds(1))
  }

  // MARK: Verdict

  /// Checks the history at the end of a run. Returns false if the linearizability check ran out of
  /// budget.
  public mutating func judge(_ world: World, budget: Int = 3_000_000) -> Bool {
    if let text = RevisionOrder.breach(in: history) { breach(.revisionOrder, world, text) }
    switch LinearizabilityChecker(budget: budget).check(history) {
    case .linearizable: return true
    case .violation(let violation):
      breach(.linearizable, world, violation.text)
      return true
    case .undecided: return false
    }
  }
}
