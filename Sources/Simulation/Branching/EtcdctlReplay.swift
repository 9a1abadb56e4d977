import Basics
import Engine
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// Follows a write that a client has sent straight to a member of etcd.
package struct EtcdctlReplay: Sendable {
  package typealias Moment = RequestReplay.Moment

  /// `put /color`.
  package let words: String
  /// The member that was asked, with the cluster as it was then.
  package private(set) var call: Moment
  /// What has happened inside etcd.
  package private(set) var moments: [Moment] = []
  /// Nil if the client has given up first.
  package private(set) var answer: (error: EtcdError?, moment: Moment)?

  @Shared private var rerun: Rerun
  private var deadline: Tick
  private let client: UInt64
  private let number: UInt64
  private var hasArrived: Bool = false
  private var watch: EntryWatch = EntryWatch()

  /// No member takes longer to answer, if only with a timeout.
  private static let patience: Span = .seconds(30)
  /// Slow followers may receive a write after its client has the response.
  private static let aftermath: Span = .seconds(1)

  package var isCommitted: Bool { watch.isCommitted }

  /// Nil unless `record` is such a write, sent on this branch after the timeline began.
  package init?(of record: TraceID, in timeline: Timeline) {
    let inputs = timeline.inputs[..<timeline.seen]
    guard let index = inputs.lastIndex(where: { $0.record == record && $0.input.writesToEtcd }),
      case .etcdRequest(let client, let request) = inputs[index].input,
      let operation = request.keyOperation,
      let (rerun, number) = Rerun.giving(input: index, of: timeline),
      case .etcdRequestSent(_, let name)? = rerun.world.trace[record]?.record.note.reason,
      let host = rerun.world.host(named: name), let member = rerun.world.process(.etcd, on: host.id)
    else { return nil }
    words = operation.text
    call = Moment(process: member.id, event: .sent, world: rerun.world)
    _rerun = Shared(wrappedValue: rerun)
    deadline = rerun.world.now + Self.patience
    self.client = client
    self.number = number
    while let delivery = self.rerun.next(through: deadline), !isAbandoned { deliver(delivery) }
  }

  private var isAbandoned: Bool { answer == nil && !rerun.world.openEtcdClients.contains(client) }

  private func moment(_ event: RequestReplay.Event, at process: ProcessID) -> Moment {
    Moment(process: process, event: event, world: rerun.world)
  }

  private mutating func deliver(_ delivery: Delivery) {
    let target = rerun.world.processes[ProcessID(delivery.target)]
    if let (content, _) = rerun.message(in: delivery) { observe(content, to: target) }
    guard target.role == .etcd, hasArrived else { return rerun.world.deliver(delivery) }

    let lastIndex = rerun.world.etcd.members[target.index].lastIndex
    rerun.world.deliver(delivery)
    let events = watch.changes(at: target, after: lastIndex, in: rerun.world) { [words] in
      $0.text == words
    }
    moments += events.map { moment($0, at: target.id) }
  }

  private mutating func observe(_ message: World.Message.Content, to target: Process) {
    switch message {
    case .etcdOutside(_, number, _):
      hasArrived = true
      guard let event = EntryWatch.forwarding(by: target, in: rerun.world) else { return }
      moments.append(moment(event, at: target.id))
    case .peer(let message):
      guard let (event, follower) = watch.acknowledgment(in: message, to: target, in: rerun.world)
      else { return }
      moments.append(moment(event, at: follower))
    case .etcdClientEvent(client, _, .response(number, let response), let header):
      receive(response, revision: header?.revision ?? 0)
    default: break
    }
  }

  private mutating func receive(_ response: EtcdResponse, revision: Int64) {
    if case .failure(let error) = response {
      answer = (error, moment(.storageFailed(error.message), at: call.process))
    } else {
      answer = (nil, moment(.applied(revision: revision), at: call.process))
    }
    deadline = rerun.world.now + (watch.isAppended ? Self.aftermath : .zero)
  }
}

extension Input {
  /// Whether a client changes keys with it, past the API server.
  package var writesToEtcd: Bool {
    if case .etcdRequest(_, let request) = self { request.keyOperation != nil } else { false }
  }
}

extension EtcdRequest {
  /// What it becomes in the log, if it changes keys.
  fileprivate var keyOperation: InternalRequest.Operation? {
    switch self {
    case .put(let put): .put(put)
    case .deleteRange(let delete): .deleteRange(delete)
    case .txn(let txn) where !txn.isReadOnly: .txn(txn)
    default: nil
    }
  }
}
