import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Keeps one pod of each DaemonSet on every eligible node (`pkg/controller/daemon`).
struct DaemonSetController: Controller {
  let name: String = "daemonset-controller"
  let workers: Int = 2
  let watches: [ResourceKind] = [.node, .pod, .controllerRevision, .daemonSet]
  let activatedBy: [ResourceKind] = [.daemonSet]

  private var rosters: PersistentMap<ObjectKey, DaemonRoster> = PersistentMap()
  private var pods: PodControl = PodControl()
  private var ownership: PodOwnership = PodOwnership(.daemonSet)
  private var writes: StatusWrites = StatusWrites()
  private var wakeups: Wakeups = Wakeups()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let object: APIObject = delta.object
    switch object.kind {
    case .pod:
      for owner in ownership.observePod(delta, &context) {
        pods.observe(delta, owner: owner.key)
        rosters.modify(owner.key) { $0.podChanged(delta) }
        context.enqueue(owner.reference)
      }
    case .node:
      if let old: Node = delta.previous?.node, let new: Node = delta.remaining?.node,
        old.spec.taints == new.spec.taints, old.metadata.labels == new.metadata.labels
      {
        return
      }
      for key in Array(rosters.keys) {
        rosters.modify(key) { $0.touch(object.key.name) }
        context.enqueue(ObjectReference(.daemonSet, key))
      }
    case .daemonSet:
      ownership.observeOwner(delta)
      if delta.remaining?.metadata.uid != delta.previous?.metadata.uid {
        rosters[object.key] = nil
        pods.expectations.delete(object.key)
      }
      context.enqueue(object.reference)
    default:
      if let owner: APIObject = context.controller(of: object.metadata, .daemonSet) {
        context.enqueue(owner.reference)
      }
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    wakeups.clear(key, &context)
    guard !writes.isStale(key, context) else { return .waiting(.staleCache) }
    guard let set: DaemonSet = context.view(key.key) else { return .done }
    guard set.metadata.deletionTimestamp == nil else { return .waiting(.beingDeleted) }
    guard ownership.settle(set.workload, &context) else { return .waiting(.ownChanges) }
    let history: RevisionHistory = RevisionHistory(of: set.workload, context)
    guard let revision: ControllerRevision = history.latest(&context) else {
      return .waiting(.ownChanges)
    }
    let hash: String = revision.metadata.labels[ControllerRevision.podLabel] ?? ""
    if rosters[key.key]?.isFor(set, hash: hash) != true { rosters[key.key] = nil }
    var roster: DaemonRoster =
      rosters.removeValue(forKey: key.key) ?? DaemonRoster(set, hash: hash, context)
    defer { rosters[key.key] = roster }
    roster.refresh(context)
    context.compare(.count(roster.count))
    let mayAct = pods.expectations.isSatisfied(key.key, now: context.now)
    if mayAct { act(set, &roster, &context) }
    if let (due, node) = roster.nextRecheck {
      wakeups.plan(
        key, after: due - context.now, .requeue,
        "\(name) checks the pod of \(key.name) on \(node) again (minReadySeconds or back-off)",
        &context)
    }
    guard context.outstanding == 0 else { return .waiting(.ownChanges) }
    if roster[.updated] == roster[.scheduled] { history.prune(&context) { _ in false } }
    updateStatus(set, roster, &context)
    return mayAct ? roster.outcome : .waiting(.ownChanges)
  }

  private mutating func act(
    _ set: DaemonSet, _ roster: inout DaemonRoster, _ context: inout ControllerContext
  ) {
    let plan: (create: [Pod], delete: [PodDeletion]) = roster.plan(context)
    for pod in plan.delete.map(\.pod) where pod.isFinished {
      let phase = pod.status.phase
      context.event(
        set.object, type: phase == .failed ? "Warning" : "Normal", reason: phase.text + "DaemonPod",
        message: "Found \(phase.text.lowercased()) daemon pod \(pod.key.text) on node "
          + "\(pod.spec.nodeName), will try to \(phase == .failed ? "kill" : "delete") it")
    }
    pods.start(
      for: set.object, creating: plan.create, deleting: plan.delete,
      counting: roster.count, basis: basis(roster), &context)
  }

  private func basis(_ roster: DaemonRoster) -> Basis {
    Basis(
      "one pod on each eligible node",
      inputs: [
        Basis.Input("eligible nodes", .count(Int(roster[.desired]))),
        Basis.Input("with an up-to-date pod", .count(Int(roster[.updated]))),
        Basis.Input("with an available pod", .count(Int(roster[.available]))),
      ])
  }

  private func updateStatus(
    _ set: DaemonSet, _ roster: DaemonRoster, _ context: inout ControllerContext
  ) {
    let request: APIRequest? = StatusWrites.request(
      set.object,
      [
        "observedGeneration": set.metadata.generation,
        "desiredNumberScheduled": roster[.desired], "currentNumberScheduled": roster[.scheduled],
        "numberMisscheduled": roster[.misscheduled], "numberReady": roster[.ready],
        "updatedNumberScheduled": roster[.updated], "numberAvailable": roster[.available],
        "numberUnavailable": roster[.desired] - roster[.available],
      ])
    if let request { context.call(request, step: WorkloadStep.status) }
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    switch call.step {
    case WorkloadStep.status: return writes.answered(response, context)
    case WorkloadStep.revision: return RevisionHistory.answered(call, response, &context)
    case WorkloadStep.pod:
      let roster: DaemonRoster? = call.key.flatMap { rosters[$0.key] }
      if call.verb == .create, let pod = response.object, let roster {
        context.decide(pod.reference, .createsReplica(roster.count), basis(roster))
      }
      guard let result: PodControl.Result = pods.answered(call, response, &context) else {
        return .ok
      }
      if let roster, let set: DaemonSet = call.key.flatMap({ context.view($0.key) }),
        roster.isFor(set, hash: roster.template.hash)
      {
        updateStatus(set, roster, &context)
      }
      return result.outcome
    default: return .usual(response)
    }
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? { wakeups[key] }

  func digest(into digest: inout Digest) {
    digest.combine(map: rosters) { $1.digest(into: &$0) }
    pods.digest(into: &digest)
    ownership.digest(into: &digest)
    writes.digest(into: &digest)
    wakeups.digest(into: &digest)
  }
}
