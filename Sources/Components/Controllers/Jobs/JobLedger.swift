import Basics
import KubeAPI
import PersistentCollections

/// Counts a Job's finished pods exactly once, even if the controller crashes.
///
/// A pod's UID is first stored in `uncountedTerminatedPods`. Then its finalizer is removed, and
/// only then is it counted in `succeeded` or `failed`.
struct JobLedger: Sendable {
  /// The most pods that are recorded in one sync.
  private static let limit: Int = 500

  private(set) var succeeded: Int
  private(set) var failed: Int
  private(set) var uncountedSucceeded: [UID]
  private(set) var uncountedFailed: [UID]
  private(set) var completedIndexes: CompletionIndexes
  private(set) var failedIndexes: CompletionIndexes
  private(set) var backoff: JobBackoff
  /// The pods whose finalizers are removed once the status is stored.
  private(set) var recorded: [Pod] = []
  /// With `backoffLimitPerIndex`, the failed pods that carry their index's failure count until they
  /// are replaced.
  private(set) var awaitingRetry: PersistentMap<Int, Pod> = PersistentMap()
  /// Whether finished pods are left for the next sync.
  private(set) var hasBacklog: Bool = false
  private let job: Job

  var totalSucceeded: Int { succeeded + uncountedSucceeded.count }
  var totalFailed: Int { failed + uncountedFailed.count }

  /// - Parameter tracked: the Job's pods that have the finalizer.
  init(_ job: Job, tracked: [Pod], backoff: JobBackoff) {
    self.job = job
    self.backoff = backoff
    succeeded = Int(job.succeeded)
    failed = Int(job.failed)
    uncountedSucceeded = job.status.field("uncountedTerminatedPods", "succeeded")
    uncountedFailed = job.status.field("uncountedTerminatedPods", "failed")
    func indexes(_ field: String) -> CompletionIndexes {
      CompletionIndexes(job.status.string(field))?.below(Int(job.completions ?? 0)) ?? .init()
    }
    completedIndexes = indexes("completedIndexes")
    failedIndexes = indexes("failedIndexes")
    let uids: Set<UID> = Set(tracked.map(\.metadata.uid))
    count { !uids.contains($0) }

    let ended: [Pod] = tracked.filter { $0.isFinished || job.hasFailed($0) }
      .sorted { $0.finishTime < $1.finishTime }
    if let limit: Int32 = job.backoffLimitPerIndex {
      findRetries(ended, active: tracked.filter(\.isActive), limit: Int(limit))
    }
    for pod in ended where job.index(of: pod).flatMap({ awaitingRetry[$0] })?.key != pod.key {
      record(pod, countsFailure: true)
    }
    if job.isIndexed { succeeded = completedIndexes.count }
  }

  /// Records the remaining pods of a Job that is ending.
  mutating func close(_ tracked: [Pod], asFailed: Bool) {
    let known: Set<UID> = Set(recorded.map(\.metadata.uid))
    for pod in tracked where !known.contains(pod.metadata.uid) {
      record(pod, countsFailure: asFailed || job.hasFailed(pod))
    }
  }

  /// Moves the pods whose finalizers are gone from the uncounted lists to the counters.
  mutating func count(where isReleased: (UID) -> Bool) {
    succeeded += uncountedSucceeded.count(where: isReleased)
    failed += uncountedFailed.count(where: isReleased)
    uncountedSucceeded.removeAll(where: isReleased)
    uncountedFailed.removeAll(where: isReleased)
  }

  private mutating func findRetries(_ ended: [Pod], active: [Pod], limit: Int) {
    for pod in ended {
      guard let index: Int = job.index(of: pod) else { continue }
      let hasFailed: Bool = job.hasFailed(pod)
      if hasFailed, !completedIndexes.contains(index),
        job.indexFailures(after: pod) > limit || job.failureRule(for: pod)?.action == "FailIndex"
      {
        failedIndexes.insert(index)
      }
      let isOpen: Bool = !failedIndexes.contains(index) && !completedIndexes.contains(index)
      awaitingRetry[index] = hasFailed && isOpen ? pod : nil
    }
    for index in active.compactMap(job.index) { awaitingRetry[index] = nil }
  }

  private mutating func record(_ pod: Pod, countsFailure: Bool) {
    guard recorded.count < Self.limit else {
      hasBacklog = true
      return
    }
    recorded.append(pod)
    let uid: UID = pod.metadata.uid
    if uncountedSucceeded.contains(uid) || uncountedFailed.contains(uid) { return }
    let index: Int? = job.isIndexed ? job.index(of: pod) : nil
    if job.isIndexed, index == nil { return }
    if pod.status.phase == .succeeded {
      backoff = JobBackoff()
      if let index { completedIndexes.insert(index) } else { uncountedSucceeded.append(uid) }
    } else if countsFailure {
      backoff = JobBackoff(failures: backoff.failures + 1, lastFailure: pod.finishTime)
      if job.failureRule(for: pod)?.action != "Ignore" { uncountedFailed.append(uid) }
    }
  }
}
