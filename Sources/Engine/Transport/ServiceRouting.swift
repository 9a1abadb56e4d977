import Basics
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

/// Why a connection to a Service fails.
public enum ConnectionFailure: UInt8, Sendable, CaseIterable {
  /// The client's node has no rule for the service.
  case noRules
  /// The rules send it nowhere: refused at once.
  case noEndpoint
  /// The pod's machine is off or out of reach: silence.
  case unreachable
  /// The machine answers, the pod takes no connections on this port.
  case refused

  public var words: String {
    switch self {
    case .noRules: "no rules"
    case .noEndpoint: "no endpoint"
    case .unreachable: "timed out"
    case .refused: "refused"
    }
  }
}

extension World {
  package func outcome(from client: HostID, to backend: Backend) -> ConnectionFailure? {
    let target =
      backend.nodeName.isEmpty
      ? hosts.first { $0.ip == backend.ip } : host(named: backend.nodeName)
    guard let target, target.isPowered, isOpen(client, target.id) else { return .unreachable }
    if backend.nodeName.isEmpty {
      // An API server listens on its machine's own address.
      return process(.apiServer, on: target.id)?.isRunning ?? false ? nil : .refused
    }
    guard let runtime = process(.containerRuntime, on: target.id) else { return .refused }
    // Pods of the host's network have the machine's own address.
    let isAccepted =
      backend.ip == target.ip
      ? runtimes[runtime.index].accepts(
        connectionsToNodeAt: backend.port, meaning: backend.target)
      : runtimes[runtime.index].accepts(connectionsTo: backend.ip, port: backend.port)
    return isAccepted ? nil : .refused
  }

  /// The rules that the kernel of a node has, whether its kube-proxy runs or not.
  public func proxyRules(on host: HostID) -> RuleTable? {
    process(.kubeProxy, on: host).map { proxies[$0.index].rules }
  }
}
