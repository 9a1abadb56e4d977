import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Runs each Job's pods to completion (`pkg/controller/job`). Its queue also takes pods whose
/// finalizer has outlived their Job.
struct JobController: Controller {
  /// The writes of one sync. Each stage starts when the calls of the one before are answered.
  private enum Stage: CaseIterable {
    case releaseSurplus, managePods, recordFinished, releaseFinished, count
  }

  private struct Work: Sendable {
    var sync: JobSync
    var stages: ArraySlice<Stage> = Stage.allCases[...]
  }

  /// Changes to pods are collected for this long before a sync.
  private static let batchPeriod: Span = .seconds(1)

  let name: String = "job-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.pod, .job]
  let activatedBy: [ResourceKind] = [.job]
  let retryDelays: (base: Span, ceiling: Span) = (.seconds(1), .minutes(1))

  private var work: LookupTable<ObjectReference, Work> = LookupTable()
  private var backoffs: LookupTable<ObjectKey, JobBackoff> = LookupTable()
  /// Pods whose finalizer is removed, although the cache still shows it.
  private var released: LookupSet<ObjectKey> = LookupSet()
  private var pods: PodControl = PodControl()
  private var ownership: PodOwnership = PodOwnership(.job)
  private var writes: StatusWrites = StatusWrites()
  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let object: APIObject = delta.object
    guard let pod: Pod = object.pod else { return observeJob(delta, &context) }
    if delta.remaining == nil || !pod.isTrackedByJob {
      if !released.isEmpty { released.remove(pod.key) }
    } else if isAbandoned(pod, context) {
      context.enqueue(pod.reference)
    }
    for owner in ownership.observePod(delta, &context) {
      pods.observe(delta, owner: owner.key)
      enqueueBatched(Job(owner), &context)
    }
  }

  private mutating func observeJob(_ delta: Delta, _ context: inout ControllerContext) {
    let job: Job = Job(delta.object)
    // A generated selector matches no pod that is older than the Job.
    if job.spec.isTrue("manualSelector") || delta.remaining == nil { ownership.observeOwner(delta) }
    let isReplaced: Bool = delta.previous?.metadata.uid != delta.remaining?.metadata.uid
    if let old: APIObject = delta.previous, isReplaced || job.outcome != nil {
      backoffs.removeValue(forKey: job.key)
      pods.expectations.delete(job.key)
      for pod in context.dependents(.pod, of: old) where pod.pod?.isTrackedByJob == true {
        context.enqueue(pod.reference)
      }
    }
    if isReplaced || delta.previous?.metadata.generation != job.metadata.generation {
      context.enqueue(job.reference)
    } else {
      enqueueBatched(job, &context)
    }
  }

  private mutating func enqueueBatched(_ job: Job, _ context: inout ControllerContext) {
    guard job.outcome == nil else { return }
    wakeups.plan(
      job.reference, after: Self.batchPeriod, .requeue,
      "\(name) counts the pods of job \(job.key.name) (changes are batched for 1s)", &context)
  }

  private func isAbandoned(_ pod: Pod, _ context: ControllerContext) -> Bool {
    guard let job: Job = context.controller(of: pod.metadata, .job)?.view() else { return true }
    return !job.isManagedElsewhere && job.outcome != nil
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard key.kind == .job else {
      if let pod: Pod = context.get(key.key), isAbandoned(pod, context) { release(pod, &context) }
      return .done
    }
    wakeups.clear(key, &context)
    guard !writes.isStale(key, context) else { return .waiting(.staleCache) }
    guard let job: Job = context.view(key.key), job.outcome == nil else { return .done }
    guard !job.isManagedElsewhere else { return .waiting(.managedBy(job.spec.string("managedBy"))) }
    guard ownership.settle(job.workload, &context) else { return .waiting(.ownChanges) }
    let owned: [Pod] = context.dependents(.pod, of: job.object).compactMap(\.pod)
    let sync: JobSync = JobSync(
      job, pods: owned, tracked: owned.filter { $0.isTrackedByJob && !released.contains($0.key) },
      backoff: backoffs[key.key] ?? JobBackoff(),
      mayAct: pods.expectations.isSatisfied(key.key, now: context.now), now: context.time.wall)
    // A Job that ends, or whose last changes are not in the cache yet, has not worked out a number.
    if sync.wanted > 0 { context.compare(.count(sync.activePods)) }
    planWakeups(sync, &context)
    work[key] = Work(sync: sync)
    advance(key, &context)
    return sync.outcome
  }

  private mutating func planWakeups(_ sync: JobSync, _ context: inout ControllerContext) {
    let key: ObjectReference = sync.job.reference
    if let left: Span = sync.timeLeft, left > .zero, sync.verdict == nil {
      wakeups.plan(
        key, after: left, .timeout,
        "\(name) fails job \(key.name) unless it has finished (activeDeadlineSeconds)", &context)
    }
    guard let backoff: JobBackoff = sync.delay else { return }
    let delay: Span = max(Self.batchPeriod, backoff.remaining(at: context.time.wall))
    if !sync.ledger.recorded.isEmpty {
      let wait = Basis.Patience(
        .backoff(failures: backoff.failures), limit: backoff.length, elapsed: backoff.length - delay
      )
      context.decide(key, .backsOff(wait), basis(sync))
    }
    wakeups.plan(
      key, after: delay, .retry,
      "\(name) creates a pod for job \(key.name) (back-off after "
        + "\(counted(backoff.failures, "failure")))", &context)
  }

  /// Runs stages until one of them makes a call.
  private mutating func advance(_ key: ObjectReference, _ context: inout ControllerContext) {
    guard var item: Work = work[key] else { return }
    let before: Int = context.outstanding
    while context.outstanding == before, let stage: Stage = item.stages.popFirst() {
      run(stage, &item.sync, &context)
    }
    work[key] = item
  }

  private mutating func run(
    _ stage: Stage, _ sync: inout JobSync, _ context: inout ControllerContext
  ) {
    let job: Job = sync.job
    switch stage {
    case .releaseSurplus:
      // Without the finalizer, their deletion does not count as a failure.
      for deletion in sync.toDelete where sync.verdict == nil { release(deletion.pod, &context) }
    case .managePods:
      pods.start(
        for: job.object, creating: sync.toCreate, deleting: sync.toDelete,
        counting: sync.activePods,
        basis: basis(sync), &context)
    case .recordFinished:
      if let change: Condition = sync.suspension {
        context.event(
          job.object, reason: job.isSuspended ? "Suspended" : "Resumed", message: change.message)
      }
      updateStatus(sync, &context)
    case .releaseFinished:
      if !sync.ledger.recorded.isEmpty { backoffs[job.key] = sync.ledger.backoff }
      for pod in sync.ledger.recorded { release(pod, &context) }
    case .count:
      let uids: Set<UID> = Set(sync.ledger.recorded.map(\.metadata.uid))
      sync.ledger.count { uids.contains($0) }
      if let outcome: Condition = sync.finish() {
        context.decide(job.reference, sync.decision(endingAs: outcome), basis(sync))
      }
      updateStatus(sync, &context)
    }
  }

  private func updateStatus(_ sync: JobSync, _ context: inout ControllerContext) {
    if let request: APIRequest = sync.statusUpdate {
      context.call(request, step: WorkloadStep.status)
    }
  }

  private mutating func release(_ pod: Pod, _ context: inout ControllerContext) {
    guard context.get(pod.key, as: Pod.self)?.isTrackedByJob == true, released.insert(pod.key)
    else { return }
    let metadata: JSONValue = .fields(["$deleteFromPrimitiveList/finalizers": [Job.finalizer]])
    context.call(.patch(.pod, pod.key, [("metadata", metadata)]), step: WorkloadStep.finalizer)
  }

  private func basis(_ sync: JobSync) -> Basis {
    let job: Job = sync.job
    return Basis(
      "syncJob",
      inputs: [
        Basis.Input(
          "spec.completions", job.completions.map { Basis.Value.count(Int($0)) } ?? .text("unset"),
          of: job.reference),
        Basis.Input("spec.parallelism", .count(Int(job.parallelism)), of: job.reference),
        Basis.Input("succeeded pods", .count(Int(sync.ledger.totalSucceeded))),
        Basis.Input("failed pods", .count(Int(sync.ledger.totalFailed))),
      ],
      parameters: [
        Basis.Parameter(
          "backoffLimit", .count(Int(job.backoffLimit)), isDefault: job.backoffLimit == 6)
      ])
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectReference = call.key else { return .ok }
    var outcome: CallOutcome = .unlessGone(response)
    switch call.step {
    case WorkloadStep.pod:
      if call.verb == .create, let pod: APIObject = response.object,
        let sync: JobSync = work[key]?.sync
      {
        context.decide(pod.reference, .createsReplica(sync.activePods), basis(sync))
        work[key]?.sync.created += 1
      }
      if call.verb == .delete, outcome != .ok { work[key] = nil }
      outcome = pods.answered(call, response, &context)?.outcome ?? .ok
    case WorkloadStep.status:
      outcome = writes.answered(response, context)
      guard let job: Job = response.object?.view() else { return outcome }
      work[key]?.sync.job = job
      if let end: Condition = job.outcome, end.type == "Failed" {
        context.event(job.object, type: "Warning", reason: end.reason, message: end.message)
      } else if job.outcome != nil {
        context.event(job.object, reason: "Completed", message: "Job completed")
      }
    case WorkloadStep.finalizer:
      guard outcome != .ok else { break }
      released.remove(call.target.key)
      work[key] = nil
    default: return .usual(response)
    }
    if context.outstanding == 1 { advance(key, &context) }
    return outcome
  }

  mutating func finished(_ key: ObjectReference, failed: Bool, _ context: inout ControllerContext) {
    work.removeValue(forKey: key)
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func condition(forRemoving finalizer: String) -> String? {
    finalizer == Job.finalizer ? "its job has counted it" : nil
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: work) { $0.combine($1.stages.count) }
    digest.combine(table: backoffs) {
      $0.combine($1.failures)
      $0.combine(Int($1.lastFailure.microseconds))
    }
    digest.combine(keys: released.sorted)
    pods.digest(into: &digest)
    ownership.digest(into: &digest)
    writes.digest(into: &digest)
    wakeups.digest(into: &digest)
  }
}

extension JobSync {
  /// An index that has failed for good wants no pod.
  fileprivate var activePods: Basis.Count {
    let open = job.completions.map { Int($0) - ledger.totalSucceeded - ledger.failedIndexes.count }
    return Basis.Count(active.count, .pods, wanted: min(wanted, open ?? wanted))
  }

  fileprivate func decision(endingAs outcome: Condition) -> ControllerDecision {
    if outcome.type == "Failed" { return .failsJob(reason: outcome.reason) }
    if outcome.reason == "SuccessPolicy" { return .meetsSuccessPolicy(succeeded: ledger.succeeded) }
    return .completesJob(
      Basis.Count(ledger.succeeded, .completions, wanted: Int(job.completions ?? 1), .atLeast))
  }
}
