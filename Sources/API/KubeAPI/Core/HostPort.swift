/// A host port that a container uses.
public struct HostPort: Sendable, Equatable {
  /// Empty or `0.0.0.0`: every address of the host.
  public var ip: String
  public var protocolName: String
  public var port: Int32

  private var isWildcard: Bool { ip.isEmpty || ip == "0.0.0.0" }

  /// Whether the two ports conflict on the same host (`HostPortInfo.CheckConflict`).
  public func conflicts(with other: HostPort) -> Bool {
    port == other.port && protocolName == other.protocolName
      && (isWildcard || other.isWildcard || ip == other.ip)
  }

  /// The host ports of the regular and sidecar containers (`schedutil.GetHostPorts`).
  public static func ports(of spec: PodSpec) -> [HostPort] {
    var ports: [HostPort] = []
    for container in spec.initContainers where container.restartPolicy == "Always" {
      collect(container, into: &ports)
    }
    for container in spec.containers { collect(container, into: &ports) }
    return ports
  }

  private static func collect(_ container: Container, into ports: inout [HostPort]) {
    for port in container.ports where port.hostPort > 0 {
      let name = port.protocolName.isEmpty ? "TCP" : port.protocolName
      ports.append(HostPort(ip: port.hostIP, protocolName: name, port: port.hostPort))
    }
  }
}
