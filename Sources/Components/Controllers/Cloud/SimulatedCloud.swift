import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// The parts of a cloud that Kubernetes uses: machines, load balancers, routes and disks. It
/// responds immediately, and the simulation delivers the messages.
public struct SimulatedCloud: Sendable, Digestible {
  /// A load balancer and what it forwards to.
  public struct LoadBalancer: Sendable, Equatable {
    public var service: ObjectKey
    public var ip: String
    public var ports: [Int32]
    public var nodes: [String]
  }

  /// Machines by node name. Terminated ones are removed.
  public private(set) var instances = PersistentMap<String, CloudInstance>()
  /// Keyed by Service UID.
  public private(set) var loadBalancers = PersistentMap<UID, LoadBalancer>()
  /// Pod address blocks by node name.
  public private(set) var routes = PersistentMap<String, String>()
  /// If set, every request fails with this message.
  public var outage: String?
  private var disks: PersistentMap<String, Bool> = PersistentMap()
  private var nextAddress: UInt32 = 0

  public init() {}

  // MARK: Machines

  /// Starts a machine for a node.
  public mutating func launch(
    _ nodeName: String, addresses: [NodeAddress] = [], zone: String = "", region: String = "",
    instanceType: String = ""
  ) {
    instances[nodeName] = CloudInstance(
      providerID: "orrery:///\(zone.isEmpty ? "local" : zone)/\(nodeName)", addresses: addresses,
      zone: zone, region: region, instanceType: instanceType)
  }

  /// Stops or starts an existing machine.
  public mutating func setState(_ nodeName: String, _ state: CloudInstance.State) {
    instances.modify(nodeName) { $0.state = state }
  }

  /// Deletes a machine.
  public mutating func terminate(_ nodeName: String) {
    instances[nodeName] = nil
    routes[nodeName] = nil
  }

  // MARK: Entry point

  public mutating func handle(_ request: CloudRequest) -> CloudResponse {
    CloudResponse(id: request.id, result: outage.map { .failed($0) } ?? answer(request.operation))
  }

  private mutating func answer(_ operation: CloudRequest.Operation) -> CloudResponse.Result {
    switch operation {
    case .instance(let providerID, let nodeName):
      if providerID.isEmpty { return instances[nodeName].map { .instance($0) } ?? .noInstance }
      let name = providerID.split(separator: "/").last.map(String.init) ?? nodeName
      guard let found = instances[name], found.providerID == providerID else { return .noInstance }
      return .instance(found)
    case .ensureLoadBalancer(let service, let uid, let ports, let nodes):
      let ip = loadBalancers[uid]?.ip ?? allocate()
      loadBalancers[uid] = LoadBalancer(service: service, ip: ip, ports: ports, nodes: nodes)
      return .loadBalancer(ip: ip)
    case .deleteLoadBalancer(_, let uid):
      loadBalancers[uid] = nil
      return .done
    case .ensureRoute(let nodeName, let cidr):
      guard instances.contains(nodeName) else { return .failed("instance not found") }
      routes[nodeName] = cidr
      return .done
    case .disk(let action, let handle):
      switch action {
      case .create: disks[handle] = true
      case .delete: disks[handle] = nil
      case .attach(let node) where !instances.contains(node): return .failed("instance not found")
      case .attach, .expand: if !disks.contains(handle) { return .failed("disk not found") }
      case .detach: break
      }
      return .done
    }
  }

  /// Whether the address is, or has been, that of a load balancer.
  public func hasIssued(_ ip: String) -> Bool {
    (0..<nextAddress).contains { Self.address(number: $0 + 1) == ip }
  }

  private mutating func allocate() -> String {
    nextAddress += 1
    return Self.address(number: nextAddress)
  }

  /// The documentation addresses (RFC 5737) come first, then the benchmarking range (RFC 2544).
  private static func address(number n: UInt32) -> String {
    if n < 255 { return "203.0.113.\(n)" }
    return "198.18.\(n / 254 % 256).\(n % 254 + 1)"
  }

  public func digest(into digest: inout Digest) {
    for (name, instance) in instances {
      digest.combine(name)
      digest.combine(UInt64(instance.state.rawValue))
    }
    digest.combine(loadBalancers.count)
    digest.combine(routes.count)
    for handle in disks.keys { digest.combine(handle) }
    digest.combine(UInt64(nextAddress))
    digest.combine(outage ?? "")
  }
}
