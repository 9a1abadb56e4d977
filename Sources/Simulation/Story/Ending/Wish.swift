import Basics
import Engine
import Inspection
import KubeAPI

/// What a workload asks for, and which of its pods' comings and goings that accounts for.
struct Wish: Sendable {
  private(set) var wanted: Int
  /// Whether it was rolling out or scaling down before the story, with a template that it still has.
  private(set) var wasUnderWay: Bool = false
  /// When the story last changed it.
  private(set) var changedAt: Tick?
  private var template: PodTemplateSpec
  private var generation: Int64
  /// The pods that it lacked before the story.
  private var expected: Int = 0
  /// When each further pod was asked for, until it is created.
  private var asked: [Tick] = []
  /// The pods that it no longer wants, until they are deleted.
  private var surplus: Int = 0

  static let kinds: [ResourceKind] = [
    .deployment, .statefulSet, .replicaSet, .replicationController, .daemonSet,
  ]

  /// For a workload that was there before the story.
  init(before workload: Workload, of object: APIObject, in world: World) {
    template = workload.template
    generation = object.metadata.generation
    wanted = Self.replicas(of: object)
    let live = world.pods(of: object.reference).count(where: \.isActive)
    expected = max(wanted - live, 0)
    let progress = workload.progress
    let isOutdated = progress.map { $0.outdated > 0 || !$0.isObserved } ?? false
    let hasOldPods =
      object.kind == .deployment && world.outdatedPods(of: object).contains(where: \.isActive)
    wasUnderWay = isOutdated || hasOldPods || object.kind != .daemonSet && live > wanted
  }

  /// For one that the story has created.
  init(new workload: Workload, of object: APIObject, at time: Tick) {
    template = workload.template
    generation = object.metadata.generation
    wanted = 0
    changedAt = time
    resize(to: Self.replicas(of: object), at: time)
  }

  /// A DaemonSet asks for no number.
  private static func replicas(of object: APIObject) -> Int {
    object.kind == .daemonSet ? 0 : Int(object.workload?.progress?.desired ?? 0)
  }

  var isBusy: Bool { wasUnderWay || expected > 0 }

  /// - Parameter object: nil once it has been deleted.
  mutating func follow(_ object: APIObject?, changedAt time: @autoclosure () -> Tick) {
    let current = object?.metadata.generation ?? .max
    guard current != generation else { return }
    let time = time()
    generation = current
    changedAt = time
    if object?.workload?.template != template { wasUnderWay = false }
    template = object?.workload?.template ?? template
    resize(to: object.map(Self.replicas) ?? 0, at: time)
  }

  private mutating func resize(to size: Int, at time: Tick) {
    // The pods of a workload of any size are few, since the cluster is small.
    let mostCounted = 10_000
    for _ in 0..<min(abs(size - wanted), mostCounted) {
      if size > wanted {
        if surplus > 0 { surplus -= 1 } else { asked.append(time) }
      } else if asked.popLast() == nil {
        if expected > 0 { expected -= 1 } else { surplus += 1 }
      }
    }
    wanted = size
  }

  /// Accounts for a pod that has appeared.
  mutating func welcome() -> PodLife.Arrival? {
    guard expected == 0 else {
      expected -= 1
      return .expected
    }
    return asked.isEmpty ? nil : .asked(at: asked.removeFirst())
  }

  /// A pod has gone before it ever came up, so its successor takes its place.
  mutating func takeBack(_ arrival: PodLife.Arrival) {
    switch arrival {
    case .expected: expected += 1
    case .asked(let time): asked.insert(time, at: 0)
    case .original, .unasked: break
    }
  }

  /// Accounts for a pod that has been deleted. Returns whether it was one too many.
  mutating func dismiss() -> Bool {
    guard surplus > 0 else { return false }
    surplus -= 1
    return true
  }
}
