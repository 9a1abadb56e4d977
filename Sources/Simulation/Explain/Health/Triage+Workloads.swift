import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

extension Triage {
  /// Of a workload, or of a pod that has none. Nil if it is well.
  package func trouble(ofWorkload object: APIObject) -> Trouble? {
    let pods = pods(of: object)
    // A Job counts its own failures.
    let unstable = object.kind == .job ? nil : instability(of: object.reference, pods)
    // Between two evictions it looks well.
    if case .unstable(_, _, .evicted)? = unstable { return unstable }
    return shortage(of: object, pods: pods) ?? unstable
  }

  /// With those that it has adopted, whose names are unlike its own.
  package func pods(of object: APIObject) -> [Pod] {
    let named = world.pods(of: object.reference)
    guard let counted = object.workload?.progress?.current, named.count(where: \.isActive) < counted
    else { return named }
    return world.objects(.pod, in: object.key.namespace)
      .filter { world.workload(of: $0) == object.reference }.compactMap(\.pod)
  }

  /// One that the user has created from it counts too, whatever its name.
  package func latestJob(of cron: APIObject) -> APIObject? {
    func creation(_ job: APIObject) -> Timestamp { job.metadata.creationTimestamp ?? .powerOn }
    let own = world.objects(.job, in: cron.key.namespace).filter {
      $0.metadata.controller?.uid == cron.metadata.uid
    }
    return own.max { (creation($0), $0.key.name) < (creation($1), $1.key.name) }
  }

  // MARK: The list

  func workloadTroubles(_ observation: Observation) -> TroubleList {
    var list = TroubleList()
    let found = workloads(observation).compactMap { object in
      let pods = observation.isLarge ? nil : pods(of: object)
      return shortage(of: object, pods: pods).map { (object: object, pods: pods, trouble: $0) }
    }
    // No pod gets a network without its plugin, so that comes before the others.
    let ranked = found.map { (entry: $0, rank: rank(of: $0.object)) }.sorted { $0.rank < $1.rank }
    for (object, pods, trouble) in ranked.map(\.entry) {
      if object.reference == Trouble.coreDNS, let dns = object.deployment,
        dns.status.availableReplicas == 0, dns.spec.replicas != 0
      {
        list.outstanding.append(.noDNS)
      } else if concernsUser(object, pods), !isOnlyOnLostNodes(object, trouble, pods, observation) {
        list.add(trouble, isOutstanding: isOutstanding(trouble, of: object, pods))
      }
    }
    return list
  }

  /// The cluster's own pods count if the user has touched them, or if they keep failing. What their
  /// absence does to the application has entries of its own.
  private func concernsUser(_ object: APIObject, _ pods: [Pod]?) -> Bool {
    guard object.key.isSystemComponent, object.metadata.generation <= 1 else { return true }
    let keepsFailing = pods?.contains {
      $0.component == nil && PodSummary($0).status == .crashLoopBackOff
    }
    return keepsFailing == true || world.isUsersSubject(object.key)
  }

  private enum Rank: Comparable { case networkPlugin, users, system }

  private func rank(of object: APIObject) -> Rank {
    guard !object.key.isSystemComponent else { return .system }
    guard world.spec.isBare, object.kind == .daemonSet else { return .users }
    let volumes = object.json()["spec"]?["template"]?["spec"]?["volumes"]?.arrayValue ?? []
    let isPlugin = volumes.contains { $0["hostPath"]?.string("path").hasPrefix("/etc/cni") == true }
    return isPlugin ? .networkPlugin : .users
  }

  /// In a large cluster, `stragglers` finds the ReplicaSets and pods that have no owner.
  private func workloads(_ observation: Observation) -> [APIObject] {
    let kinds = Workload.kinds.filter { $0 != .replicaSet || !observation.isLarge }
    let owners = kinds.flatMap(world.objects).filter { object in
      guard let owner = object.metadata.controller else { return true }
      guard owner.kind == "CronJob" else { return world.workload(of: object) == object.reference }
      // A CronJob answers for the Jobs that have ended.
      return object.view(as: Job.self)?.outcome == nil
    }
    let own = owners.filter { $0.kind != .cronJob || !isRunningJob($0) }
    guard !observation.isLarge else { return own }
    let unready = observation.pods.userPods.filter { !$0.isReady }
    return own
      + unready.compactMap { world.object(.pod, $0.key) }.filter {
        world.workload(of: $0) == $0.reference
      }
  }

  private func isRunningJob(_ cron: APIObject) -> Bool {
    latestJob(of: cron).map { Job($0).outcome == nil } == true
  }

