import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Kubectl
import Scenarios
import Session
import Story

/// Holds a chart's bars against requests, writes and deletions on copies of the cluster. It reads only
/// their times and their labels, and counts with code of its own.
struct ChartTrial {
  private(set) var falsehoods: [String] = []
  private let chart: Chart
  private let timeline: Timeline

  /// A trial takes time, and must be over before the bar is.
  private static let lead = Span.milliseconds(1_500)
  private static let margin = Span.milliseconds(250)
  /// Of the share that 300 random requests find, in percent.
  private static let chance = 12

  /// Tries each lane just before and after the edges of its bars, and at these moments.
  init(_ chart: Chart, on timeline: Timeline, alsoAt moments: [Tick] = []) {
    self.chart = chart
    self.timeline = timeline
    for lane in (Chart.Lane.usual + chart.lanes).unique {
      let bars = chart.bars(in: lane)
      let edges = bars.flatMap { [$0.period.lowerBound] + ($0.lasts ? [] : [$0.period.upperBound]) }
      let near = edges.spread(6).flatMap { [$0 - Self.lead, $0 + Self.lead] }
      let middle = chart.start + (timeline.now - chart.start) / 2
      for time in Set(near + moments + [middle]).sorted() {
        let meetsEdge = edges.contains { $0 > time - Self.lead && $0 < time + Self.lead }
        guard time > chart.start, time + Self.lead <= timeline.now, !meetsEdge else { continue }
        check(lane, at: time, says: bars.first { $0.period.contains(time) }?.labels[0])
      }
    }
    for lane in [Chart.Lane.users, .pods] {
      check(lane, at: timeline.now, says: chart.bars(in: lane).first(where: \.lasts)?.labels[0])
    }
  }

  private mutating func check(_ lane: Chart.Lane, at time: Tick, says label: String?) {
    guard let objection = objection(to: label, in: lane, at: time) else { return }
    // A bar's figures leave out a level that lasts less than a second.
    let hasFigures =
      label != nil && ![.dns, .kubectl, .selfRepair].contains(lane) && time < timeline.now
    if hasFigures, isTransition(in: lane, at: time) { return }
    falsehoods.append("\(lane.names[0]) at \(time.clock): \(label ?? "ok"), but \(objection)")
  }

  private func isTransition(in lane: Chart.Lane, at time: Tick) -> Bool {
    func level(at time: Tick) -> [String: Int] {
      let world = self.world(at: time)
      return lane == .pods
        ? Self.podCounts(in: world).mapValues(\.ready) : Self.failedPercents(in: world)
    }
    let own = level(at: time)
    let noise = lane == .pods ? 0 : Self.chance
    return [time - .seconds(1), time + .seconds(1)].map(level).allSatisfy { other in
      own.contains { abs($0.value - other[$0.key, default: 0]) > noise }
    }
  }

  private func world(at time: Tick) -> World {
    var copy = timeline
    if time < copy.now { copy.rewind(to: time) }
    return copy.world
  }

  private func objection(to label: String?, in lane: Chart.Lane, at time: Tick) -> String? {
    let world = self.world(at: time)
    // A trial's own packets may be lost, which says nothing about the run.
    let isByChance = label == nil && world.activeFaults.contains { $0.effect.name == "loss" }
    return switch lane {
    case .users: Self.objection(toRequests: label, Self.failedPercents(in: world))
    case .service(let name):
      Self.objection(toRequests: label, Self.failedPercents(in: world).filter { $0.key == name })
    case .dns: isByChance ? nil : Self.objection(toLookups: label, in: world)
    case .pods: Self.objection(toPods: label, in: world)
    case .kubectl: isByChance ? nil : Self.objection(toWrites: label, in: world)
    case .selfRepair: isByChance ? nil : Self.objection(toRepairs: label, in: world)
    }
  }

  private static func range(_ low: Substring, _ high: Substring?) -> ClosedRange<Int> {
    (Int(low) ?? 0)...(Int(high ?? low) ?? 0)
  }

  // MARK: Requests

  private static func objection(toRequests label: String?, _ failed: [String: Int]) -> String? {
    guard let label else {
      return failed.values.contains { $0 > 0 } ? "\(failed) fail" : nil
    }
    let figures = label.replacing("not up yet", with: "100% fail")
    guard let match = figures.wholeMatch(of: /(.+): (\d+)(?:-(\d+))?% fail/) else {
      return "unreadable"
    }
    let percents = range(match.2, match.3)
    let own = failed[String(match.1)] ?? 0
    let isWorst = failed.values.allSatisfy { $0 <= percents.upperBound + chance }
    let isNear = own >= percents.lowerBound - chance
    return own > 0 && isWorst && isNear ? nil : "\(failed) fail"
  }

  private static func objection(toLookups label: String?, in world: World) -> String? {
    let dns = ObjectKey(namespace: "kube-system", name: "kube-dns")
    guard !world.clientNodes.isEmpty else { return label == nil ? nil : "no node looks a name up" }
    // A resolver tries again, so a lookup succeeds although some packets are lost.
    return switch world.traffic(to: [dns], requests: 300)[0].succeeded {
    case 0: label == nil ? "lookups fail" : nil
    case 300: label == nil ? nil : "DNS answers"
    default: label?.hasPrefix("100%") == true ? "some lookups succeed" : nil
    }
  }

