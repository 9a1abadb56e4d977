import Basics
import ControllerRuntime
import KubeAPI

// The status manager, which writes each pod's status to the API.
//
// The real one does a GET and a PATCH per change. This one sends an update based on the last
// revision it saw, and does a GET only after a conflict, so it makes the same writes with half the
// requests. Conditions set by other components are copied from that revision. Failed writes are
// retried in the next 10 s batch.
extension KubeletWork {
  private static let batchPeriod = Span.seconds(10)
  static let ownedConditions = [
    "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
    "PodResizePending",
  ]

  /// Stores a new status, and sends it if it differs from the last one.
  mutating func setStatus(
    _ worker: inout PodWorker, _ status: PodStatus, _ step: inout Step
  ) {
    armProbes(&worker, &step)
    var status = status
    let old = worker.$status.wrappedValue
    let now = step.wall.truncatedToSeconds
    for at in status.conditions.indices
    where Self.ownedConditions.contains(status.conditions[at].type) {
      let before = old.conditions[status.conditions[at].type]
      status.conditions[at].lastTransitionTime =
        before?.status == status.conditions[at].status ? before?.lastTransitionTime : now
      // Share storage with the previous condition, or with another one that changed at the same
      // time.
      if let before, status.conditions[at].share(with: before) { continue }
      for earlier in 0..<at {
        if status.conditions[at].share(with: status.conditions[earlier]) { break }
      }
    }
    status.startTime = old.startTime ?? now
    if old.startTime != nil, Self.isEqualByKubelet(old, status) { return }
    worker.$status = Shared(wrappedValue: status)
    worker.version += 1
    sendStatus(&worker, &step)
  }

  /// `isPodStatusByKubeletEqual`: ignores conditions that the kubelet does not own.
  private static func isEqualByKubelet(_ a: PodStatus, _ b: PodStatus) -> Bool {
    guard a.phase == b.phase, a.reason == b.reason, a.message == b.message, a.podIP == b.podIP,
      a.hostIP == b.hostIP, a.observedGeneration == b.observedGeneration,
      a.containerStatuses == b.containerStatuses,
      a.initContainerStatuses == b.initContainerStatuses,
      a.carried["ephemeralContainerStatuses"] == b.carried["ephemeralContainerStatuses"]
    else { return false }
    return ownedConditions.allSatisfy { type in
      let x = a.conditions[type]
      let y = b.conditions[type]
      return x?.status == y?.status && x?.reason == y?.reason && x?.message == y?.message
    }
  }

  /// Sends the newest status unless a write is in flight, or deletes the pod if that is due.
  mutating func sendStatus(_ worker: inout PodWorker, _ step: inout Step) {
    guard !worker.isGone, !worker.isSending, worker.deletion == .none, let uid = worker.apiUID
    else {
      return
    }
    guard worker.ackedVersion < worker.version else { return deleteIfDone(&worker, &step) }
    guard !holdReport(of: worker, cause: step.effects.cause) else { return }
    var pod = worker.object.pod ?? worker.pod
    worker.isPhaseWithheld = worker.mustWithholdPhase
    pod.$status = merged(worker)
    if worker.isDisrupted { worker.addDisruptionTarget(to: &pod, at: step.wall) }
    var request = APIRequest(
      .update, .pod, namespace: worker.key.namespace, name: worker.key.name)
    request.subresource = .status
    request.body = .object(pod.boxed)
    request.options.preconditionUID = uid
    request.circumstances = worker.circumstancesOfReport
    worker.isSending = true
    worker.sentVersion = worker.version
    client.call(
      request, tag: .podStatus(worker.number, version: worker.version), now: step.now,
      into: &step.effects)
  }

  /// `mergePodStatus`: combines the kubelet's conditions with all others from the API. A terminal
  /// phase is withheld while containers may still be running.
  private func merged(_ worker: PodWorker) -> Shared<PodStatus> {
    let status = worker.status
    let shown = worker.pod.status
    let others = shown.conditions.filter { !Self.ownedConditions.contains($0.type) }
    let areAllOwn = status.conditions.allSatisfy { Self.ownedConditions.contains($0.type) }
    let isHeldBack = worker.isPhaseWithheld
    // Usually there is nothing to merge, so the request can share the stored status.
    guard
      !others.isEmpty || !areAllOwn || isHeldBack
        || status.nominatedNodeName != shown.nominatedNodeName
    else { return worker.$status }
    var sent = status
    if !others.isEmpty || !areAllOwn {
      sent.conditions =
        others + status.conditions.filter { Self.ownedConditions.contains($0.type) }
    }
    sent.nominatedNodeName = shown.nominatedNodeName
    if isHeldBack {
      sent.phase = shown.phase
      sent.reason = shown.reason
      sent.message = shown.message
    }
    return Shared(wrappedValue: sent)
  }

