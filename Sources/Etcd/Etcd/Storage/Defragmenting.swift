import Basics
import MVCC
import Raft

/// A defragmentation in progress. It blocks backend reads and applies, but Raft keeps running
/// (server/storage/backend/backend.go, defrag).
struct Defragmentation: Sendable {
  let until: Tick
  let requester: Requester
  /// The work that is waiting for the backend, in order.
  var entries: [Message] = []
  var requests: [(request: EtcdRequest, requester: Requester)] = []

  /// Bytes rewritten per microsecond: about 100 MB/s on a data-centre SSD. This rate and the
  /// minimum duration are modelling assumptions.
  static let rate: Int64 = 100
  static let least = Span.milliseconds(5)
}

extension EtcdServer {
  mutating func defragment(_ requester: Requester, _ now: Tick) {
    let span = Span(microseconds: Int64(state.store.size) / Defragmentation.rate)
    defragmentation = Defragmentation(
      until: now + max(span, Defragmentation.least), requester: requester)
  }

  /// Returns true if the request has to wait for the backend.
  mutating func holds(_ request: EtcdRequest, _ requester: Requester, _ now: Tick) -> Bool {
    guard defragmentation != nil, request.touchesBackend else { return false }
    defragmentation?.requests.append((request, requester))
    return true
  }

  /// Ends the defragmentation and runs the work that was waiting for it.
  mutating func finishDefragmentation(
    _ now: Tick, _ effects: inout [EtcdEffect]
  ) throws(RaftError) {
    guard let done = defragmentation, now >= done.until else { return }
    defragmentation = nil
    state.store.defragment()
    answer(done.requester, .defragmented, &effects)
    for message in done.entries { try apply(message, now, &effects) }
    for (request, requester) in done.requests { receive(request, requester, now, &effects) }
  }
}

extension EtcdRequest {
  /// Whether the request is served directly from the backend, without going through the log.
  fileprivate var touchesBackend: Bool {
    switch self {
    case .range, .hashKV, .snapshot, .defragment, .watchCreate: true
    case .txn(let txn): txn.isReadOnly
    default: false
    }
  }
}
