import Basics
import Engine
import KubeAPI
import KubeProxy

/// Reads the rows of the EndpointSlices and of kube-proxy.
struct RouteReading {
  /// A StatefulSet's next pod has the same name. A pod whose node has rebooted has another IP, or none.
  private struct Address: Hashable {
    let pod: ObjectKey
    let uid: UID?
  }

  private struct Label: Hashable {
    let key: String
    let value: String
  }

  private let world: World
  private let services: [Service]
  private let nodes: [Int]
  private let allSlices: EndpointSliceIndex
  /// The positions of the Services, by the first label of their selectors.
  private let selecting: [Label: [Int]]
  private var used: Set<ObjectKey> = []
  /// By their endpoints and rules. Nil until it is needed.
  private var servicesOfPods: [ObjectKey: Service]?
  /// What rules name, and no stored pod has.
  private var unknown: Set<Address> = []

  init(of world: World) {
    self.world = world
    let services = world.userObjects(.service).compactMap(\.service).filter {
      !$0.spec.selector.isEmpty && $0.spec.type != "ExternalName"
    }
    self.services = services
    selecting = Dictionary(grouping: services.indices) { index in
      let first = services[index].spec.selector.entries[0]
      return Label(key: first.key, value: first.value)
    }
    let reached = world.clientNodes
    // Rules stay as they are while no client gets to them.
    nodes =
      reached.isEmpty
      ? world.hosts.filter { $0.role == .worker && $0.isPowered }.map(\.id) : reached
    allSlices = EndpointSliceIndex(world)
  }

  var idleServices: [String] { services.map(\.key).filter { !used.contains($0) }.map(\.name) }

  mutating func fill(
    _ workload: inout LoopGrid.Workload, from tiles: [ClusterPicture.Tile],
    template: PodTemplateSpec?
  ) {
    let pods = tiles.compactMap { tile in world.object(.pod, tile.key)?.pod.map { (tile, $0) } }
    let labels = pods.map(\.1.metadata.labels) + [template?.metadata.labels].compactMap(\.self)
    let candidates = labels.flatMap(\.entries).flatMap {
      selecting[Label(key: $0.key, value: $0.value)] ?? []
    }
    let own = Set(candidates).sorted().map { services[$0] }.filter { service in
      service.key.namespace == workload.reference.key.namespace
        && labels.contains { service.spec.selector.isSubset(of: $0) }
    }
    used.formUnion(own.map(\.key))
    let routed = own.filter { !$0.spec.isHeadless }
    let namesake = routed.first { $0.key == workload.reference.key }
    guard let service = namesake ?? routed.first ?? own.first ?? formerService(of: tiles) else {
      return
    }
    let slices = allSlices[service.key]
    let listed = Self.ready(in: slices)
    let due = Self.backends(in: slices, of: service)
    let rules = world.isPlanted(.gridTrustsSlices) ? [due] : installed(for: service)
    let routes = rules.reduce(Set<Address>()) { $0.union($1) }
    for group in workload.groups.indices {
      for (index, column) in workload.groups[group].enumerated() {
        guard let (tile, pod) = pods.first(where: { $0.0.key == column.pod }) else { continue }
        let address = Address(pod: pod.key, uid: pod.metadata.uid)
        let isDue = service.selects(pod) && pod.isEndpoint(of: service)
        workload.groups[group][index][.endpoints] =
          listed.contains(address) ? .has(tile.facts) : isDue ? .lacks : .blank
        let lacksRule = due.contains(address) && !rules.isEmpty
        workload.groups[group][index][.proxy] =
          routes.contains(address) ? .has(tile.facts) : lacksRule ? .lacks : .blank
      }
    }
    unknown.formUnion(routes.filter { world.object(.pod, $0.pod)?.metadata.uid != $0.uid })
    if own.count > 1 { workload.notes[.endpoints] = "shows the Service " + service.key.name }
    workload.rulesDiffer = rules.contains { $0 != rules[0] }
    if service.spec.isHeadless {
      workload.notes[.proxy] = "DNS only"
    } else if workload.rulesDiffer {
      let current = rules.count { $0 == due }
      workload.notes[.proxy] = "up to date on \(current) of \(rules.count) workers"
    }
  }

  /// A Service's endpoints and rules outlast a change of its selector, or of the pods' labels.
  private mutating func formerService(of tiles: [ClusterPicture.Tile]) -> Service? {
    let known = servicesOfPods ?? Dictionary(services.flatMap(listings)) { first, _ in first }
    servicesOfPods = known
    return tiles.lazy.compactMap { known[$0.key] }.first
  }

  private func listings(of service: Service) -> [(ObjectKey, Service)] {
    let addresses = [Self.ready(in: allSlices[service.key])] + installed(for: service)
    return addresses.joined().map { ($0.pod, service) }
  }

  func strays(running: [ClusterPicture.Tile]) -> [LoopGrid.Column] {
    // Rules outlast a workload for a moment.
    let ofIdle = services.filter { !used.contains($0.key) }.flatMap { installed(for: $0).joined() }
    let unknown = unknown.union(ofIdle.filter { world.object(.pod, $0.pod) == nil })
    return Set(running.map(\.key) + unknown.map(\.pod)).sorted().map { pod in
      var column = LoopGrid.Column(pod: pod)
      let facts = running.first { $0.key == pod }?.facts
      if let facts { column[.kubelets] = .has(facts) }
      if unknown.contains(where: { $0.pod == pod }) {
        column[.proxy] = .has(
          facts ?? PodFacts(stored: .absent, status: .other("deleted"), real: .notRunning))
      }
      return column
    }
  }

  /// One for each node that clients use.
  private func installed(for service: Service) -> [Set<Address>] {
    guard !service.spec.isHeadless else { return [] }
    var last: (slices: [APIObject], addresses: Set<Address>)?
    return nodes.map { node in
      let slices = world.proxyRules(on: node)?.services[service.key]?.slices ?? []
      if let last, last.slices.elementsEqual(slices, by: ===) { return last.addresses }
      let addresses = Self.backends(in: slices, of: service)
      last = (slices, addresses)
      return addresses
    }
  }

  private static func backends(in slices: [APIObject], of service: Service) -> Set<Address> {
    let all = service.spec.ports.flatMap {
      EndpointChoice(slices, portName: $0.name).backends(onlyOn: nil)
    }
    let targets = slices.compactMap(\.endpointSlice).flatMap(\.endpoints).map {
      ($0.addresses.first, $0.targetRef?.uid)
    }
    let uids = Dictionary(targets) { first, _ in first }
    return Set(
      all.compactMap { backend in
        backend.target.map { Address(pod: $0, uid: uids[backend.ip] ?? nil) }
      })
  }

  private static func ready(in slices: [APIObject]) -> Set<Address> {
    let endpoints = slices.compactMap(\.endpointSlice).flatMap(\.endpoints)
    return Set(
      endpoints.filter { $0.ready != false }.compactMap { endpoint in
        guard let pod = endpoint.targetRef else { return nil }
        return Address(pod: ObjectKey(namespace: pod.namespace, name: pod.name), uid: pod.uid)
      })
  }
}

extension Pod {
  fileprivate func isEndpoint(of service: Service) -> Bool {
    isActive && !status.podIP.isEmpty && (isReady || service.spec.publishNotReadyAddresses)
  }
}
