import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Rolls each deployment's replica sets over from one template to the next
/// (`pkg/controller/deployment`).
public struct DeploymentController: Controller {
  private enum Step {
    static let create = 1
    static let update = 2
    static let status = 3
    static let delete = 4
    static let adopt = 5
  }

  /// The scalings to report as Events once the ReplicaSet writes succeed.
  private struct PendingScalingEvents: Sendable {
    var deployment: Deployment
    var scalings: [Rollout.Scaling]
    var created: ReplicaSet?
  }

  public let name = "deployment-controller"
  public let workers = 5
  public let watches: [ResourceKind] = [.pod, .deployment, .replicaSet]
  /// `maxRetries` of deployment_controller.go.
  public let maxRetries: Int? = 15
  private var told = LookupTable<ObjectReference, PendingScalingEvents>()
  /// Replica sets without a controller, that a deployment might adopt.
  private var orphans = PersistentMap<ObjectKey, Bool>()

  public init() {}

  // MARK: Changes

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.body {
    case .deployment: context.enqueue(delta.object.reference)
    case .replicaSet(let set): observe(delta, set, &context)
    case .pod(let pod): observe(delta, pod, &context)
    default: break
    }
  }

  private mutating func observe(
    _ delta: Delta, _ set: ReplicaSet, _ context: inout ControllerContext
  ) {
    if case .updated(let old, _) = delta, let before = old.metadata.controller,
      before != set.metadata.controller
    {
      enqueueOwner(before, set.metadata.namespace, &context)
    }
    if let owner = set.metadata.controller {
      orphans[set.key] = nil
      return enqueueOwner(owner, set.metadata.namespace, &context)
    }
    if case .deleted = delta {
      orphans[set.key] = nil
      return
    }
    orphans[set.key] = true
    var found: [ObjectReference] = []
    context[.deployment].forEach(inNamespace: set.metadata.namespace) { object in
      guard let selector = object.deployment?.spec.selector, !selector.isEmpty,
        selector.matches(set.metadata.labels)
      else { return }
      found.append(object.reference)
    }
    for reference in found { context.enqueue(reference) }
  }

  private func enqueueOwner(
    _ owner: OwnerReference, _ namespace: String, _ context: inout ControllerContext
  ) {
    guard owner.kind == "Deployment" else { return }
    let key = ObjectKey(namespace: namespace, name: owner.name)
    guard context[.deployment][key]?.metadata.uid == owner.uid else { return }
    context.enqueue(ObjectReference(.deployment, key))
  }

  /// A Recreate Deployment waits for its last old pod to be deleted.
  private func observe(_ delta: Delta, _ pod: Pod, _ context: inout ControllerContext) {
    guard case .deleted = delta, let owner = pod.metadata.controller, owner.kind == "ReplicaSet"
    else { return }
    let key = ObjectKey(namespace: pod.metadata.namespace, name: owner.name)
    guard let set = context.get(key, as: ReplicaSet.self),
      let reference = set.metadata.controller,
      let deployment = context.get(
        ObjectKey(namespace: key.namespace, name: reference.name), as: Deployment.self),
      deployment.spec.strategyType == "Recreate"
    else { return }
    context.enqueue(deployment.reference)
  }

  // MARK: Sync

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let deployment = context.get(key.key, as: Deployment.self) else { return .done }
    let selector = deployment.spec.selector ?? LabelSelector()
    if selector.isEmpty {
      context.event(
        deployment.boxed, type: "Warning", reason: "SelectingAll",
        message: "This deployment is selecting all pods. A non-empty selector is required.")
      return .waiting(.emptySelector)
    }
    let sets = claim(deployment, selector, &context)
    var rollout = Rollout(deployment, sets, now: context.time.wall.truncatedToSeconds)
    if deployment.metadata.deletionTimestamp != nil {
      write(rollout, status: rollout.countedStatus(), &context)
      return .waiting(.beingDeleted)
    }
    context.compare(rollout.standing.map { .count($0) })
    notePause(&rollout)
    if deployment.spec.paused || rollout.isScalingEvent {
      rollout.syncRevision()
      rollout.scaleProportionally()
      if deployment.spec.paused { cleanUp(rollout, &context) }
      write(rollout, status: rollout.countedStatus(), &context)
      return deployment.spec.paused ? rollout.outcomeWhilePaused : rollout.outcome
    }
    return deployment.isRollingUpdate ? roll(&rollout, &context) : recreate(&rollout, &context)
  }

  private mutating func roll(_ rollout: inout Rollout, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard rollout.current != nil else { return create(rollout, &context) }
    rollout.syncRevision()
    if !rollout.roll() { finishIfComplete(rollout, &context) }
    write(rollout, status: rollout.rolloutStatus(), &context)
    return rollout.outcome
  }

  private mutating func recreate(_ rollout: inout Rollout, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    rollout.syncRevision()
    if rollout.shrinkAllOld() || hasOldPods(rollout, context) {
      write(rollout, status: rollout.rolloutStatus(), &context)
      return .waiting(.recreate)
    }
    guard let current = rollout.current else { return create(rollout, &context) }
    rollout.scale(
      current, to: rollout.deployment.wanted, why: .replicas(Int(rollout.deployment.wanted)))
    finishIfComplete(rollout, &context)
    write(rollout, status: rollout.rolloutStatus(), &context)
    return rollout.outcome
  }

  private func finishIfComplete(_ rollout: Rollout, _ context: inout ControllerContext) {
    if rollout.deployment.isComplete(rollout.deployment.status) { cleanUp(rollout, &context) }
  }

  /// Whether a pod of an old replica set may still run.
  private func hasOldPods(_ rollout: Rollout, _ context: ControllerContext) -> Bool {
    rollout.old.contains { at in
      var isFound = false
      context[.pod].owned(by: rollout.sets[at].metadata.uid).forEach { _, object in
        if let pod = object.pod, !pod.isFinished { isFound = true }
        return !isFound
      }
      return isFound
    }
  }

  /// The Deployment's ReplicaSets. Adopts matching orphans and releases sets that no longer match.
  private func claim(
    _ deployment: Deployment, _ selector: LabelSelector, _ context: inout ControllerContext
  ) -> [ReplicaSet] {
    var sets: [ReplicaSet] = []
    var released: [ReplicaSet] = []
    context[.replicaSet].owned(by: deployment.metadata.uid).forEach { _, object in
      guard let set = object.replicaSet, set.metadata.isControlled(by: deployment.metadata.uid)
      else { return true }
      if selector.matches(set.metadata.labels) { sets.append(set) } else { released.append(set) }
      return true
    }
    guard deployment.metadata.deletionTimestamp == nil else { return sets }
    for set in released {
      var copy = set
      copy.metadata.ownerReferences.removeAll { $0.uid == deployment.metadata.uid }
      context.call(.update(copy), step: Step.adopt)
    }
    let namespace = deployment.metadata.namespace
    for (key, _) in orphans.range(from: ObjectKey(namespace: namespace, name: "")) {
      guard key.namespace == namespace else { break }
      guard let set = context.get(key, as: ReplicaSet.self), set.metadata.controller == nil,
        set.metadata.deletionTimestamp == nil, selector.matches(set.metadata.labels)
      else { continue }
      var copy = set
      copy.metadata.ownerReferences.append(.controller(of: deployment))
      context.decide(set.reference, .adopts(owner: deployment.metadata.name))
      context.call(.update(copy), step: Step.adopt)
    }
    return sets
  }

  /// Updates the Progressing condition on pause and resume (`checkPausedConditions`).
  private func notePause(_ rollout: inout Rollout) {
    guard rollout.deployment.progressDeadline != nil else { return }
    let condition = rollout.deployment.status.conditions["Progressing"]
    if condition?.reason == "ProgressDeadlineExceeded" { return }
    let wasPaused = condition?.reason == "DeploymentPaused"
    guard rollout.deployment.spec.paused != wasPaused else { return }
    rollout.deployment.status.conditions.setDeployment(
      Condition(
        type: "Progressing", status: "Unknown",
        reason: wasPaused ? "DeploymentResumed" : "DeploymentPaused",
        message: wasPaused ? "Deployment is resumed" : "Deployment is paused"),
      now: rollout.now)
  }

  /// Keeps the last `revisionHistoryLimit` old replica sets (`cleanupDeployment`).
  private func cleanUp(_ rollout: Rollout, _ context: inout ControllerContext) {
    guard let limit = rollout.deployment.spec.revisionHistoryLimit, limit != .max else { return }
    let alive = rollout.old.map { rollout.sets[$0] }
      .filter { $0.metadata.deletionTimestamp == nil }
    let excess = alive.count - Int(limit)
    guard excess > 0 else { return }
    let ordered = alive.sorted { a, b in
      a.revision == b.revision ? ReplicaSet.isOlder(a, b) : a.revision < b.revision
    }
    for set in ordered.prefix(excess) {
      guard set.status.replicas == 0, set.wanted == 0,
        set.metadata.generation <= set.status.observedGeneration
      else { continue }
      context.decide(
        set.reference,
        .deletes(.historyLimit(Int(limit))))
      context.call(.delete(.replicaSet, set.key), step: Step.delete)
    }
  }

  // MARK: Writing

  private mutating func create(_ rollout: Rollout, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let set = rollout.newSet()
    let reference = rollout.deployment.reference
    told[reference] = PendingScalingEvents(
      deployment: rollout.deployment, scalings: [], created: set)
    let templates = Basis.Templates(
      wanted: rollout.deployment.spec.template,
      newest: rollout.sets.max { $0.revision < $1.revision }?.spec.template)
    context.decide(
      reference, .createsReplicaSet(set.metadata.name, replicas: Int(set.wanted), templates),
      Basis("getNewReplicaSet"))
    context.call(.create(set), step: Step.create)
    return .waiting(.ownChanges)
  }

  /// Writes the changed ReplicaSets, then the status if it changed.
  private mutating func write(
    _ rollout: Rollout, status: DeploymentStatus, _ context: inout ControllerContext
  ) {
    let reference = rollout.original.reference
    if !rollout.scalings.isEmpty {
      told[reference] = PendingScalingEvents(
        deployment: rollout.deployment, scalings: rollout.scalings, created: nil)
    }
    for set in rollout.changed.map({ rollout.sets[$0] }) {
      let scaling = rollout.scalings.last { $0.name == set.metadata.name }
      let basis = scaling?.basis(in: rollout.deployment)
      let circumstances = context.circumstances(of: scaling?.decision, basis)
      context.then(.update(set).sent(in: circumstances), step: Step.update)
    }
    var copy = rollout.deployment
    copy.status = status
    if copy.status != rollout.original.status
      || copy.metadata.annotations != rollout.original.metadata.annotations
    {
      // Like the real controller, write the revision annotation together with the status.
      let basis = rollout.comparison(behind: status).map {
        Basis("syncRolloutStatus", comparing: $0)
      }
      var request = APIRequest.update(copy, .status)
      if let basis { request.circumstances = context.circumstances(of: nil, basis) }
      context.then(request, step: Step.status)
    } else if let wait = rollout.nextProgressCheck(status) {
      context.enqueue(reference, after: wait)
    }
  }

  // MARK: Answers

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key else { return .ok }
    switch call.step {
    case Step.create: return created(key, response, &context)
    case Step.update:
      if response.refusal == nil { tellScalings(key, of: call.target.name, &context) }
      return .usual(response)
    case Step.delete, Step.adopt: return .unlessGone(response)
    default: return .usual(response)
    }
  }

  private func tellScalings(
    _ key: ObjectReference, of set: String, _ context: inout ControllerContext
  ) {
    guard let item = told[key] else { return }
    for scaling in item.scalings where scaling.name == set {
      let direction = scaling.to > scaling.from ? "up" : "down"
      let text = "replica set \(set) from \(scaling.from) to \(scaling.to)"
      context.decide(key, scaling.decision, scaling.basis(in: item.deployment))
      context.event(
        item.deployment.boxed, reason: "ScalingReplicaSet",
        message: "Scaled \(direction) \(text)")
    }
  }

  private mutating func created(
    _ key: ObjectReference, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let item = told[key], let set = item.created else { return .ok }
    guard let refusal = response.refusal else {
      if set.wanted > 0 {
        context.event(
          item.deployment.boxed, reason: "ScalingReplicaSet",
          message: "Scaled up replica set \(set.metadata.name) from 0 to \(set.wanted)")
      }
      var deployment = item.deployment
      deployment.metadata.annotations[DeploymentAnnotation.revision] =
        set.metadata.annotations[DeploymentAnnotation.revision]
      setProgressing(
        &deployment, "True", "NewReplicaSetCreated",
        "Created new replica set \"\(set.metadata.name)\"", context)
      context.call(.update(deployment, .status), step: Step.status)
      return .ok
    }
    if refusal.isAlreadyExists { return collided(set, item.deployment, &context) }
    if refusal.causes.contains(where: { $0.reason == "NamespaceTerminating" }) { return .ok }
    let message = "Failed to create new replica set \"\(set.metadata.name)\": \(refusal.message)"
    context.event(
      item.deployment.boxed, type: "Warning", reason: "ReplicaSetCreateError", message: message)
    var deployment = item.deployment
    setProgressing(&deployment, "False", "ReplicaSetCreateError", message, context)
    if deployment.status != item.deployment.status {
      context.call(.update(deployment, .status), step: Step.status)
    }
    return .retry(refusal.message)
  }

  private func setProgressing(
    _ deployment: inout Deployment, _ status: String, _ reason: String, _ message: String,
    _ context: ControllerContext
  ) {
    guard deployment.progressDeadline != nil else { return }
    deployment.status.conditions.setDeployment(
      Condition(type: "Progressing", status: status, reason: reason, message: message),
      now: context.time.wall.truncatedToSeconds)
  }

  /// Handles a ReplicaSet name conflict. Either the cache does not show our own set yet, or another
  /// template has the same hash and the collision count must be raised.
  private func collided(
    _ set: ReplicaSet, _ deployment: Deployment, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let other = context.get(set.key, as: ReplicaSet.self) else {
      return .retry("replicaset.apps \"\(set.metadata.name)\" not found")
    }
    if other.metadata.isControlled(by: deployment.metadata.uid),
      deployment.spec.template.isSame(as: other.spec.template)
    {
      return .ok
    }
    var copy = deployment
    copy.status.collisionCount = (deployment.status.collisionCount ?? 0) + 1
    context.notice(
      deployment.reference, .hashCollision(set.metadata.name))
    context.call(.update(copy, .status), step: Step.status)
    return .retry("replica set \(set.metadata.name) exists with another template")
  }

  public mutating func finished(
    _ key: ObjectReference, failed: Bool, _ context: inout ControllerContext
  ) {
    told.removeValue(forKey: key)
  }

  public func digest(into digest: inout Digest) {
    digest.combine(table: told) { $0.combine($1.scalings.count) }
    digest.combine(map: orphans)
  }
}

