import Basics
import ControllerRuntime
import KubeAPI

/// The `step` values of the workload controllers' calls.
enum WorkloadStep {
  static let pod: Int = 1
  static let status: Int = 2
  static let ownership: Int = 3
  static let revision: Int = 4
  static let claim: Int = 5
  static let finalizer: Int = 6
}

/// A pod to delete, and why.
struct PodDeletion: Sendable {
  let pod: Pod
  let decision: ControllerDecision

  init(_ pod: Pod, _ decision: ControllerDecision) {
    self.pod = pod
    self.decision = decision
  }

  init(_ pod: Pod, because cause: ControllerDecision.DeletionCause) {
    self.init(pod, .deletes(cause))
  }
}

/// Creates and deletes pods with generated names, records the Events, and keeps the expectations.
///
/// Creation starts slowly, with batches of 1, 2, 4 and so on, and stops at the first failure.
struct PodControl: Sendable {
  struct Result: Sendable {
    var failure: String?

    var outcome: CallOutcome { failure.map(CallOutcome.retry) ?? .ok }
  }

  private struct Run: Sendable {
    let owner: APIObject
    var toCreate: ArraySlice<Pod>
    let circumstances: Circumstances?
    var outstanding: Int
    var batch: Int = 1
    var result: Result = Result()
  }

  var expectations: ControllerExpectations = ControllerExpectations()
  private var runs: LookupTable<ObjectKey, Run> = LookupTable()

  static func made(_ call: ControllerCall) -> Bool { call.step == WorkloadStep.pod }

  mutating func start(
    for owner: APIObject, creating pods: [Pod] = [], deleting deletions: [PodDeletion] = [],
    counting count: Basis.Count, basis: Basis, _ context: inout ControllerContext
  ) {
    guard !pods.isEmpty || !deletions.isEmpty else { return }
    expectations.expect(
      owner.key, creations: pods.count, deletions: deletions.map(\.pod.key), now: context.now)
    var run: Run = Run(
      owner: owner, toCreate: pods[...],
      circumstances: pods.isEmpty ? nil : context.circumstances(of: .createsReplica(count), basis),
      outstanding: deletions.count)
    createBatch(&run, &context)
    for deletion in deletions {
      let pod: Pod = deletion.pod
      context.decide(pod.reference, deletion.decision, basis)
      context.call(.delete(.pod, pod.key, uid: pod.metadata.uid), step: WorkloadStep.pod)
    }
    runs[owner.key] = run
  }

  /// Counts a change to one of the owner's pods against the expectations.
  mutating func observe(_ delta: Delta, owner: ObjectKey) {
    if case .added = delta { expectations.creationObserved(owner) }
    if delta.remaining == nil || delta.object.metadata.deletionTimestamp != nil {
      expectations.deletionObserved(owner, pod: delta.object.key)
    }
  }

  /// Handles a response. Returns the result once all batches have finished.
  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> Result? {
    guard let key: ObjectKey = call.key?.key, var run: Run = runs[key] else { return nil }
    run.outstanding -= 1
    if call.verb == .create {
      created(response, &run, &context)
    } else {
      deleted(call.target.key, response, &run, &context)
    }
    if run.outstanding == 0, run.result.failure == nil { createBatch(&run, &context) }
    guard run.outstanding == 0 else {
      runs[key] = run
      return nil
    }
    // Lower the expectations for the pods that were skipped.
    for _ in run.toCreate { expectations.creationObserved(key) }
    runs.removeValue(forKey: key)
    return run.result
  }

  private func createBatch(_ run: inout Run, _ context: inout ControllerContext) {
    let batch: ArraySlice<Pod> = run.toCreate.prefix(run.batch)
    for pod in batch {
      var request = APIRequest.create(pod)
      request.circumstances = run.circumstances
      context.call(request, step: WorkloadStep.pod)
    }
    run.toCreate = run.toCreate.dropFirst(batch.count)
    run.outstanding += batch.count
    run.batch *= 2
  }

  private mutating func created(
    _ response: APIResponse, _ run: inout Run, _ context: inout ControllerContext
  ) {
    if let pod: APIObject = response.object {
      context.event(run.owner, reason: "SuccessfulCreate", message: "Created pod: \(pod.key.name)")
    } else if let refusal: APIStatus = response.refusal,
      // Creation always fails in a terminating namespace. Keeping the expectation prevents retries.
      !refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" })
    {
      expectations.creationObserved(run.owner.key)
      run.result.failure = refusal.message
      context.event(
        run.owner, type: "Warning", reason: "FailedCreate",
        message: "Error creating: \(refusal.message)")
    }
  }

  private mutating func deleted(
    _ pod: ObjectKey, _ response: APIResponse, _ run: inout Run, _ context: inout ControllerContext
  ) {
    guard let refusal: APIStatus = response.refusal else {
      return context.event(
        run.owner, reason: "SuccessfulDelete", message: "Deleted pod: \(pod.name)")
    }
    expectations.deletionObserved(run.owner.key, pod: pod)
    guard !refusal.isNotFound else { return }
    run.result.failure = "unable to delete pods: " + refusal.message
    context.event(
      run.owner, type: "Warning", reason: "FailedDelete",
      message: "Error deleting: \(refusal.message)")
  }

  func digest(into digest: inout Digest) {
    expectations.digest(into: &digest)
    digest.combine(table: runs)
  }
}

extension Pod {
  /// A pod that shares the template's spec, and gets a generated name.
  init(from template: PodTemplateSpec, controller: APIObject) {
    self.init()
    metadata.generateName = controller.key.name + "-"
    metadata.namespace = controller.key.namespace
    metadata.labels = template.metadata.labels
    metadata.annotations = template.metadata.annotations
    metadata.finalizers = template.metadata.finalizers
    metadata.ownerReferences = [.controller(of: controller)]
    $spec = template.$spec
  }

  /// The revision of its DaemonSet or StatefulSet that it was made from.
  var revisionLabel: String { metadata.labels[ControllerRevision.podLabel] ?? "" }

  /// How long until a ready pod is available; nil if it is not ready, or is available already.
  func timeToAvailable(minReadySeconds: Int32, now: Timestamp) -> Span? {
    if isAvailable(minReadySeconds: minReadySeconds, now: now) { return nil }
    return readySince.map { ($0 + .seconds(Int(minReadySeconds)) - now) + .milliseconds(1) }
  }
}