  mutating func podStatusAnswered(
    _ number: UInt64, _ version: UInt64, _ response: APIResponse, _ step: inout Step
  ) {
    update(number, &step) { kubelet, worker, step in
      worker.isSending = false
      switch response {
      case .object(let object):
        worker.take(object)
        worker.writtenVersion = object.resourceVersion
        worker.ackedVersion = max(worker.ackedVersion, version)
        kubelet.sendStatus(&worker, &step)
        // The watch may have brought a later write of another client before this response.
        kubelet.compareStatus(&worker, &step)
      case .status(let status) where status.isConflict:
        worker.isSending = true
        let get = APIRequest(
          .get, .pod, namespace: worker.key.namespace, name: worker.key.name)
        kubelet.client.call(
          get, tag: .podForStatus(number, held: worker.object.resourceVersion), now: step.now,
          into: &step.effects)
      case .status(let status) where status.isNotFound:
        // The informer will report the deletion, or a new pod with the same name.
        worker.ackedVersion = max(worker.ackedVersion, version)
        // A static pod may have a new mirror already.
        if worker.isStatic, worker.ackedVersion < worker.version { kubelet.armStatusBatch(&step) }
      default:
        kubelet.armStatusBatch(&step)
      }
    }
  }

  mutating func podForStatusAnswered(
    _ number: UInt64, _ held: Int64, _ response: APIResponse, _ step: inout Step
  ) {
    update(number, &step) { kubelet, worker, step in
      worker.isSending = false
      guard case .object(let object) = response else {
        if kubelet.isFailure(response)?.isNotFound != true || worker.isStatic {
          kubelet.armStatusBatch(&step)
        }
        return
      }
      // A different UID means that this pod was deleted and its name reused.
      guard object.metadata.uid == worker.apiUID else { return }
      // A GET is a consistent read, so it goes back in time only after an etcd restore.
      if object.resourceVersion < held { worker.replace(with: object) } else { worker.take(object) }
      kubelet.sendStatus(&worker, &step)
    }
  }

  /// Deletes the pod from the API once its final status has been written.
  private mutating func deleteIfDone(_ worker: inout PodWorker, _ step: inout Step) {
    let phase = worker.pod.status.phase
    guard worker.isFinished,
      worker.pod.isMirror
        || worker.pod.metadata.deletionTimestamp != nil
          && phase.isFinished
    else { return }
    guard !holdReport(of: worker, cause: step.effects.cause) else { return }
    worker.deletion = .requested
    var request = APIRequest(
      .delete, .pod, namespace: worker.key.namespace, name: worker.key.name)
    request.options.gracePeriodSeconds = 0
    request.options.preconditionUID = worker.uid
    client.call(request, tag: .podDelete(worker.number), now: step.now, into: &step.effects)
  }

  mutating func podDeleteAnswered(_ number: UInt64, _ response: APIResponse, _ step: inout Step) {
    let hasFailed = isFailure(response).map { !$0.isNotFound && !$0.isConflict } ?? false
    update(number, &step) { kubelet, worker, step in
      worker.deletion = hasFailed ? .none : .answered
      if hasFailed { kubelet.armStatusBatch(&step) }
    }
  }

  /// If another client changed the pod's status, corrects it in the next batch (`needsReconcile`).
  mutating func compareStatus(_ worker: inout PodWorker, _ step: inout Step) {
    guard worker.status.startTime != nil, !worker.isSending, worker.ackedVersion == worker.version,
      worker.object.resourceVersion != worker.writtenVersion,
      !Self.isEqualByKubelet(worker.pod.status, worker.status)
    else { return }
    worker.version += 1
    armStatusBatch(&step)
  }

  /// Batches run every 10 s, counted from the kubelet's start. The timer is armed only if there is
  /// work to do.
  mutating func armStatusBatch(_ step: inout Step) {
    guard !isStatusBatchArmed else { return }
    isStatusBatchArmed = true
    let period = Self.batchPeriod.microseconds
    let passed = max(0, (step.now - startedAt).microseconds)
    let wait = period - passed % period
    step.effects.arm(TimerID(tag: Timer.statusBatch), after: Span(microseconds: wait))
  }

  mutating func statusBatchDue(_ step: inout Step) {
    isStatusBatchArmed = false
    retryMirrorPods(&step)
    for number in Array(workers.keys) {
      update(number, &step) { kubelet, worker, step in kubelet.sendStatus(&worker, &step) }
    }
  }
}

extension PodWorker {
  /// A final phase tells the controllers that the pod has stopped, so it waits until that is true.
  fileprivate var mustWithholdPhase: Bool {
    let isFinal = status.isFinished
    let wasFinal = pod.isFinished
    return isFinal && !wasFinal && hasRunning && state != .terminated
  }
}
