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

  init(_ ending: Ending, on timeline: Timeline) {
    self.ending = ending
    self.timeline = timeline
    if let requests = ending.requests {
      let lacksUsers = requests.neverUp != nil || requests.failingAsBefore != nil
      check("requests", requests.failures, failsAtEnd: lacksUsers, works: Self.servesAll)
      if requests.neverUp == nil, requests.failingAsBefore != nil, servesWithoutStory {
        falseRows.append("requests fail as before, but not without the story")
      }
    }
    check("kubectl", ending.kubectl.down) { Self.hasWrite(thatSucceeds: true, in: $0) }
    check("reliable kubectl", ending.kubectl.impaired) {
      !Self.hasWrite(thatSucceeds: false, in: $0)
    }
    check(
      "self-repair", ending.selfRepair.down, unsureIn: ending.selfRepair.impaired.periods,
      works: Self.replacesPod)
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
    failsAtEnd: Bool = false, works: (World) -> Bool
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
      let isDown = periods.contains { $0.contains(time) } || failsAtEnd && time == end
      guard isDown || !unsure.contains(where: { $0.contains(time) }) else { continue }
      // A new application serves nobody, and has no pod to delete.
      guard !meetsEdge, case let world = world(at: time), isDown || hadApplication || time == end
      else { continue }
      if works(world) == isDown {
        falseRows.append("\(row) \(isDown ? "works" : "fails") at \(time.clock)")
      }
    }
  }

  private var before: World { world(at: ending.start - .microseconds(1)) }
  private var hadApplication: Bool {
    Self.servesAll(in: before) && Self.replicas(in: before).contains(where: \.isReady)
  }

  private var servesWithoutStory: Bool {
    var world = before
    world.advance(to: world.now + .minutes(1))
    return Self.servesAll(in: world)
  }

  // MARK: What a user could try

  private static func pods(in world: World) -> [Pod] {
    world.objects(.pod, in: "default").compactMap(\.pod)
  }

  private static func replicas(in world: World) -> [Pod] {
    pods(in: world).filter { $0.isActive && $0.metadata.controller?.kind == "ReplicaSet" }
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
      let servers = runningServers(in: world)
      let hasSucceeded = kubectl("create configmap trial-\(number)", in: &world)
      // The one write that is in flight when its server stops makes no outage.
      let isCutShort = !hasSucceeded && runningServers(in: world) < servers
      if hasSucceeded == outcome, !isCutShort { return true }
    }
    return false
  }

  private static func runningServers(in world: World) -> Int {
    world.processes.apiServers.count { world.processes[$0].isRunning }
  }

  private static func replacesPod(in start: World) -> Bool {
    var world = start
    let known = pods(in: world).map(\.key)
    // A rollout does not replace the pods of its old template.
    func birth(_ pod: Pod) -> Timestamp { pod.metadata.creationTimestamp ?? start.wallClock }
    let newest = replicas(in: world).max { birth($0) < birth($1) }
    guard let victim = newest?.key.name else { return false }
    _ = (1...3).contains { _ in kubectl("delete pod \(victim) --wait=false", in: &world) }
    world.advance(to: start.now + lead - margin)
    // While no node is Ready, all that the scheduler can do is to say so.
    return pods(in: world).contains {
      !known.contains($0.key) && $0.status.conditions["PodScheduled"] != nil
    }
  }
}
