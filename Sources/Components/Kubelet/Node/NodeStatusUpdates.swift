import Basics
import ControllerRuntime
import KubeAPI

// Node status updates (`kubelet_node_status.go`). The status is computed every 10 s, and posted if
// it changed or 5 minutes have passed, with up to five attempts.
//
// Most computations find no change, so an idle kubelet skips them until its next report is due. Any
// event that could change the status resumes them, at the same times as if none had been skipped.
extension KubeletWork {
  func armNodeStatus(_ step: inout Step) { step.armNodeStatus($config) }

  mutating func nodeStatusDue(_ step: inout Step) {
    armNodeStatus(&step)
    step.heartbeat.rarelyChanged.restingSince = nil
    step.heartbeat.rarelyChanged.isWoken = false
    step.heartbeat.rarelyChanged.isStatusInFlight = false
    syncNodeStatus(&step)
  }

  /// Computes the status between two periodic reports.
  mutating func statusWakeDue(_ step: inout Step) {
    guard step.heartbeat.rarelyChanged.isWoken else { return }
    step.heartbeat.rarelyChanged.isStatusInFlight = false
    syncNodeStatus(&step)
    step.heartbeat.rarelyChanged.restingSince = step.now
    if withUnsafePointer(to: self, { step.isStatusUnchanged($0) }) {
      step.heartbeat.rarelyChanged.isWoken = false
    } else {
      step.armStatusWake($config)
    }
  }

  /// `syncNodeStatus`: uses the informer's copy first, and reads from the API if that is stale.
  mutating func syncNodeStatus(_ step: inout Step) {
    guard node.isRegistered, !step.heartbeat.rarelyChanged.isStatusInFlight,
      let current = node.object
    else {
      return
    }
    post(current, tryNumber: 0, &step)
  }

  private mutating func post(_ current: Node, tryNumber: Int, _ step: inout Step) {
    var wanted = current
    setNodeStatus(&wanted, &step)
    let isChanged = current.status.heard(when: wanted.status) != wanted.status
    let frequency = config.nodeStatusReportFrequency
    let wasReported = step.heartbeat.rarelyChanged.statusReportedAt != nil
    guard isChanged || step.isStatusOverdue($config, at: step.now) else {
      step.heartbeat.rarelyChanged.unchanged =
        runtime.isSettled && areVolumesReported(in: current.status) ? current.$status : nil
      return
    }
    // `calculateDelay`: ±50 % after a change, and no delay after a periodic report.
    var draws = draws(.statusDelay, step.now)
    step.heartbeat.rarelyChanged.statusDelay =
      isChanged || !wasReported
      ? draws.span(.zero, frequency) - frequency / 2 : .zero
    var request = APIRequest(.update, .node, name: config.nodeName)
    request.subresource = .status
    request.body = .object(wanted.boxed)
    step.heartbeat.rarelyChanged.isStatusInFlight = true
    step.call(request, tag: .nodeStatus(tryNumber: tryNumber))
  }

  mutating func nodeStatusAnswered(
    _ tryNumber: Int, _ response: APIResponse, _ step: inout Step
  ) {
    step.heartbeat.rarelyChanged.isStatusInFlight = false
    if case .object(let object) = response {
      step.heartbeat.rarelyChanged.statusReportedAt = step.now
      if let object = object.node {
        adopt(object)
        // The posted status is still current, unless the runtime has come up in the meantime.
        let isCurrent =
          runtime.isSettled && object.isReady
          && areVolumesReported(in: object.status)
          && pressure.isReported(in: object.status)
        step.heartbeat.rarelyChanged.unchanged = isCurrent ? object.$status : nil
      }
      return
    }
    guard tryNumber < 4, let status = isFailure(response), !status.isNotFound else { return }
    if tryNumber == 1 { hangUp(&step) }
    step.heartbeat.rarelyChanged.isStatusInFlight = true
    let get = APIRequest(.get, .node, name: config.nodeName)
    step.call(get, tag: .nodeForStatus(tryNumber: tryNumber + 1))
  }

