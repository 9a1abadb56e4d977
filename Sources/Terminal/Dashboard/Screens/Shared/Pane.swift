import Basics
import Engine
import Inspection
import KubeAPI

/// A list that can have the focus. The first five appear on the Overview, and some of those also
/// have a full view.
public enum Pane: Int, Sendable, Hashable, CaseIterable {
  case nodes, pods, etcd, control, actions
  case map, keys, controllers, queue, verdicts, services, proxies, trace, next, beliefs, resources

  /// The view that shows it in full.
  var home: Screen {
    switch self {
    case .nodes: .nodes
    case .pods: .pods
    case .etcd, .keys: .etcd
    case .control, .controllers, .queue, .verdicts: .control
    case .actions, .trace: .trace
    case .map: .topology
    case .services, .proxies: .network
    case .next: .next
    case .beliefs: .beliefs
    case .resources: .resources
    }
  }

  /// Whether `/` filters its rows.
  var isFilterable: Bool {
    switch self {
    case .nodes, .pods, .keys, .services, .trace, .next, .resources: true
    case .etcd, .control, .actions, .map, .controllers, .queue, .verdicts, .proxies, .beliefs:
      false
    }
  }

  var title: String {
    switch self {
    case .nodes: "Nodes"
    case .pods: "Pods"
    case .etcd: "etcd"
    case .control: "Control plane"
    case .actions: "Controller actions"
    case .map: "Topology"
    case .keys: "Keys"
    case .controllers: "Controllers"
    case .queue: "Scheduling queue"
    case .verdicts: "Last scheduling cycle"
    case .services: "Services"
    case .proxies: "Proxies"
    case .trace: "Trace"
    case .next: "Next"
    case .beliefs: "Beliefs"
    case .resources: "Resources"
    }
  }
}

/// A row's stable identity, so that the selection follows the row when the list changes.
public enum RowID: Sendable, Hashable {
  case node(String)
  case pod(UID)
  case member(String)
  /// A process of a component on a master.
  case control(Process.Role, host: String)
  case action(TraceID)
  /// A heading of grouped rows, by its text.
  case group(String)
  /// An etcd key, or a directory of keys with a trailing slash.
  case key(String)
  /// An API object that is neither node nor pod.
  case object(ResourceKind, ObjectKey)
  /// A controller of a controller manager.
  case controller(process: String, name: String)
  /// A machine that is not a node: the load balancer, an etcd host, the laptop or the cloud.
  case host(String)
  /// A pending timer or message, identified by `NextModel.name`.
  case pending(String)
}

/// What is selected in one pane, and how far it is scrolled.
struct PaneCursor: Sendable, Hashable {
  /// The selected row. If nil, the row at `index` is selected.
  var id: RowID?
  /// The row's last known index, used to select a neighbour if the row disappears.
  var index = 0
  var offset = 0
}
