import Basics
import KubeAPI
import SimulationKernel

/// A message that the user has taken out of the queue to hold it.
package struct HeldMessage: Sendable {
  package let id: DeliveryID
  package let delivery: Delivery
}

/// Delivers, holds and drops individual messages.
///
/// Messages between an API client and a server form one ordered stream, as in TCP. Holding one
/// blocks all later ones, and after 45 s without a packet both ends close the connection. Dropping
/// one resets the connection. Raft tolerates loss and reordering, so its messages are held and
/// dropped individually.
extension World {
  mutating func deliver(_ id: DeliveryID) throws(FaultProblem) {
    if let at = faultState.heldMessages.firstIndex(where: { $0.id == id }) {
      let held = faultState.heldMessages.remove(at: at)
      note(.released, held.delivery)
      return wheel.schedule(held.delivery, at: now)
    }
    if let connection = stalledConnection(id) {
      api.connections[Int(connection)]?.isStalled = false
      api.connections[Int(connection)]?.silentSince = nil
      resume(connection)
      return
    }
    let delivery = try queuedMessage(id)
    note(.delivered, delivery)
    guard let stream = stream(of: delivery) else {
      _ = wheel.remove(at: id.due, order: id.order)
      return wheel.schedule(delivery, at: now)
    }
    for other in take(from: stream, where: { $0 <= id }) {
      wheel.schedule(other.delivery, at: now)
    }
  }

  mutating func hold(_ id: DeliveryID) throws(FaultProblem) {
    let delivery = try queuedMessage(id)
    switch stream(of: delivery) {
    case .client(let connection, let isToServer):
      note(.held, delivery)
      let waiting = take(from: .client(connection, isToServer: isToServer), where: { $0 >= id })
      fallSilent(connection)
      api.connections[Int(connection)]?.isStalled = true
      api.connections[Int(connection)]?.stalledBy = id
      for item in waiting {
        guard case .message(let message) = item.delivery.payload else { continue }
        api.connections[Int(connection)]?.held.append(
          Connection.Held(
            isToServer: isToServer, message: message, cause: item.delivery.cause, sentAt: now))
      }
    case .etcd:
      throw FaultProblem(
        message: "a message between an API server and etcd can't be held: cut or delay the link")
    case nil:
      guard canBeLost(delivery) || isLocalCall(delivery) else {
        throw FaultProblem(message: "only messages between processes can be held")
      }
      note(.held, delivery)
      _ = wheel.remove(at: id.due, order: id.order)
      faultState.heldMessages.append(HeldMessage(id: id, delivery: delivery))
    }
  }

  mutating func drop(_ id: DeliveryID) throws(FaultProblem) {
    if let at = faultState.heldMessages.firstIndex(where: { $0.id == id }) {
      guard canBeLost(faultState.heldMessages[at].delivery) else {
        throw FaultProblem(message: "a call within a host can't get lost")
      }
      note(.dropped, faultState.heldMessages.remove(at: at).delivery)
      return
    }
    if let connection = stalledConnection(id) {
      return reset(connection, reason: "read: connection reset by peer")
    }
    let delivery = try queuedMessage(id)
    switch stream(of: delivery) {
    case .client(let connection, let isToServer):
      note(.connectionReset, delivery)
      _ = take(from: .client(connection, isToServer: isToServer), where: { $0 >= id })
      reset(connection, reason: "read: connection reset by peer")
    case .etcd(let server, let member, _):
      note(.connectionReset, delivery)
      _ = take(from: .etcd(server: server, member: member, isToServer: true), where: { $0 >= id })
      _ = take(from: .etcd(server: server, member: member, isToServer: false), where: { $0 >= id })
      loseEtcd(member, of: server)
    case nil:
      guard canBeLost(delivery) else {
        throw FaultProblem(message: "a call within a host can't get lost")
      }
      note(.dropped, delivery)
      _ = wheel.remove(at: id.due, order: id.order)
    }
  }

  // MARK: Streams

  private enum Stream: Equatable {
    case client(ConnectionID, isToServer: Bool)
    case etcd(server: ProcessID, member: ProcessID, isToServer: Bool)
  }

  private func stream(of delivery: Delivery) -> Stream? {
    guard case .message(let message) = delivery.payload else { return nil }
    switch message.content {
    case .apiRequest(let id, _, _), .apiCancel(let id, _): return .client(id, isToServer: true)
    case .apiResponse(let id, _, _), .watchEvents(let id, _, _), .watchClosed(let id, _, _):
      return .client(id, isToServer: false)
    case .etcd(let server, _, _, _):
      return .etcd(server: server, member: ProcessID(delivery.target), isToServer: false)
    case .etcdEvent(_, _, let member):
      return .etcd(server: ProcessID(delivery.target), member: member, isToServer: true)
    default: return nil
    }
  }

  /// Takes the messages of a stream out of the queue, in order.
  private mutating func take(
    from stream: Stream, where isWanted: (DeliveryID) -> Bool
  ) -> [HeldMessage] {
    var found: [HeldMessage] = []
    wheel.walk { tick, order, delivery in
      let id = DeliveryID(due: tick, order: order, process: ProcessID(delivery.target))
      if self.stream(of: delivery) == stream, isWanted(id) {
        found.append(HeldMessage(id: id, delivery: delivery))
      }
      return true
    }
    for item in found.reversed() { _ = wheel.remove(at: item.id.due, order: item.id.order) }
    return found
  }

  package func stalledConnection(_ id: DeliveryID) -> ConnectionID? {
    faultState.hasHeldMessages ? api.connection(stalledBy: id) : nil
  }

  private func queuedMessage(_ id: DeliveryID) throws(FaultProblem) -> Delivery {
    guard let delivery = wheel.payload(at: id.due, order: id.order),
      ProcessID(delivery.target) == id.process
    else { throw FaultProblem(message: "that message is no longer in flight") }
    guard case .message = delivery.payload else {
      throw FaultProblem(
        message: "only messages can be held, dropped or delivered early, not timers")
    }
    return delivery
  }

  private func canBeLost(_ delivery: Delivery) -> Bool {
    guard case .message(let message) = delivery.payload else { return false }
    if case .peer = message.content { return true }
    return false
  }

  private func isLocalCall(_ delivery: Delivery) -> Bool {
    guard case .message(let message) = delivery.payload else { return false }
    switch message.content {
    case .cri, .criMessage, .cloud, .cloudResponse: return true
    default: return false
    }
  }

  /// Records the user's action on a message. As an input, the record has no cause.
  private mutating func note(_ action: Note.Interception, _ delivery: Delivery) {
    guard case .message(let message) = delivery.payload else { return }
    let target = ProcessID(delivery.target)
    let view = view(of: message, to: target)
    _ = record(
      Note(
        .input, view.subject,
        .messageIntercepted(action, recipient: name(of: target), message: view.words)), by: nil,
      cause: .none)
    faultState.hasHeldMessages = true
  }
}
