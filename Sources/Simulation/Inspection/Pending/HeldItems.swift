import Basics
import Engine
import KubeAPI

extension World {
  /// The held messages, each with the `id` needed to deliver or drop it.
  func heldItems() -> [PendingItem] {
    var items: [PendingItem] = []
    func append(_ id: DeliveryID, _ message: Message, _ cause: TraceID) {
      let view = view(of: message, to: id.process)
      items.append(
        PendingItem(
          kind: .held, topic: view.topic, due: id.due, id: id, process: id.process,
          owner: name(of: id.process), from: view.from,
          sentAt: message.sentAt == .zero ? nil : message.sentAt, subject: view.subject,
          text: view.words, cause: cause, isRoutine: false))
    }
    for held in faultState.heldMessages {
      if case .message(let message) = held.delivery.payload {
        append(held.id, message, held.delivery.cause)
      }
    }
    guard faultState.hasHeldMessages else { return items }
    for id in api.stallingMessages {
      guard let connection = stalledConnection(id),
        let first = api.connections[Int(connection)]?.held.first
      else { continue }
      append(id, first.message, first.cause)
    }
    return items
  }
}
