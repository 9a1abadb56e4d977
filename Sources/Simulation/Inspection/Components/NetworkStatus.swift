import Basics
import Engine
import KubeAPI
import KubeProxy
import PersistentCollections

/// The rows of the network view: Services and each node's kube-proxy.
package struct NetworkStatus: Sendable {
  package typealias Rules = ServiceRules
  package typealias ProxyView = KubeProxyView

  package struct Service: Sendable {
    /// A Service or an Ingress.
    package let reference: ObjectReference
    package var key: ObjectKey { reference.key }
    package let type: String
    package let address: String
    package let ports: String
    package var slices: [APIObject] = []
    package var ready = 0
    package var endpoints = 0
    /// Nil if it has no address to call, or is beyond the limit.
    package var requests: Reach?

    /// Whether the Service routes to a slice's addresses. Pods that lack the named `targetPort` are
    /// in a slice without ports and get no connections.
    package func isReached(_ slice: EndpointSlice) -> Bool { ports.isEmpty || !slice.ports.isEmpty }

    /// How many endpoints a node's rules send connections to.
    package func reached(by rules: ServiceRules) -> Int {
      let slices = rules.slices.compactMap(\.endpointSlice)
      let reached = slices.filter { isReached($0) }
      // Usually all slices are reached, and the total is already known.
      guard reached.count < slices.count else { return rules.endpointCount }
      return reached.reduce(0) { $0 + $1.endpoints.count { $0.ready ?? true } }
    }
  }

  package struct Proxy: Sendable {
    package let node: String
    package let process: Process
  }

  /// The nodes' proxies, read from the world on demand because only a few of thousands are shown.
  package struct Proxies: RandomAccessCollection, Sendable {
    private let numbers: [ProcessID]
    private let processes: ProcessTable
    private let hosts: [Host]

    package init(_ world: World) {
      numbers = world.proxyProcesses
      processes = world.processes
      hosts = world.hosts
    }

    package var startIndex: Int { 0 }
    package var endIndex: Int { numbers.count }
    package subscript(index: Int) -> Proxy {
      let process = processes[numbers[index]]
      return Proxy(node: hosts[process.host].name, process: process)
    }

    package func node(_ index: Int) -> String { hosts[processes[numbers[index]].host].name }
  }

  package private(set) var services: [Service] = []
  package let proxies: Proxies
  /// The maximum number of Services that get test traffic. Testing more than fit on a screen wastes
  /// time.
  package static let trafficLimit = 60

  package init(_ world: World, _ filter: RowFilter, withIngresses: Bool = false) {
    proxies = Proxies(world)
    for object in world.objects(.service) {
      guard let service = object.service else { continue }
      let spec = service.spec
      guard filter.admits(object.key.text, spec.clusterIP, spec.type) else { continue }
      let ports = spec.ports.map { port in
        port.nodePort > 0 ? "\(port.port):\(port.nodePort)" : "\(port.port)"
      }
      services.append(
        Service(
          reference: object.reference, type: spec.type.isEmpty ? "ClusterIP" : spec.type,
          address: spec.clusterIP, ports: ports.joined(separator: ",")))
    }
    readSlices(world)
    guard withIngresses else { return }
    readRoutes(world, filter)
    let facts = ClusterFacts(world)
    for index in services.indices.prefix(Self.trafficLimit) {
      services[index].requests = facts.requests(toRow: services[index].reference)
    }
  }

  private mutating func readRoutes(_ world: World, _ filter: RowFilter) {
    for ingress in world.ingresses where filter.admits(ingress.key.text, "Ingress") {
      services.append(
        Service(
          reference: ingress.reference, type: "Ingress", address: ingress.addresses.first ?? "",
          ports: ingress.spec["tls"] == nil ? "80" : "80,443"))
    }
    let routes = world.httpRoutes.filter { filter.admits($0.key.text, "HTTPRoute") }
    guard !routes.isEmpty else { return }
    let rules = world.gatewayRules
    for route in routes {
      let listeners = world.listeners(reaching: route, rules)
      services.append(
        Service(
          reference: route.reference, type: "HTTPRoute",
          address: listeners.first.flatMap { GatewayRules.address(of: $0.gateway) } ?? "",
          ports: Set(listeners.map(\.port)).sorted().map(String.init).joined(separator: ",")))
    }
  }

  private mutating func readSlices(_ world: World) {
    var places: [ObjectKey: Int] = [:]
    for (index, service) in services.enumerated() { places[service.key] = index }
    for object in world.objects(.endpointSlice) {
      guard let name = object.metadata.labels["kubernetes.io/service-name"],
        let at = places[ObjectKey(namespace: object.metadata.namespace, name: name)],
        let slice = object.endpointSlice
      else { continue }
      services[at].slices.append(object)
      services[at].endpoints += slice.endpoints.count
      guard services[at].isReached(slice) else { continue }
      services[at].ready += slice.endpoints.count { $0.ready ?? true }
    }
  }

}
