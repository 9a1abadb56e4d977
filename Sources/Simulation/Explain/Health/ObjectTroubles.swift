import Basics
import ControllerRuntime
import Controllers
import Engine
import Inspection
import KubeAPI

/// Finds what is unmet in the objects that etcd holds.
struct ObjectTroubles {
  let world: World
  let observation: Observation

  /// What keeps the cluster from converging, most important first.
  var outstanding: [Trouble] {
    let found = nodes + networkPlugin + deployments + dns + otherWorkloads + systemRollouts + pods
    guard found.isEmpty else { return found }
    let early = shortOwners
    return early.isEmpty ? world.unmetGoals().map(Trouble.other) : early
  }

  /// What falls short of the user's wishes although every controller may have done its work.
  var lasting: [Trouble] {
    blockedDrain + heldBackWorkloads + failedJobs + evictedPods + failingSystemPods + deletions
      + nodesUnderPressure + unboundClaims
  }

  // MARK: Nodes

  private var nodes: [Trouble] {
    func trouble(_ state: Trouble.NodeState, where matches: (Observation.Node) -> Bool) -> Trouble?
    {
      let names = observation.nodes.filter(matches).map(\.name)
      return names.isEmpty ? nil : .nodes(names, state)
    }
    let lacksNetwork =
      world.spec.isBare
      && observation.nodes.contains { $0.age != nil && !world.isNetworkConfigured(on: $0.host) }
    let found = [
      trouble(.off) { !$0.isPowered && $0.ready == "True" },
      trouble(.unregistered) { $0.isPowered && $0.age == nil && world.hasJoined($0.host) },
      lacksNetwork ? .controlPlane(.noPodNetwork) : nil,
      trouble(.notReady) { node in
        // A node that is off is outstanding only until the controllers have reacted with a taint.
        let isTainted = node.taints.contains { $0.key.hasPrefix("node.kubernetes.io/") }
        return node.age != nil && node.ready != "True" && (node.isPowered || !isTainted)
      },
    ]
    return found.compactMap { $0 }
  }

  private var nodesUnderPressure: [Trouble] {
    guard !observation.isLarge else { return [] }
    let names = world.objects(.node).compactMap(\.node).filter { node in
      node.status.conditions.contains { $0.type.hasSuffix("Pressure") && $0.status == "True" }
    }.map(\.metadata.name)
    return names.isEmpty ? [] : [.nodes(names, .underPressure)]
  }

  // MARK: Workloads

  private var deployments: [Trouble] {
    world.userObjects(.deployment).compactMap(\.deployment).compactMap { deployment in
      shortfall(of: deployment).map { .workload(deployment.reference, $0) }
    }
  }

  private func shortfall(of deployment: Deployment) -> Trouble.Shortfall? {
    let status = deployment.status
    let desired = deployment.spec.replicas ?? 1
    let isObserved = status.observedGeneration >= deployment.metadata.generation
    let hasOldPods = status.replicas > status.updatedReplicas
    let isCurrent = isObserved && !hasOldPods && status.updatedReplicas == desired
    let isAvailable = status.availableReplicas == desired
    if isAvailable, let reason = reasonForIdleness(of: deployment.boxed) {
      return isCurrent ? nil : reason
    }
    // While old pods remain, the number of available ones swings around the desired one.
    if !hasOldPods, !isAvailable {
      return count(deployment.reference, available: status.availableReplicas, desired: desired)
    }
    guard !isCurrent else { return nil }
    let isStalled = isObserved && status.conditions["Progressing"]?.status == "False"
    return isStalled ? .stalled : .rollingOut
  }

  /// A pod, and then its ReplicaSet, know that it is not ready a moment before its Deployment does.
  private var shortOwners: [Trouble] {
    let replicaSets = world.userObjects(.replicaSet).compactMap(\.replicaSet)
      .filter { $0.status.readyReplicas < $0.spec.replicas ?? 1 }.map(\.boxed)
    let pods = observation.pods.userPods.lazy
      .filter { $0.phase == "Running" && !$0.isReady && !$0.isTerminating }
      .compactMap { world.object(.pod, $0.key) }.filter {
        $0.metadata.controller?.kind == "ReplicaSet"
      }
    let uncounted = observation.isLarge ? [] : world.workloadsWithUncountedLoss
    let owners = (replicaSets + pods.prefix(1) + uncounted).map(world.workload(of:)).unique
    // The garbage collector may have yet to remove what a deleted owner has left.
    return owners.filter { world.object($0.kind, $0.key) != nil }
      .map { .workload($0, .other("short of ready pods")) }
  }

