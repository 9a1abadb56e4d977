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
      check("requests", requests.failures, works: Self.servesAll)
    }
    check("kubectl", ending.kubectl.down) { Self.hasWrite(thatSucceeds: true, in: $0) }
    check("reliable kubectl", ending.kubectl.impaired) {
      !Self.hasWrite(thatSucceeds: false, in: $0)
    }
    check(
      "self-repair", ending.selfRepair.down, unsureIn: ending.selfRepair.impaired.periods,
      works: Self.replacesPod)
    checkPods()
  }

  private var end: Tick { timeline.now + .seconds(2) }

  private func world(at time: Tick) -> World {
    var copy = timeline
    if time < copy.now { copy.rewind(to: time) } else { copy.advance(to: time) }
    return copy.world
  }

  private mutating func check(
    _ row: String, _ outage: Ending.Outage, unsureIn unsure: [Range<Tick>] = [],
    works: (World) -> Bool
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
      if works(world) == isDown {
        falseRows.append("\(row) \(isDown ? "works" : "fails") at \(time.clock)")
      }
    }
  }

  private var before: World { world(at: ending.start - .microseconds(1)) }
  private var hadApplication: Bool { !Self.readyPods(in: before).isEmpty }

  private mutating func checkPods() {
    let (old, new) = (Self.readyPods(in: before), Self.readyPods(in: world(at: end)))
    let pods = ending.pods
    let (oldNames, newNames) = (Set(old.map(\.name)), Set(new.map(\.name)))
    let counted = [
      newNames.subtracting(oldNames).count, oldNames.subtracting(newNames).count, new.count,
    ]
    let said = [
      pods.replaced + pods.added, pods.replaced + pods.removed,
      pods.wanted - pods.notRunning - pods.notReady,
    ]
    if counted != said { falseRows.append("pods: \(counted), and not \(said)") }
    guard let time = pods.settledAt, !new.isSubset(of: old) else { return }
    let wereUp = [time - Self.margin, time + Self.margin].map {
      new.isSubset(of: Self.readyPods(in: world(at: $0)))
    }
    if wereUp != [false, true] { falseRows.append("pods are up around \(time.clock): \(wereUp)") }
  }

  // MARK: What a user could try

  private struct Life: Hashable {
    let name: String
    let restarts: [Int32]
  }

  private static func pods(in world: World) -> [Pod] {
    world.objects(.pod, in: "default").compactMap(\.pod)
  }

  private static func readyPods(in world: World) -> Set<Life> {
    let ready = pods(in: world).filter {
      $0.metadata.deletionTimestamp == nil && $0.status.conditions.isTrue("Ready")
    }
    return Set(
      ready.map {
        Life(name: $0.key.name, restarts: $0.status.containerStatuses.map(\.restartCount))
      })
  }

  private static func servesAll(in world: World) -> Bool {
    let services = ["web", "cache"].map { ObjectKey(namespace: "default", name: $0) }
    return world.traffic(to: services, requests: 300).allSatisfy { $0.succeeded == 300 }
  }

  private static func kubectl(_ line: String, in world: inout World) -> Bool {
    var command = KubectlInvocation(line: line)
    world.run(&command, for: .milliseconds(200))
    return command.exitCode == 0
  }

  /// The load balancer gives each command to the next API server.
  private static func hasWrite(thatSucceeds outcome: Bool, in start: World) -> Bool {
    var world = start
    for number in 1...12 where world.now < start.now + .seconds(1) {
      if kubectl("create configmap trial-\(number)", in: &world) == outcome { return true }
    }
    return false
  }

  private static func replacesPod(in start: World) -> Bool {
    var world = start
    let known = pods(in: world).map(\.key)
    guard let victim = readyPods(in: world).map(\.name).max() else { return false }
    _ = (1...3).contains { _ in kubectl("delete pod \(victim) --wait=false", in: &world) }
    world.advance(to: start.now + lead - margin)
    return pods(in: world).contains { !known.contains($0.key) && !$0.spec.nodeName.isEmpty }
  }
}
