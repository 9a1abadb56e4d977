import Basics
import Engine
import Inspection
import KubeAPI

/// Tells work that takes its usual time from a problem, and words it.
struct Progress {
  let world: World

  /// A pod that is not ready after this time is late.
  private static let startTime: Span = .seconds(30)

  func onTime(among troubles: [Trouble]) -> [Trouble] {
    let canAct = !troubles.contains { if case .controlPlane = $0 { true } else { false } }
    return troubles.filter { trouble in
      if case .nodes(_, .starting) = trouble { true } else { canAct && isOnTime(trouble) }
    }
  }

  private func isOnTime(_ trouble: Trouble) -> Bool {
    switch trouble {
    case .awaitsReaction, .notUpYet: return true
    case .deleting(_, let example) where example.kind == .pod:
      return world.userObjects(.pod).compactMap(\.pod).allSatisfy(stopsOnTime)
    case .pod(let key, _): return world.object(.pod, key)?.pod.map(startsOnTime) == true
    case .workload(let workload, .pods), .workload(let workload, .rollingOut),
      .workload(let workload, .uncounted), .workload(let workload, .generationNotObserved):
      let unready = unreadyPods(of: workload)
      let isWorkedOn = !unready.isEmpty || world.now - world.lastWorkAt < .seconds(1)
      return isWorkedOn && unready.allSatisfy(startsOnTime) && !isHeldUp(workload)
    default: return false
    }
  }

  private func isHeldUp(_ workload: ObjectReference) -> Bool {
    let sets = world.objects(.replicaSet, in: workload.key.namespace, prefix: workload.key.name)
    let waits = ([workload] + sets.map(\.reference)).flatMap(ControllerWaits(world).on)
    return waits.contains { $0.error != nil || $0.isIntended }
  }

  private func unreadyPods(of workload: ObjectReference) -> [Pod] {
    world.pods(of: workload).filter { $0.isActive && !$0.isUp }
  }

  private func isYoung(_ pod: Pod) -> Bool {
    pod.metadata.creationTimestamp.map { world.wallClock - $0 < Self.startTime } ?? false
  }

  private func awaitsFirstProbe(_ pod: Pod) -> Bool {
    isYoung(pod) && PodSummary(pod).status == .running && hasWorkingNode(pod)
      && pod.status.containerStatuses.allSatisfy { $0.restartCount == 0 }
  }

  private func startsOnTime(_ pod: Pod) -> Bool {
    let isRefused = pod.status.conditions["PodScheduled"]?.status == "False"
    let isStarting = PodHealth(status: PodSummary(pod).status, isReady: false) == .starting
    return isYoung(pod) && isStarting && !isRefused && hasWorkingNode(pod)
  }

  private func stopsOnTime(_ pod: Pod) -> Bool {
    guard let deadline = pod.metadata.deletionTimestamp else { return true }
    return world.wallClock - deadline < .seconds(2) && hasWorkingNode(pod)
  }

  private func hasWorkingNode(_ pod: Pod) -> Bool {
    guard !pod.spec.nodeName.isEmpty else { return true }
    guard let host = world.host(named: pod.spec.nodeName) else { return false }
    return !world.isSilenced(host.id)
      && world.process(.containerRuntime, on: host.id)?.isRunning == true
  }

  // MARK: Words

  /// Nil if the entry's own words and its obstacle say more.
  func words(for top: Trouble, heldBy obstacle: Obstacle?) -> Statement? {
    switch top {
    case .workload(let workload, .rollingOut) where obstacle?.isRoutine != false:
      return rollout(of: workload, claim: top.claim)
    case .workload(_, .pods) where obstacle?.isPodStarting == true:
      return startingPods
    case .workload(_, .pods) where obstacle == .scheduling(.queued): return unscheduledPods
    case .workload where obstacle?.isUnseenChange == true: return top.statement
    case .pod(let pod, _) where obstacle?.isPodStarting == true:
      return Statement("The pod \(pod.name) is starting.", top.claim)
    case .workload(let workload, .uncounted) where obstacle == nil:
      let ready = world.pods(of: workload).count(where: \.isUp)
      let text = "\(workload.key.name) has \(counted(ready, "ready pod")), as it wants."
      return Statement(text, .readyPods(workload, ready))
    case .deleting(let count, _) where obstacle?.isRoutine != false:
      return Statement(
        count == 1 ? "A pod is Terminating." : "\(count) pods are Terminating.", top.claim)
    default: return nil
    }
  }

  var unscheduledPods: Statement? {
    let pods = world.userObjects(.pod).compactMap(\.pod)
    let count = pods.count { $0.isActive && $0.spec.nodeName.isEmpty }
    guard count > 0 else { return nil }
    let subject = count == 1 ? "A pod waits" : "\(count) pods wait"
    return Statement(subject + " for the scheduler.", .unscheduled(atLeast: count))
  }

  /// It counts the pods themselves. A workload's trouble comes and goes with its controller's status.
  private var startingPods: Statement? {
    let starting = world.userObjects(.pod).filter { object in
      guard let pod = object.pod, pod.isActive, !pod.isUp else { return false }
      return !pod.spec.nodeName.isEmpty && (startsOnTime(pod) || awaitsFirstProbe(pod))
    }
    let pods = starting.compactMap(\.pod)
    guard !pods.isEmpty else { return nil }
    let workloads = starting.map(world.workload(of:)).unique
    let owner = workloads.count == 1 ? " of " + workloads[0].key.name : ""
    let subject = pods.count == 1 ? "A pod\(owner) is" : "\(pods.count) pods\(owner) are"
    let claims = pods.prefix(Trouble.mostClaimed).map { Claim.not(.ready($0.reference)) }
    return Statement(subject + " starting.", .all(claims))
  }

  private func rollout(of workload: ObjectReference, claim: Claim) -> Statement? {
    guard let object = world.object(workload.kind, workload.key),
      let deployment = object.deployment,
      deployment.status.observedGeneration >= deployment.metadata.generation
    else { return nil }
    let desired = Int(deployment.spec.replicas ?? 1)
    let ready = world.pods(of: workload).count(where: \.isUp)
    let updated = min(ready - world.outdatedPods(of: object).count(where: \.isUp), desired)
    let share = "\(updated) of \(counted(desired, "new pod")) \(desired == 1 ? "is" : "are")"
    return Statement("\(workload.key.name): \(share) ready.", claim)
  }
}

extension Obstacle {
  fileprivate var isPodStarting: Bool {
    switch self {
    case .pod(.notReceived), .pod(.statusLags(hasFinished: false)),
      .pod(.container(_, .notCreated)), .pod(.container(_, .waiting("ContainerCreating", _))):
      true
    default: false
    }
  }

  fileprivate var isUnseenChange: Bool {
    if case .controller(.generationNotObserved) = self { true } else { false }
  }

  /// Whether every rollout or deletion passes through it.
  package var isRoutine: Bool {
    switch self {
    case .controller(.surging), .controller(.oldPods), .controller(.aboutToCreate),
      .scheduling(.queued), .scheduling(.notQueued), .scheduling(.binding),
      .deletion(.stopping(_, nil)), .deletion(.notStopped):
      true
    default: isPodStarting || isUnseenChange
    }
  }
}
