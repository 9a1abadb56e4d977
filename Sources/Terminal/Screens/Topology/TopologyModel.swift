import Engine
import Inspection
import KubeAPI

/// The machines and processes of the map, in keyboard navigation order.
struct TopologyModel: RowSource {
  /// A box of the map: a machine with the processes that are drawn in it.
  struct Box: Sendable {
    let name: String
    let host: Int
    let role: Host.Role
    /// The machine's own row: `.node` or `.host`.
    let id: RowID
    let processes: [Entry]

    /// Whether the row is this machine or one of its processes.
    func holds(_ row: RowID) -> Bool { id == row || processes.contains { $0.id == row } }
  }

  struct Entry: Sendable {
    let process: ProcessID
    let role: Process.Role
    let id: RowID
  }

  private(set) var masters: [Box] = []
  private(set) var etcd: [Box] = []
  private(set) var workers: [Box] = []
  /// The laptop, the load balancer and the cloud.
  private(set) var middle: [Box] = []
  private var rows: [RowID] = []
  private var places: [RowID: Int] = [:]

  /// With more workers than this, the map omits the workers' processes.
  static let workerLimit = 60

  /// As a card has them, from its top to its bottom.
  private static let readingOrder: [Process.Role] =
    [.etcd] + Process.Role.nodeAgents + [
      .cloudControllerManager, .scheduler, .controllerManager, .apiServer,
    ]

  private let spec: ClusterSpec
  private let machinesVersion: UInt64

  /// The last model is reused until a machine is added or removed.
  static func of(_ cluster: ClusterView, after last: TopologyModel?) -> TopologyModel {
    if let last, last.spec == cluster.spec, last.machinesVersion == cluster.machinesVersion {
      return last
    }
    return TopologyModel(cluster)
  }

  init(_ cluster: ClusterView) {
    spec = cluster.spec
    machinesVersion = cluster.machinesVersion
    let hosts: [Host] = cluster.hosts.filter { !$0.isRemoved }
    let many = hosts.count { $0.role == .worker } > Self.workerLimit
    for host in hosts {
      let isNode = host.role == .master || host.role == .worker
      let shown = host.role == .worker && many ? [] : host.processes
      let entries: [Entry] = shown.compactMap { Self.entry(cluster.processes[$0], host) }
      let box = Box(
        name: host.name, host: host.id, role: host.role,
        id: isNode ? .node(host.name) : .host(host.name),
        processes: Self.readingOrder.compactMap { role in entries.first { $0.role == role } })
      switch host.role {
      case .master: masters.append(box)
      case .etcd: etcd.append(box)
      case .worker: workers.append(box)
      case .loadBalancer, .laptop, .cloud: middle.append(box)
      }
    }
    middle.sort { Self.place($0.role) < Self.place($1.role) }
    for box in etcd + masters + middle + workers {
      rows.append(box.id)
      rows += box.processes.map(\.id)
    }
    places = Dictionary(
      rows.enumerated().map { ($1, $0) }, uniquingKeysWith: { first, _ in first })
  }

  private static func place(_ role: Host.Role) -> Int {
    role == .laptop ? 0 : role == .loadBalancer ? 1 : 2
  }

  private static func entry(_ process: Process, _ host: Host) -> Entry? {
    let id: RowID
    switch process.role {
    case .etcd: id = .member(host.name)
    case .loadBalancer, .cloud, .user: return nil
    default: id = .control(process.role, host: host.name)
    }
    return Entry(process: process.id, role: process.role, id: id)
  }

  // MARK: Rows

  func count(_ pane: Pane) -> Int? { pane == .map ? rows.count : nil }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    pane == .map && rows.indices.contains(index) ? rows[index] : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? { places[id] }

  /// The boxes of each tier, from the top. Used to move left and right.
  private var tiers: [[Box]] { [etcd, masters, middle, workers].filter { !$0.isEmpty } }

  /// The row at the same position in the adjacent box of the tier, or nil at the edge.
  func beside(_ id: RowID, _ step: Int) -> RowID? {
    for tier in tiers {
      guard let at = tier.firstIndex(where: { $0.holds(id) }), tier.indices.contains(at + step)
      else { continue }
      let other = tier[at + step]
      guard let line = tier[at].processes.firstIndex(where: { $0.id == id }) else {
        return other.id
      }
      return other.processes.isEmpty
        ? other.id : other.processes[min(line, other.processes.count - 1)].id
    }
    return nil
  }
}
