import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// One pass over a Job: whether it is over, which pods to create or delete, and its new status.
struct JobSync: Sendable {
  /// The most pods created or deleted in one pass.
  private static let burst: Int = 500

  /// Replaced by the stored version after each status write.
  var job: Job
  var ledger: JobLedger
  var created: Int = 0
  private(set) var toCreate: [Pod] = []
  private(set) var toDelete: [PodDeletion] = []
  /// The condition FailureTarget or SuccessCriteriaMet, once the outcome is decided.
  private(set) var verdict: Condition?
  /// The back-off that holds up the next pod.
  private(set) var delay: JobBackoff?
  /// The condition Suspended, if this pass changes it.
  private(set) var suspension: Condition?
  private(set) var wanted: Int = 0
  private(set) var outcome: ReconcileOutcome = .waiting(.ownChanges)
  let active: [Pod]
  private let terminating: [Pod]
  private var conditions: [Condition]
  private var startTime: Timestamp?
  private var completionTime: Timestamp?
  private let now: Timestamp

  /// - Parameter mayAct: false while the cache lacks pods that the controller created or deleted.
  init(_ job: Job, pods: [Pod], tracked: [Pod], backoff: JobBackoff, mayAct: Bool, now: Timestamp) {
    self.job = job
    self.now = now
    ledger = JobLedger(job, tracked: tracked, backoff: backoff)
    active = pods.filter(\.isActive)
    terminating = pods.filter { !$0.isActive && !$0.isFinished }
    conditions = job.conditions
    startTime = job.startTime ?? (job.isSuspended ? nil : now.truncatedToSeconds)
    if job.metadata.deletionTimestamp != nil {
      ledger.close(tracked, asFailed: false)
      outcome = .waiting(.beingDeleted)
      return
    }
    guard mayAct, !ledger.hasBacklog else { return }
    verdict =
      conditions.first {
        ["FailureTarget", "SuccessCriteriaMet"].contains($0.type) && $0.status == "True"
      } ?? failure(pods) ?? success()
    if let verdict {
      if !conditions.isTrue(verdict.type) { set(verdict) }
      toDelete = active.map { PodDeletion($0, because: .jobEnding(reason: verdict.reason)) }
      ledger.close(tracked, asFailed: verdict.type == "FailureTarget")
      outcome = (terminating + active).first.map { .waiting(.lastPod($0.key)) } ?? .done
      return
    }
    noteSuspension()
    chooseDeletions()
    if toDelete.isEmpty { chooseCreations() }
    outcome = .waiting(reasonToWait)
  }

  /// For a Job that goes on, once its deletions and creations are chosen.
  private var reasonToWait: WaitReason {
    if job.isSuspended { return .suspended }
    if job.parallelism == 0 { return .noParallelism }
    if !toCreate.isEmpty || !toDelete.isEmpty { return .ownChanges }
    if let delay { return .failureBackOff(failures: delay.failures) }
    if active.count < wanted, let pod = terminating.first { return .podTerminating(pod.key) }
    return .podsRunning(active.count)
  }

  /// The time left until `activeDeadlineSeconds`.
  var timeLeft: Span? {
    guard let seconds: Int64 = job.spec["activeDeadlineSeconds"]?.integerValue, let startTime,
      !job.isSuspended
    else { return nil }
    return (startTime + .seconds(Int(seconds))) - now
  }

  // MARK: The outcome

  private func failure(_ pods: [Pod]) -> Condition? {
    func target(_ reason: String, _ message: String) -> Condition {
      Condition(type: "FailureTarget", status: "True", reason: reason, message: message)
    }
    for pod in pods where pod.status.phase == .failed {
      if case ("FailJob", let message)? = job.failureRule(for: pod) {
        return target("PodFailurePolicy", message)
      }
    }
    let restarts: Int = pods.filter { !$0.isFinished && $0.spec.restartPolicy == "OnFailure" }
      .flatMap { $0.status.initContainerStatuses + $0.status.containerStatuses }
      .reduce(0) { $0 + Int($1.restartCount) }
    let limit: Int = Int(job.backoffLimit)
    if ledger.totalFailed + ledger.awaitingRetry.count > limit || restarts >= max(1, limit) {
      return target("BackoffLimitExceeded", "Job has reached the specified backoff limit")
    }
    if let timeLeft, timeLeft <= .zero {
      return target("DeadlineExceeded", "Job was active longer than specified deadline")
    }
    let lost: Int = ledger.failedIndexes.count
    if let most: Int64 = job.spec["maxFailedIndexes"]?.integerValue, lost > most {
      return target(
        "MaxFailedIndexesExceeded",
        "Job has exceeded the specified maximal number of failed indexes")
    }
    let isOver: Bool = lost > 0 && lost + ledger.totalSucceeded >= Int(job.completions ?? 0)
    return isOver ? target("FailedIndexes", "Job has failed indexes") : nil
  }