extension Rollout {
  /// What a pass finds: the size of the only ReplicaSet, or the available pods of a rolling update.
  fileprivate var standing: Basis.Count? {
    guard let current else { return nil }
    if oldSpecTotal == 0 {
      return Basis.Count(Int(sets[current].wanted), .replicas, wanted: Int(deployment.wanted))
    }
    guard deployment.isRollingUpdate, !deployment.spec.paused else { return nil }
    return Basis.Count(
      Int(availableTotal), .availablePods, wanted: Int(deployment.minAvailable), .atLeast)
  }

  /// Nil unless this status is the first to say that the rollout is complete, or has stalled.
  fileprivate func comparison(behind status: DeploymentStatus) -> Basis.Comparison? {
    let before = original.status.conditions["Progressing"]
    let reason = status.conditions["Progressing"]?.reason
    guard reason != before?.reason else { return nil }
    if reason == "NewReplicaSetAvailable" {
      return .count(
        Basis.Count(Int(status.availableReplicas), .availablePods, wanted: Int(deployment.wanted)))
    }
    guard reason == "ProgressDeadlineExceeded", let limit = deployment.progressDeadline,
      let since = before?.lastUpdateTime
    else { return nil }
    return .time(Basis.Patience(.progress, limit: limit, elapsed: now - since))
  }
}

extension Rollout.Scaling {
  fileprivate var decision: ControllerDecision {
    .scalesReplicaSet(name, from: Int(from), to: Int(to), why)
  }

  fileprivate func basis(in deployment: Deployment) -> Basis {
    let replicas = Basis.Value.count(Int(deployment.spec.replicas ?? 1))
    return Basis(
      "rollout", inputs: [Basis.Input("spec.replicas", replicas, of: deployment.reference)])
  }
}