  mutating func nodeForStatusAnswered(
    _ tryNumber: Int, _ response: APIResponse, _ step: inout Step
  ) {
    step.heartbeat.rarelyChanged.isStatusInFlight = false
    guard case .object(let object) = response, let current = object.node else {
      nodeStatusAnswered(tryNumber, response, &step)
      return
    }
    adopt(current)
    post(current, tryNumber: tryNumber, &step)
  }

  /// `fastStatusUpdateOnce`: after startup, the node reports Ready within 100 ms instead of waiting
  /// for the next 10 s update.
  mutating func armFastStatus(_ step: inout Step) {
    guard !node.isFastDone, !node.isFastArmed, node.isRegistered else { return }
    node.isFastArmed = true
    step.effects.arm(TimerID(tag: Timer.fastStatus), after: .milliseconds(100))
  }

  mutating func fastStatusDue(_ step: inout Step) {
    node.isFastArmed = false
    guard !node.isFastDone, let current = node.object else { return }
    if current.isReady || step.now - startedAt > .seconds(120) {
      node.isFastDone = true
      return
    }
    guard readyProblems(step.now).isEmpty else { return }
    node.isFastDone = true
    syncNodeStatus(&step)
  }
}

extension Step {
  mutating func armNodeStatus(_ config: Shared<KubeletConfig>) {
    effects.arm(
      TimerID(tag: KubeletWork.Timer.nodeStatus), after: nextComputation(config, after: now) - now)
  }

  /// The time of the status computation that follows the one at `tick`.
  private func nextComputation(_ config: Shared<KubeletConfig>, after tick: Tick) -> Tick {
    var draws = KubeletWork.draws(config, .nodeStatus, tick)
    return tick + draws.jitter(config.wrappedValue.nodeStatusUpdateFrequency, by: Ratio(4, 100))
  }

  /// Also true if the status was never reported.
  func isStatusOverdue(_ config: Shared<KubeletConfig>, at tick: Tick) -> Bool {
    let wait = config.wrappedValue.nodeStatusReportFrequency + heartbeat.rarelyChanged.statusDelay
    return heartbeat.rarelyChanged.statusReportedAt.map { tick - $0 >= wait } ?? true
  }

  /// Whether computing the status now would find no change. `work` is read field by field through a
  /// pointer, because calling a method on it would copy it.
  func isStatusUnchanged(_ work: UnsafePointer<KubeletWork>) -> Bool {
    guard work.pointee.node.isRegistered, !heartbeat.rarelyChanged.isStatusInFlight,
      let current = work.pointee.node.object, let last = heartbeat.rarelyChanged.unchanged
    else { return false }
    return current.$status.isIdentical(to: last) && work.pointee.$runtime.wrappedValue.isSettled
  }

  /// Skips status computations until the next report is due.
  mutating func skipUntilReport(_ config: Shared<KubeletConfig>) {
    guard config.wrappedValue.restsBetweenReports else { return armNodeStatus(config) }
    var next = nextComputation(config, after: now)
    while !isStatusOverdue(config, at: next) { next = nextComputation(config, after: next) }
    effects.arm(TimerID(tag: KubeletWork.Timer.nodeStatus), after: next - now)
    heartbeat.rarelyChanged.restingSince = now
    heartbeat.rarelyChanged.isWoken = false
  }

  /// Resumes status computations if the status may have changed. Called after every non-heartbeat
  /// event.
  mutating func wakeIfNeeded(_ work: UnsafePointer<KubeletWork>) {
    guard heartbeat.rarelyChanged.restingSince != nil, !heartbeat.rarelyChanged.isWoken,
      !isStatusUnchanged(work)
    else { return }
    heartbeat.rarelyChanged.isWoken = true
    armStatusWake(work.pointee.$config)
  }

  /// Arms the timer for the first computation after now, counted from the last one.
  mutating func armStatusWake(_ config: Shared<KubeletConfig>) {
    var next = heartbeat.rarelyChanged.restingSince ?? now
    while next <= now { next = nextComputation(config, after: next) }
    effects.arm(TimerID(tag: KubeletWork.Timer.statusWake), after: next - now)
  }
}
