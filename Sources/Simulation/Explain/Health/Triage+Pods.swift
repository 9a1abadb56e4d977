import Basics
import Engine
import Inspection
import KubeAPI
import Kubelet

extension Triage {
  private static let evictionMemory: Span = .minutes(10)
  /// The reasons of a condition `DisruptionTarget` that no user has asked for.
  private static let unaskedDeletions: [String] = [
    "DeletionByTaintManager", "DeletionByPodGC", "PreemptionByScheduler",
  ]

  func trouble(of pod: Pod) -> Trouble? {
    guard pod.status.phase == .failed || pod.isActive && !pod.isUp else { return nil }
    return .pod(pod.key, status: pod.status.isEvicted ? .evicted : PodSummary(pod).status)
  }

  /// A pod or a ReplicaSet whose owner is gone, or has yet to hear of its trouble.
  func stragglers(_ observation: Observation) -> [Trouble] {
    if let pod = strayPod(observation) { return [.pod(pod.key, status: pod.summary.status)] }
    let lagging = world.userObjects(.replicaSet).lazy.compactMap(\.replicaSet).first { set in
      let desired = set.spec.replicas ?? 1
      return set.status.replicas != desired || set.status.readyReplicas != desired
        || set.status.observedGeneration < set.metadata.generation
    }
    guard let lagging else { return [] }
    let owner = world.workload(of: lagging.boxed)
    let hasOwner = world.object(owner.kind, owner.key) != nil
    return [.workload(hasOwner ? owner : lagging.reference, .uncounted)]
  }

  private func strayPod(_ observation: Observation) -> Observation.Pod? {
    let hasUnready = observation.pods.readyCount < observation.pods.userCount
    guard hasUnready || world.hosts.contains(where: \.isRemoved) else { return nil }
    return observation.pods.first {
      !$0.isTerminating && !$0.key.isSystemComponent && isAwaited($0)
    }
  }

  /// Whether the cluster cannot converge while the pod stays as it is.
  func isAwaited(_ pod: Observation.Pod) -> Bool {
    guard !pod.phase.isFinished else { return false }
    guard let host = world.host(named: pod.node) else {
      return !pod.isReady || world.hosts.contains { $0.name == pod.node }
    }
    guard !pod.isReady, !host.isPowered else { return !pod.isReady }
    let isDaemon = world.object(.pod, pod.key)?.metadata.controller?.kind == "DaemonSet"
    return !pod.isTerminating && !isDaemon
  }

  /// A kubelet takes up to a second to notice that a container has stopped.
  func unreportedExits(_ observation: Observation) -> [Trouble] {
    let ready = observation.pods.userPods.filter { $0.isReady && !$0.isTerminating }
    for node in ready.map(\.node).unique {
      guard let host = world.host(named: node), host.isPowered else { continue }
      if let pod = ready.first(where: { $0.node == node && !facts.runs($0.key, on: host.id) }) {
        return [.unreportedExit(pod.key, node: node)]
      }
    }
    return []
  }

  // MARK: Pods that are gone

  /// The pods without a controller that the cluster has removed since the user last changed an
  /// object. Only a small cluster's records keep their objects.
  ///
  /// - Parameter known: the answer when `start` was the last record.
  func lostPods(after start: TraceID, known: [ObjectKey]) -> [ObjectKey] {
    guard world.spec.isSmall else { return [] }
    let change = world.recordedInputs.reversed().prefix { $0.record > start }.first {
      if case .request(let request) = $0.input { request.isMutating } else { false }
    }
    let unread = world.trace.total - min((change?.record ?? start).rawValue, world.trace.total)
    let removals = world.trace.newest(.max, scanning: Int(unread)) { Self.losesPod($0.record.note) }
    let lost = removals.reversed().compactMap(\.record.note.subject?.key)
    return ((change == nil ? known : []) + lost).filter { world.object(.pod, $0) == nil }
  }

  private static func losesPod(_ note: Note) -> Bool {
    guard case .write(let write, _) = note.reason, write == .deleted || write == .finalized,
      let pod = note.circumstances?.change?.object.pod, pod.metadata.controller == nil,
      let disruption = pod.status.conditions["DisruptionTarget"]
    else { return false }
    return disruption.status == "True" && unaskedDeletions.contains(disruption.reason)
  }

  // MARK: Pods that do not stay up

  func instability(of workload: ObjectReference, _ pods: [Pod]) -> Trouble? {
    if let evicted = evictedPod(among: pods) {
      return .unstable(workload, pod: evicted.key, .evicted(message: evicted.status.message))
    }
    if let due = pods.first(where: {
      $0.isActive && $0.isReady && world.evictionDue(of: $0.key) != nil
    }) {
      return .unstable(workload, pod: due.key, .dueForEviction(node: due.spec.nodeName))
    }
    let nodes = pods.filter(\.isActive).map(\.spec.nodeName).unique.compactMap(world.host(named:))
    return nodes.lazy.flatMap(ailments).first { found in pods.contains { $0.key == found.pod } }
      .map { .unstable(workload, pod: $0.pod, .ailing($0.ailment)) }
  }

  func unstableWorkloads(_ observation: Observation, besides listed: [ObjectReference])
    -> [Trouble]
  {
    var keys = world.hosts.flatMap(ailments).map(\.pod).filter { !$0.isSystemComponent }
    if observation.pods.userTally.entries.contains(where: { $0.status == .evicted }) {
      keys += observation.pods.userPods.filter { $0.summary.status == .evicted }.map(\.key)
    }
    for node in observation.nodes where node.ownTaint?.effect == "NoExecute" {
      keys += observation.pods.pods(on: node.name).map(\.key).filter { !$0.isSystemComponent }
    }
    let workloads = keys.compactMap { world.object(.pod, $0) }.map(world.workload(of:)).unique
    return workloads.filter { !listed.contains($0) }.compactMap {
      instability(of: $0, world.pods(of: $0))
    }
  }

  private func ailments(on host: Host) -> [(pod: ObjectKey, ailment: PodAilment)] {
    guard let kubelet = world.process(.kubelet, on: host.id), kubelet.isRunning else { return [] }
    return world.kubelets[kubelet.index].ailments(at: world.wallClock(of: host.id)).filter {
      if case .restarted = $0.ailment { !wasRestartedByUser($0.pod) } else { true }
    }
  }

  /// `restart all` kills the components' processes.
  private func wasRestartedByUser(_ key: ObjectKey) -> Bool {
    guard let pod = world.object(.pod, key)?.pod, let process = world.process(runBy: pod) else {
      return false
    }
    return world.recordedInputs.reversed().prefix { $0.at >= process.endedAt ?? world.now }.contains
    {
      if case .kill(pod.spec.nodeName, process.role.name) = $0.input { true } else { false }
    }
  }

  private func evictedPod(among pods: [Pod]) -> Pod? {
    pods.last { old in
      old.wasEvictedForItsLimit
        && pods.contains { $0.isActive && $0.metadata.labels == old.metadata.labels }
        && old.metadata.creationTimestamp.map { world.wallClock - $0 < Self.evictionMemory } == true
    }
  }
}
