import Basics
import ControllerRuntime
import KubeAPI

// Computes a pod's status (`generateAPIPodStatus`, `convertToAPIContainerStatuses`, `getPhase`,
// `status/generate.go`).
extension KubeletWork {
  mutating func generateStatus(
    _ worker: inout PodWorker, isTerminal: Bool, _ step: Step
  ) -> PodStatus {
    let pod = worker.pod
    var status = PodStatus()
    status.qosClass = pod.status.qosClass.isEmpty ? pod.spec.computedQOSClass : pod.status.qosClass
    status.observedGeneration = pod.metadata.generation
    status.nominatedNodeName = pod.status.nominatedNodeName
    if worker.isRejected, let failure = worker.failure {
      status.phase = .failed
      status.reason = failure.reason
      status.message = failure.message
      return status
    }
    for at in worker.containers.indices where worker.component == nil {
      beginProbes(&worker, at, step)
    }
    var statuses = worker.containers.indices.map { containerStatus(worker, $0) }
    for at in 0..<worker.regular.upperBound where worker.containers[at].id != nil {
      statuses[at].carried = resourceStatus(worker, at)
    }
    status.initContainerStatuses = Array(statuses[..<worker.initCount])
    status.containerStatuses = Array(statuses[worker.regular])
    status.phase = phase(worker, status, isTerminal)
    let shown = pod.status.phase
    if !worker.isStatic, shown.isFinished { status.phase = shown }
    if status.phase == worker.status.phase {
      status.reason = worker.status.reason
      status.message = worker.status.message
    }
    if let failure = worker.failure {
      status.phase = .failed
      status.reason = failure.reason
      status.message = failure.message
    }
    status.hostIP = config.nodeIP
    // A stopped sandbox has no IP, so the status keeps the previous one.
    status.podIP =
      pod.spec.hostNetwork
      ? config.nodeIP
      : (worker.isSandboxReady ? worker.ip : isTerminal ? worker.status.podIP : "")
    status.carried = carriedIPs(&worker, status.podIP)
    if statuses.count > worker.regular.upperBound {
      status.carried["ephemeralContainerStatuses"] = .array(
        statuses[worker.regular.upperBound...].map(\.json))
    }
    status.conditions = conditions(worker, status)
    worker.addResize(to: &status, at: step.wall)
    return status
  }

  /// `hostIPs` and `podIPs`.
  private func carriedIPs(_ worker: inout PodWorker, _ ip: String) -> Carried {
    if ip.isEmpty { return hostIPs }
    if worker.carriedFor == ip { return worker.carriedIPs }
    var object = hostIPs.object
    object["podIPs"] = Self.list(ip)
    worker.carriedFor = ip
    worker.carriedIPs = Carried(object)
    return worker.carriedIPs
  }

  /// The `hostIPs` field, which is the same for every pod on the node.
  static func hostIPs(_ ip: String) -> Carried {
    ip.isEmpty ? Carried() : Carried(JSONObject([("hostIPs", list(ip))]))
  }

  private static func list(_ ip: String) -> JSONValue {
    .array([.object(JSONObject([("ip", .string(ip))]))])
  }

  private func containerStatus(_ worker: PodWorker, _ at: Int) -> ContainerStatus {
    let record = worker.containers[at]
    let spec = worker.spec(at)
    var status = ContainerStatus()
    status.name = spec.name
    status.image = spec.image
    status.restartCount = record.restartCount
    status.started = record.isStarted
    status.lastState = record.last.map { .terminated($0) } ?? .none
    if let image = record.image, record.id != nil {
      status.image = image.reference
      status.imageID = image.repoDigest
    }
    status.containerID = record.fullID
    // A container is not reported as running until its postStart hook has finished.
    switch worker.operation == .postStart(at) ? .created : record.state {
    case .none, .created:
      status.state = .waiting(
        reason: worker.initCount > 0 ? "PodInitializing" : "ContainerCreating", message: "")
    case .running:
      status.state = .running(startedAt: record.startedAt?.truncatedToSeconds)
      // A non-sidecar init container is ready only after it has succeeded (`UpdatePodStatus`).
      status.ready = record.isReady && (!record.isInit || record.isSidecar)
    case .exited:
      if let end = record.termination { status.state = .terminated(end) }
      status.ready = record.isInit && !record.isSidecar && record.exit?.exitCode == 0
    }
    // A successful init container is reported as terminated, even a sidecar that will be restarted.
    let hasSucceeded = record.isInit && record.state == .exited && record.exit?.exitCode == 0
    if let waiting = record.waiting, record.state != .running, !hasSucceeded,
      shouldStart(worker, at)
    {
      if case .terminated = status.state { status.lastState = status.state }
      status.state = .waiting(reason: waiting.reason, message: waiting.message)
    }
    return status
  }

  // MARK: Phase

