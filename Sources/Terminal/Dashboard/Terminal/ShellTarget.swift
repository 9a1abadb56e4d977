import Basics
import Engine
import KubeAPI
import Screens
import SessionInterface

/// Where a shell would open: in the row that is selected, or whose details are open.
enum ShellTarget: Equatable {
  case pod(ObjectKey)
  /// The selected machine, or that of the selected component or etcd member.
  case machine(String)

  init?(_ context: LayerContext) {
    let row = context.subject
    if let object = context.reference(of: row), object.kind == .pod {
      self = .pod(object.key)
      return
    }
    switch row {
    case .node(let name)?, .member(let name)?, .control(_, let name)?: self = .machine(name)
    case .object(.node, let key)?: self = .machine(key.name)
    case .host(let name)?:
      guard let host = context.timeline.world.host(named: name), host.isInCluster,
        host.role != .loadBalancer
      else { return nil }
      self = .machine(name)
    default: return nil
    }
  }

  /// The line that opens it.
  var command: String {
    switch self {
    case .pod(let key): "kubectl exec -it \(key.name) -n \(key.namespace) -- sh"
    case .machine(let name): "ssh " + name
    }
  }
}
