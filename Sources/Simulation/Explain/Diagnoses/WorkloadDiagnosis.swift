import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import KubeScheduler
import SimulationKernel

/// Why a workload of any kind is not as it should be. It follows the reason of the workload's
/// controller, to a ReplicaSet, a pod or a claim.
struct WorkloadDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotSettled(_ workload: Workload) -> WhyNot {
    var chain = RequirementChain(Self.question(about: workload.reference))
    let pods = WorkloadPods(workload, in: world)
    let waits = ControllerWaits(world)
    let controller = Self.controller(of: workload.reference.kind)
    var wait = waits.of(controller, on: workload.reference)
    chain.follow(wait)
    if let job: Job = workload.object.view(),
      let ended = JobDiagnosis(world).whyEnded(job, wait, pods.own, chain)
    {
      return ended
    }
    if let answer = requireManager(&chain) { return answer }
    if workload.progress != nil, wait?.error == nil {
      let generation = workload.metadata.generation
      guard workload.progress?.isObserved != false else {
        if let absence = ControllerDiagnosis(world).absence(of: controller) {
          return chain.blocked(absence)
        }
        return chain.waiting(
          .controller(.generationNotObserved(generation)), for: nextWork(of: controller))
      }
      chain.pass("the controller has seen generation \(generation)")
    }
    if case .replicaSet(let set)? = wait?.reason {
      wait = waits.of(Self.controller(of: .replicaSet), on: ObjectReference(.replicaSet, set))
      chain.follow(wait)
    }
    if let wait, let answer = follow(wait, pods, chain) { return answer }
    if let cron: CronJob = workload.object.view() {
      return JobDiagnosis(world).whyNoRun(cron, wait, chain)
    }
    // A DaemonSet does not wait for a pod on a node that no longer suits it.
    let onlyWaitsAsAsked = wait?.isIntended == true && workload.progress?.isComplete == true
    return (onlyWaitsAsAsked ? nil : whyNotReady(pods, chain)) ?? whyNotComplete(pods, wait, chain)
  }

  private static func question(about workload: ObjectReference) -> String {
    switch workload.kind {
    case .deployment: "why is the rollout of deployment \(workload.key.text) not done?"
    case .job: "why is job \(workload.key.text) not complete?"
    case .cronJob: "why is cronjob \(workload.key.text) not starting a job?"
    default: "why is \(workload.text) not in its desired state?"
    }
  }

  private static func controller(of kind: ResourceKind) -> String {
    kind == .replicationController ? "replication-controller" : kind.singular + "-controller"
  }

  private func nextWork(of controller: String) -> WhyNot.Waiter {
    .next(world.next { $0.controller == controller }, else: controller)
  }

  /// Nil if a controller manager is active, which is then recorded.
  func requireManager(_ chain: inout RequirementChain) -> WhyNot? {
    let election = CommitDiagnosis(world).whyNoLeader("kube-controller-manager")
    guard election.unmet == nil else {
      return chain.blocked("no controller manager is active", because: election)
    }
    chain.pass("a controller manager is active")
    return nil
  }

  // MARK: Reasons

  /// Nil if the reason leads to the pods, or has just ceased to hold.
  private func follow(_ wait: ControllerWait, _ pods: WorkloadPods, _ chain: RequirementChain)
    -> WhyNot?
  {
    func whileTerminating(_ object: ObjectReference, _ problem: String? = nil) -> WhyNot? {
      let gone = DeletionDiagnosis(world).whyNotGone(object)
      return gone.unmet == nil ? nil : chain.blocked(problem ?? wait.long, because: gone)
    }
    switch wait.reason {
    case .paused, .suspended, .noParallelism, .managedBy, .emptySelector:
      return chain.blocked(.waiting(wait))
    case .noEligibleNode:
      return chain.blocked(.waiting(wait), skippedNodes(of: pods.workload, pods.own))
    case .outdatedPodNotReady(let key):
      guard let pod = pods.unready.first(where: { $0.key == key }) else { return nil }
      return chain.blocked(.waiting(wait), [PodDiagnosis(world).whatIsMissing(to: pod)])
    case .podTerminating(let pod): return whileTerminating(ObjectReference(.pod, pod))
    case .recreate:
      let leaving = (pods.own + pods.old).filter { $0.metadata.deletionTimestamp != nil }
      let stuck = leaving.first { DeletionDiagnosis(world).stuckCause(of: [$0]) != nil }
      return (stuck ?? leaving.first).flatMap {
        whileTerminating($0.reference, "its old pod \($0.key.name) is still terminating")
      }
        ?? chain.waiting(.waiting(wait), for: nextWork(of: Self.controller(of: .replicaSet)))
    case .claimTerminating(let claim):
      return whileTerminating(ObjectReference(.persistentVolumeClaim, claim))
    case .beingDeleted: return whileTerminating(wait.subject, "it is still being deleted")
    case .failedDaemonPod:
      return chain.waiting(.waiting(wait), for: ReconcileDiagnosis(world).nextTurn(of: wait))
    // A refused pod says more than one that is merely starting.
    case .error, .gaveUp:
      guard !pods.live.contains(where: \.isFailing) else { return nil }
      let problem = wait.subject.kind == .cronJob ? "it has started no job" : pods.shortage
      return chain.blocked(
        problem,
        because: ReconcileDiagnosis(world).whyItFails(wait, RequirementChain(chain.question)))
    default: return nil
    }
  }

  // MARK: Pods

  /// The chain of the first pod that is not ready; nil if all are.
  private func whyNotReady(_ pods: WorkloadPods, _ chain: RequirementChain) -> WhyNot? {
    let waiting = pods.unready
    // A pod that fails says more than one that is merely starting.
    guard let stuck = waiting.first(where: \.isFailing) ?? waiting.first else { return nil }
    return chain.blocked(
      pods.text(notReady: waiting.count), because: PodDiagnosis(world).whyNotRunning(stuck.key),
      waiting.prefix(4).map { "\($0.metadata.name): \(PodDiagnosis(world).whatIsMissing(to: $0))" })
  }

  /// For a workload whose pods are all ready.
  private func whyNotComplete(
    _ pods: WorkloadPods, _ wait: ControllerWait?, _ start: RequirementChain
  ) -> WhyNot {
    var chain = start
    let workload = pods.workload
    let job: Job? = workload.object.view()
    let isDeployment = workload.reference.kind == .deployment
    let creator = Self.controller(of: isDeployment ? .replicaSet : workload.reference.kind)
    let hasItsPods = job == nil ? pods.live.count == pods.wanted : !pods.live.isEmpty
    if !hasItsPods, let absence = ControllerDiagnosis(world).absence(of: creator) {
      return chain.blocked(absence, [pods.text])
    }
    if let job { return JobDiagnosis(world).whyNotFinished(job, wait, pods.own, chain) }
    if let wait, case .minReadySeconds = wait.reason {
      return chain.waiting(.waiting(wait), for: ReconcileDiagnosis(world).nextTurn(of: wait))
    }
    if let wait, wait.isIntended {
      chain.pass("its pods are ready")
      chain.excuse(wait.long)
      return chain.answer(.user(wait.advice))
    }
    checkNewPods(pods, &chain)
    checkOldPods(pods, &chain)
    guard pods.live.count < pods.wanted || pods.outdated > 0 else {
      let skipped =
        workload.reference.kind == .daemonSet ? skippedNodes(of: workload, pods.own) : []
      if !skipped.isEmpty {
        chain.excuse("it skips \(counted(skipped.count, "worker"))", Array(skipped.prefix(4)))
      }
      return chain.answer(nil)
    }
    let controller = Self.controller(of: workload.reference.kind)
    let busy = world.next { $0.controller == controller } ?? world.next { $0.controller == creator }
    if let busy { return chain.answer(WhyNot.Waiter(busy)) }
    let leaving = pods.old.first { $0.metadata.deletionTimestamp != nil }
    let deletion = leaving.flatMap { DeletionDiagnosis(world).whyNotGone($0.reference).waiter }
    return chain.answer(deletion ?? nextWork(of: controller))
  }

  private func checkNewPods(_ pods: WorkloadPods, _ chain: inout RequirementChain) {
    guard pods.live.count < pods.wanted else { return chain.pass("all new pods are ready") }
    guard !pods.old.isEmpty, let spec = pods.workload.object.deployment?.spec else {
      return chain.fail(pods.shortage, behind: .controller(.aboutToCreate))
    }
    let surging = Obstacle.Controller.surging(
      pods.live.count, of: pods.wanted, maxUnavailable: spec.maxUnavailable?.text ?? "25%",
      maxSurge: spec.maxSurge?.text ?? "25%")
    chain.fail(.controller(surging))
  }

  private func checkOldPods(_ pods: WorkloadPods, _ chain: inout RequirementChain) {
    guard pods.outdated > 0 else { return chain.pass("the rollout is complete") }
    let states = pods.old.prefix(4).map {
      "\($0.key.name): "
        + ($0.metadata.deletionTimestamp == nil
          ? "not deleted yet" : DeletionDiagnosis(world).whatHolds($0))
    }
    chain.fail(
      .controller(.oldPods(pods.outdated)), states,
      behind: DeletionDiagnosis(world).stuckCause(of: pods.old))
  }

  /// The workers that a DaemonSet gives no pod, or all nodes if it has none, each with the reason.
  private func skippedNodes(of workload: Workload, _ pods: [Pod]) -> [String] {
    guard pods.count >= workload.desired ?? 0, pods.allSatisfy({ !$0.spec.nodeName.isEmpty }) else {
      return []
    }
    let (spec, served) = (workload.template.spec, Set(pods.map(\.spec.nodeName)))
    return world.objects(.node).compactMap(\.node).filter {
      (world.host(named: $0.key.name)?.role == .worker || pods.isEmpty)
        && !served.contains($0.key.name)
    }.map { node in
      let suits = RequiredNodeAffinity(spec).matches(node.metadata.labels, name: node.key.name)
      let taint = (suits ? node.spec.taints : []).first { taint in
        taint.effect != "PreferNoSchedule" && !spec.tolerations.contains { $0.tolerates(taint) }
      }
      return "\(node.key.name): "
        + (taint.map { "it does not tolerate the taint \($0.text)" }
          ?? "its nodeSelector or affinity does not match")
    }
  }
}
