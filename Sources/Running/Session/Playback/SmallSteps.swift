import Basics
import Engine
import Inspection
import KubeAPI
import SessionInterface

/// Single-steps through messages and timers, most of which leave no trace record.
extension ClusterSession {
  /// Delivers and describes one message or timer, including heartbeats. Skips obsolete ones.
  mutating func stepEvent() {
    guard !isBooting else { return }
    clock.pause()
    var search = Search(from: self)
    while true {
      let (next, events) = (timeline.world.nextDelivery, timeline.world.events)
      guard nextRecords(&search) != nil else { return giveUp(search, "no message or timer") }
      // In the past, the step may have replayed an input instead, leaving the event still pending.
      if let next, timeline.world.events > events { return endStep(search, with: words(next)) }
    }
  }

  mutating func endStep(_ search: Search, with words: String) {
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
}