  /// A client of a headless Service connects to a ready pod by itself.
  private static func failedPercents(in world: World) -> [String: Int] {
    var failed: [String: Int] = [:]
    for service in world.objects(.service, in: "default").compactMap(\.service)
    where !service.spec.selector.isEmpty {
      guard service.spec.clusterIP == "None" else {
        let lost = 300 - world.traffic(to: [service.key], requests: 300)[0].succeeded
        failed[service.key.name] = (lost + 2) / 3
        continue
      }
      let addresses = world.objects(.endpointSlice, in: "default", prefix: service.key.name)
        .compactMap(\.endpointSlice).flatMap(\.endpoints).filter { $0.ready != false }
      let silent = addresses.count { address in
        !runs(address.targetRef?.name, on: address.nodeName, in: world)
          || world.host(named: address.nodeName ?? "").map { world.isCutOff($0.id) } == true
      }
      failed[service.key.name] = addresses.isEmpty ? 100 : silent * 100 / addresses.count
    }
    return failed
  }

  private static func runs(_ pod: String?, on node: String?, in world: World) -> Bool {
    node.flatMap(world.host(named:)).map(world.runningPods)?.contains { $0.key.name == pod } == true
  }

  // MARK: Pods

  private static func objection(toPods label: String?, in world: World) -> String? {
    let counts = podCounts(in: world)
    let missing = counts.values.map { $0.wanted - $0.ready }.reduce(0, +)
    guard let label else { return missing == 0 ? nil : "\(counts)" }
    guard let match = label.wholeMatch(of: /(?:(.+): )?(\d+)(?:-(\d+))? of (\d+) ready/) else {
      return missing > 0 ? nil : "\(counts)"
    }
    let own = counts.filter { match.1 == nil || $0.key == match.1.map(String.init) }.values
    let ready = own.map(\.ready).reduce(0, +)
    let wanted = own.map(\.wanted).reduce(0, +)
    let isRight = range(match.2, match.3).contains(ready) && Int(match.4) == wanted
    return isRight && wanted - ready == missing ? nil : "\(counts)"
  }

  private static func podCounts(in world: World) -> [String: (ready: Int, wanted: Int)] {
    func top(_ object: APIObject) -> String {
      guard let owner = object.metadata.controller, owner.kind != "Node" else {
        return object.key.name
      }
      let key = ObjectKey(namespace: "default", name: owner.name)
      return owner.kind == "ReplicaSet" ? world.object(.replicaSet, key).map(top) ?? "" : owner.name
    }
    var counts: [String: (ready: Int, wanted: Int)] = [:]
    for kind in [ResourceKind.deployment, .statefulSet, .replicaSet, .daemonSet] {
      for object in world.objects(kind, in: "default") where object.metadata.controller == nil {
        let json = object.json()
        let wanted = json["spec"]?["replicas"] ?? json["status"]?["desiredNumberScheduled"]
        counts[object.key.name] = (0, Int(wanted?.integerValue ?? 0))
      }
    }
    for pod in pods(in: world) where pod.metadata.deletionTimestamp == nil {
      let name = top(pod.boxed)
      if name == pod.key.name, pod.status.phase != .succeeded { counts[name] = (0, 1) }
      guard let count = counts[name], count.ready < count.wanted, pod.isReady,
        runs(pod.key.name, on: pod.spec.nodeName, in: world)
      else { continue }
      counts[name]?.ready += 1
    }
    return counts
  }

  private static func pods(in world: World) -> [Pod] {
    world.objects(.pod, in: "default").compactMap(\.pod)
  }

  // MARK: Writes and deletions

  private static func objection(toWrites label: String?, in world: World) -> String? {
    if label == "down" { return hasWrite(thatSucceeds: true, in: world) ? "a write works" : nil }
    let hasFailure = hasWrite(thatSucceeds: false, in: world)
    return hasFailure == (label != nil) ? nil : hasFailure ? "a write fails" : "all writes work"
  }

  private static func objection(toRepairs label: String?, in world: World) -> String? {
    guard label != "unreliable", let isReplaced = replacesPod(in: world) else { return nil }
    return isReplaced == (label == nil) ? nil : "a pod is \(isReplaced ? "" : "not ")replaced"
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

  /// Nil if there is no pod to delete.
  private static func replacesPod(in start: World) -> Bool? {
    var world = start
    let known = pods(in: world).map(\.key)
    // A rollout does not replace the pods of its old template.
    func birth(_ pod: Pod) -> Timestamp { pod.metadata.creationTimestamp ?? start.wallClock }
    let replicas = pods(in: world).filter {
      $0.isActive && $0.metadata.controller?.kind == "ReplicaSet"
    }
    guard let victim = replicas.max(by: { birth($0) < birth($1) })?.key.name else { return nil }
    _ = (1...3).contains { _ in kubectl("delete pod \(victim) --wait=false", in: &world) }
    world.advance(to: start.now + lead - margin)
    // While no node is Ready, all that the scheduler can do is to say so.
    return pods(in: world).contains {
      !known.contains($0.key) && $0.status.conditions["PodScheduled"] != nil
    }
  }
}
