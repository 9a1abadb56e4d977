import Engine
import Inspection

/// What can be selected in the picture besides nodes, etcd members and pods.
struct ComponentRows: Sendable {
  private(set) var rows: [RowID] = []
  private var places: [RowID: Int] = [:]
  private let spec: ClusterSpec
  private let machinesVersion: UInt64

  /// The last list is reused until a machine is added or removed.
  static func of(_ cluster: ClusterView, after last: ComponentRows?) -> ComponentRows {
    if let last, last.machinesVersion == cluster.machinesVersion, last.spec == cluster.spec {
      return last
    }
    return ComponentRows(cluster)
  }

  private init(_ cluster: ClusterView) {
    spec = cluster.spec
    machinesVersion = cluster.machinesVersion
    let hosts = cluster.hosts.filter { !$0.isRemoved }
    func add(_ roles: [Process.Role], on hosts: [Host]) {
      for host in hosts {
        rows += roles.filter { cluster.process($0, on: host.id) != nil }.map {
          RowID($0, on: host.name)
        }
      }
    }
    let masters = hosts.filter { $0.role == .master }
    let workers = hosts.filter { $0.role == .worker }
    add(PaneRows.controlRoles, on: masters)
    rows += hosts.filter { $0.role == .etcd || $0.role == .loadBalancer }.map { .host($0.name) }
    add(
      Process.Role.nodeAgents,
      on: masters + (workers.count > TopologyModel.workerLimit ? [] : workers))
    places = Dictionary(rows.enumerated().map { ($1, $0) }) { first, _ in first }
  }

  func index(of id: RowID) -> Int? { places[id] }
}

extension Process.Role {
  /// What every node runs.
  static let nodeAgents: [Process.Role] = [.kubelet, .containerRuntime, .kubeProxy]
}