  /// A kubelet takes up to a second to notice that a container has stopped.
  var unreportedExits: [Trouble] {
    let ready = observation.pods.userPods.filter { $0.isReady && !$0.isTerminating }
    for node in ready.map(\.node).unique {
      guard let host = world.host(named: node), host.isPowered else { continue }
      let running = world.runningPods(on: host).map(\.key)
      if let pod = ready.first(where: { $0.node == node && !running.contains($0.key) }) {
        return [.unreportedExit(pod.key, node: node)]
      }
    }
    return []
  }

  private var otherWorkloads: [Trouble] {
    world.unsettledWorkloads.compactMap { reference, state in
      guard let object = world.object(reference.kind, reference.key) else { return nil }
      return .workload(reference, shortfall(of: object) ?? .other(state))
    }
  }

  /// No pod gets a network without it, so its trouble comes before theirs.
  private var networkPlugin: [Trouble] {
    guard world.spec.isBare else { return [] }
    return world.userObjects(.daemonSet).compactMap { daemons in
      let volumes = daemons.json()["spec"]?["template"]?["spec"]?["volumes"]?.arrayValue ?? []
      guard
        volumes.contains(where: { $0["hostPath"]?.string("path").hasPrefix("/etc/cni") == true }),
        let progress = daemons.workload?.progress, awaitsPod(of: daemons.reference)
      else { return nil }
      let shortage = count(
        daemons.reference, available: progress.available, desired: progress.desired)
      return .workload(daemons.reference, shortage)
    }
  }

  /// Whether it has a pod that is not ready, although that pod's node is.
  private func awaitsPod(of workload: ObjectReference) -> Bool {
    world.pods(of: workload).contains { pod in
      let node = observation.nodes.place(of: pod.spec.nodeName).map { observation.nodes[$0] }
      return pod.isLive && !pod.status.conditions.isTrue("Ready") && node?.ready ?? "True" == "True"
    }
  }

  private func shortfall(of object: APIObject) -> Trouble.Shortfall? {
    if let job: Job = object.view() {
      return .completions(
        done: world.completions(of: job), desired: Int(job.completions ?? 1),
        failed: Int(job.failed))
    }
    guard let progress = object.workload?.progress else { return nil }
    if object.kind == .statefulSet, progress.available != progress.desired {
      return count(object.reference, available: progress.available, desired: progress.desired)
    }
    return progress.available < progress.desired ? nil : reasonForIdleness(of: object)
  }

  /// Why a workload that is not up to date is not rolling out either.
  private func reasonForIdleness(of workload: APIObject) -> Trouble.Shortfall? {
    if workload.metadata.deletionTimestamp != nil { return .beingDeleted }
    if workload.deployment?.spec.paused == true { return .paused }
    return workload.workload?.progress?.isObserved == false ? .generationNotObserved : nil
  }

  private func count(_ workload: ObjectReference, available: Int32, desired: Int32)
    -> Trouble.Shortfall
  {
    // A large cluster has too many pods to count for each workload.
    let ready =
      observation.isLarge
      ? Int(available)
      : world.pods(of: workload).count { $0.isLive && $0.status.conditions.isTrue("Ready") }
    return .pods(ready: ready, available: Int(available), desired: Int(desired))
  }

  private var dns: [Trouble] {
    guard let coreDNS = world.object(.deployment, Trouble.coreDNS)?.deployment else { return [] }
    return coreDNS.status.availableReplicas == 0 && coreDNS.spec.replicas != 0 ? [.noDNS] : []
  }

  /// The cluster's own workloads count once the user has changed them. A node that is down is no
  /// fault of theirs.
  private var systemRollouts: [Trouble] {
    let changed = [ResourceKind.daemonSet, .deployment].flatMap {
      world.objects($0, in: Trouble.coreDNS.namespace)
    }.filter { $0.key.isSystemComponent && $0.metadata.generation > 1 }
    return changed.compactMap { object in
      guard let progress = object.workload?.progress, !progress.isComplete else { return nil }
      guard awaitsPod(of: object.reference) else { return nil }
      let shortage = count(
        object.reference, available: progress.available, desired: progress.desired)
      return .workload(
        object.reference, progress.available < progress.desired ? shortage : .rollingOut)
    }
  }

  private var pods: [Trouble] {
    let history = world.failedJobPodStatuses
    return observation.pods.userTally.byStatus.compactMap { entry in
      let count = entry.count - history.count { $0 == entry.status }
      let health = PodHealth(status: entry.status, isReady: entry.state.isReady)
      guard count > 0, entry.status != "Evicted", health == .starting || health == .failing,
        let pod = observation.pods.userPods.first(where: { $0.summary.status == entry.status })
      else { return nil }
      return .pods(count, status: entry.status, example: pod.key)
    }
  }

  // MARK: What can last

  /// Convergence leaves the cluster's own workloads out.
  private var failingSystemPods: [Trouble] {
    let failing = world.pods(of: ObjectReference(.deployment, Trouble.coreDNS)).first { pod in
      pod.isLive && pod.status.containerStatuses.contains { !$0.ready && $0.restartCount > 2 }
    }
    return failing.map { [.systemPodsFail(world.workload(of: $0.boxed))] } ?? []
  }

