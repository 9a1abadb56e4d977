import Basics
import Engine
import Inspection
import KubeAPI
import Kubelet

/// Why a pod is not running and ready.
struct PodDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotRunning(_ key: ObjectKey) -> WhyNot {
    let found: Pod? = world.object(.pod, key)?.pod
    let goal: String = found?.status.phase == .running ? "ready" : "running"
    var chain: RequirementChain = RequirementChain("why is pod \(key.text) not \(goal)?")
    guard let pod: Pod = found else {
      return AbsenceDiagnosis(world).whyMissing(ObjectReference(.pod, key), chain)
    }
    if pod.metadata.deletionTimestamp != nil {
      return chain.waiting(
        .pod(.beingDeleted), for: DeletionDiagnosis(world).whyNotGone(pod.reference).waiter)
    }
    if pod.spec.nodeName.isEmpty { return PlacementDiagnosis(world).whyNotScheduled(pod, chain) }
    chain.pass("the pod is bound to \(pod.spec.nodeName)")
    guard let host: Host = world.host(named: pod.spec.nodeName),
      let kubelet: Process = world.process(.kubelet, on: host.id)
    else {
      return chain.blocked(.pod(.noSuchMachine(pod.spec.nodeName)))
    }
    guard kubelet.isRunning else { return stalled(pod, without: kubelet, chain) }
    chain.pass("its kubelet is running")
    // Containers outlive their runtime, so a ready pod stays ready for a while.
    if let runtime: Process = world.process(.containerRuntime, on: host.id), !runtime.isRunning,
      !pod.isReady
    {
      return stalled(pod, without: runtime, chain)
    }
    return whyNotStarted(pod, by: kubelet, chain)
  }

  /// Why a pod is not ready, as one line of another answer.
  func whatIsMissing(to pod: Pod) -> String {
    whyNotRunning(pod.key).unmet?.words ?? "about to become ready"
  }

  private func stalled(_ pod: Pod, without missing: Process, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    followToleration(of: pod, &chain)
    chain.fail(
      .pod(.processDown(ProcessDiagnosis(world).failure(of: missing))),
      [ProcessDiagnosis(world).state(of: missing)],
      advice: ProcessDiagnosis(world).misconfiguration(of: missing)?.advice)
    guard DeletionDiagnosis(world).restart(of: missing) == nil,
      var eviction = EvictionDiagnosis(world).whyNotEvicted(pod.key).waiter,
      eviction.who != nil
    else { return chain.answer(ProcessDiagnosis(world).recovery(of: missing)) }
    eviction.suppressor = ProcessDiagnosis(world).suppressor(of: missing)
    return chain.answer(eviction)
  }

  /// A daemon pod or a static pod is meant to stay with its node.
  private func followToleration(of pod: Pod, _ chain: inout RequirementChain) {
    guard !["DaemonSet", "Node"].contains(pod.metadata.controller?.kind) else { return }
    chain.follow(ControllerWaits(world).of("taint-eviction-controller", on: pod.reference))
  }

  private func whyNotStarted(_ pod: Pod, by kubelet: Process, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    let node = pod.spec.nodeName
    if pod.wasEvictedForItsLimit {
      return chain.blocked(.pod(.evictedForItsLimit(node: node, message: pod.status.message)))
    }
    if pod.status.isEvicted {
      return chain.blocked(.pod(.evictedForShortage(node: node)), [pod.status.message])
    }
    if let component: Process = world.process(runBy: pod),
      !component.isRunning || ProcessDiagnosis(world).misconfiguration(of: component) != nil
    {
      chain.fail(
        .components([ProcessDiagnosis(world).failure(of: component)]),
        [ProcessDiagnosis(world).state(of: component)])
      return chain.answer(ProcessDiagnosis(world).recovery(of: component))
    }
    if pod.isFinished {
      return chain.blocked(.pod(.finished(status: PodSummary(pod).status)))
    }
    let view: KubeletView = world.kubelets[kubelet.index].view(
      at: world.time(of: kubelet.id).monotonic)
    guard let worker: KubeletView.Pod = view.pods.first(where: { $0.uid == pod.metadata.uid })
    else {
      chain.fail(
        .pod(
          world.isSilenced(kubelet.host)
            ? .processDown(ProcessDiagnosis(world).failure(of: kubelet))
            : .notReceived(node: node)))
      let message: PendingItem? = world.next {
        $0.process == kubelet.id && $0.subject == pod.reference
      }
      return chain.answer(
        message.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(
            world.name(of: kubelet.id), "receives the pod in a watch event",
            suppressor: FaultSearch(world).suppressors(of: kubelet).first))
    }
    if worker.operation == .mounting,
      let volume: WhyNot = StorageDiagnosis(world).volumeObstacle(of: pod, chain)
    {
      return volume
    }
    let ordered = worker.containers.filter(\.isInit) + worker.containers.filter { !$0.isInit }
    // An ordinary init container may count as ready while it runs, and yet holds up the others.
    let blocking = pod.spec.initContainers.filter { $0.restartPolicy != "Always" }.map(\.name)
    let unready: [KubeletView.Container] = ordered.filter {
      (!$0.isReady || blocking.contains($0.name) && $0.state.isRunning)
        && !Self.hasFinished($0, of: pod)
    }
    let regular: [KubeletView.Container] = worker.containers.filter { !$0.isInit }
    let states: [String] = unready.map {
      "container \($0.name): \(Self.words($0, of: pod))"
    }
    if !unready.isEmpty, let obstacle = worker.wait?.obstacle {
      chain.fail(.pod(obstacle), states)
    } else if let first = unready.first(where: { $0.name == worker.wait?.container })
      ?? unready.first
    {
      let problem =
        worker.hasWhatItLacked(for: first)
        ? .notCreated : Self.problem(with: first, of: pod, at: world.wallClock(of: kubelet.host))
      chain.fail(.pod(.container(first.name, problem)), states)
    } else if let done: KubeletView.Container = regular.first(where: {
      Self.hasFinished($0, of: pod)
    }) {
      if let running: KubeletView.Container = regular.first(where: \.state.isRunning) {
        return chain.blocked(.pod(.outlived(running: running.name, finished: done.name)))
      }
      chain.fail(.pod(.statusLags(hasFinished: true)))
    } else if pod.isReady {
      return chain.reached("the pod is running and ready")
    } else if let ready = pod.status.conditions["Ready"], ready.reason == "ReadinessGatesNotReady" {
      return chain.blocked(.pod(.readinessGate(message: ready.message)))
    } else {
      followToleration(of: pod, &chain)
      chain.fail(
        .pod(
          world.isSilenced(kubelet.host) ? .unheard(node: node) : .statusLags(hasFinished: false)))
    }
    let step: PendingItem? = world.next { item in
      guard world.processes[item.process].host == kubelet.host else { return false }
      return item.subject == pod.reference && !item.isRoutine
        || item.topic == .image && worker.operation == .pulling
    }
    return chain.answer(
      .next(
        step, else: world.name(of: kubelet.id),
        worker.operation.map { "is \($0.rawValue)" }
          ?? "waits for a probe or a container to change"))
  }

  /// Whether a container has succeeded and will not be restarted.
  private static func hasFinished(_ container: KubeletView.Container, of pod: Pod) -> Bool {
    guard case .terminated(let end) = container.state else { return false }
    guard pod.container(named: container.name)?.restartPolicy != "Always" else { return false }
    return end.exitCode == 0 && (container.isInit || pod.spec.restartPolicy != "Always")
  }

  private static func problem(with container: KubeletView.Container, of pod: Pod, at now: Timestamp)
    -> Obstacle.ContainerProblem
  {
    if container.wasKilledByLiveness { return .killedByLiveness }
    switch container.state {
    case .waiting(let reason, let message):
      switch StartFailure(rawValue: reason) {
      case .pull?, .pullBackOff?:
        return .cannotPull(image: pod.container(named: container.name)?.image ?? "")
      case .crashLoop?: return .keepsExiting
      default: return .waiting(reason: reason, message: message)
      }
    case .terminated(let end): return .exited(code: Int(end.exitCode), reason: end.reason)
    // The problem may be that of a liveness probe, while the awaited one has yet to run.
    case .running
    where container.probeProblem != nil && pod.isAwaitedProbeDue(of: container, at: now):
      let probe = pod.awaitedProbe(of: container.name)
      return .failsProbe(kind: probe.kind, port: probe.port)
    case .running:
      let isSidecar = pod.container(named: container.name)?.restartPolicy == "Always"
      return container.isInit && !isSidecar ? .initializing : .notReady
    default: return .notCreated
    }
  }

  private static func words(_ container: KubeletView.Container, of pod: Pod) -> String {
    let spec = pod.container(named: container.name)
    let found = words(ofProblem: container.probeProblem)
    var killed = ""
    if container.wasKilledByLiveness {
      let count = max(1, spec?.livenessProbe?.failureThreshold ?? 1)
      killed = "killed after \(count) failed liveness probe\(count == 1 ? "" : "s")\(found); "
    }
    switch container.state {
    case .waiting(let reason, let message):
      return killed + (message.isEmpty ? reason : "\(reason): \(message)")
    case .terminated(let end):
      return killed + "exited with code \(end.exitCode) (\(end.reason))"
    case .running:
      if !killed.isEmpty { return killed + "running again, not ready yet" }
      guard spec?.readinessProbe != nil || spec?.startupProbe != nil else {
        return container.isInit && spec?.isSidecar != true ? "still running" : "running"
      }
      return "running, its \(pod.awaitedProbe(of: container.name).kind) probe "
        + (container.probeProblem == nil ? "has not passed" : "fails\(found)")
    default: return "not created yet"
    }
  }

  /// A probe's failure output as one line. An exec probe may print several lines, or none.
  private static func words(ofProblem found: String?) -> String {
    let lines = (found ?? "").split(whereSeparator: \.isNewline)
    return lines.isEmpty ? "" : ": " + lines.joined(separator: " ")
  }
}

