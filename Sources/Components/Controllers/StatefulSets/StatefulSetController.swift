import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Keeps one pod for each ordinal of a StatefulSet (`pkg/controller/statefulset`).
///
/// A pod's name is its identity, so a replacement cannot exist until the old object is gone.
struct StatefulSetController: Controller {
  private struct Work: Sendable {
    let set: StatefulSet
    var podCount: Int
    /// The pods whose ordinals are out of range. They take no missing pod's place.
    let condemnedCount: Int
    let statusUpdate: APIRequest?

    func count(without uncounted: Int = 0) -> Basis.Count {
      Basis.Count(podCount - uncounted, .pods, wanted: Int(set.replicas))
    }
  }

  /// The pod that holds up the next ordinal.
  private struct Wait: Equatable {
    let pod: String
    let isTerminating: Bool
  }

  let name: String = "statefulset-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.pod, .persistentVolumeClaim, .controllerRevision, .statefulSet]
  let activatedBy: [ResourceKind] = [.statefulSet]

  private var work: LookupTable<ObjectKey, Work> = LookupTable()
  /// The last wait traced for each set, so that it is traced only once.
  private var announced: LookupTable<ObjectKey, Wait> = LookupTable()
  private var ownership: PodOwnership = PodOwnership(.statefulSet)
  private var writes: StatusWrites = StatusWrites()
  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let object: APIObject = delta.object
    switch object.kind {
    case .pod:
      for owner in ownership.observePod(delta, &context) { context.enqueue(owner.reference) }
    case .statefulSet:
      ownership.observeOwner(delta)
      if delta.remaining == nil { announced[object.key] = nil }
      context.enqueue(object.reference)
    case .controllerRevision:
      if let owner: APIObject = context.controller(of: object.metadata, .statefulSet) {
        context.enqueue(owner.reference)
      }
    default:
      guard delta.remaining == nil else { return }
      for set in context.views(of: StatefulSet.self, in: object.key.namespace)
      where pod(ofClaim: object.key.name, in: set) != nil {
        context.enqueue(set.reference)
      }
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    wakeups.clear(key, &context)
    guard !writes.isStale(key, context) else { return .waiting(.staleCache) }
    guard let set: StatefulSet = context.view(key.key) else { return .done }
    guard ownership.settle(set.workload, &context, accepts: { set.ordinal(ofPod: $0) != nil })
    else { return .waiting(.ownChanges) }
    let history: RevisionHistory = RevisionHistory(of: set.workload, context)
    guard let update: ControllerRevision = history.latest(&context) else {
      return .waiting(.ownChanges)
    }
    let current: ControllerRevision = history[set.status.string("currentRevision")] ?? update
    let sync: StatefulSetSync = StatefulSetSync(set, current: current, update: update, context)
    let item: Work = Work(
      set: set, podCount: sync.pods.count,
      condemnedCount: sync.pods.count { !set.ordinals.contains($0.key) },
      statusUpdate: sync.statusUpdate)
    work[key.key] = item
    context.compare(.count(item.count()))
    history.prune(&context) { revision in
      revision.key == current.key
        || sync.pods.values.contains { $0.revisionLabel == revision.key.name }
    }
    for step in sync.steps { perform(step, item, &context) }
    if let request: APIRequest = item.statusUpdate {
      context.then(request, step: WorkloadStep.status)
    }
    announce(sync.steps.isEmpty ? sync.blocker : nil, item, &context)
    guard set.minReadySeconds > 0 else { return sync.outcome }
    for pod in sync.pods.values {
      guard
        let span: Span = pod.timeToAvailable(
          minReadySeconds: set.minReadySeconds, now: context.time.wall)
      else { continue }
      wakeups.plan(
        key, after: span, .requeue,
        "\(name) counts pod \(pod.metadata.name) as available (minReadySeconds)", &context)
    }
    return sync.outcome
  }

  private func perform(
    _ step: StatefulSetSync.Step, _ item: Work, _ context: inout ControllerContext
  ) {
    switch step {
    case .create(let object):
      let isPod = object.kind == .pod
      let claims = existingClaims(of: object, in: item.set, context)
      let count = item.count(without: item.condemnedCount)
      let circumstances =
        isPod
        ? context.circumstances(of: .createsReplica(count), basis(item, claims: claims))
        : context.circumstances(of: .createsOrdinalsClaim)
      context.then(
        .create(object: object).sent(in: circumstances),
        step: isPod ? WorkloadStep.pod : WorkloadStep.claim)
    case .delete(let deletion):
      let pod: Pod = deletion.pod
      context.decide(pod.reference, deletion.decision, basis(item))
      context.then(.delete(.pod, pod.key, uid: pod.metadata.uid), step: WorkloadStep.pod)
    case .setOwner(let claim):
      context.decide(
        claim.reference, .setsClaimOwner(claim.metadata.controller?.name))
      context.then(.update(object: claim), step: WorkloadStep.ownership)
    case .relabel(let pod):
      context.decide(pod.reference, .restoresIdentity)
      context.then(.update(object: pod.boxed), step: WorkloadStep.ownership)
    case .fail(let pod, let error):
      record("Create", "Pod \(pod)", item.set, error: error, &context)
    }
  }

