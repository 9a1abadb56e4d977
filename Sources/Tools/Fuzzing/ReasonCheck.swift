import Basics
import Branching
import ControllerRuntime
import Engine
import Explain
import Inspection
import KubeAPI
import Troubleshooting

/// The invariant that makes Why complete: in a quiet cluster, each object that lacks what its spec
/// asks for has a reason, and Why gives it. What an object lacks is read from etcd alone.
struct ReasonCheck {
  private static let kinds: [ResourceKind] =
    Workload.kinds + [.pod, .persistentVolumeClaim, .podDisruptionBudget, .horizontalPodAutoscaler]
  /// A younger pod may simply be starting.
  private static let startingTime: Span = .seconds(30)

  private let timeline: Timeline
  /// How many objects lack something.
  private(set) var lacking: Int = 0
  private(set) var violations: [String] = []

  private var world: World { timeline.world }

  init(_ timeline: Timeline) {
    self.timeline = timeline
    for object in Self.kinds.flatMap({ world.objects($0, in: "default") })
    where lacksSomething(object) {
      lacking += 1
      if let problem = problem(with: object) {
        violations.append("\(object.reference.text) \(problem)")
      }
    }
  }

  // MARK: What an object lacks

  private func lacksSomething(_ object: APIObject) -> Bool {
    let status = object.json()["status"] ?? .null
    if object.metadata.deletionTimestamp != nil { return true }
    switch object.kind {
    case .pod: return object.pod.map(isLate) == true
    case .job: return Job(object).outcome == nil
    case .cronJob: return hasMissedRun(CronJob(object))
    case .persistentVolumeClaim: return status.string("phase") != "Bound"
    case .podDisruptionBudget: return PodDisruptionBudget(object).disruptionsAllowed == 0
    case .horizontalPodAutoscaler:
      return HorizontalPodAutoscaler(object).conditions["ScalingActive"]?.status == "False"
    default:
      guard let progress = object.workload?.progress else { return false }
      let isVersioned = object.kind != .replicaSet && object.kind != .replicationController
      let updated: Int32 = status.field(
        object.kind == .daemonSet ? "updatedNumberScheduled" : "updatedReplicas")
      return progress.available != progress.desired || progress.current != progress.desired
        || isVersioned && updated != progress.desired
    }
  }

  private func isLate(_ pod: Pod) -> Bool {
    let age = world.wallClock - (pod.metadata.creationTimestamp ?? world.wallClock)
    return pod.isActive && !pod.isReady && age > Self.startingTime
  }

  private func hasMissedRun(_ cron: CronJob) -> Bool {
    guard let schedule = try? CronSchedule(cron.schedule, in: .utc),
      let since = cron.lastScheduleTime ?? cron.metadata.creationTimestamp,
      let due = schedule.next(after: since)
    else { return false }
    return due + .seconds(1) < world.wallClock
  }

  // MARK: What Why says

  private func problem(with object: APIObject) -> String? {
    let answer = WhyNot(Self.goal(of: object), in: world)
    // A pod's reason is that of the scheduler or the kubelet, and a deletion may have no controller.
    if object.kind != .pod, object.metadata.deletionTimestamp == nil {
      guard let wait = ControllerWaits(world).on(object.reference).first else {
        return "has no reason"
      }
      if wait.reason == .staleCache || wait.reason == .ownChanges {
        return "has only a passing reason: \(wait.long)"
      }
      guard answer.waits.contains(wait) else {
        return "has a reason that Why passes over: \(wait.long)"
      }
      // A coming eviction is a failure, which Why tells in place of a wait that was asked for.
      let isWorthTelling = wait.isIntended && wait.reason != .paused && !facesEviction(object)
      if isWorthTelling, !isTold(wait.long, about: object) {
        return "waits as asked, but Why does not say that \(wait.long)"
      }
    }
    guard answer.unmet != nil else { return "is as it should be, says Why: \(answer.summary)" }
    guard answer.isFailing else { return nil }
    guard let obstacle = answer.rootObstacle, !Self.isPassing(obstacle),
      let root = answer.rootProblem
    else { return "has no obstacle: \(answer.summary)" }
    return isTold(root, about: object) ? nil : "is held up, but Why does not say that \(root)"
  }

  private static func goal(of object: APIObject) -> WhyNotGoal {
    if object.metadata.deletionTimestamp != nil { return .gone(object.reference) }
    return object.kind == .horizontalPodAutoscaler
      ? .autoscaled(object.key) : WhyNotGoal(working: object.reference)
  }

  /// The tests of an object that has an owner are those of that owner.
  private func isTold(_ clause: String, about object: APIObject) -> Bool {
    object.metadata.controller != nil
      || timeline.firstAnswer(about: object.reference).contains {
        $0.lowercased().contains(clause.lowercased())
      }
  }

  private func facesEviction(_ workload: APIObject) -> Bool {
    world.pods(of: workload.reference).contains { pod in
      let node = world.object(.node, ObjectKey(name: pod.spec.nodeName))?.node
      return node?.spec.taints.contains { $0.effect == "NoExecute" } == true
    }
  }

  /// Whether it says no more than that a component is about to act.
  private static func isPassing(_ obstacle: Obstacle) -> Bool {
    switch obstacle {
    case .controller(.aboutToCreate), .controller(.generationNotObserved), .controller(.surging),
      .pod(.statusLags), .pod(.notReceived), .pod(.container(_, .notCreated)),
      .pod(.container(_, .waiting("ContainerCreating", _))), .scheduling(.notQueued),
      .scheduling(.unwatched),
      .scheduling(.queued), .eviction(.budgetNotCounted):
      true
    default: false
    }
  }
}
