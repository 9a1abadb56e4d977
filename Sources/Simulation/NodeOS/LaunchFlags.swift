import Basics
import ClusterDefinition
import ContainerModel

/// The flags that decide how a program starts: its files, addresses and data.
///
/// One table decides both the effect and the notice. Only a listed flag can be read from here, and one
/// that is neither listed nor a `ComponentFlag` is reported as not simulated.
package struct LaunchFlags: Sendable {
  /// The only ones that external etcd takes from its environment file.
  private static let ofEtcdData: [String] = [
    "data-dir", "force-new-cluster", "initial-cluster", "initial-cluster-state",
    "initial-cluster-token",
  ]

  package static func names(for role: ProcessRole) -> [String] {
    switch role {
    case .etcd:
      ofEtcdData + ["cert-file", "listen-client-urls", "listen-metrics-urls", "listen-peer-urls"]
    case .apiServer:
      [
        "client-ca-file", "encryption-provider-config", "etcd-cafile", "etcd-certfile",
        "etcd-servers", "secure-port", "tls-cert-file", "tls-private-key-file",
      ]
    case .scheduler, .controllerManager, .cloudControllerManager: ["kubeconfig", "secure-port"]
    case .kubelet:
      [
        "bootstrap-kubeconfig", "config", "container-runtime-endpoint", "fail-swap-on",
        "kubeconfig", "node-ip", "pod-manifest-path",
      ]
    case .containerRuntime, .kubeProxy, .loadBalancer, .cloud, .user: []
    }
  }

  package let role: ProcessRole
  /// The whole command line, for the checks that a program makes of any flag.
  package let given: CommandFlags
  private let acting: [String]

  package init(_ words: some Sequence<String>, of role: ProcessRole) {
    self.role = role
    given = CommandFlags(words, of: role)
    acting = Self.names(for: role)
  }

  /// Reads the `ETCD_` variables of external etcd.
  package init(etcdEnvironment text: String) {
    let words = text.lines.compactMap { line -> String? in
      guard line.hasPrefix("ETCD_"), let (name, value) = line.trimmingPrefix("ETCD_").cut(at: "=")
      else { return nil }
      let flag = name.lowercased().replacing("_", with: "-")
      return "--\(flag)=\(ShellWords.split(value).first ?? "")"
    }
    role = .etcd
    given = CommandFlags(words, of: .etcd)
    acting = Self.ofEtcdData + ["name"]
  }

  func acts(_ name: String) -> Bool { acting.contains(name) }

  package subscript(name: String) -> String? { values(of: name).last }

  /// Every value of a flag that is repeated.
  package func values(of name: String) -> [String] {
    assert(acts(name), "--\(name) of \(role.name) is in no table")
    return given.entries.filter { $0.name == name }.map(\.value)
  }

  /// Why client-go makes no client with these limits.
  ///
  /// - Parameter configuredRate: the requests per second in a configuration file.
  func clientProblem(configuredRate: String? = nil) -> String? {
    guard let burst = given["kube-api-burst"].flatMap({ Int($0) }), burst <= 0 else { return nil }
    let rate = (given["kube-api-qps"] ?? configuredRate).flatMap { Double($0) }
    let isLimited = rate.map { $0 > 0 } ?? true
    guard isLimited else { return nil }
    return "burst is required to be greater than 0 when RateLimiter is not set "
      + "and QPS is set to greater than 0"
  }

  /// What external etcd's environment file asks for in vain.
  package var unsimulatedVariables: [String] {
    given.entries.filter { !acts($0.name) }.map {
      "the effect of --\($0.name) in \(NodePath.etcdEnvironment)"
    }
  }
}
