import Basics
import ContainerModel
import ControllerRuntime
import KubeAPI

// The sync of a mirror pod or a kube-proxy pod: its status is copied from the process.
extension KubeletWork {
  mutating func syncComponent(_ index: Int, _ worker: inout PodWorker, _ step: inout Step) {
    guard worker.state != .terminated else { return }
    let status: ComponentStatus = components.statuses[index]
    let isOutdated: Bool =
      worker.pod.isMirror && worker.pod.staticUID != staticPod(of: status)?.metadata.uid
    if isOutdated || worker.pod.isMirror && worker.state == .terminating {
      if status.manifest != nil {
        note(isOutdated ? .replacesStaticPod : .recreatesMirror, status, &step)
      }
      worker.state = .terminated
      worker.isFinished = true
      return sendStatus(&worker, &step)
    }
    guard worker.state == .syncing else { return stopComponent(index, &worker, &step) }
    if status.starts == 0 {
      switch status.state {
      case .stopped, .running: return
      case .backingOff, .waiting: break
      }
    }
    let before: ContainerRecord = worker.containers[worker.processIndex]
    worker.show(status)
    recordChange(from: before, worker, &step)
    let podStatus: PodStatus = generateStatus(&worker, isTerminal: false, step)
    setStatus(&worker, podStatus, &step)
  }

  private mutating func recordChange(
    from old: ContainerRecord, _ worker: PodWorker, _ step: inout Step
  ) {
    let at: Int = worker.processIndex
    let new: ContainerRecord = worker.containers[at]
    let hasStarted: Bool =
      old.state == .none ? old.waiting != nil && new.state != .none : new.attempt != old.attempt
    if hasStarted { record(worker, at, "Started", "Container started", &step) }
    guard let (reason, message) = new.waiting, hasStarted || reason != old.waiting?.reason else {
      return
    }
    let image: String = "image \"\(worker.spec(at).image)\""
    switch reason {
    case "ContainerCreating": return
    case "CrashLoopBackOff": return recordBackOff(worker, at, &step)
    case "ErrImagePull": return recordFailedPull(message, worker, &step)
    case "ImagePullBackOff":
      let backOff: String = "Back-off pulling \(image)"
      // The host may report the back-off without the failure that led to it.
      if old.waiting?.reason != "ErrImagePull" {
        recordFailedPull(message.replacing(backOff + ": ErrImagePull: ", with: ""), worker, &step)
      }
      record(worker, at, "BackOff", backOff, &step)
    default: break
    }
    let problem: String = reason.hasSuffix("Error") ? message : reason
    record(worker, at, "Failed", "Error: \(problem)", type: "Warning", &step)
  }

  mutating func recordFailedProbe(_ failure: ProbeFailure, _ worker: PodWorker, _ step: inout Step)
  {
    let at: Int = worker.processIndex
    let message: String = failure.kind.failureMessage(failure.error)
    record(worker, at, "Unhealthy", message, type: "Warning", &step)
    guard failure.kills else { return }
    let verdict: String = "failed \(failure.kind.name) probe, will be restarted"
    record(worker, at, "Killing", "Container \(worker.spec(at).name) \(verdict)", &step)
  }

  private mutating func recordFailedPull(_ problem: String, _ worker: PodWorker, _ step: inout Step)
  {
    let at: Int = worker.processIndex
    let image: String = "image \"\(worker.spec(at).image)\""
    record(worker, at, "Pulling", "Pulling \(image)", &step)
    record(worker, at, "Failed", "Failed to pull \(image): \(problem)", type: "Warning", &step)
    record(worker, at, "Failed", "Error: ErrImagePull", type: "Warning", &step)
  }

  private mutating func stopComponent(_ index: Int, _ worker: inout PodWorker, _ step: inout Step) {
    if worker.containers[0].state != .none { setWanted(false, component: index) }
    if worker.hasRunning {
      record(worker, 0, "Killing", "Stopping container \(worker.spec(0).name)", &step)
      worker.containers[0].end(
        ContainerExit(exitCode: 0, reason: "Completed", finishedAt: step.wall), at: step.now)
    }
    worker.sandbox = nil
    beginKill(&worker, &step)
  }
}

extension PodWorker {
  /// The container that stands for a component's process: the one with its name, or else the first.
  var processIndex: Int {
    guard regular.count > 1 else { return initCount }
    let name: String? = pod.component
    return regular.first { spec($0).name == name } ?? initCount
  }

  fileprivate mutating func show(_ status: ComponentStatus) {
    var record: ContainerRecord = ContainerRecord(isInit: false, isSidecar: false)
    let id: UInt64 = SandboxID(componentPod: key.name, revision: status.revision).rawValue
    sandbox = SandboxID(rawValue: id)
    isSandboxReady = true
    record.attempt = max(0, status.starts - 1)
    if case .backingOff(let span) = status.state {
      record.waiting = crashLoop(processIndex, backoff: span)
    }
    if case .running(let since, let isReady) = status.state {
      record.state = .running
      record.startedAt = since
      record.isStarted = status.hasStarted
      record.isReady = isReady
      record.last = status.starts > 1 ? status.lastExit : nil
    } else if let end: ContainerTermination = status.lastExit,
      status.starts > 0 || record.waiting != nil
    {
      record.state = .exited
      record.startedAt = end.startedAt
      record.exit = ContainerExit(
        exitCode: end.exitCode, reason: end.reason, finishedAt: end.finishedAt ?? .powerOn)
    }
    if case .waiting(let reason, let message) = status.state { record.waiting = (reason, message) }
    if record.state != .none { record.id = ContainerID(rawValue: id ^ UInt64(status.starts)) }
    containers[processIndex] = record
    for at in 0..<regular.upperBound where at != processIndex {
      showIdle(at, id: ContainerID(rawValue: id ^ UInt64(at + 1) << 32))
    }
  }

  /// A component's other containers run no program: they complete or stay up, as their kind should.
  private mutating func showIdle(_ at: Int, id: ContainerID) {
    let start: Timestamp = pod.metadata.creationTimestamp ?? .powerOn
    var record: ContainerRecord = containers[at]
    (record.id, record.startedAt) = (id, start)
    if record.isInit, !record.isSidecar {
      record.state = .exited
      record.exit = ContainerExit(exitCode: 0, reason: "Completed", finishedAt: start)
    } else {
      (record.state, record.isStarted, record.isReady) = (.running, true, true)
    }
    containers[at] = record
  }
}

extension SandboxID {
  /// The runtime's own IDs never have the top bit set.
  package init(componentPod name: String, revision: UInt64) {
    self.init(rawValue: (Hexadecimal.hash(name) ^ revision &* 0x1_0001) | 1 << 63)
  }
}
