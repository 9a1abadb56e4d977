import Basics
import Engine
import Inspection
import KubeAPI

/// What holds up a StatefulSet, DaemonSet, Job or CronJob.
extension World {
  /// Nil for other kinds, and where the general answer is enough.
  func whyNotSettled(_ reference: ObjectReference) -> WhyNot? {
    guard [.statefulSet, .daemonSet, .job, .cronJob].contains(reference.kind),
      let workload: Workload = object(reference.kind, reference.key)?.workload,
      failedReconcile(of: reference) == nil
    else { return nil }
    let pods: [Pod] = objects(.pod).compactMap(\.pod).filter {
      $0.metadata.controller?.uid == workload.metadata.uid
    }
    if let job: Job = workload.object.view() { return whyNotComplete(job, pods) }
    if let cron: CronJob = workload.object.view() { return whyNoRun(cron) }
    let chain = RequirementChain("why is \(reference.text) not in its desired state?")
    if reference.kind == .daemonSet, workload.desired == 0, workload.progress?.isObserved == true {
      return chain.blocked(
        "no node matches its nodeSelector and affinity and has only taints that it tolerates")
    }
    if let leaving: Pod = pods.first(where: { $0.metadata.deletionTimestamp != nil }) {
      let gone: WhyNot = whyNotGone(leaving.reference)
      return chain.blocked("its pod \(leaving.key.name) is still terminating", because: gone)
    }
    if let set: StatefulSet = workload.object.view(), set.isOrdered, set.isRollingUpdate,
      let stuck: Pod = pods.first(where: { !$0.status.conditions.isTrue("Ready") }),
      set.ordinal(ofPod: stuck.key.name) ?? 0 >= Int(set.partition ?? 0),
      stuck.metadata.labels[ControllerRevision.podLabel] != set.status.string("updateRevision")
    {
      return chain.blocked(
        "pod \(stuck.key.name) has an old template, and is not replaced until it is ready",
        [whatIsMissing(to: stuck)],
        advice: "If it cannot become ready, delete it with \(stuck.reference.kubectl("delete"))")
    }
    return workload.progress?.isComplete == true ? nil : lackOfLeader(chain)
  }

  private func lackOfLeader(_ chain: RequirementChain) -> WhyNot? {
    let election = whyNoLeader("kube-controller-manager")
    guard election.unmet != nil else { return nil }
    return chain.blocked("no controller manager is active", because: election)
  }

  /// Nil if a controller manager is active, which is then recorded.
  func requireManager(_ chain: inout RequirementChain) -> WhyNot? {
    if let answer = lackOfLeader(chain) { return answer }
    chain.pass("a controller manager is active")
    return nil
  }

  private func plannedStep(for object: ObjectReference) -> WhyNot.Waiter? {
    next { $0.subject == object && $0.controller != nil }.map { WhyNot.Waiter($0) }
  }

  private func whyNotComplete(_ job: Job, _ pods: [Pod]) -> WhyNot? {
    var chain: RequirementChain = RequirementChain("why is job \(job.key.text) not complete?")
    let failed: [String] = pods.filter { $0.status.phase == "Failed" }.prefix(4)
      .map { "\($0.key.name): \(PodSummary($0).status)" }
    if let target: Condition = job.conditions["FailureTarget"], target.status == "True" {
      let again: String = "Fix the cause, then delete the job and create it again"
      let isDeleting: Bool =
        job.object.workload?.template.spec.restartPolicy == "OnFailure" && failed.isEmpty
      return chain.blocked(
        "it has failed: \(target.message)" + (lastExit(in: job).map { "; " + $0 } ?? ""), failed,
        advice: isDeleting
          ? "With restartPolicy OnFailure, the job deletes its pod and the logs; Never keeps them. \(again)"
          : "\(again)")
    }
    guard job.outcome == nil else { return nil }
    if job.isSuspended {
      return chain.blocked("it is suspended", advice: Self.resume(job.reference))
    }
    if job.parallelism == 0 { return chain.blocked("its parallelism is 0", advice: "Raise it") }
    if job.isManagedElsewhere {
      return chain.blocked(
        "it is managed by \(job.spec.string("managedBy"))", advice: "Run that controller")
    }
    if let leaderless: WhyNot = lackOfLeader(chain) { return leaderless }
    let progress: String = "it has \(job.succeeded) of \(job.completions ?? 1) completions"
    let live: [Pod] = pods.filter { !["Succeeded", "Failed"].contains($0.status.phase) }
    if let unready: Pod = live.first(where: { !$0.status.conditions.isTrue("Ready") }) {
      let pod: WhyNot =
        unready.metadata.deletionTimestamp == nil
        ? whyNotRunning(unready.key) : whyNotGone(unready.reference)
      return chain.blocked(progress, because: pod)
    }
    if !live.isEmpty {
      chain.fail("\(progress), with \(Wording.count(live.count, "pod")) still running")
    } else if job.failed > 0 {
      chain.fail(
        "\(Wording.count(Int(job.failed), "pod")) failed so far (backoffLimit \(job.backoffLimit))",
        failed)
    } else {
      chain.fail(progress)
    }
    return chain.answer(
      plannedStep(for: job.reference) ?? WhyNot.Waiter("job-controller", "acts when a pod ends"))
  }

  /// The last failure of one of the job's containers. The trace has it even if the pod is gone.
  private func lastExit(in job: Job) -> String? {
    var words: String?
    _ = trace.newest(1, scanning: .max) { entry in
      guard case .containerExited(let name, let code, let reason) = entry.record.note.reason,
        code != 0, let pod: ObjectKey = entry.record.note.subject?.key,
        pod.namespace == job.key.namespace, pod.name.hasPrefix(job.key.name + "-"),
        pod.name.dropFirst(job.key.name.count).split(separator: "-").count
          == (job.isIndexed ? 2 : 1)
      else { return false }
      // Deleting the pod kills its container, which is not why the job failed.
      let isKilled: Bool = [137, 143].contains(code) && reason != "OOMKilled"
      if words == nil || !isKilled {
        words = "container \(name) exited with code \(code) (\(reason))"
      }
      return !isKilled
    }
    return words
  }

  private func whyNoRun(_ cron: CronJob) -> WhyNot {
    var chain: RequirementChain = RequirementChain(
      "why is cronjob \(cron.key.text) not starting a job?")
    if cron.spec.isTrue("suspend") {
      return chain.blocked("it is suspended", advice: Self.resume(cron.reference))
    }
    if let leaderless: WhyNot = lackOfLeader(chain) { return leaderless }
    // A job's name ends in its scheduled time.
    let last = objects(.job, in: cron.key.namespace).last {
      $0.metadata.controller?.uid == cron.metadata.uid
    }
    if let last, let run = whyNotSettled(last.reference), run.isFailing {
      return chain.blocked("its latest job, \(last.key.name), is not complete", because: run)
    }
    if cron.spec.string("concurrencyPolicy") == "Forbid", let job: String = cron.active.first?.name
    {
      chain.fail("job \(job) is still running, and concurrencyPolicy is Forbid")
      return chain.answer(WhyNot.Waiter("cronjob-controller", "acts when that job ends"))
    }
    chain.excuse("no run is due (schedule \"\(cron.schedule)\")")
    return chain.answer(plannedStep(for: cron.reference))
  }

  private static func resume(_ object: ObjectReference) -> Advice {
    "Set spec.suspend to false with \(object.patchSpec(#""suspend":false"#))"
  }
}
