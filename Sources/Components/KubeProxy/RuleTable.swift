import Basics
import KubeAPI
import PersistentCollections

/// A destination for packets: IP address, port and protocol.
public struct Frontend: Hashable, Comparable, Sendable, Digestible {
  public var ip: String
  public var port: Int32
  /// `TCP`, `UDP`, `SCTP`.
  public var protocolName: String

  public init(ip: String, port: Int32, protocolName: String = "TCP") {
    self.ip = ip
    self.port = port
    self.protocolName = protocolName
  }

  public static func < (a: Frontend, b: Frontend) -> Bool {
    if a.ip != b.ip { return a.ip < b.ip }
    if a.port != b.port { return a.port < b.port }
    return a.protocolName < b.protocolName
  }

  public func digest(into digest: inout Digest) {
    digest.combine(ip)
    digest.combine(Int(port))
    digest.combine(protocolName)
  }

  /// `10.96.0.10:53/UDP`.
  public var text: String { "\(ip):\(port)/\(protocolName)" }
}

/// One backend of a service port.
public struct Backend: Hashable, Sendable {
  public var ip: String
  public var port: Int32
  public var isUDP: Bool = false
  public var nodeName: String
  /// The pod, if the endpoint names one.
  public var target: ObjectKey?

  public init(ip: String, port: Int32, nodeName: String = "", target: ObjectKey? = nil) {
    self.ip = ip
    self.port = port
    self.nodeName = nodeName
    self.target = target
  }
}

/// The rules of one service as of the last sync, stored as references to the API objects. Backends
/// are computed on demand, so that 1,000 proxies can apply a change to 100 endpoints without
/// copying them 1,000 times.
public struct ServiceRules: Sendable {
  public var service: APIObject
  public var slices: [APIObject]
  /// The number of endpoints that receive traffic.
  public var endpointCount: Int

  /// The pods that receive traffic on any port.
  public var pods: [ObjectKey] { pods(onlyOn: nil) }

  /// Whether each node sends requests for the cluster IP only to its own pods.
  var isLocal: Bool { service.service?.spec.internalTrafficPolicy == "Local" }

  /// The pods that get a node's requests for the cluster IP.
  public func pods(calledFrom node: String) -> [ObjectKey] { pods(onlyOn: isLocal ? node : nil) }

  private func pods(onlyOn node: String?) -> [ObjectKey] {
    let backends = (service.service?.spec.ports ?? []).flatMap {
      EndpointChoice(slices, portName: $0.name).backends(onlyOn: node)
    }
    return backends.compactMap(\.target).unique
  }
}

/// The rules that kube-proxy wrote to one node's kernel. They stay in effect while kube-proxy is
/// down.
public struct RuleTable: Sendable {
  /// The kind of address through which a service port is reached.
  enum Scope: UInt8, Sendable { case cluster, node, external }
  struct Entry: Sendable {
    var service: ObjectKey
    var portName: String
    var scope: Scope
  }

  public internal(set) var services = PersistentMap<ObjectKey, ServiceRules>()
  var frontends = PersistentMap<Frontend, Entry>()
  /// Node ports are open on every address of the node.
  var nodePorts = PersistentMap<Frontend, Entry>()
  public internal(set) var endpointCount = 0
  public let nodeName: String

  public init(nodeName: String) { self.nodeName = nodeName }

  /// Nil if the same pods would get the service's requests.
  func change(of key: ObjectKey, to rules: ServiceRules?) -> Note.RouteChange? {
    let before = services[key]?.pods ?? []
    let after = rules?.pods ?? []
    let added = after.filter { !before.contains($0) }
    let removed = before.filter { !after.contains($0) }
    guard !added.isEmpty || !removed.isEmpty else { return nil }
    return Note.RouteChange(
      service: key, added: added, removed: removed, pods: rules == nil ? nil : after.count)
  }

  /// Replaces the rules of one service; nil removes them.
  mutating func set(_ key: ObjectKey, _ rules: ServiceRules?) {
    let old =
      if let rules { services.updateValue(rules, forKey: key) } else {
        services.removeValue(forKey: key)
      }
    endpointCount += (rules?.endpointCount ?? 0) - (old?.endpointCount ?? 0)
    let before = old?.service
    let after = rules?.service
    // Frontends depend only on the Service object.
    if let before, let after, before === after { return }
    if let spec = before?.service.map({ ($0.spec, $0.status) }) {
      each(spec.0, spec.1) { table, frontend, _, _ in
        table.frontends[frontend] = nil
        table.nodePorts[frontend] = nil
      }
    }
    if let spec = after?.service.map({ ($0.spec, $0.status) }) {
      each(spec.0, spec.1) { table, frontend, port, scope in
        let entry = Entry(service: key, portName: port, scope: scope)
        if scope == .node {
          table.nodePorts[frontend] = entry
        } else {
          table.frontends[frontend] = entry
        }
      }
    }
  }

