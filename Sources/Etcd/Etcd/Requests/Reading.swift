import Basics
import MVCC
import Raft

struct ReadWaiter: Sendable {
  let requester: Requester
  let request: EtcdRequest
}

/// One ReadIndex request to the leader, shared by all reads that were waiting when it was sent.
struct ReadRound: Sendable {
  /// The request IDs, one per attempt. The request is retried until a response arrives.
  var ids: [UInt64]
  let waiters: [ReadWaiter]
  let since: Tick
  var askedAt: Tick
  /// The read index. The reads can be served once it is applied.
  var index: UInt64?
}

// Linearizable reads do not write to the log. The leader confirms its leadership and returns its
// commit index (server/etcdserver/read).

extension EtcdServer {
  /// server/etcdserver/v3_server.go, readIndexRetryTime.
  private static let retryInterval = Span.milliseconds(500)

  mutating func read(
    _ request: EtcdRequest, isSerializable: Bool, _ requester: Requester, _ now: Tick,
    _ effects: inout [EtcdEffect]
  ) throws(EtcdError) {
    if isSerializable { return answer(requester, try serve(request), &effects) }
    readQueue.append(ReadWaiter(requester: requester, request: request))
    startRound(now)
  }

  private func serve(_ request: EtcdRequest) throws(EtcdError) -> EtcdResponse {
    switch request {
    case .range(let range): .range(try state.store.range(range))
    case .txn(let txn): .txn(try state.store.readOnlyTxn(txn))
    case .memberList: .members(state.members)
    case .alarmList: .alarms(state.alarms)
    default: preconditionFailure("\(request) is no read")
    }
  }

  private mutating func startRound(_ now: Tick) {
    guard readRound == nil, !readQueue.isEmpty else { return }
    let id = nextID()
    readRound = ReadRound(ids: [id], waiters: readQueue, since: now, askedAt: now)
    readQueue = []
    ask(id)
  }

  private mutating func ask(_ id: UInt64) {
    // A leader does not know the commit index until it has committed an entry in its term. Raft
    // skips that wait in a single-member cluster, so wait here. `firstCommitInTerm` retries the
    // request.
    if isLeader, node.term(at: node.committed) != node.term { return }
    node.readIndex(.bytes((0..<8).map { UInt8(truncatingIfNeeded: id >> UInt64(56 - $0 * 8)) }))
  }

  private mutating func retryReadIndex(_ now: Tick) {
    guard readRound != nil, readRound?.index == nil else { return }
    let id = nextID()
    readRound?.ids.append(id)
    readRound?.askedAt = now
    ask(id)
  }

  mutating func confirm(_ read: ReadState) {
    let id = read.context.encoded().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    // Ignore the response to an abandoned request.
    guard readRound?.ids.contains(id) ?? false, readRound?.index == nil else { return }
    readRound?.index = read.index
  }

  /// Serves the reads whose index is applied. Returns true if that started a new round.
  mutating func serveReads(_ now: Tick, _ effects: inout [EtcdEffect]) -> Bool {
    guard let round = readRound, let index = round.index, index <= state.index else {
      return false
    }
    readRound = nil
    for waiter in round.waiters {
      do throws(EtcdError) {
        answer(waiter.requester, try serve(waiter.request), &effects)
      } catch {
        answer(waiter.requester, .failure(error), &effects)
      }
    }
    startRound(now)
    return readRound != nil
  }

  /// Fails the current round if it is still waiting for the leader's response.
  mutating func failReads(_ error: EtcdError, _ effects: inout [EtcdEffect]) {
    guard let round = readRound, round.index == nil else { return }
    readRound = nil
    for waiter in round.waiters { answer(waiter.requester, .failure(error), &effects) }
  }

  /// A new leader answers no read before it has committed something in its term.
  mutating func firstCommitInTerm(_ now: Tick) { retryReadIndex(now) }

  mutating func retryReads(_ now: Tick, _ effects: inout [EtcdEffect]) {
    startRound(now)
    guard let round = readRound, round.index == nil else { return }
    if now - round.since >= config.requestTimeout {
      effects.append(.note(.requestTimedOut(.timeout)))
      failReads(.timeout, &effects)
      startRound(now)
    } else if now - round.askedAt >= EtcdServer.retryInterval {
      effects.append(.note(.readIndexRetried))
      retryReadIndex(now)
    }
  }
}