  private mutating func announce(_ pod: Pod?, _ item: Work, _ context: inout ControllerContext) {
    let wait = pod.map {
      Wait(pod: $0.metadata.name, isTerminating: $0.metadata.deletionTimestamp != nil)
    }
    guard wait != announced[item.set.key] else { return }
    announced[item.set.key] = wait
    guard let wait else { return }
    let decision: ControllerDecision =
      wait.isTerminating
      ? .awaitsTermination(pod: wait.pod)
      : .awaitsPod(wait.pod, hasMinReadySeconds: item.set.minReadySeconds > 0)
    context.decide(item.set.reference, decision, basis(item))
  }

  /// The claims from the set's templates that a new pod finds already there.
  private func existingClaims(
    of object: APIObject, in set: StatefulSet, _ context: ControllerContext
  ) -> [Basis.Input] {
    let own = (object.pod?.claims ?? []).filter {
      pod(ofClaim: $0.key.name, in: set) == object.key.name
    }
    return own.compactMap { context[.persistentVolumeClaim][$0.key] }.map {
      Basis.Input("existing claim", $0.key.name, of: $0.reference, revision: $0.resourceVersion)
    }
  }

  private func basis(_ item: Work, claims: [Basis.Input] = []) -> Basis {
    Basis(
      "one pod for each ordinal",
      inputs: [
        Basis.Input("spec.replicas", .count(Int(item.set.replicas)), of: item.set.reference),
        Basis.Input("pods", .count(item.podCount)),
      ] + claims,
      parameters: [
        Basis.Parameter(
          "podManagementPolicy", item.set.spec.string("podManagementPolicy"),
          isDefault: item.set.isOrdered)
      ])
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if call.step == WorkloadStep.status { return writes.answered(response, context) }
    if call.step == WorkloadStep.revision {
      return RevisionHistory.answered(call, response, &context)
    }
    guard let item: Work = call.key.flatMap({ work[$0.key] }) else { return .usual(response) }
    let error: String? = response.refusal?.message
    let exists: Bool = response.refusal?.isAlreadyExists == true
    let target: String = call.target.name
    if call.step == WorkloadStep.claim {
      if exists { return .ok }
      if error == nil { context.decide(call.target, .createsOrdinalsClaim) }
      let pod: String = pod(ofClaim: target, in: item.set) ?? ""
      let subject: String = "Claim \(target) \(error == nil ? "" : "for ")Pod \(pod)"
      record("Create", subject, item.set, error: error, success: "success", &context)
    } else if call.step == WorkloadStep.pod, !exists {
      if call.verb == .create, error == nil {
        let count = item.count(without: item.condemnedCount)
        context.decide(call.target, .createsReplica(count), basis(item))
        work[item.set.key]?.podCount += 1
      }
      let verb: String = call.verb == .create ? "Create" : "Delete"
      record(verb, "Pod \(target)", item.set, error: error, &context)
    }
    // A failure drops the calls that were to follow, but the status is still written.
    if error != nil, let request: APIRequest = item.statusUpdate {
      context.call(request, step: WorkloadStep.status)
    }
    return .usual(response)
  }

  private func record(
    _ verb: String, _ subject: String, _ set: StatefulSet, error: String?,
    success: String = "successful", _ context: inout ControllerContext
  ) {
    let result: String = error.map { "failed error: \($0)" } ?? success
    context.event(
      set.object, type: error == nil ? "Normal" : "Warning",
      reason: (error == nil ? "Successful" : "Failed") + verb,
      message: "\(verb) \(subject) in StatefulSet \(set.key.name) \(result)")
  }

  private func pod(ofClaim claim: String, in set: StatefulSet) -> String? {
    let pod: String = "\(set.key.name)-\(claim.split(separator: "-").last ?? "")"
    return claim.hasSuffix("-" + pod) ? pod : nil
  }

  mutating func finished(_ key: ObjectReference, failed: Bool, _ context: inout ControllerContext) {
    work.removeValue(forKey: key.key)
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func digest(into digest: inout Digest) {
    digest.combine(table: work) { $0.combine($1.podCount) }
    digest.combine(table: announced)
    ownership.digest(into: &digest)
    writes.digest(into: &digest)
    wakeups.digest(into: &digest)
  }
}