extension KubeletView.Pod {
  /// A container keeps the reason of its last failure until it has started.
  fileprivate func hasWhatItLacked(for container: KubeletView.Container) -> Bool {
    guard case .waiting(let reason, _) = container.state else { return false }
    let lacks: [StartFailure?] = [.configuration, .pull, .pullBackOff]
    let isOnlyOne = containers.count { !$0.isInit && !$0.state.isRunning } == 1
    let isUnderWay = operation == .creating || operation == .starting
    return isUnderWay && isOnlyOne && lacks.contains(StartFailure(rawValue: reason))
  }
}

extension PodWait {
  /// Nil if it is about one container, whose state says more.
  fileprivate var obstacle: Obstacle.Pod? {
    switch self {
    case .network(let problem): .noNetwork(problem: problem)
    case .sandbox(let error): .noSandbox(error: error)
    case .volumes(let error): .mountFails(error: error)
    case .stop(let error): .cannotStop(error: error)
    case .container, .initContainer: nil
    }
  }

  fileprivate var container: String? {
    switch self {
    case .container(let name, _), .initContainer(let name): name
    case .network, .sandbox, .volumes, .stop: nil
    }
  }
}

extension Pod {
  fileprivate func container(named name: String) -> Container? {
    (spec.containers + spec.initContainers).first { $0.name == name }
  }

  fileprivate func isAwaitedProbeDue(of running: KubeletView.Container, at now: Timestamp) -> Bool {
    guard awaitedProbe(of: running.name).kind == "readiness",
      case .running(let start?) = running.state
    else { return true }
    guard let probe = container(named: running.name)?.readinessProbe else { return false }
    return now - start >= .seconds(Int(probe.initialDelaySeconds))
  }

  /// Other probes do not run until the startup probe has passed.
  fileprivate func awaitedProbe(of name: String) -> (kind: String, port: String?) {
    let statuses = status.containerStatuses + status.initContainerStatuses
    let isStarted = statuses.first { $0.name == name }?.started ?? false
    let startup = isStarted ? nil : container(named: name)?.startupProbe
    let probe = startup ?? container(named: name)?.readinessProbe
    let port = ["httpGet", "tcpSocket", "grpc"].compactMap { probe?.carried[$0]?["port"] }.first
    return (startup == nil ? "readiness" : "startup", port.map { $0.stringValue ?? $0.text() })
  }

  /// As opposed to a shortage on its node.
  package var wasEvictedForItsLimit: Bool {
    status.isEvicted && Complaint(status.message) == .limitExceeded
  }
}