  /// The calls of the pods' own programs, as Why reads them.
  var failingCalls: [Trouble] {
    guard let call = world.calls.last(where: { !$0.isTyped && world.isFailing($0) }),
      let pod = world.object(.pod, call.pod)
    else { return [] }
    return [.callsFail(world.workload(of: pod), to: call.destination, error: call.error ?? "")]
  }

  /// A master's component that its own files keep from running, while other masters do its work.
  var brokenComponents: [Trouble] {
    let roles: [Process.Role] = [.apiServer, .scheduler, .controllerManager]
    let processes = world.masterHosts.flatMap { host in
      roles.compactMap { world.process($0, on: host) }
    }
    return processes.filter {
      !$0.isRunning && ProcessDiagnosis(world).misconfiguration(of: $0) != nil
    }.map {
      .componentBroken($0.role, host: world.hosts[$0.host].name)
    }
  }

  /// A node whose kubelet has no pod for kube-proxy, although nothing is under way.
  var missingProxies: [Trouble] {
    guard world.now - world.lastWorkAt >= Convergence.quietSpan else { return [] }
    let missing = world.processes.proxies.first { id in
      !world.processes[id].isRunning && world.startWait(of: world.processes[id]) == .pod
        && world.hasJoined(world.processes[id].host)
        && !world.hosts[world.processes[id].host].isRemoved
    }
    return missing.map {
      [.componentBroken(.kubeProxy, host: world.hosts[world.processes[$0].host].name)]
    } ?? []
  }

  /// CoreDNS may be ready, and yet out of some nodes' reach.
  var failingLookups: [Trouble] {
    let reach = world.object(.service, Trouble.dnsService).flatMap(world.reach(of:))
    return reach?.failure == nil ? [] : [.lookupsFail]
  }

  var unstableWorkloads: [Trouble] {
    UnstablePods(world).all.map { .unstable($0.workload, $0.sign) }
  }

  /// Of those that create and delete pods, or lead requests to them, the first that has a change to act on.
  var dueReactions: [Trouble] {
    guard !world.isPlanted(.calmIgnoresDueWork) else { return [] }
    let busy = world.masterHosts.compactMap { world.process(.controllerManager, on: $0) }.filter(
      \.isRunning
    )
    .flatMap { world.controllerHost(of: $0.id)?.controllersYetToReact ?? [] }
    let actors = busy.map(Actor.init(controller:))
    if let first = actors.first(where: { Self.moversOfPods.contains($0.name) }) {
      return [.awaitsReaction(first)]
    }
    let isProxyBehind = world.processes.proxies.map { world.processes[$0] }.contains {
      $0.isRunning && world.proxies[$0.index].awaitsTurn
    }
    return isProxyBehind ? [.awaitsReaction(Actor(.kubeProxy))] : []
  }

  private static let moversOfPods: [String] = [
    "deployment", "replicaset", "replication controller", "statefulset", "daemonset", "job",
    "cronjob",
    "garbage collector", "namespace", "taint-eviction", "endpointslice",
  ]

  /// Nil if the requests to the entrance have a fault behind them, and not just its youth.
  func startingService(behind reach: Reach) -> Trouble? {
    let youth = Span.minutes(2)
    let timeForRules = Span.seconds(2)
    guard [.noEndpoint, .noRules, .noAddress].contains(reach.failure),
      let entrance = world.object(reach.target.kind, reach.target.key),
      let created = entrance.metadata.creationTimestamp, world.wallClock - created < youth
    else { return nil }
    let keys = entrance.service.map { [$0.key] } ?? entrance.routedServices
    let services = keys.compactMap { world.object(.service, $0)?.service }
    func hasServed(_ service: Service) -> Bool {
      world.objects(.endpointSlice, in: service.key.namespace, prefix: service.key.name + "-")
        .flatMap { world.revisions(of: $0.reference) }.contains { state in
          state.object?.endpointSlice?.endpoints.contains { $0.ready != false } == true
            && state.at.map { world.now - $0 > timeForRules } ?? true
        }
    }
    func isAwaitingPods(_ service: Service) -> Bool {
      let namespace = service.key.namespace
      let templates = [ResourceKind.deployment, .statefulSet, .daemonSet]
        .flatMap { world.objects($0, in: namespace) }.compactMap {
          $0.workload?.template.metadata.labels
        }
      let labels = templates + world.livePods(in: namespace).map(\.metadata.labels)
      return !service.spec.selector.isEmpty
        && labels.contains(where: service.spec.selector.isSubset)
    }
    let isStarting =
      !services.isEmpty && services.allSatisfy { isAwaitingPods($0) && !hasServed($0) }
    return isStarting ? .notUpYet(reach.target) : nil
  }

