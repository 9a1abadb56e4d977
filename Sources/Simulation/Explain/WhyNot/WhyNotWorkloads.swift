import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a workload of any kind is not as it should be: its controller is active, pods are wanted, they
/// are created, they are ready, and the old ones are gone.
extension World {
  func whyNotSettled(_ workload: Workload) -> WhyNot {
    let (reference, kind) = (workload.reference, workload.reference.kind)
    let questions = [
      "Deployment": "why is the rollout of deployment \(reference.key.text) not done?",
      "Job": "why is job \(reference.key.text) not complete?",
      "CronJob": "why is cronjob \(reference.key.text) not starting a job?",
    ]
    var chain = RequirementChain(
      questions[kind.kind] ?? "why is \(reference.text) not in its desired state?")
    // A Deployment's newest ReplicaSet creates its pods.
    let sets = objects(.replicaSet, in: reference.key.namespace).filter {
      kind == .deployment && $0.metadata.controller?.uid == workload.metadata.uid
    }
    let creator =
      sets.max { $0.metadata.deploymentRevision ?? 0 < $1.metadata.deploymentRevision ?? 0 }
      ?? workload.object
    let all = objects(.pod, in: reference.key.namespace).compactMap(\.pod)
    let own = all.filter { $0.metadata.controller?.uid == creator.metadata.uid }
    let job: Job? = workload.object.view()
    if let answer = job.flatMap({ whyNotRunnable($0, own, chain) }) { return answer }
    if workload.object.deployment?.spec.paused == true {
      return chain.blocked(.controller(.paused(reference)))
    }
    if let answer = requireManager(&chain) { return answer }
    if let cron: CronJob = workload.object.view() { return whyNoRun(cron, chain) }
    let controller = kind.singular + "-controller"
    let work = next { $0.controller == controller }
    let failure =
      failedReconcile(of: creator.reference) == nil ? nil : whyNotReconciled(creator.reference)
    if job == nil, failure == nil || kind == .deployment {
      let generation = workload.metadata.generation
      guard workload.progress?.isObserved != false else {
        if let absence = absence(of: controller) { return chain.blocked(absence) }
        return chain.waiting(
          .controller(.generationNotObserved(generation)), for: .next(work, else: controller))
      }
      chain.pass("the controller has seen generation \(generation)")
    }
    let wanted = Int(workload.desired ?? 1)
    let skipped = kind == .daemonSet ? skippedNodes(of: workload, own) : []
    if kind == .daemonSet, wanted == 0, failure == nil {
      return chain.blocked(.controller(.noNodeForDaemon), skipped)
    }
    let current = own.filter(\.isLive)
    let old = all.filter { pod in
      sets.contains {
        $0.metadata.uid != creator.metadata.uid && pod.metadata.controller?.uid == $0.metadata.uid
      }
    }
    let tally = PodTally(existing: current.count, wanted: wanted, areNew: !old.isEmpty)
    // A refused pod says more than one that is merely starting.
    let arePodsToBlame = failure == nil || current.contains(where: \.isFailing)
    if arePodsToBlame, let answer = whyNotReady(current, tally, of: workload, chain) {
      return answer
    }
    if let failure {
      return chain.blocked(tally.shortage, because: failure)
    }
    let leaving = own.filter { $0.metadata.deletionTimestamp != nil }
    if kind != .deployment, let first = leaving.first,
      job != nil || current.count != wanted || kind == .statefulSet
    {
      return chain.blocked(
        "its pod \(first.key.name) is still terminating", because: whyNotGone(first.reference))
    }
    let podsController = kind == .deployment ? "replicaset-controller" : controller
    let hasItsPods = job == nil ? current.count == wanted : !current.isEmpty
    if !hasItsPods, let absence = absence(of: podsController) {
      return chain.blocked(absence, [tally.text])
    }
    if let job { return whyNotComplete(job, own, chain) }
    if kind == .statefulSet, current.count > wanted {
      return chain.waiting(
        "its controller removes one pod at a time", [tally.text], for: .next(work, else: controller)
      )
    }
    let limits = workload.object.deployment.map {
      " (maxUnavailable \($0.spec.maxUnavailable?.text ?? "25%"), maxSurge \($0.spec.maxSurge?.text ?? "25%"))"
    }
    if current.count >= wanted {
      chain.pass("all new pods are ready")
    } else if tally.areNew {
      chain.fail(tally.shortage + (limits ?? ""))
    } else {
      chain.fail(tally.shortage, [], behind: .controller(.aboutToCreate))
    }
    let outdated = kind == .deployment ? old.count : max(Int(workload.progress?.outdated ?? 0), 0)
    if outdated == 0 {
      chain.pass("the rollout is complete")
    } else {
      chain.fail(
        "the rollout is waiting for \(Wording.count(outdated, "old pod")) to terminate",
        old.prefix(4).map {
          "\($0.key.name): "
            + ($0.metadata.deletionTimestamp == nil ? "not deleted yet" : whatHolds($0))
        }, behind: stuckCause(of: old))
    }
    guard current.count < wanted || outdated > 0 else {
      if !skipped.isEmpty {
        chain.excuse("it skips \(Wording.count(skipped.count, "worker"))", Array(skipped.prefix(4)))
      }
      return chain.answer(nil)
    }
    let busy = work ?? next { kind == .deployment && $0.controller == "replicaset-controller" }
    let first = old.first { $0.metadata.deletionTimestamp != nil }
    return chain.answer(
      busy.map { WhyNot.Waiter($0) } ?? first.flatMap { whyNotGone($0.reference).waiter }
        ?? WhyNot.Waiter(controller, "acts on the next watch event"))
  }

