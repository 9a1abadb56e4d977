import Basics
import ControllerRuntime
import KubeAPI

// The sync of a mirror pod or a kube-proxy pod: its status is copied from the process.
extension KubeletWork {
  mutating func syncComponent(_ index: Int, _ worker: inout PodWorker, _ step: inout Step) {
    guard worker.state != .terminated else { return }
    let status: ComponentStatus = components.statuses[index]
    if worker.pod.isMirror, worker.state == .terminating || status.manifest == nil {
      if status.manifest != nil { note(.mirrorReplaced, status, &step) }
      worker.state = .terminated
      worker.isFinished = true
      return sendStatus(&worker, &step)
    }
    guard worker.state == .syncing else { return stopComponent(index, &worker, &step) }
    guard status.starts > 0 else { return }
    let before: ContainerRecord = worker.containers[0]
    worker.show(status)
    if before.state != .none { recordChange(from: before, worker, &step) }
    let podStatus: PodStatus = generateStatus(&worker, isTerminal: false, step)
    setStatus(&worker, podStatus, &step)
  }

  private mutating func recordChange(
    from old: ContainerRecord, _ worker: PodWorker, _ step: inout Step
  ) {
    let new: ContainerRecord = worker.containers[0]
    if new.attempt != old.attempt { record(worker, 0, "Started", "Container started", &step) }
    if new.waiting != nil, old.waiting == nil || new.attempt != old.attempt {
      recordBackOff(worker, 0, &step)
    }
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
  fileprivate mutating func show(_ status: ComponentStatus) {
    var record: ContainerRecord = ContainerRecord(isInit: false, isSidecar: false)
    // The runtime's own IDs never have the top bit set.
    let id: UInt64 = Hexadecimal.hash(key.name) | 1 << 63
    sandbox = SandboxID(rawValue: id)
    isSandboxReady = true
    record.id = ContainerID(rawValue: id ^ UInt64(status.starts))
    record.attempt = status.starts - 1
    if case .running(let since, let isResponsive) = status.state {
      record.state = .running
      record.startedAt = since
      record.isStarted = true
      record.isReady = isResponsive || spec(0).readinessProbe == nil
      record.last = status.starts > 1 ? status.lastExit : nil
    } else if let end: ContainerTermination = status.lastExit {
      record.state = .exited
      record.startedAt = end.startedAt
      record.exit = ContainerExit(
        exitCode: end.exitCode, reason: end.reason, finishedAt: end.finishedAt ?? .powerOn)
    }
    if case .backingOff(let span) = status.state { record.waiting = crashLoop(0, backoff: span) }
    containers[0] = record
  }
}