  private func success() -> Condition? {
    func met(_ reason: String, _ message: String) -> Condition {
      Condition(type: "SuccessCriteriaMet", status: "True", reason: reason, message: message)
    }
    for (index, rule) in (job.spec["successPolicy"]?.items("rules") ?? []).enumerated() {
      let listed: CompletionIndexes? = rule["succeededIndexes"]?.stringValue
        .flatMap { CompletionIndexes($0) }
      let done: Int = ledger.completedIndexes.intersection(listed ?? ledger.completedIndexes).count
      let needed: Int? = rule["succeededCount"]?.integerValue.map { Int($0) } ?? listed?.count
      if let needed, done >= max(1, needed) {
        return met("SuccessPolicy", "Matched rules at index \(index)")
      }
    }
    guard active.isEmpty, ledger.totalSucceeded >= Int(job.completions ?? 1) else { return nil }
    return met("CompletionsReached", "Reached expected number of succeeded pods")
  }

  /// Adds and returns Complete or Failed, once every pod has stopped and been counted.
  mutating func finish() -> Condition? {
    guard var outcome: Condition = verdict, active.isEmpty, terminating.isEmpty, !ledger.hasBacklog
    else { return nil }
    outcome.type = outcome.type == "FailureTarget" ? "Failed" : "Complete"
    outcome.lastTransitionTime = nil
    set(outcome)
    if outcome.type == "Complete" { completionTime = now }
    return outcome
  }

  private mutating func noteSuspension() {
    guard job.isSuspended != conditions.isTrue("Suspended") else { return }
    let verb: String = job.isSuspended ? "Suspended" : "Resumed"
    let condition: Condition = Condition(
      type: "Suspended", status: job.isSuspended ? "True" : "False", reason: "Job" + verb,
      message: "Job " + verb.lowercased())
    set(condition)
    suspension = condition
    startTime = job.isSuspended ? nil : now.truncatedToSeconds
  }

  private mutating func set(_ condition: Condition) {
    var probed: Condition = condition
    probed.lastProbeTime = now
    conditions.set(probed, now: now)
  }

  // MARK: Pods

  private mutating func chooseDeletions() {
    guard !job.isSuspended else {
      toDelete = active.prefix(Self.burst).map { PodDeletion($0, because: .jobSuspended) }
      return
    }
    if let completions: Int32 = job.completions {
      wanted = max(0, min(Int(job.parallelism), Int(completions) - ledger.totalSucceeded))
    } else {
      wanted = ledger.totalSucceeded > 0 ? active.count : max(0, Int(job.parallelism))
    }
    if job.isIndexed {
      var taken: Set<Int> = []
      toDelete = active.filter { job.index(of: $0).map { taken.insert($0).inserted } != true }
        .map { PodDeletion($0, because: .surplusIndex) }
    }
    guard toDelete.isEmpty, active.count > wanted else { return }
    toDelete = PodDeletionOrder(now: now)
      .choose(min(Self.burst, active.count - wanted), of: active, related: [])
      .map { PodDeletion($0, .deletesReplica(Basis.Count(active.count, .pods, wanted: wanted))) }
  }

  private mutating func chooseCreations() {
    let occupying: [Pod] = active + (job.awaitsTermination ? terminating : [])
    let count: Int = min(Self.burst, wanted - occupying.count)
    guard count > 0 else { return }
    if job.backoffLimitPerIndex == nil, ledger.backoff.remaining(at: now) > .zero {
      delay = ledger.backoff
      return
    }
    let prototype: Pod = job.newPod()
    guard job.isIndexed else {
      toCreate = Array(repeating: prototype, count: count)
      return
    }
    var taken: CompletionIndexes = ledger.completedIndexes.union(ledger.failedIndexes)
    for index in occupying.compactMap(job.index) { taken.insert(index) }
    var delays: [JobBackoff] = []
    for index in taken.firstMissing(count, below: Int(job.completions ?? 0)) {
      let last: Pod? = ledger.awaitingRetry[index]
      let failures: Int = last.map(job.indexFailures) ?? 0
      let backoff: JobBackoff? = last.map {
        JobBackoff(failures: max(1, failures), lastFailure: $0.finishTime)
      }
      if let backoff, backoff.remaining(at: now) > .zero {
        delays.append(backoff)
      } else {
        toCreate.append(job.assign(index, failures: failures, to: prototype))
      }
    }
    delay = delays.min { $0.remaining(at: now) < $1.remaining(at: now) }
  }

  // MARK: Status

  var statusUpdate: APIRequest? {
    let ready: Int = active.count(where: \.isReady) - toDelete.count(where: \.pod.isReady)
    let failedIndexes: String? = job.backoffLimitPerIndex.map { _ in ledger.failedIndexes.text }
    return StatusWrites.request(
      job.object,
      [
        "active": Int32(active.count + created - toDelete.count), "ready": Int32(ready).json,
        "terminating": Int32(terminating.count + toDelete.count).json,
        "succeeded": Int32(clamping: ledger.succeeded), "failed": Int32(clamping: ledger.failed),
        "uncountedTerminatedPods": JSONValue.fields([
          "failed": ledger.uncountedFailed, "succeeded": ledger.uncountedSucceeded,
        ]),
        "completedIndexes": ledger.completedIndexes.text, "failedIndexes": failedIndexes.json,
        "conditions": conditions, "startTime": startTime.json,
        "completionTime": completionTime.json,
      ])
  }
}
