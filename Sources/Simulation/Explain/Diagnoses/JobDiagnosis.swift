import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Why a Job has not finished, or a CronJob starts none.
struct JobDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  private func plannedStep(for object: ObjectReference) -> WhyNot.Waiter? {
    world.next { $0.subject == object && $0.controller != nil }.map { WhyNot.Waiter($0) }
  }

  /// Nil unless the Job has ended, or is failing. Its conditions keep what its controller has found.
  func whyEnded(_ job: Job, _ wait: ControllerWait?, _ pods: [Pod], _ chain: RequirementChain)
    -> WhyNot?
  {
    if let wait, case .lastPod(let key) = wait.reason,
      DeletionDiagnosis(world).stuckCause(of: pods.filter { $0.key == key }) != nil
    {
      return chain.blocked(
        wait.long, because: DeletionDiagnosis(world).whyNotGone(ObjectReference(.pod, key)))
    }
    guard let target = job.conditions["FailureTarget"], target.status == "True" else {
      return job.outcome == nil ? nil : chain.reached("it has ended")
    }
    let failed = Self.failures(among: pods)
    // After a deadline, a container's exit is the result and not the cause, and no policy keeps its pod.
    let isLate = target.reason == "DeadlineExceeded"
    let isDeleting = job.template.spec.restartPolicy == "OnFailure" && failed.isEmpty && !isLate
    let exit = isLate ? nil : lastExit(in: job)
    let failure = Obstacle.Controller.jobFailed(
      message: target.message, lastExit: exit, losesLogs: isDeleting)
    return chain.blocked(.controller(failure), failed)
  }

  /// A Job none of whose pods is in trouble.
  func whyNotFinished(_ job: Job, _ wait: ControllerWait?, _ pods: [Pod], _ start: RequirementChain)
    -> WhyNot
  {
    var chain = start
    let progress =
      job.completions.map { "it has \(job.succeeded) of \($0) completions" }
      ?? "it has \(counted(Int(job.succeeded), "completion"))"
    let live = pods.count(where: \.isActive)
    if job.failed > 0 {
      let failures = Obstacle.Controller.failedPods(Int(job.failed), backoffLimit: job.backoffLimit)
      chain.fail(.controller(failures), Self.failures(among: pods))
    } else if live > 0 {
      chain.excuse("\(progress), with \(counted(live, "pod")) still running")
    } else if world.completions(of: job) >= job.completions ?? 1
      || job.conditions.isTrue("SuccessCriteriaMet")
    {
      chain.excuse("its controller has yet to mark it complete")
    } else if pods.contains(where: { $0.status.phase == .failed }) {
      chain.excuse("its controller has yet to count a failed pod")
    } else if let wait, wait.isTelling {
      chain.fail(.waiting(wait), [progress])
    } else {
      chain.fail(.controller(.aboutToCreate), [progress])
    }
    return chain.answer(
      plannedStep(for: job.reference) ?? WhyNot.Waiter("job-controller", "acts when a pod ends"))
  }

  private static func failures(among pods: [Pod]) -> [String] {
    pods.filter { $0.status.phase == .failed }.prefix(4)
      .map { "\($0.key.name): \(PodSummary($0).status)" }
  }

  /// The last failure of one of the job's containers. The trace has it even if the pod is gone,
  /// but only until etcd's history of that pod is compacted.
  private func lastExit(in job: Job) -> String? {
    var words: String?
    _ = world.trace.newest(1, scanning: .max) { entry in
      guard case .containerExited(let name, let code, let reason, _) = entry.record.note.reason,
        code != 0, let pod = entry.record.note.subject, pod.key.namespace == job.key.namespace,
        world.lastKnown(pod)?.metadata.controller?.uid == job.metadata.uid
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

  func whyNoRun(_ cron: CronJob, _ wait: ControllerWait?, _ start: RequirementChain) -> WhyNot {
    var chain = start
    // A job's name ends in its scheduled time.
    let last = world.objects(.job, in: cron.key.namespace).last {
      $0.metadata.controller?.uid == cron.metadata.uid
    }
    if let last, let run = last.workload.map(WorkloadDiagnosis(world).whyNotSettled), run.isFailing
    {
      return chain.blocked("its latest job, \(last.key.name), is not complete", because: run)
    }
    guard let wait else {
      return chain.blocked(
        ControllerDiagnosis(world).absence(of: "cronjob-controller")
          ?? .controller(.generationNotObserved(cron.metadata.generation)))
    }
    chain.excuse(wait.long)
    if case .forbidden = wait.reason {
      return chain.answer(WhyNot.Waiter(wait.controller, "acts when that job ends"))
    }
    return chain.answer(wait.advice.map { .user($0) } ?? plannedStep(for: cron.reference))
  }
}