  /// A daemon pod stays with its node, and the node's trouble says all.
  private func isOnlyOnLostNodes(
    _ object: APIObject, _ trouble: Trouble, _ pods: [Pod]?, _ observation: Observation
  ) -> Bool {
    guard object.kind == .daemonSet, let progress = object.workload?.progress else { return false }
    let lost = Set(
      observation.nodes.lazy.filter { !$0.isReady && $0.age != nil }.map(\.name))
    let isRolledOut =
      progress.isObserved && progress.current == progress.desired && progress.outdated <= 0
    guard !lost.isEmpty, isRolledOut, trouble != .workload(object.reference, .noPods) else {
      return false
    }
    guard let pods else { return progress.desired - progress.ready <= lost.count }
    return pods.count >= progress.desired
      && pods.allSatisfy { $0.isUp || lost.contains($0.spec.nodeName) }
  }

  private func isOutstanding(_ trouble: Trouble, of object: APIObject, _ pods: [Pod]?) -> Bool {
    switch trouble {
    case .workload(_, .jobFailed), .workload(_, .suspended), .workload(_, .cannotStartJob),
      .workload(_, .noPods):
      return false
    case .workload(_, .completions):
      let job = Job(object)
      let live = pods?.filter(\.isActive) ?? []
      return job.isInProgress && job.active == 0 || !live.allSatisfy(\.isUp)
    case .pod: return object.pod?.isActive == true
    // The cluster's own workloads count once the user has changed them.
    default: return !object.key.isSystemComponent || object.metadata.generation > 1
    }
  }

  // MARK: One workload

  /// - Parameter pods: nil where there are too many to count, and its status must do.
  private func shortage(of object: APIObject, pods: [Pod]?) -> Trouble? {
    if let pod = object.pod { return trouble(of: pod) }
    if object.kind == .cronJob { return trouble(ofCronJob: object) }
    let shortfall =
      object.kind == .job
      ? shortfall(ofJob: Job(object), pods: pods) : shortfall(of: object, pods: pods)
    return shortfall.map { .workload(object.reference, $0) }
  }

  private func trouble(ofCronJob cron: APIObject) -> Trouble? {
    if cron.json()["spec"]?.isTrue("suspend") == true {
      return .workload(cron.reference, .suspended)
    }
    if hasError(cron.reference) { return .workload(cron.reference, .cannotStartJob) }
    return latestJob(of: cron).flatMap { shortage(of: $0, pods: world.pods(of: $0.reference)) }
  }

  private func hasError(_ object: ObjectReference) -> Bool {
    ControllerWaits(world).on(object).contains { $0.error != nil }
  }

  private func shortfall(ofJob job: Job, pods: [Pod]?) -> Trouble.Shortfall? {
    if let outcome = job.outcome { return outcome.type == "Failed" ? .jobFailed : nil }
    let arePodsWell = pods.map { pods in
      let live = pods.filter(\.isActive)
      return !live.isEmpty && live.allSatisfy { $0.isUp && PodSummary($0).restarts == 0 }
    }
    let isRunningWell = job.active > 0 && job.failed == 0 && arePodsWell != false
    guard !isRunningWell || hasError(job.reference) else { return nil }
    return .completions(
      done: world.completions(of: job), desired: job.completions.map(Int.init),
      failed: Int(job.failed))
  }

  private func shortfall(of object: APIObject, pods: [Pod]?) -> Trouble.Shortfall? {
    if pods == nil, object.deployment?.isRolledOut == true { return nil }
    guard let progress = object.workload?.progress else { return nil }
    let desired = Int(progress.desired)
    let ready = pods?.count(where: \.isUp) ?? Int(progress.ready)
    if progress.isComplete, ready >= desired {
      return object.kind == .daemonSet && ready == 0 ? .noPods : nil
    }
    if object.metadata.deletionTimestamp != nil { return .beingDeleted }
    if !progress.isObserved, ready == desired { return .generationNotObserved }
    // While old pods remain, the number of ready ones swings around the desired one.
    if let status = object.deployment?.status, status.replicas > status.updatedReplicas {
      let isStalled = progress.isObserved && status.conditions["Progressing"]?.status == "False"
      return isStalled ? .stalled : .rollingOut
    }
    guard ready == desired else { return .pods(ready: ready, desired: desired) }
    return progress.outdated > 0 && hasNewTemplate(object) ? .rollingOut : .uncounted
  }

  /// A StatefulSet counts a pod that is being deleted as outdated, whatever its template.
  private func hasNewTemplate(_ object: APIObject) -> Bool {
    guard object.kind == .statefulSet else { return object.kind == .daemonSet }
    let status = object.json()["status"]
    return status?["currentRevision"] != status?["updateRevision"]
  }
}

extension Deployment {
  /// Much cheaper than `Workload.progress`, for a cluster that has thousands.
  fileprivate var isRolledOut: Bool {
    let desired = spec.replicas ?? 1
    return status.observedGeneration >= metadata.generation && status.replicas == desired
      && status.updatedReplicas == desired && status.availableReplicas == desired
  }
}
