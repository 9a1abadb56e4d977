import Basics
import ControllerRuntime
import KubeAPI

// The pod lifecycle event generator (PLEG). The real one lists all containers every second and
// passes changes to the pod workers; a worker's next sync waits for a list newer than its last
// sync. Here a change arms a timer for the next relist time, so workers see it at the same moment,
// and idle seconds cost nothing.
extension KubeletWork {
  private static let period = Span.seconds(1)
  /// An estimate for the few runtime calls that inspect one pod.
  private static let podRelistLatency: Span = .milliseconds(5)

  /// The first relist after `tick`. Each kubelet has its own phase, given by when it started.
  private func nextRelist(after tick: Tick) -> Tick {
    let period = UInt64(Self.period.microseconds)
    let passed = (tick - startedAt).microseconds
    let count = passed < 0 ? 0 : UInt64(passed) / period + 1
    return startedAt + Span(microseconds: Int64(count * period))
  }

  /// Something about the pod's containers changed: the next relist will see it.
  mutating func noteChange(_ worker: inout PodWorker, _ step: inout Step) {
    guard !worker.isInRelist else { return }
    worker.isInRelist = true
    relist.append((worker.number, step.effects.cause))
    guard !isRelistArmed else { return }
    isRelistArmed = true
    step.effects.arm(TimerID(tag: Timer.relist), after: nextRelist(after: step.now) - step.now)
  }

  mutating func relistDue(_ step: inout Step) {
    isRelistArmed = false
    // Skip the relist while the runtime is unreachable. Every pod is checked when it returns.
    guard runtime.lostAt == nil else {
      relist.removeAll()
      return
    }
    let due = relist
    relist = []
    for (number, cause) in due {
      step.effects.because(cause)
      update(number, &step) { kubelet, worker, step in
        worker.isInRelist = false
        kubelet.requestSync(&worker, &step)
      }
    }
  }

  /// Asks for a relist of one pod after a sync that changed it without an error, so that its status
  /// does not wait for the periodic relist (`PLEGOnDemandRelist`, on by default in 1.36).
  func requestRelist(of worker: PodWorker, _ step: inout Step) {
    step.effects.arm(
      TimerID(tag: Timer.podRelist, payload: worker.number), after: Self.podRelistLatency)
  }

  mutating func podRelistDue(_ number: UInt64, _ step: inout Step) {
    guard runtime.lostAt == nil else { return }
    update(number, &step) { kubelet, worker, step in
      // The periodic relist may have served the request already.
      guard worker.wantsRelist, worker.operation == .none else { return }
      worker.lastSyncEnd = nil
      worker.isInRelist = false
      kubelet.relist.removeAll { $0.number == number }
      kubelet.requestSync(&worker, &step)
    }
  }

  /// Syncs the worker as soon as it is idle and the pod cache is newer than its last sync. The
  /// cache is not refreshed while the runtime is unreachable, so each pod syncs at most once then.
  /// No pod syncs once the runtime counts as down (`syncLoop`).
  mutating func requestSync(_ worker: inout PodWorker, _ step: inout Step) {
    guard worker.operation == .none, !runtime.isDown(at: step.now) else {
      worker.needsSync = true
      return
    }
    if let end = worker.lastSyncEnd {
      let list = nextRelist(after: end)
      if let lostAt = runtime.lostAt, list > lostAt {
        worker.needsSync = true
        return
      }
      if list > step.now { return noteChange(&worker, &step) }
    }
    sync(&worker, &step)
  }
}