  private mutating func each(
    _ spec: ServiceSpec, _ status: ServiceStatus,
    _ body: (inout RuleTable, Frontend, String, Scope) -> Void
  ) {
    for port in spec.ports {
      let name = port.protocolName.isEmpty ? "TCP" : port.protocolName
      body(
        &self, Frontend(ip: spec.clusterIP, port: port.port, protocolName: name), port.name,
        .cluster)
      for ingress in status.ingress where !ingress.ip.isEmpty && ingress.ipMode != "Proxy" {
        body(
          &self, Frontend(ip: ingress.ip, port: port.port, protocolName: name), port.name,
          .external)
      }
      for ip in [String](json: spec.carried["externalIPs"] ?? .null) {
        body(&self, Frontend(ip: ip, port: port.port, protocolName: name), port.name, .external)
      }
      if port.nodePort > 0 {
        body(
          &self, Frontend(ip: "", port: port.nodePort, protocolName: name), port.name, .node)
      }
    }
  }

  private func entry(at frontend: Frontend, _ isNodeAddress: Bool) -> Entry? {
    let port = Frontend(ip: "", port: frontend.port, protocolName: frontend.protocolName)
    return frontends[frontend] ?? (isNodeAddress ? nodePorts[port] : nil)
  }

  public func service(at frontend: Frontend, isNodeAddress: Bool) -> Service? {
    entry(at: frontend, isNodeAddress).flatMap { services[$0.service]?.service.service }
  }

  /// The backends of `frontend`, in rule order; nil if no service has that frontend.
  /// `isNodeAddress` means that the address belongs to this node, so node ports apply.
  /// `externalTrafficPolicy` does not apply to a client that `isInternal`.
  public func backends(of frontend: Frontend, isNodeAddress: Bool = false, isInternal: Bool = false)
    -> [Backend]?
  {
    guard let entry = entry(at: frontend, isNodeAddress),
      let rules = services[entry.service], let spec = rules.service.service?.spec
    else { return nil }
    let policy =
      entry.scope == .cluster
      ? spec.internalTrafficPolicy : isInternal ? nil : spec.externalTrafficPolicy
    return EndpointChoice(rules.slices, portName: entry.portName)
      .backends(onlyOn: policy == "Local" ? nodeName : nil)
  }

  /// The probability that rule `index` of `count` matches a packet that no earlier rule matched:
  /// 1/(n − i), so that each backend gets an equal share (`iptables/proxier.go`).
  public static func probability(ofRule index: Int, of count: Int) -> Ratio {
    precondition(index >= 0 && index < count, "rule \(index) of \(count)")
    return Ratio(1, UInt64(count - index))
  }

  /// Picks the backend for a new connection to `frontend`. Nil if no service has that frontend, or
  /// if it has no endpoints and the packet is rejected.
  public func route(
    to frontend: Frontend, isNodeAddress: Bool = false, using prng: inout PRNG
  ) -> Backend? {
    guard let list = backends(of: frontend, isNodeAddress: isNodeAddress), !list.isEmpty else {
      return nil
    }
    // The chain of rules gives every backend an equal share, so one uniform draw is equivalent.
    return list[prng.index(below: list.count)]
  }
}

/// Selects the endpoints of a service that receive traffic (`proxy/topology.go`).
package struct EndpointChoice {
  private let slices: [EndpointSlice]
  private let portName: String

  package init(_ slices: [APIObject], portName: String) {
    self.slices = slices.compactMap(\.endpointSlice)
    self.portName = portName
  }

  /// The ready endpoints or, if there are none, those that are terminating but still serving.
  package func backends(onlyOn node: String?) -> [Backend] {
    let ready = list(onlyOn: node) { $0.ready ?? true }
    return ready.isEmpty
      ? list(onlyOn: node) { ($0.serving ?? false) && ($0.terminating ?? false) } : ready
  }

  private func list(onlyOn node: String?, _ isWanted: (Endpoint) -> Bool) -> [Backend] {
    var backends: [Backend] = []
    for slice in slices {
      guard let port = slice.port(named: portName) else { continue }
      let isUDP = slice.ports.contains { $0.protocolName == "UDP" && ($0.name ?? "") == portName }
      for endpoint in slice.endpoints where isWanted(endpoint) {
        let name = endpoint.nodeName ?? ""
        guard let ip = endpoint.addresses.first, node == nil || node == name else { continue }
        let target = endpoint.targetRef.map { ObjectKey(namespace: $0.namespace, name: $0.name) }
        backends.append(Backend(ip: ip, port: port, nodeName: name, target: target))
        backends[backends.count - 1].isUDP = isUDP
      }
    }
    return backends
  }

  /// Counts the endpoints that receive traffic on any of the service's ports. Pods that lack a
  /// named `targetPort` are listed in slices without that port.
  static func count(_ slices: [APIObject], at ports: [ServicePort]) -> Int {
    var ready = 0
    var terminating = 0
    for object in slices {
      guard let slice = object.endpointSlice,
        ports.contains(where: { slice.port(named: $0.name) != nil })
      else { continue }
      for endpoint in slice.endpoints {
        if endpoint.ready ?? true {
          ready += 1
        } else if endpoint.serving ?? false, endpoint.terminating ?? false {
          terminating += 1
        }
      }
    }
    return ready > 0 ? ready : terminating
  }
}

extension EndpointSlice {
  /// The endpoints' port number for the named service port; nil if the slice lacks that port.
  fileprivate func port(named name: String) -> Int32? {
    ports.first { ($0.name ?? "") == name }?.port
  }
}
