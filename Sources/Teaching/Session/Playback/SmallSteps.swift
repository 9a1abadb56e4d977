import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Steps to what mostly leaves no record in the trace: one message or timer, one reconcile.
extension ClusterSession {
  /// Lets one message arrive or one timer fire, heartbeats too, and tells which. What nobody waits for
  /// any more is passed over.
  mutating func stepEvent() {
    guard !isBooting else { return }
    pause()
    defer { pump() }
    var search = Search(from: self)
    while true {
      let (next, events) = (timeline.world.nextDelivery, timeline.world.events)
      guard nextRecords(&search) != nil else { return giveUp(search, "no message or timer") }
      // In the past a step may be an input that is given again: then the delivery still waits.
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
    let sender = item.from.map { shortProcessName(world.name(of: $0)) + " to " } ?? ""
    let state = world.processes[item.process].state == .paused ? " (paused, so this waits)" : ""
    return "\(sender)\(shortProcessName(item.owner))\(state): \(item.words)"
  }

  /// Goes on until the workers of some controller have looked at what was in their queue.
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

  /// What a controller decided, in its own words; where it has none, what it asks for.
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
