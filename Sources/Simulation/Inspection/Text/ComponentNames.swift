import Engine

/// What the screen calls each component. `name` is that of its program, which commands take.
extension Process.Role {
  /// As the documentation of Kubernetes writes it in a sentence.
  package var longName: String { names.long }

  /// For a narrow box or column. It has whole words too.
  package var shortName: String { names.short }

  private var names: (long: String, short: String) {
    switch self {
    case .etcd: ("etcd", "etcd")
    case .apiServer: ("API server", "API")
    case .scheduler: ("scheduler", "scheduler")
    case .controllerManager: ("controller manager", "controllers")
    case .cloudControllerManager: ("cloud controller manager", "cloud controller")
    case .kubelet: ("kubelet", "kubelet")
    case .containerRuntime: ("container runtime", "runtime")
    case .kubeProxy: ("kube-proxy", "proxy")
    case .loadBalancer: ("load balancer", "balancer")
    case .cloud: ("cloud provider", "provider")
    case .user: ("you", "you")
    }
  }

  /// The long name if it is no wider than a column of short names, and else the short one.
  package var columnName: String {
    longName.utf8.count <= Self.controllerManager.shortName.utf8.count ? longName : shortName
  }
}

extension Process {
  /// `controller manager on master-1`.
  package func longName(among hosts: [Host]) -> String { "\(role.longName) on \(hosts[host].name)" }
}
