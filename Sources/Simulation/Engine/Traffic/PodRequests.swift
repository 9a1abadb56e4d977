import Basics
import ContainerModel
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

// Answers the lookups and connections of programs in containers. Nothing leaves the simulation.
extension World {
  /// Every name outside the cluster resolves to this address, which is reserved for documentation.
  private static let outsideAddress: String = "198.51.100.80"
  private static let publicDomains: [Substring] = [
    "com", "org", "net", "io", "edu", "gov", "info", "cloud",
  ]

  mutating func answer(_ outbound: OutboundRequest, from host: HostID, cause: TraceID)
    -> NetworkResponse
  {
    let source: TrafficSource = TrafficSource(host: host, pod: outbound.pod)
    var request: NetworkRequest = outbound.request
    var response: NetworkResponse = lookUp(request.host, from: source, in: outbound.pod.namespace)
    guard let port: Int32 = request.port, let ip: String = response.addresses.first else {
      return response
    }
    let isIngress: Bool = ip == Ingress.proxyAddress && request.path != nil
    let route: Result<Backend, ConnectionFailure> =
      isIngress
      ? requestThroughIngress((request.hostHeader ?? ip) + (request.path ?? ""))
      : connect(from: source, to: Frontend(ip: ip, port: port))
    switch route {
    case .failure(let failure) where isIngress:
      response.outcome = .connected(Page(status: failure == .noRoute ? 404 : 503))
    case .failure(.outside): response.outcome = .connected(Page())
    case .failure(let failure): response.outcome = failure.isSilent ? .timedOut : .refused
    case .success(let backend):
      request.host = backend.ip
      request.port = backend.port
      var page: Page?
      if let node: Host = self.host(named: backend.nodeName),
        let runtime: Process = process(.containerRuntime, on: node.id), runtime.isRunning
      {
        page = stepRuntime(
          runtime.id, .inbound(InboundRequest(request, for: backend.target, from: outbound.ip)),
          cause: cause)
      }
      response.outcome = .connected(page ?? Page())
    }
    return response
  }

  /// Records are read from etcd, so CoreDNS has no cache that could be stale.
  private func lookUp(_ host: String, from source: TrafficSource, in namespace: String)
    -> NetworkResponse
  {
    let labels: [Substring] = host.lowercased().split(separator: ".")
    if Self.isAddress(labels) { return NetworkResponse(.resolved, name: host, addresses: [host]) }
    guard allowsDNS(from: source), resolvesNames(from: source.host) else {
      return NetworkResponse(.noNameServer, name: host)
    }
    let name: String = labels.joined(separator: ".")
    let searched: [String] =
      host.hasSuffix(".") ? [] : ClusterDNS.searchDomains(in: namespace).map { name + "." + $0 }
    for candidate in searched + [name] {
      let found: [String] = addresses(of: candidate)
      if !found.isEmpty { return NetworkResponse(.resolved, name: candidate, addresses: found) }
    }
    guard labels.count > 1, let top: Substring = labels.last,
      top.count == 2 || Self.publicDomains.contains(top),
      object(.namespace, ObjectKey(name: String(top))) == nil,
      object(.service, ObjectKey(namespace: namespace, name: String(top))) == nil
    else {
      return NetworkResponse(.unknownName, name: labels.count == 1 ? searched.first ?? name : name)
    }
    return NetworkResponse(.resolved, name: name, addresses: [Self.outsideAddress])
  }

  private static func isAddress(_ parts: [Substring]) -> Bool {
    parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
  }

  /// The A records of a name in the cluster's domain.
  private func addresses(of name: String, followsAlias: Bool = true) -> [String] {
    guard name.hasSuffix("." + ClusterDNS.domain) else { return [] }
    let labels: [String] = name.dropLast(ClusterDNS.domain.count).split(separator: ".").reversed()
      .map(String.init)
    if labels.count == 3, labels[0] == "pod", Self.isAddress(labels[2].split(separator: "-")) {
      return [labels[2].replacing("-", with: ".")]
    }
    guard labels.count == 3 || labels.count == 4, labels[0] == "svc",
      let spec: ServiceSpec = object(.service, ObjectKey(namespace: labels[1], name: labels[2]))?
        .service?.spec
    else { return [] }
    if labels.count == 3, spec.type == "ExternalName" {
      guard spec.externalName.hasSuffix(ClusterDNS.domain) else { return [Self.outsideAddress] }
      return followsAlias ? addresses(of: spec.externalName, followsAlias: false) : []
    }
    if labels.count == 3, spec.clusterIP != "None" { return [spec.clusterIP] }
    return objects(.endpointSlice).compactMap(\.endpointSlice)
      .filter {
        $0.metadata.namespace == labels[1]
          && $0.metadata.labels["kubernetes.io/service-name"] == labels[2]
      }
      .flatMap(\.endpoints).filter {
        $0.ready != false && (labels.count == 3 || $0.hostname == labels[3])
      }
      .flatMap(\.addresses)
  }
}
