import Basics
import Engine
import Inspection
import KubeAPI

/// Follows the requests to each of the user's Services and Ingresses through a story.
struct RequestLedger: Sendable {
  /// How one of them fares.
  private struct Reading {
    let target: ObjectReference
    let failedPercent: Int
    /// Whether the header's figure covers it. Any other is named.
    let isEntrance: Bool

    var name: String? { isEntrance ? nil : target.key.name }
  }

  /// Nil while the application has no Service.
  private(set) var requests: Ending.Requests?
  /// Those that have users. A new one gets them once it serves every request.
  private var opened: Set<ObjectReference> = []
  /// Those that failed before the story, and have not worked since.
  private var failedBefore: Set<ObjectReference> = []
  /// Those that failed before the story only because their pods were still starting.
  private let starting: Set<ObjectReference>

  init(before world: World) {
    let readings = Self.readings(in: world)
    starting = Set(
      Self.services(in: world).filter { Self.isStarting($0, in: world) }.map(\.reference))
    opened = Set(readings.filter { $0.failedPercent == 0 }.map(\.target))
    failedBefore = Set(readings.map(\.target)).subtracting(opened)
  }

  mutating func read(_ world: World) {
    let readings = Self.readings(in: world)
    guard !readings.isEmpty else {
      requests = Self.services(in: world).isEmpty ? nil : Ending.Requests(isMeasured: false)
      return
    }
    opened.formUnion(readings.filter { $0.failedPercent == 0 }.map(\.target))
    let recovered = readings.first { $0.failedPercent == 0 && failedBefore.contains($0.target) }
    failedBefore.subtract(opened)
    let failing = readings.filter { $0.failedPercent > 0 }
    func worst(where isCounted: (ObjectReference) -> Bool) -> Reading? {
      failing.filter { isCounted($0.target) }.max { $0.failedPercent < $1.failedPercent }
    }
    var own = requests ?? Ending.Requests()
    own.isMeasured = true
    if let recovered {
      own.recovery = Ending.Recovery(service: recovered.target.key.name, at: world.now)
    }
    let harmed = worst(where: opened.contains)
    own.failures.note(isDown: harmed != nil, at: world.now)
    if let harmed, harmed.failedPercent > own.mostFailed.percent {
      own.mostFailed = Ending.Share(percent: harmed.failedPercent, service: harmed.name)
    }
    let present = worst { !failedBefore.contains($0) }
    own.failing = Ending.Share(percent: present?.failedPercent ?? 0, service: present?.name)
    own.neverUp = worst(where: failedBefore.intersection(starting).contains)?.target.key.name
    own.failingAsBefore = worst(where: failedBefore.contains)?.target.key.name
    requests = own
  }

  private static func services(in world: World) -> [APIObject] {
    world.userObjects(.service).filter {
      $0.key != ObjectKey(namespace: "default", name: "kubernetes")
    }
  }

  private static func isStarting(_ service: APIObject, in world: World) -> Bool {
    guard let selector = service.service?.spec.selector, !selector.isEmpty else { return false }
    let namespace = service.key.namespace
    let pods = world.objects(.pod, in: namespace).compactMap(\.pod).filter {
      $0.isActive && selector.isSubset(of: $0.metadata.labels)
    }
    guard pods.isEmpty else { return !pods.contains { $0.isUp || $0.isAiling(in: world) } }
    return PodLedger.workloads(in: world).contains { object in
      guard object.key.namespace == namespace, let workload = object.workload else { return false }
      return workload.progress?.desired ?? 0 > 0
        && selector.isSubset(of: workload.template.metadata.labels)
    }
  }

  /// The entrances come first, so that one of them stands for others that fail alike.
  private static func readings(in world: World) -> [Reading] {
    let entrances = world.entranceReaches.map {
      Reading(target: $0.target, failedPercent: 100 - $0.percent, isEntrance: true)
    }
    let inner = services(in: world).prefix(Reach.entranceLimit).filter { service in
      !entrances.contains { $0.target == service.reference }
    }
    return entrances
      + inner.compactMap { service in
        let percent = world.reach(of: service)?.percent ?? headlessPercent(of: service, in: world)
        return percent.map {
          Reading(target: service.reference, failedPercent: 100 - $0, isEntrance: false)
        }
      }
  }

  /// A client of a headless Service calls one of the ready pods that DNS names. Nil for any other.
  private static func headlessPercent(of object: APIObject, in world: World) -> Int? {
    guard let spec = object.service?.spec, spec.isHeadless, !spec.selector.isEmpty else {
      return nil
    }
    let slices = world.objects(.endpointSlice, in: object.key.namespace).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == object.key.name
    }
    let names = slices.compactMap(\.endpointSlice).flatMap(\.endpoints).filter { $0.ready != false }
      .compactMap(\.targetRef?.name)
    let running = ClusterAbility(of: world).runningPods
    let answering = names.count { name in
      guard
        let pod = world.object(.pod, ObjectKey(namespace: object.key.namespace, name: name))?.pod,
        let host = world.host(named: pod.spec.nodeName)
      else { return false }
      return running.contains(pod.metadata.uid) && !world.isCutOff(host.id)
    }
    return names.isEmpty ? 0 : answering * 100 / names.count
  }
}
