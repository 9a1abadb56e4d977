import Engine
import Etcd
import MVCC
import Synchronization

/// A member's response with its header.
struct Answer: Sendable {
  let response: EtcdResponse
  let header: EtcdHeader?
}

/// A request that is resolved once: by the member, or by the client's cancellation.
final class UnaryCall: Sendable {
  typealias Reply = @Sendable (Result<Answer, EtcdError>) -> Void

  let member: String
  let request: EtcdRequest
  let requiresLeader: Bool
  private let reply: Reply
  private let isResolved: Atomic<Bool> = Atomic(false)

  init(member: String, _ request: EtcdRequest, requiresLeader: Bool, reply: @escaping Reply) {
    self.member = member
    self.request = request
    self.requiresLeader = requiresLeader
    self.reply = reply
  }

  var isOpen: Bool { !isResolved.load(ordering: .relaxed) }

  func resolve(_ result: Result<Answer, EtcdError>) {
    if !isResolved.exchange(true, ordering: .relaxed) { reply(result) }
  }
}
