import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Kubectl
import Scenarios
import Session

@testable import Story

/// Tries each row of an ending on copies of the cluster, just before and after each time that it names.
struct EndingTrial {
  private(set) var falseRows: [String] = []
  private let ending: Ending
  private let timeline: Timeline

  /// A trial takes time, and must be over before the outage is.
  private static let lead = Span.milliseconds(1_500)
  private static let margin = Span.milliseconds(250)
  private static let longestReconnect = Span.seconds(60)

  init(_ ending: Ending, on timeline: Timeline) {
    self.ending = ending
    self.timeline = timeline
    if let requests = ending.requests {
      check("requests", requests.failures, works: Self.servesAll)
    }
    check("kubectl", ending.kubectl.down) { Self.hasWrite(thatSucceeds: true, in: $0) }
    check("reliable kubectl", ending.kubectl.impaired) {
      !Self.hasWrite(thatSucceeds: false, in: $0)
    }
    check(
      "self-repair", ending.selfRepair.down, unsureIn: ending.selfRepair.impaired.periods,
      excusedBy: Self.hasLeaderWithoutWatch, works: Self.replacesPod)
    falseRows += PodHistory(of: timeline, from: ending.start, to: end).objections(to: ending)
  }

  private var end: Tick { timeline.now + .seconds(2) }

  private func world(at time: Tick) -> World {
    var copy = timeline
    if time < copy.now { copy.rewind(to: time) } else { copy.advance(to: time) }
    return copy.world
  }

  private mutating func check(
    _ row: String, _ outage: Ending.Outage, unsureIn unsure: [Range<Tick>] = [],
    excusedBy isExcused: (World) -> Bool = { _ in false }, works: (World) -> Bool
  ) {
    let periods = outage.periods + (outage.since.map { [$0..<end + .hours(1)] } ?? [])
    var times = [ending.start + Self.margin, ending.start + (end - ending.start) / 2, end]
    for period in periods + unsure {
      times += [period.lowerBound - Self.lead, period.lowerBound + Self.margin]
      times += [period.upperBound - Self.lead, period.upperBound + Self.margin]
    }
    let edges = periods.flatMap { [$0.lowerBound, $0.upperBound] }
    for time in Set(times).sorted() where time > ending.start && time <= end {
      let meetsEdge = edges.contains { $0 > time && $0 < time + Self.lead }
      let isDown = periods.contains { $0.contains(time) }
      guard isDown || !unsure.contains(where: { $0.contains(time) }) else { continue }
      // A new application serves nobody, and has no pod to delete.
      guard !meetsEdge, case let world = world(at: time), isDown || hadApplication || time == end
      else { continue }
      let followsOutage = periods.contains {
        ($0.upperBound..<$0.upperBound + Self.longestReconnect).contains(time)
      }
      if works(world) == isDown, isDown || !(followsOutage && isExcused(world)) {
        falseRows.append("\(row) \(isDown ? "works" : "fails") at \(time.clock)")
      }
    }
  }

  private var before: World { world(at: ending.start - .microseconds(1)) }
  private var hadApplication: Bool {
    Self.servesAll(in: before) && !Self.readyPods(in: before).isEmpty
  }

  // MARK: What a user could try

  private static func pods(in world: World) -> [Pod] {
    world.objects(.pod, in: "default").compactMap(\.pod)
  }

  private static func readyPods(in world: World) -> [String] {
    pods(in: world).filter {
      $0.isActive && $0.isReady && $0.metadata.controller?.kind == "ReplicaSet"
    }
    .map(\.key.name)
  }

  /// A client of a headless Service connects to a ready pod by itself.
  private static func servesAll(in world: World) -> Bool {
    let services = world.objects(.service, in: "default").compactMap(\.service).filter {
      !$0.spec.selector.isEmpty
    }
    let routed = services.filter { $0.spec.clusterIP != "None" }.map(\.key)
    let isAnswered = services.filter { $0.spec.clusterIP == "None" }.allSatisfy { service in
      let addresses = world.objects(.endpointSlice, in: "default", prefix: service.key.name)
        .compactMap(\.endpointSlice).flatMap(\.endpoints).filter { $0.ready != false }
      return !addresses.isEmpty
        && addresses.allSatisfy { address in
          let running = address.nodeName.flatMap(world.host(named:)).map(world.runningPods)
          return running?.contains { $0.key.name == address.targetRef?.name } == true
        }
    }
    return isAnswered && world.traffic(to: routed, requests: 300).allSatisfy { $0.succeeded == 300 }
  }

  private static func kubectl(_ line: String, in world: inout World) -> Bool {
    var command = KubectlInvocation(line: line)
    world.run(&command, for: .milliseconds(200))
    return command.exitCode == 0
  }

  /// The load balancer gives each command to the next API server.
  static func hasWrite(thatSucceeds outcome: Bool, in start: World) -> Bool {
    var world = start
    for number in 1...12 where world.now < start.now + .seconds(1) {
      if kubectl("create configmap trial-\(number)", in: &world) == outcome { return true }
    }
    return false
  }

  /// A known gap, which the manual states: self-repair counts as back once both Leases are held,
  /// though a leader may still be waiting to watch pods again.
  private static func hasLeaderWithoutWatch(in start: World) -> Bool {
    var world = start
    let ability = ClusterAbility(of: world)
    let leaders = [.controllerManager, .scheduler].compactMap {
      ability.activeCopies(of: $0).first?.id
    }
    guard leaders.count == 2, let pod = readyPods(in: world).max(),
      kubectl("label pod \(pod) trial=seen", in: &world)
    else { return false }
    world.advance(to: start.now + lead - margin)
    let subject = ObjectReference(.pod, ObjectKey(namespace: "default", name: pod))
    return world.beliefs(about: subject).differing.contains { leaders.contains($0.process) }
  }

  private static func replacesPod(in start: World) -> Bool {
    var world = start
    let known = pods(in: world).map(\.key)
    guard let victim = readyPods(in: world).max() else { return false }
    _ = (1...3).contains { _ in kubectl("delete pod \(victim) --wait=false", in: &world) }
    world.advance(to: start.now + lead - margin)
    return pods(in: world).contains { !known.contains($0.key) && !$0.spec.nodeName.isEmpty }
  }
}
