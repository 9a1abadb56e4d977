import Basics
import ControllerRuntime
import KubeAPI

/// Creates each CronJob's Jobs on schedule, and deletes old ones (`pkg/controller/cronjob`).
///
/// A Job is named after its scheduled minute, so no run starts twice.
struct CronJobController: Controller {
  /// What a sync does next, once its calls so far have been answered.
  private enum Stage: Sendable {
    case account(for: [Job])
    case schedule
    case create(for: Timestamp)
    case writeStatus
  }

  /// A CronJob, and the status to write once the calls of its sync have completed.
  private struct Work: Sendable {
    let cron: CronJob
    var active: [TargetReference]
    var lastSchedule: Timestamp?
    var lastSuccess: Timestamp?
    /// The time of the run that is being started.
    var starting: Timestamp?
    var stage: Stage
    var outcome: ReconcileOutcome = .waiting(.ownChanges)

    /// The active Job that no other may run beside.
    var forbiddingJob: ObjectKey? {
      guard cron.spec.string("concurrencyPolicy") == "Forbid" else { return nil }
      return active.first.map { ObjectKey(namespace: cron.key.namespace, name: $0.name) }
    }
  }

  private enum Step {
    static let start: Int = 10
    static let lookUp: Int = 11
    static let delete: Int = 12
    static let replace: Int = 13
  }

  /// `nextScheduleDelta`: a sync comes this long after the scheduled time.
  private static let timerMargin: Span = .milliseconds(100)

  let name: String = "cronjob-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.cronJob, .job]
  let activatedBy: [ResourceKind] = [.cronJob]

