import Basics
import KubeAPI
import KubeRegistry
import MVCC

/// Allocates cluster IPs and node ports. Each has its own etcd key, created in the transaction that
/// writes the Service, so two servers cannot allocate the same one.
extension APIServer {
  /// A Service with its allocated addresses and ports.
  struct Allocation: Sendable {
    var service: Service
    var claims: [Proposal.Claim] = []
    var releases: [Key] = []
  }

  enum AllocationResult: Sendable {
    case success(Allocation)
    case failure(APIStatus)
  }

  /// Allocates and releases addresses and ports for a new or updated Service.
  mutating func allocate(_ service: Service, old: Service?, _ time: HostTime) -> AllocationResult {
    var result = Allocation(service: service)
    if let status = allocateClusterIP(&result, old, time) { return .failure(status) }
    if let status = allocateNodePorts(&result, old) { return .failure(status) }
    if let status = allocateHealthCheckPort(&result, old) { return .failure(status) }
    return .success(result)
  }

  /// The allocation keys to delete along with an object.
  func releases(_ object: APIObject) -> [Key] {
    guard let service = object.service else { return [] }
    return Self.addressKeys(service) + Self.ports(service).map(StorageKey.nodePort)
      + Self.healthCheckKeys(service)
  }

  private static func healthCheckKeys(_ service: Service) -> [Key] {
    let port = service.spec.needsHealthCheck ? service.spec.healthCheckNodePort : 0
    return port == 0 ? [] : [StorageKey.nodePort(port)]
  }

  private static func addressKeys(_ service: Service) -> [Key] {
    let address = service.spec.clusterIP
    return address.isEmpty || address == "None" ? [] : [StorageKey.ipAddress(address)]
  }

  private static func ports(_ service: Service) -> [Int32] {
    // TCP and UDP of one number share one allocation.
    var ports: [Int32] = []
    guard service.spec.hasNodePorts else { return ports }
    for port in service.spec.ports where port.nodePort != 0 && !ports.contains(port.nodePort) {
      ports.append(port.nodePort)
    }
    return ports
  }

  // MARK: Cluster IPs

  private mutating func allocateClusterIP(
    _ result: inout Allocation, _ old: Service?, _ time: HostTime
  ) -> APIStatus? {
    var spec = result.service.spec
    if spec.type == "ExternalName" {
      if let old { result.releases += Self.addressKeys(old) }
      return nil
    }
    let before = old?.spec.clusterIP ?? ""
    if spec.clusterIP == "None" || (!before.isEmpty && spec.clusterIP == before) {
      spec.clusterIPs = [spec.clusterIP]
      result.service.spec = spec
      return nil
    }
    let isDrawn = spec.clusterIP.isEmpty
    if isDrawn { spec.clusterIP = IPv4.text(drawAddress(for: result.service)) }
    let range = configuration.serviceClusterIPRange
    let name = result.service.metadata.name
    guard let address = IPv4.parse(spec.clusterIP), range.contains(address) else {
      return .invalid(
        .service, name, field: "spec.clusterIPs",
        "Invalid value: [\"\(spec.clusterIP)\"]: failed to allocate IP \(spec.clusterIP): the "
          + "provided network does not match the current range")
    }
    spec.clusterIPs = [spec.clusterIP]
    result.service.spec = spec
    result.claims.append(
      Proposal.Claim(
        key: StorageKey.ipAddress(spec.clusterIP),
        value: .boxed(ipAddress(of: result.service, time)), isDrawn: isDrawn,
        refusal: .invalid(
          .service, name, field: "spec.clusterIPs",
          "Invalid value: [\"\(spec.clusterIP)\"]: failed to allocate IP \(spec.clusterIP): "
            + "provided IP is already allocated")))
    return nil
  }

  /// A random address outside the lower band, which is reserved for static allocation
  /// (ipallocator).
  private func drawAddress(for service: Service) -> UInt32 {
    var draws = allocationDraws(service)
    let range = configuration.serviceClusterIPRange
    let usable = range.size - 1
    let band = min(max(16, range.size / 16), 256)
    let low = range.size > 32 ? band : 1
    return range.address(low + draws.below(max(1, usable - low)))
  }

  /// Seeded with the UID, so a retry after a collision (which has a new UID) gets new values.
  private func allocationDraws(_ service: Service) -> Draws {
    Draws(
      seed, Self.subject(.service, service.metadata.namespace, service.metadata.name),
      service.metadata.uid.low)
  }

  // MARK: Node ports

