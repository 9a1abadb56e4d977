import Inspection
import KubeAPI

/// The layout of the Nodes view: a table, or a map grouped by zone.
enum NodeArrangement: Sendable, Hashable { case table, zones }

/// The rows of the Nodes view.
struct NodeList: RowSource {
  struct Zone: Sendable {
    let name: String
    /// Indices into `order`.
    var members: [Int] = []
    var ready = 0
    var pods = 0
    var cpuRequested: Int64 = 0
    var cpuAllocatable: Int64 = 0
    var memoryRequested: Int64 = 0
    var memoryAllocatable: Int64 = 0
  }

  /// The maximums that size the table's columns: text lengths and pods per node.
  struct Widest: Sendable {
    var status = 0
    /// Measured over the first 100 tainted nodes only.
    var taints = 0
    var pods = 0

    init(_ nodes: [Observation.Node]) {
      var tainted = 0
      for at in nodes.indices {
        status = max(status, nodes[at].shownStatus.utf8.count)
        pods = max(pods, nodes[at].pods)
        if tainted < 100, !nodes[at].taints.isEmpty {
          taints = max(taints, nodes[at].shownTaints.count)
          tainted += 1
        }
      }
    }
  }

  let nodes: [Observation.Node]
  let widest: Widest
  /// The indices of the nodes that match the filter.
  let order: [Int]
  /// How many of those are Ready.
  let readyCount: Int
  /// Empty in the table layout.
  private(set) var zones: [Zone] = []
  /// The length of the longest name in the zones.
  private(set) var widestName = 0

  init(_ observation: Observation, _ arrangement: NodeArrangement, _ filter: RowFilter) {
    nodes = observation.nodes
    widest = Widest(observation.nodes)
    let order =
      filter.isEmpty
      ? Array(observation.nodes.indices)
      : observation.nodes.indices.filter { index in
        let node = observation.nodes[index]
        return filter.admits(node.name, node.status, node.zone, node.roles)
      }
    self.order = order
    readyCount = order.count { observation.nodes[$0].ready == "True" }
    if arrangement == .zones { readZones() }
  }

  private mutating func readZones() {
    var places: [String: Int] = [:]
    for (place, index) in order.enumerated() {
      let node = nodes[index]
      let at = places[node.zone] ?? zones.count
      if at == zones.count {
        places[node.zone] = at
        zones.append(Zone(name: node.zone))
      }
      widestName = max(widestName, node.name.count)
      zones[at].members.append(place)
      zones[at].ready += node.ready == "True" ? 1 : 0
      zones[at].pods += node.pods
      zones[at].cpuRequested += node.cpuRequested
      zones[at].cpuAllocatable += node.cpuAllocatable
      zones[at].memoryRequested += node.memoryRequested
      zones[at].memoryAllocatable += node.memoryAllocatable
    }
    zones.sort { $0.name < $1.name }
  }

  func node(_ place: Int) -> Observation.Node? {
    order.indices.contains(place) ? nodes[order[place]] : nil
  }

  func count(_ pane: Pane) -> Int? { pane == .nodes ? order.count : nil }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    pane == .nodes ? node(index).map { .node($0.name) } : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? {
    guard case .node(let name) = id else { return nil }
    guard let at = nodes.place(of: name) else { return nil }
    return order.count == nodes.count ? at : order.firstIndex(of: at)
  }
}

extension Observation.Node {
  /// The status, and whether the machine is without power.
  var shownStatus: String { isPowered ? status : status + " OFF" }

  /// The short taint keys, such as `unreachable,disk-pressure`.
  var shownTaints: String {
    var keys: [String] = []
    for taint in taints where !keys.contains(taint.shortKey) { keys.append(taint.shortKey) }
    return keys.joined(separator: ",")
  }
}

extension Taint {
  /// The key without its prefix: `unreachable` for `node.kubernetes.io/unreachable`.
  var shortKey: String { String(key.split(separator: "/").last ?? "") }
}