  private var work: LookupTable<ObjectKey, Work> = LookupTable()
  private var writes: StatusWrites = StatusWrites()
  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let object = delta.object
    if case .updated(let old, _) = delta {
      if object.kind == .cronJob { return updated(CronJob(old), to: CronJob(object), &context) }
      if old.metadata.controller != object.metadata.controller { enqueueOwner(of: old, &context) }
    }
    if object.kind == .cronJob { return context.enqueue(object.reference) }
    enqueueOwner(of: object, &context)
  }

  private func enqueueOwner(of job: APIObject, _ context: inout ControllerContext) {
    guard let owner = context.controller(of: job.metadata, .cronJob) else { return }
    context.enqueue(owner.reference)
  }

  /// `updateCronJob`: a new schedule or time zone only sets a timer. A sync that comes earlier for
  /// another reason still starts the last time that the new schedule has missed.
  private mutating func updated(
    _ old: CronJob, to cron: CronJob, _ context: inout ControllerContext
  ) {
    let isRescheduled = old.schedule != cron.schedule || old.timeZone != cron.timeZone
    let mayRun = cron.metadata.deletionTimestamp == nil && !cron.spec.isTrue("suspend")
    guard isRescheduled, mayRun, let zone = cron.zone,
      let schedule = try? CronSchedule(cron.schedule, in: zone),
      let next = cron.runs(of: schedule, at: context.time.wall).next
    else { return context.enqueue(cron.reference) }
    let oldTimer = wakeups[cron.reference]?.due
    wakeups.clear(cron.reference, &context)
    planRun(of: cron, at: next, &context)
    if let oldTimer {
      wakeups.plan(
        cron.reference, after: oldTimer - context.now, .start,
        "\(name) checks cronjob \(cron.key.name) at a time of its old schedule", &context)
    }
    let outcome = ReconcileOutcome.waiting(.nextRun(schedule: cron.schedule))
    context.conclude(outcome, for: cron.reference)
    context.endPass(on: cron.reference, outcome, comparing: nil)
  }

  private mutating func planRun(
    of cron: CronJob, at time: Timestamp, _ context: inout ControllerContext
  ) {
    wakeups.plan(
      cron.reference, after: (time - context.time.wall) + Self.timerMargin, .start,
      "\(name) runs cronjob \(cron.key.name) (schedule \"\(cron.schedule)\")", &context)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    wakeups.clear(key, &context)
    guard !writes.isStale(key, context) else { return .waiting(.staleCache) }
    guard let cron: CronJob = context.view(key.key) else { return .done }
    // Only the owner's name counts, so the Jobs of a deleted namesake are included.
    let jobs = context.views(of: Job.self, in: cron.key.namespace)
      .filter { $0.metadata.controller?.name == cron.key.name }
    let item = Work(
      cron: cron, active: cron.active, lastSchedule: cron.lastScheduleTime,
      lastSuccess: cron.status.field("lastSuccessfulTime"), stage: .account(for: jobs))
    prune(jobs, of: cron, &context)
    return proceed(item, isIdle: context.outstanding == 0, &context)
  }

  /// Goes through the stages of a sync until one has to wait for an answer.
  private mutating func proceed(_ start: Work, isIdle: Bool, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    var item = start
    let before = context.outstanding
    while isIdle, context.outstanding == before {
      switch item.stage {
      case .account(let jobs):
        item.stage = .schedule
        account(for: jobs, &item, &context)
      case .schedule:
        item.stage = .writeStatus
        let reason = schedule(&item, &context)
        item.outcome = .waiting(reason)
      case .create(let time):
        item.stage = .writeStatus
        item.starting = time
        createJob(of: item.cron, for: time, &context)
      case .writeStatus:
        updateStatus(item, &context)
        return item.outcome
      }
    }
    work[item.cron.key] = item
    return item.outcome
  }

  private func account(for jobs: [Job], _ item: inout Work, _ context: inout ControllerContext) {
    for job in jobs {
      let index: Int? = item.active.firstIndex { $0.uid == job.metadata.uid }
      if let done: Timestamp = job.completionTime {
        item.lastSuccess = max(done, item.lastSuccess ?? done)
      }
      if let index, let outcome: Condition = job.outcome {
        item.active.remove(at: index)
        context.event(
          item.cron.object, reason: "SawCompletedJob",
          message: "Saw completed job: \(job.key.name), condition: \(outcome.type)")
      } else if index == nil, job.outcome == nil {
        context.event(
          item.cron.object, type: "Warning", reason: "UnexpectedJob",
          message: "Saw a job that the controller did not create or forgot: \(job.key.name)")
      }
    }
    // The cache may be behind, so only the API server can say that a Job is gone.
    for job in item.active where !jobs.contains(where: { $0.metadata.uid == job.uid }) {
      let key: ObjectKey = ObjectKey(namespace: item.cron.key.namespace, name: job.name)
      context.call(.get(.job, key), step: Step.lookUp)
    }
  }

  /// Starts the run that is due, if it may. A CronJob always waits for something.
  private mutating func schedule(_ item: inout Work, _ context: inout ControllerContext)
    -> WaitReason
  {
    let cron: CronJob = item.cron
    guard cron.metadata.deletionTimestamp == nil else { return .beingDeleted }
    guard !cron.spec.isTrue("suspend") else { return .suspended }
    guard let schedule = readSchedule(of: cron, &context) else {
      return .impossibleSchedule(cron.schedule)
    }
    let now = context.time.wall
    let runs = cron.runs(of: schedule, at: now)
    guard let next = runs.next else {
      // The real controller gives this misleading reason for a date that never comes.
      context.event(
        cron.object, type: "Warning", reason: "InvalidSchedule",
        message: "invalid schedule: \(cron.schedule) : time difference between two schedules is "
          + "less than 1 second")
      return .impossibleSchedule(cron.schedule)
    }
    planRun(of: cron, at: next, &context)
    let timely = cron.runs(of: schedule, at: now, within: cron.startingDeadlineSeconds)
    guard let due = timely.due else {
      guard runs.due != nil, let deadline = cron.startingDeadlineSeconds else {
        return .nextRun(schedule: cron.schedule)
      }
      return item.forbiddingJob.map { .forbidden(by: $0) } ?? .missedDeadline(seconds: deadline)
    }
    if timely.hasMissedTooMany {
      context.event(
        cron.object, type: "Warning", reason: "TooManyMissedTimes",
        message: "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or "
          + "check clock skew")
    }
    return start(at: due, &item, &context)
  }

  /// Warns of what validation would have refused, which only a direct write to etcd can store.
  private func readSchedule(of cron: CronJob, _ context: inout ControllerContext) -> CronSchedule? {
    guard let zone = cron.zone else {
      let name = cron.timeZone ?? ""
      context.event(
        cron.object, type: "Warning", reason: "UnknownTimeZone",
        message: "invalid timeZone: \"\(name)\": unknown time zone \(name)")
      return nil
    }
    do {
      return try CronSchedule(cron.schedule, in: zone)
    } catch {
      context.event(
        cron.object, type: "Warning", reason: "UnparseableSchedule",
        message: "unparseable schedule: \"\(cron.schedule)\" : \(error.message)")
      return nil
    }
  }

  private func start(at time: Timestamp, _ item: inout Work, _ context: inout ControllerContext)
    -> WaitReason
  {
    let cron = item.cron
    let name = jobName(of: cron, for: time)
    if item.active.contains(where: { $0.name == name }) { return .nextRun(schedule: cron.schedule) }
    if let running = item.forbiddingJob {
      context.decide(cron.reference, .postponesRun(activeJob: running.name))
      context.event(
        cron.object, reason: "JobAlreadyActive",
        message: "Not starting job because prior execution is running and concurrency policy is "
          + "Forbid")
      return .forbidden(by: running)
    }
    if cron.spec.string("concurrencyPolicy") == "Replace" {
      for job in item.active {
        let key = ObjectKey(namespace: cron.key.namespace, name: job.name)
        context.call(.get(.job, key), step: Step.replace)
      }
    }
    item.stage = .create(for: time)
    return .nextRun(schedule: cron.schedule)
  }

  private func jobName(of cron: CronJob, for time: Timestamp) -> String {
    "\(cron.key.name)-\(time.microseconds / Span.minutes(1).microseconds)"
  }

  private func createJob(of cron: CronJob, for time: Timestamp, _ context: inout ControllerContext)
  {
    let zone = cron.zone ?? .utc
    let job = cron.job(named: jobName(of: cron, for: time)).withMetadata {
      $0.annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"] = zone.text(of: time)
      $0.ownerReferences = [.controller(of: cron.object)]
    }
    let circumstances = context.circumstances(of: .createsJob(schedule: cron.schedule))
    context.call(.create(object: job).sent(in: circumstances), step: Step.start)
  }

  private func prune(_ jobs: [Job], of cron: CronJob, _ context: inout ControllerContext) {
    for (outcome, field) in [("Complete", "successful"), ("Failed", "failed")] {
      let limit: Int = max(0, Int(cron.spec.field(field + "JobsHistoryLimit") as Int32))
      let finished: [Job] = jobs.filter { $0.outcome?.type == outcome }
        .sorted { ($0.startTime?.microseconds ?? .max) < ($1.startTime?.microseconds ?? .max) }
      for job in finished.dropLast(limit) where job.metadata.deletionTimestamp == nil {
        context.decide(job.reference, .deletes(.historyLimit(limit)))
        delete(job.key, &context)
      }
    }
  }

  private func delete(_ job: ObjectKey, _ context: inout ControllerContext) {
    var request: APIRequest = .delete(.job, job)
    request.options.propagationPolicy = "Background"
    context.call(request, step: Step.delete)
  }

  private func updateStatus(_ item: Work, _ context: inout ControllerContext) {
    let request: APIRequest? = StatusWrites.request(
      item.cron.object,
      [
        "active": item.active, "lastScheduleTime": item.lastSchedule.json,
        "lastSuccessfulTime": item.lastSuccess.json,
      ])
    if let request { context.call(request, step: WorkloadStep.status) }
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectKey = call.key?.key, var item: Work = work.removeValue(forKey: key) else {
      // The newer version causes no sync if it has a new schedule, so a conflict needs a retry.
      if response.refusal?.isConflict == true { return .usual(response) }
      return writes.answered(response, context)
    }
    let outcome =
      switch call.step {
      case Step.start: started(call, response, &item, &context)
      case Step.lookUp: lookedUp(call.target.name, response, &item, &context)
      case Step.replace: replace(call.target, response, &item, &context)
      default: deleted(call.target.name, response, &item, &context)
      }
    let result = proceed(item, isIdle: context.outstanding == 1, &context)
    context.conclude(result)
    return outcome
  }

  private func lookedUp(
    _ job: String, _ response: APIResponse, _ item: inout Work, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let refusal = response.refusal else { return .ok }
    guard refusal.isNotFound else {
      item.stage = .writeStatus
      return .retry(refusal.message)
    }
    item.active.removeAll { $0.name == job }
    context.event(
      item.cron.object, reason: "MissingJob", message: "Active job went missing: \(job)")
    return .ok
  }

  private func replace(
    _ job: ObjectReference, _ response: APIResponse, _ item: inout Work,
    _ context: inout ControllerContext
  ) -> CallOutcome {
    if let refusal = response.refusal {
      context.event(
        item.cron.object, type: "Warning", reason: "FailedGet",
        message: "Get job: \(refusal.message)")
      item.stage = .writeStatus
      return .retry(refusal.message)
    }
    context.decide(job, .deletes(.replacedByNextRun))
    delete(job.key, &context)
    return .ok
  }

  private func deleted(
    _ job: String, _ response: APIResponse, _ item: inout Work, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let refusal = response.refusal else {
      item.active.removeAll { $0.name == job }
      context.event(item.cron.object, reason: "SuccessfulDelete", message: "Deleted job \(job)")
      return .ok
    }
    if refusal.isNotFound { return .ok }
    context.event(
      item.cron.object, type: "Warning", reason: "FailedDelete",
      message: "Deleted job: \(refusal.message)")
    // No run starts beside a Job that it should have replaced.
    if case .create = item.stage { item.stage = .writeStatus }
    return .retry(refusal.message)
  }

  private func started(
    _ call: ControllerCall, _ response: APIResponse, _ item: inout Work,
    _ context: inout ControllerContext
  ) -> CallOutcome {
    let cron: CronJob = item.cron
    if response.refusal?.isAlreadyExists == true {
      // An earlier sync created it, but did not get to write the status.
      context.call(.get(.job, call.target.key), step: Step.start)
      return .ok
    }
    guard let job: APIObject = response.object else {
      let isNamespaceTerminating =
        response.refusal?.causes.contains { $0.reason == "NamespaceTerminating" } == true
      guard call.verb == .create, !isNamespaceTerminating else { return .usual(response) }
      context.event(
        cron.object, type: "Warning", reason: "FailedCreate",
        message: "Error creating job: \(response.refusal?.message ?? "")")
      return .usual(response)
    }
    guard job.metadata.isControlled(by: cron.metadata.uid) else { return .ok }
    if call.verb == .create {
      context.decide(job.reference, .createsJob(schedule: cron.schedule))
      context.event(cron.object, reason: "SuccessfulCreate", message: "Created job \(job.key.name)")
    }
    item.active.append(TargetReference(job))
    item.lastSchedule = item.starting
    return .ok
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func digest(into digest: inout Digest) {
    digest.combine(table: work) { $0.combine($1.active.count) }
    writes.digest(into: &digest)
    wakeups.digest(into: &digest)
  }
}