  // The errors for a node port that the client requested (`portallocator`).
  private static let taken = "provided port is already allocated"
  private var outOfRange: String {
    let range = configuration.serviceNodePortRange
    return "provided port is not in the valid range. The range of valid ports is "
      + "\(range.lowerBound)-\(range.upperBound)"
  }

  private mutating func allocateNodePorts(
    _ result: inout Allocation, _ old: Service?
  ) -> APIStatus? {
    let before = old.map(Self.ports) ?? []
    let others = before + [result.service.spec.healthCheckNodePort]
    let drawn = drawNodePorts(&result.service, besides: others, isNew: old == nil)
    let ports = result.service.spec.hasNodePorts ? result.service.spec.ports : []
    let range = configuration.serviceNodePortRange
    let key = result.service.key
    for (index, port) in ports.enumerated()
    where port.nodePort != 0 && !before.contains(port.nodePort) {
      func refusal(_ why: String) -> APIStatus {
        .invalid(
          .service, key.name, field: "spec.ports[\(index)].nodePort",
          "Invalid value: \(port.nodePort): \(why)")
      }
      if let first = ports[..<index].first(where: { $0.nodePort == port.nodePort }) {
        // In a new Service, entries may share a node port only if they have the same port number.
        if old != nil || first.port == port.port { continue }
        return refusal(Self.taken)
      }
      guard range.contains(port.nodePort) else { return refusal(outOfRange) }
      result.claims.append(
        Proposal.Claim(
          key: StorageKey.nodePort(port.nodePort), value: Blob(key.text),
          isDrawn: drawn.contains(port.nodePort),
          refusal: refusal(Self.taken)))
    }
    let after = Self.ports(result.service)
    result.releases += before.filter { !after.contains($0) }.map(StorageKey.nodePort)
    return nil
  }

  /// Allocates the health check node port when a Service starts to need it, and releases it when
  /// the Service no longer does (`updateHealthCheckNodePort`).
  private func allocateHealthCheckPort(_ result: inout Allocation, _ old: Service?) -> APIStatus? {
    let service = result.service
    if let old, !service.spec.needsHealthCheck { result.releases += Self.healthCheckKeys(old) }
    guard service.spec.needsHealthCheck, old?.spec.needsHealthCheck != true else { return nil }
    let wanted = service.spec.healthCheckNodePort
    let nodePorts = service.spec.ports.map(\.nodePort)
    func refusal(_ why: String) -> APIStatus {
      .internalError("failed to allocate requested HealthCheck NodePort \(wanted): \(why)")
    }
    var port = wanted
    if wanted == 0 {
      var draws = allocationDraws(service)
      port = drawPort(&draws, besides: nodePorts)
      result.service.spec.healthCheckNodePort = port
    } else if !configuration.serviceNodePortRange.contains(wanted) {
      return refusal(outOfRange)
    } else if nodePorts.contains(wanted) {
      return refusal(Self.taken)
    }
    result.claims.append(
      Proposal.Claim(
        key: StorageKey.nodePort(port), value: Blob(service.key.text), isDrawn: wanted == 0,
        refusal: refusal(Self.taken)))
    return nil
  }

  /// Assigns a random node port to every port that lacks one. Returns the new node ports.
  private func drawNodePorts(
    _ service: inout Service, besides before: [Int32], isNew: Bool
  ) -> [Int32] {
    var spec = service.spec
    guard spec.allocatesNodePorts, spec.ports.contains(where: { $0.nodePort == 0 }) else {
      return []
    }
    var drawn: [Int32] = []
    var draws = allocationDraws(service)
    for at in spec.ports.indices where spec.ports[at].nodePort == 0 {
      let number = spec.ports[at].port
      // TCP and UDP entries with the same port number, as for DNS, share one node port.
      let twin = spec.ports.first { $0.port == number && $0.nodePort != 0 }
      if isNew, let twin {
        spec.ports[at].nodePort = twin.nodePort
        continue
      }
      let port = drawPort(&draws, besides: before + spec.ports.map(\.nodePort))
      drawn.append(port)
      spec.ports[at].nodePort = port
    }
    service.spec = spec
    return drawn
  }

  private func drawPort(_ draws: inout Draws, besides taken: [Int32]) -> Int32 {
    let range = configuration.serviceNodePortRange
    var port = range.lowerBound
    // A Service has few ports, so the first attempt nearly always succeeds.
    for _ in 0..<64 {
      port = range.lowerBound + Int32(draws.below(UInt64(range.count)))
      if !taken.contains(port) { break }
    }
    return port
  }
}

extension Proposal {
  mutating func take(_ allocation: APIServer.Allocation) {
    object = allocation.service.boxed
    claims = allocation.claims
    releases += allocation.releases
  }
}
