import Basics
import Engine
import Inspection
import KubeAPI

/// Compares each cell of the grid with the stored objects, the runtimes and the nodes' rules. It
/// reads objects as JSON, and uses none of the grid's code.
struct GridTrial {
  private(set) var falsehoods: [String] = []
  private(set) var comparedPods = 0
  /// The pods of each workload, from left to right.
  let order: [String: [String]]

  private let world: World

  init(_ world: World) {
    self.world = world
    let grid = LoopGrid(
      ClusterPicture(ClusterFacts(world), world.observe(), waits: [], after: nil), of: world)
    order = Dictionary(
      uniqueKeysWithValues: grid.workloads.map {
        ("\($0.reference)", $0.columns.compactMap(\.pod).compactMap { Self.uid(of: $0, in: world) })
      })
    let columns = grid.workloads.flatMap(\.columns)
    for pod in world.objects(.pod, in: "default") {
      let own = columns.filter { $0.pod == pod.key }
      let isFolded = pod.metadata.controller?.kind == "Job" && own.isEmpty
      guard !isFolded else { continue }
      expect(own.count == 1, "\(pod.key.name) has \(own.count) columns")
      if let column = own.first { compare(column, with: pod) }
    }
    for workload in grid.workloads where workload.reference.kind == .deployment {
      compareAsked(workload)
    }
    let drawn = Set((columns + grid.strays).compactMap(\.pod))
    for pod in running.union(routed.map(\.pod)) where !drawn.contains(pod) {
      expect(world.object(.pod, pod) != nil, "\(pod.name) runs or is routed, but has no column")
    }
  }

  private static func uid(of pod: ObjectKey, in world: World) -> String? {
    world.object(.pod, pod).map { "\($0.metadata.uid)" }
  }

  private mutating func expect(_ holds: Bool, _ complaint: @autoclosure () -> String) {
    if !holds { falsehoods.append("at \(world.now.clock): " + complaint()) }
  }

  private mutating func compare(_ column: LoopGrid.Column, with pod: APIObject) {
    comparedPods += 1
    let json = pod.json()
    func expect(_ loop: Loop, isPresent: Bool) {
      self.expect(column[loop].isPresent == isPresent, "\(pod.key.name), \(loop): \(column[loop])")
    }
    let phase = json["status"]?["phase"]?.stringValue
    let isGoing = json["metadata"]?["deletionTimestamp"] != nil
    let hasEnded = !isGoing && (phase == "Succeeded" || phase == "Failed")
    expect(.replicas, isPresent: true)
    expect(.scheduler, isPresent: json["spec"]?["nodeName"] != nil)

    let conditions = json["status"]?["conditions"]?.arrayValue ?? []
    let isReady = conditions.contains {
      $0.string("type") == "Ready" && $0.string("status") == "True"
    }
    let isPlaced = json["spec"]?["nodeName"] != nil
    expect(.kubelets, isPresent: isPlaced && !hasEnded && (isReady || isGoing))

    let endpoint = Endpoint(pod: pod.key, ip: json["status"]?["podIP"]?.stringValue ?? "")
    // A deleted Service's slices outlast it for a moment.
    let services = world.objects(.service, in: "default").map(\.key.name)
    let slices = world.objects(.endpointSlice, in: "default").filter {
      services.contains($0.metadata.labels["kubernetes.io/service-name"] ?? "")
    }
    let listed = Self.endpoints(of: slices, "ready")
    expect(.endpoints, isPresent: listed.contains(endpoint))
    expect(.proxy, isPresent: routed.contains(endpoint))
  }

  private mutating func compareAsked(_ workload: LoopGrid.Workload) {
    let asked = world.objects(.replicaSet, in: "default")
      .filter { $0.metadata.controller?.name == workload.reference.key.name }
      .filter { $0.metadata.deletionTimestamp == nil }
      .reduce(0) { $0 + Int($1.json()["spec"]?["replicas"]?.integerValue ?? 0) }
    let drawn = workload.columns.count { $0[.deployment] == .asked }
    expect(drawn == asked, "\(workload.reference.key.name) asks for \(asked), not \(drawn)")
  }

  // MARK: The nodes

  private struct Endpoint: Hashable {
    let pod: ObjectKey
    let ip: String
  }

  private var running: Set<ObjectKey> {
    Set(world.hosts.flatMap(world.runningPods).map(\.key).filter { $0.namespace == "default" })
  }

  /// kube-proxy falls back on terminating pods if no other is ready.
  private var routed: Set<Endpoint> {
    var all: Set<Endpoint> = []
    for node in world.clientNodes {
      for service in world.objects(.service, in: "default") {
        let slices = world.proxyRules(on: node)?.services[service.key]?.slices ?? []
        let ready = Self.endpoints(of: slices, "ready")
        all.formUnion(ready.isEmpty ? Self.endpoints(of: slices, "serving") : ready)
      }
    }
    return all
  }

  private static func endpoints(of slices: [APIObject], _ condition: String) -> Set<Endpoint> {
    let entries = slices.flatMap { $0.json()["endpoints"]?.arrayValue ?? [] }
    return Set(
      entries.filter { $0["conditions"]?[condition]?.boolValue == true }.compactMap { entry in
        guard let name = entry["targetRef"]?["name"]?.stringValue,
          let ip = entry["addresses"]?.arrayValue?.first?.stringValue
        else { return nil }
        return Endpoint(pod: ObjectKey(namespace: "default", name: name), ip: ip)
      })
  }
}