  /// Nothing replaces an evicted pod that has no controller.
  private var evictedPods: [Trouble] {
    let status = "Evicted"
    guard observation.pods.userTally.byStatus.contains(where: { $0.status == status }) else {
      return []
    }
    let lost = observation.pods.userPods.filter {
      $0.summary.status == status && world.object(.pod, $0.key)?.metadata.controller == nil
    }
    return lost.first.map { [.pods(lost.count, status: status, example: $0.key)] } ?? []
  }

  /// A claim that only waits for its first pod, or for its provisioner, is no trouble.
  private var unboundClaims: [Trouble] {
    ControllerWaits(world).of("persistentvolume-controller").compactMap { wait in
      switch wait.reason {
      case .noMatchingVolume, .noStorageClass:
        let claim: PersistentVolumeClaim? = world.object(wait.subject.kind, wait.subject.key)?
          .view()
        return claim?.phase == "Pending" ? .unboundClaim(wait.subject) : nil
      default: return nil
      }
    }
  }

  private var failedJobs: [Trouble] {
    world.userObjects(.job).map(Job.init)
      .filter { $0.metadata.controller == nil && $0.outcome?.type == "Failed" }
      .map { .jobFailed($0.reference) }
  }

  /// A drain repeats its request every five seconds.
  private var blockedDrain: [Trouble] {
    let recent = world.recordedInputs.reversed().prefix(50).prefix {
      world.now - $0.at < .seconds(8)
    }
    for recorded in recent {
      guard case .request(let request) = recorded.input, request.subresource == .eviction,
        let pod = world.object(.pod, request.key)?.pod, pod.isSubjectToBudgets,
        let budget = world.objects(.podDisruptionBudget, in: pod.key.namespace)
          .map(PodDisruptionBudget.init).first(where: { $0.covers(pod) }),
        budget.disruptionsAllowed == 0, !budget.exempts(pod),
        budget.disruptedPods[pod.key.name] == nil
      else { continue }
      return [.drainBlocked(node: pod.spec.nodeName)]
    }
    return []
  }

  private var heldBackWorkloads: [Trouble] {
    let scalers = world.objects(.horizontalPodAutoscaler).map(HorizontalPodAutoscaler.init)
    guard !scalers.isEmpty else { return [] }
    let waits = ControllerWaits(world).of("horizontal-pod-autoscaler")
    let waiting = waits.compactMap { wait -> Trouble? in
      guard case .stabilizing(let current, let wanted) = wait.reason,
        let scaler = scalers.first(where: { $0.reference == wait.subject }),
        let target = scaler.target(in: world.registry)
      else { return nil }
      return .misscaled(target, has: current, needs: wanted, metrics: scaler.metricsSummary)
    }
    let capped = scalers.filter(\.isCapped).compactMap { scaler in
      scaler.target(in: world.registry).map {
        Trouble.atMaximum($0, Int(scaler.maxReplicas), metrics: scaler.metricsSummary)
      }
    }
    return waiting + capped + scalers.filter(\.isBlind).map { .notScaling($0.reference) }
  }

  /// Pods come last, because whatever else is being deleted may be waiting for them.
  private var deletions: [Trouble] {
    let others: [ResourceKind] =
      observation.isLarge
      ? [.namespace] : world.kindsInUse.filter { ![.pod, .event, .lease].contains($0) }
    var deleted = others.flatMap(world.objects).filter { $0.metadata.deletionTimestamp != nil }
      .map(\.reference)
    if observation.pods.userTally.byStatus.contains(where: { $0.status == "Terminating" }) {
      deleted += observation.pods.userPods.filter(\.isTerminating).map {
        ObjectReference(.pod, $0.key)
      }
    }
    let example = deleted.first { $0.kind == .namespace } ?? deleted.first
    return example.map { [.deleting(deleted.count, example: $0)] } ?? []
  }
}

extension Observation {
  /// Whether a scan of all objects is too slow for every frame.
  package var isLarge: Bool { pods.count + nodes.count > 600 }
}

extension HorizontalPodAutoscaler {
  fileprivate var isBlind: Bool {
    conditions.isEmpty
      || conditions.contains { $0.status == "False" && $0.type != "ScalingLimited" }
  }

  fileprivate var isCapped: Bool {
    conditions["ScalingLimited"]?.reason == "TooManyReplicas" && conditions.isTrue("ScalingActive")
      && desiredReplicas == maxReplicas && metrics.contains(where: \.isAboveTarget)
  }
}

extension AutoscalingMetric {
  /// Taken to be so for a metric that is not a utilization.
  fileprivate var isAboveTarget: Bool {
    utilization.map { (current.field("averageUtilization") as Int32) > $0 } ?? true
  }
}
