import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// One pass over a StatefulSet's ordinals: the writes to make, in order, and the pod to wait for.
struct StatefulSetSync {
  enum Step {
    case create(APIObject)
    case delete(PodDeletion)
    case setOwner(claim: APIObject)
    case relabel(Pod)
    case fail(pod: String, String)
  }

  /// The most writes in one pass.
  private static let burst: Int = 500
  private static let nameLabel: String = "statefulset.kubernetes.io/pod-name"

  private(set) var steps: [Step] = []
  /// The pod that must become available or go away before the next step.
  private(set) var blocker: Pod?
  /// The first thing that has kept the pass from going on.
  private var holdUp: WaitReason?
  private(set) var pods: PersistentMap<Int, Pod> = PersistentMap()
  private let set: StatefulSet
  private let current: ControllerRevision
  private let update: ControllerRevision
  private let claims: Store
  private let now: Timestamp
  private let minReadySeconds: Int32

  init(
    _ set: StatefulSet, current: ControllerRevision, update: ControllerRevision,
    _ context: ControllerContext
  ) {
    self.set = set
    self.current = current
    self.update = update
    claims = context[.persistentVolumeClaim]
    now = context.time.wall
    minReadySeconds = set.minReadySeconds
    for pod in context.dependents(.pod, of: set.object).compactMap(\.pod) {
      if let ordinal: Int = set.ordinal(ofPod: pod.metadata.name) { pods[ordinal] = pod }
    }
    guard set.metadata.deletionTimestamp == nil, fillOrdinals(), scaleDown() else { return }
    if set.isRollingUpdate, steps.isEmpty { rollOut() }
  }

  /// Creates missing pods from the lowest ordinal up. Returns whether to go on.
  private mutating func fillOrdinals() -> Bool {
    let isOrdered: Bool = set.isOrdered
    for ordinal in set.ordinals {
      if steps.count >= Self.burst { return false }
      guard let pod: Pod = pods[ordinal] else {
        if createClaims(for: set.podKey(ordinal).name, existing: nil) {
          steps.append(.create(newPod(ordinal).boxed))
        }
        if isOrdered { return false } else { continue }
      }
      if pod.metadata.deletionTimestamp != nil {
        blocker = blocker ?? pod
        wait(for: pod)
      } else if pod.isFinished {
        steps.append(.delete(PodDeletion(pod, because: .finished(phase: pod.status.phase))))
      } else {
        if pod.status.phase == .pending { _ = createClaims(for: pod.metadata.name, existing: pod) }
        applyRetention(to: pod, isCondemned: false)
        if pod.metadata.labels[Self.nameLabel] != pod.metadata.name {
          var repaired = pod
          Self.label(&repaired, ordinal)
          steps.append(.relabel(repaired))
        }
      }
      if isOrdered, !isHealthy(pod) {
        if pods.count != set.ordinals.count { blocker = pod }
        wait(for: pod)
        return false
      }
    }
    return true
  }

  /// Deletes surplus pods from the highest ordinal down. Returns whether to go on.
  private mutating func scaleDown() -> Bool {
    let ordinals: Range<Int> = set.ordinals
    let condemned: [Pod] = pods.filter { !ordinals.contains($0.key) }.map(\.value)
    let firstUnhealthy: Pod? = condemned.first { !isHealthy($0) }
    let hasGap = pods.count - condemned.count < ordinals.count
    let surplus = ControllerDecision.deletesReplica(
      Basis.Count(pods.count, .pods, wanted: ordinals.count))
    for pod in condemned { applyRetention(to: pod, isCondemned: true) }
    for pod in condemned.reversed() where steps.count < Self.burst {
      if pod.metadata.deletionTimestamp != nil {
        if set.isOrdered, condemned.count > 1 { blocker = pod }
        wait(for: pod)
      } else if set.isOrdered, !isHealthy(pod), pod.key != firstUnhealthy?.key {
        blocker = firstUnhealthy
        holdUp = firstUnhealthy.map { .predecessor($0.key) }
      } else {
        steps.append(.delete(PodDeletion(pod, hasGap ? .deletes(.ordinalOutOfRange) : surplus)))
      }
      if set.isOrdered { return false }
    }
    return true
  }

  /// Replaces outdated pods one at a time, from the highest ordinal down to the partition.
  private mutating func rollOut() {
    for ordinal in set.ordinals.dropFirst(max(0, Int(set.partition ?? 0))).reversed() {
      guard let pod: Pod = pods[ordinal], pod.metadata.deletionTimestamp == nil else { return }
      if pod.revisionLabel != update.key.name {
        return steps.append(.delete(PodDeletion(pod, because: .outdated)))
      }
      if !isHealthy(pod) { return wait(for: pod) }
    }
  }

  // MARK: Waiting

  var outcome: ReconcileOutcome {
    if set.metadata.deletionTimestamp != nil { return .waiting(.beingDeleted) }
    if let holdUp { return .waiting(holdUp) }
    if !steps.isEmpty { return .waiting(.ownChanges) }
    if case .waiting(.minReadySeconds) = readiness { return readiness }
    return outdated > 0 ? .waiting(updatePolicy) : readiness
  }

  private mutating func wait(for pod: Pod) { holdUp = holdUp ?? reason(toWaitFor: pod) }