  /// Nil if a controller manager is active, which is then recorded.
  func requireManager(_ chain: inout RequirementChain) -> WhyNot? {
    let election = whyNoLeader("kube-controller-manager")
    guard election.unmet == nil else {
      return chain.blocked("no controller manager is active", because: election)
    }
    chain.pass("a controller manager is active")
    return nil
  }

  /// The chain of the first pod that is not ready; nil if all are.
  private func whyNotReady(
    _ pods: [Pod], _ tally: PodTally, of workload: Workload, _ chain: RequirementChain
  ) -> WhyNot? {
    let waiting = pods.filter { !$0.status.conditions.isTrue("Ready") }
    // A pod that fails says more than one that is merely starting.
    guard let stuck = waiting.first(where: \.isFailing) ?? waiting.first else { return nil }
    if let set: StatefulSet = workload.object.view(), set.isOrdered, set.isRollingUpdate,
      set.ordinal(ofPod: stuck.key.name) ?? 0 >= Int(set.partition ?? 0),
      stuck.metadata.labels[ControllerRevision.podLabel] != set.status.string("updateRevision")
    {
      return chain.blocked(
        .controller(.outdatedPodNotReady(stuck.reference)), [whatIsMissing(to: stuck)])
    }
    return chain.blocked(
      tally.text(notReady: waiting.count),
      because: whyNotRunning(stuck.key),
      waiting.prefix(4).map { "\($0.metadata.name): \(whatIsMissing(to: $0))" })
  }

  /// The workers that a DaemonSet gives no pod, or all nodes if it has none, each with the reason.
  private func skippedNodes(of workload: Workload, _ pods: [Pod]) -> [String] {
    guard pods.count >= workload.desired ?? 0, pods.allSatisfy({ !$0.spec.nodeName.isEmpty }) else {
      return []
    }
    let (spec, served) = (workload.template.spec, Set(pods.map(\.spec.nodeName)))
    return objects(.node).compactMap(\.node).filter {
      (host(named: $0.key.name)?.role == .worker || pods.isEmpty) && !served.contains($0.key.name)
    }.map { node in
      let taint = node.spec.taints.first { taint in
        taint.effect != "PreferNoSchedule" && !spec.tolerations.contains { $0.tolerates(taint) }
      }
      return "\(node.key.name): "
        + (taint.map { "it does not tolerate the taint \($0.text)" }
          ?? "its nodeSelector or affinity does not match")
    }
  }
}

/// How many pods of its newest template a workload has.
private struct PodTally {
  let existing: Int
  let wanted: Int
  /// Whether pods of an older template exist too.
  let areNew: Bool

  private var noun: String { areNew ? "new pod" : "pod" }

  var text: String { "it has \(existing) of \(counted(wanted, noun))" }
  var shortage: String {
    existing == 0 ? "it has no \(noun)" : "it has only \(existing) of \(counted(wanted, noun))"
  }

  func text(notReady count: Int) -> String {
    guard existing > 1 else { return "its \(noun) is not ready" }
    return "\(count) of \(counted(existing, noun)) \(count == 1 ? "is" : "are") not ready"
  }
}

extension Pod {
  fileprivate var isFailing: Bool {
    PodHealth(status: PodSummary(self).status, isReady: false) == .failing
  }
}