  /// `getPhase`. A waiting container is classified by how its last instance terminated.
  private func phase(_ worker: PodWorker, _ status: PodStatus, _ isTerminal: Bool) -> PodPhase {
    func canRestart(_ at: Int, _ end: ContainerTermination) -> Bool {
      worker.spec(at).isToRestart(after: end.exitCode, in: worker.pod.spec)
    }
    var pendingInit = 0
    var pendingSidecars = 0
    var (running, waiting, stopped, succeeded, finished) = (0, 0, 0, 0, 0)
    for (at, container) in status.initContainerStatuses.enumerated() {
      let end = Self.end(of: container)
      if worker.containers[at].isSidecar {
        switch container.state {
        case .running:
          running += 1
          if container.started != true { pendingSidecars += 1 }
        case .terminated: break
        default:
          if end == nil {
            pendingSidecars += 1
            waiting += 1
          }
        }
        continue
      }
      if container.state.isRunning || end == nil { pendingInit += 1 }
      if let end, end.exitCode != 0, !canRestart(at, end) { return .failed }
    }
    for (index, container) in status.containerStatuses.enumerated() {
      if container.state.isRunning {
        running += 1
      } else if let end = Self.end(of: container) {
        stopped += 1
        if end.exitCode == 0, case .terminated = container.state { succeeded += 1 }
        if !canRestart(worker.initCount + index, end) { finished += 1 }
      } else {
        waiting += 1
      }
    }
    if pendingInit > 0 || pendingSidecars > 0 && !worker.isInitialized || waiting > 0 {
      return .pending
    }
    if running > 0 { return .running }
    guard stopped > 0 else { return .pending }
    if isTerminal { return stopped == succeeded ? .succeeded : .failed }
    if stopped != finished { return .running }
    return stopped == succeeded ? .succeeded : .failed
  }

  /// The container's current termination state, or else its last one.
  private static func end(of status: ContainerStatus) -> ContainerTermination? {
    if case .terminated(let end) = status.state { return end }
    if status.state.isRunning { return nil }
    if case .terminated(let end) = status.lastState { return end }
    return nil
  }

  // MARK: Conditions

  private func conditions(_ worker: PodWorker, _ status: PodStatus) -> [Condition] {
    var list = worker.pod.status.conditions.filter { !Self.ownedConditions.contains($0.type) }
    let generation = worker.pod.metadata.generation
    func make(_ type: String, _ isTrue: Bool, _ reason: String = "", _ message: String = "")
      -> Condition
    {
      var condition = Condition(
        type: type, status: isTrue ? "True" : "False", reason: reason, message: message)
      condition.observedGeneration = generation > 0 ? generation : nil
      return condition
    }
    let sandbox = worker.isSandboxReady && worker.sandbox != nil
    list.append(make("PodReadyToStartContainers", sandbox))
    let initialized = initializedProblem(worker, status)
    list.append(make("Initialized", initialized.isTrue, initialized.reason, initialized.message))
    let ready = readyProblem(worker, status)
    var gates: [String] = []
    if ready.isTrue {
      for gate in worker.pod.spec.readinessGates {
        switch list[gate]?.status {
        case "True"?: break
        case let other?:
          gates.append("the status of pod readiness gate \"\(gate)\" is not \"True\", but \(other)")
        case nil:
          gates.append("corresponding condition of pod readiness gate \"\(gate)\" does not exist.")
        }
      }
    }
    if gates.isEmpty {
      list.append(make("Ready", ready.isTrue, ready.reason, ready.message))
    } else {
      list.append(make("Ready", false, "ReadinessGatesNotReady", gates.joined(separator: ", ")))
    }
    list.append(make("ContainersReady", ready.isTrue, ready.reason, ready.message))
    list.append(make("PodScheduled", true))
    return list
  }

  private typealias Verdict = (isTrue: Bool, reason: String, message: String)

  private func initializedProblem(_ worker: PodWorker, _ status: PodStatus) -> Verdict {
    if worker.initCount == 0 {
      return (true, status.phase == .succeeded ? "PodCompleted" : "", "")
    }
    if status.phase == .succeeded { return (true, "PodCompleted", "") }
    if worker.isInitialized { return (true, "", "") }
    var missing: [String] = []
    for (at, container) in status.initContainerStatuses.enumerated() {
      let isDone =
        worker.containers[at].isSidecar ? container.started == true : container.ready
      if !isDone { missing.append(container.name) }
    }
    if missing.isEmpty { return (true, "", "") }
    let names = missing.joined(separator: " ")
    return (false, "ContainersNotInitialized", "containers with incomplete status: [\(names)]")
  }

  private func readyProblem(_ worker: PodWorker, _ status: PodStatus) -> Verdict {
    if status.phase == .succeeded { return (false, "PodCompleted", "") }
    if status.phase == .failed { return (false, "PodFailed", "") }
    var unready: [String] = []
    for (at, container) in status.initContainerStatuses.enumerated()
    where worker.containers[at].isSidecar && !container.ready {
      unready.append(container.name)
    }
    for container in status.containerStatuses where !container.ready {
      unready.append(container.name)
    }
    if unready.isEmpty { return (true, "", "") }
    let names = unready.joined(separator: " ")
    return (false, "ContainersNotReady", "containers with unready status: [\(names)]")
  }
}
