import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Single-steps through messages, timers and reconciles, most of which leave no trace record.
extension ClusterSession {
  /// Delivers and describes one message or timer, including heartbeats. Skips obsolete ones.
  mutating func stepEvent() {
    guard !isBooting else { return }
    pause()
    defer { pump() }
    var search = Search(from: self)
    while true {
      let (next, events) = (timeline.world.nextDelivery, timeline.world.events)
      guard nextRecords(&search) != nil else { return giveUp(search, "no message or timer") }
      // In the past, the step may have replayed an input instead, leaving the event still pending.
      if let next, timeline.world.events > events { return endStep(search, with: words(next)) }
    }
  }

  private mutating func endStep(_ search: Search, with words: String) {
    end(search, with: words)
    emit(.stepped)
  }

  /// `etcd@master-1 to etcd@master-2: MsgApp term 2, commit 412`.
  private func words(_ item: PendingItem) -> String {
    let world = timeline.world
    let sender = item.from.map { world.processes[$0].longName(among: world.hosts) + " to " } ?? ""
    let state = world.processes[item.process].state == .paused ? " (paused, so this waits)" : ""
    let receiver = world.processes[item.process].longName(among: world.hosts)
    return "\(sender)\(receiver)\(state): \(item.words)"
  }

  /// Advances until any controller reconciles an item from its work queue.
  mutating func seekReconcile(_ begun: Search, _ hasTime: () -> Bool) {
    var search = begun
    let known = timeline.world.lastReconciles
    repeat {
      for _ in 0..<256 {
        guard let records = nextRecords(&search) else { return giveUp(search, "no reconcile") }
        if let found = timeline.world.lastReconciles.first(where: { !known.contains($0) }) {
          emit(.foundRecord)
          return endStep(search, with: words(found, records))
        }
      }
    } while hasTime()
    seek = .reconcile(search)
  }

  /// Describes a reconcile by its trace message, or else by the request that it sent.
  private func words(_ reconcile: Reconcile, _ records: [Trace.Entry]) -> String {
    let more = reconcile.keys > 1 ? " (and \(reconcile.keys - 1) more)" : ""
    if let told = records.first {
      let message = told.record.note.message
      let head = told.record.note.controller != nil ? "" : reconcile.controller + ": "
      return head + message + more
    }
    let outcome =
      switch reconcile.request {
      case .api(let verb, let kind, let part)?:
        "\(verb.rawValue) \(kind.singular)" + (part.map { "/" + $0.rawValue } ?? "")
      case .cloud?: "call the cloud API"
      case nil: "nothing to write"
      }
    return "\(reconcile.controller): \(outcome), for \(reconcile.key.text)\(more)"
  }
}
