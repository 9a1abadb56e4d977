import Basics
import Engine
import Inspection
import KubeAPI

/// The requirements that only Jobs and CronJobs have.
extension World {
  private func plannedStep(for object: ObjectReference) -> WhyNot.Waiter? {
    next { $0.subject == object && $0.controller != nil }.map { WhyNot.Waiter($0) }
  }

  /// Nil unless the Job has ended, or nothing is meant to run.
  func whyNotRunnable(_ job: Job, _ pods: [Pod], _ chain: RequirementChain) -> WhyNot? {
    let failed: [String] = pods.filter { $0.status.phase == "Failed" }.prefix(4)
      .map { "\($0.key.name): \(PodSummary($0).status)" }
    if let target: Condition = job.conditions["FailureTarget"], target.status == "True" {
      let isDeleting: Bool =
        job.object.workload?.template.spec.restartPolicy == "OnFailure" && failed.isEmpty
      let failure = Obstacle.Controller.jobFailed(
        message: target.message, lastExit: lastExit(in: job), losesLogs: isDeleting)
      return chain.blocked(.controller(failure), failed)
    }
    guard job.outcome == nil else { return chain.reached("it has ended") }
    if job.isSuspended {
      return chain.blocked(.controller(.suspended(job.reference)))
    }
    if job.parallelism == 0 { return chain.blocked("its parallelism is 0", advice: "Raise it") }
    if job.isManagedElsewhere {
      return chain.blocked(
        "it is managed by \(job.spec.string("managedBy"))", advice: "Run that controller")
    }
    return nil
  }

  /// A Job none of whose pods is in trouble.
  func whyNotComplete(_ job: Job, _ pods: [Pod], _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let progress = "it has \(job.succeeded) of \(job.completions ?? 1) completions"
    let (live, failed) = (pods.count(where: \.isLive), pods.filter { $0.status.phase == "Failed" })
    if live > 0, job.failed == 0 {
      chain.excuse("\(progress), with \(Wording.count(live, "pod")) still running")
    } else if job.failed > 0 {
      chain.fail(
        "\(Wording.count(Int(job.failed), "pod")) failed so far (backoffLimit \(job.backoffLimit))",
        failed.prefix(4).map { "\($0.key.name): \(PodSummary($0).status)" })
    } else {
      chain.fail("it has no pod yet for the next completion", [progress])
    }
    return chain.answer(
      plannedStep(for: job.reference) ?? WhyNot.Waiter("job-controller", "acts when a pod ends"))
  }

  /// The last failure of one of the job's containers. The trace has it even if the pod is gone,
  /// but only until etcd's history of that pod is compacted.
  private func lastExit(in job: Job) -> String? {
    var words: String?
    _ = trace.newest(1, scanning: .max) { entry in
      guard case .containerExited(let name, let code, let reason) = entry.record.note.reason,
        code != 0, let pod = entry.record.note.subject, pod.key.namespace == job.key.namespace,
        lastKnown(pod)?.metadata.controller?.uid == job.metadata.uid
      else { return false }
      // Deleting the pod kills its container, which is not why the job failed.
      let isKilled: Bool = [137, 143].contains(code) && reason != "OOMKilled"
      if words == nil || !isKilled {
        words =
          "the container \(name) exited with code \(code)"
          + (reason == "Error" ? "" : ", " + reason)
      }
      return !isKilled
    }
    return words
  }

  func whyNoRun(_ cron: CronJob, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    if cron.spec.isTrue("suspend") {
      return chain.blocked(.controller(.suspended(cron.reference)))
    }
    // A job's name ends in its scheduled time.
    let last = objects(.job, in: cron.key.namespace).last {
      $0.metadata.controller?.uid == cron.metadata.uid
    }
    if let last, let run = last.workload.map(whyNotSettled), run.isFailing {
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
}