  private func reason(toWaitFor pod: Pod) -> WaitReason {
    if pod.metadata.deletionTimestamp != nil { return .podTerminating(pod.key) }
    if pod.isFinished { return .ownChanges }
    if pod.isReady { return .minReadySeconds(minReadySeconds) }
    guard pod.revisionLabel != update.key.name else {
      let hasMoreToDo = pods.count != set.ordinals.count || outdated > 0
      return hasMoreToDo ? .predecessor(pod.key) : .podsNotReady(pods.values.count { !$0.isReady })
    }
    let firstUpdated = set.ordinals.lowerBound + Int(set.partition ?? 0)
    let isKept = !set.isRollingUpdate || set.ordinal(ofPod: pod.key.name) ?? 0 < firstUpdated
    return isKept ? updatePolicy : .outdatedPodNotReady(pod.key)
  }

  private var outdated: Int { pods.values.count { $0.revisionLabel != update.key.name } }

  /// Why the pass leaves outdated pods alone.
  private var updatePolicy: WaitReason {
    guard set.isRollingUpdate else { return .onDelete(outdated: outdated) }
    let partition = set.partition ?? 0
    return .partition(partition, outdated: min(outdated, Int(partition)))
  }

  private var readiness: ReconcileOutcome {
    ReconcileOutcome(
      pods: Int32(pods.count), ready: Int32(pods.values.count(where: \.isReady)),
      available: Int32(pods.values.count(where: isHealthy)), minReadySeconds: minReadySeconds)
  }

  // MARK: Pods

  private func isHealthy(_ pod: Pod) -> Bool {
    pod.isActive && pod.isAvailable(minReadySeconds: minReadySeconds, now: now)
  }

  private func newPod(_ ordinal: Int) -> Pod {
    let updatedFrom: Int32 = set.partition ?? set.status.field("currentReplicas")
    let isHeldBack: Bool =
      set.isRollingUpdate && ordinal < set.ordinals.lowerBound + Int(updatedFrom)
    let revision: ControllerRevision = isHeldBack ? current : update
    let name: String = set.podKey(ordinal).name
    let service: String = set.spec.string("serviceName")
    var pod: Pod = Pod(from: revision.template, controller: set.object)
    pod.metadata.name = name
    pod.metadata.labels[ControllerRevision.podLabel] = revision.key.name
    Self.label(&pod, ordinal)
    pod.spec.carried["hostname"] = name.json
    pod.spec.carried["subdomain"] = service.isEmpty ? nil : service.json
    pod.spec.volumes = set.volumes(ofPod: name, adding: pod.spec.volumes)
    return pod
  }

  private static func label(_ pod: inout Pod, _ ordinal: Int) {
    let name = pod.metadata.name
    pod.metadata.labels[nameLabel] = name
    pod.metadata.labels["apps.kubernetes.io/pod-index"] = String(ordinal)
  }

  // MARK: Claims

  private func deletesClaims(_ when: String) -> Bool {
    set.spec.field("persistentVolumeClaimRetentionPolicy", when) == "Delete"
  }

  /// Returns false while an earlier claim of the same name is terminating.
  private mutating func createClaims(for pod: String, existing: Pod?) -> Bool {
    for claim in set.claims(ofPod: pod) {
      guard let found: APIObject = claims[claim.key] else {
        steps.append(.create(claim))
        continue
      }
      guard existing == nil else { continue }
      let goesWithOldPod = found.metadata.controller?.kind == "Pod"
      guard goesWithOldPod || found.metadata.deletionTimestamp != nil else { continue }
      if !goesWithOldPod { steps.append(.fail(pod: pod, "pvc \(claim.key.name) is being deleted")) }
      holdUp = holdUp ?? .claimTerminating(claim.key)
      return false
    }
    return true
  }

  /// Applies the retention policy by setting the claims' owners. The garbage collector deletes
  /// them.
  private mutating func applyRetention(to pod: Pod, isCondemned: Bool) {
    for template in set.claimTemplates {
      let prefix: String = template.field("metadata", "name")
      let key: ObjectKey = ObjectKey(
        namespace: set.key.namespace, name: "\(prefix)-\(pod.metadata.name)")
      guard let claim: APIObject = claims[key] else { continue }
      var owners: [OwnerReference] = claim.metadata.ownerReferences.filter {
        $0.uid != set.metadata.uid && $0.uid != pod.metadata.uid
      }
      if owners.contains(where: { $0.controller == true }) { continue }
      if isCondemned, deletesClaims("whenScaled") {
        owners.append(.controller(of: pod))
      } else if deletesClaims("whenDeleted") {
        owners.append(.controller(of: set.object))
      }
      guard owners != claim.metadata.ownerReferences else { continue }
      steps.append(.setOwner(claim: claim.withMetadata { $0.ownerReferences = owners }))
    }
  }

  // MARK: Status

  var statusUpdate: APIRequest? {
    func count(_ matches: (Pod) -> Bool) -> Int32 { Int32(pods.values.count(where: matches)) }
    func count(at revision: ControllerRevision) -> Int32 {
      count { $0.metadata.deletionTimestamp == nil && $0.revisionLabel == revision.key.name }
    }
    let ready: Int32 = count { $0.isReady }
    let available: Int32 = count { $0.isAvailable(minReadySeconds: minReadySeconds, now: now) }
    let updated: Int32 = count(at: update)
    let isComplete: Bool =
      set.isRollingUpdate && [ready, updated, Int32(pods.count)].allSatisfy { $0 == set.replicas }
    let settled: ControllerRevision = isComplete ? update : current
    let collisions: Int32 = set.status.field("collisionCount")
    return StatusWrites.request(
      set.object,
      [
        "observedGeneration": set.metadata.generation, "replicas": Int32(pods.count),
        "readyReplicas": ready, "availableReplicas": available, "updatedReplicas": updated,
        "currentReplicas": count(at: settled), "currentRevision": settled.key.name,
        "updateRevision": update.key.name, "collisionCount": collisions.json,
      ])
  }
}
