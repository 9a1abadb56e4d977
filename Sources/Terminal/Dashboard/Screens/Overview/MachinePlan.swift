import Inspection
import TerminalCore

/// The rows of each part of the drawing of the machines.
struct MachinePlan {
  /// What stands above the masters.
  var etcd: Int = 0
  var master: Int = 3
  /// The wires to the API servers.
  var bus: Int = 0
  /// A row of workers' cards, or all of their cells.
  var worker: Int = 3
  /// The cards in a row; nil if the workers are cells.
  var columns: Int?
  var workerRows: Int = 1

  static let widestMaster: Int = 60
  static let widestWorker: Int = 48

  var height: Int { etcd + master + bus + max(workerRows * (worker + 1) - 1, 0) }
}

extension MachinePlan {
  private static let edges: Int = 2
  private static let narrowestWorker: Int = 13

  /// For the Map and a stage, where each part that is drawn needs its place. The plan may be higher
  /// than `height`.
  ///
  /// - Parameter isRoomy: whether the upper tiers get spare rows.
  init(_ rows: MachineRows, _ context: ScreenContext, width: Int, height: Int, isRoomy: Bool) {
    let parts = context.parts
    planMasters(context, width: width, isRoomy: isRoomy)
    let hasHub = parts.has(.kubectl) || parts.has(.loadBalancer) || parts.has(.cloud)
    // A stage without masters keeps their rows, so that its workers stay where they are.
    bus = (hasHub || !parts.has(.masters) ? 3 : 1) + (isRoomy ? 1 : 0)
    let workers = context.observation.nodes.count - context.masters.count
    let perRow = max(width / Self.narrowestWorker, 1)
    workerRows = (workers + perRow - 1) / perRow
    let count = max((workers + max(workerRows, 1) - 1) / max(workerRows, 1), 1)
    columns = count
    let cardWidth = Self.cardWidth(count, in: width - (workerRows > 1 ? 1 : 0), Self.widestWorker)
    let agents = AgentRows.height(of: parts.agents(onWorker: true), inCardOfWidth: cardWidth)
    worker = Self.edges + max(agents + (parts.isMap ? 0 : 1), 1)
    guard workerRows <= 2 || self.height <= height else {
      let (leastCellRows, mostCellRows) = (6, 16)
      (columns, workerRows) = (nil, 1)
      worker = min(max(height - etcd - master - bus, leastCellRows), mostCellRows)
      return
    }
    let podRows = min(max(rows.capacity, 2), 6) * (isRoomy ? 2 : 1) + 1
    let spare = max(height - self.height, 0) / max(workerRows, 1)
    worker = min(worker + spare, Self.edges + agents + podRows)
  }

  private mutating func planMasters(_ context: ScreenContext, width: Int, isRoomy: Bool) {
    let parts = context.parts
    if context.hasExternalEtcd, parts.has(.etcd) {
      etcd = isRoomy ? EtcdWires.externalRows.most : EtcdWires.externalRows.least
    } else if parts.has(.raft), context.observation.members.count > 1 {
      etcd = 1
    }
    let cardWidth = Self.cardWidth(context.masters.count, in: width, Self.widestMaster)
    let ownRows = [
      1, cardWidth < MasterCard.leastWidth ? 1 : 0, parts.has(.cloudControllerManager) ? 1 : 0,
      AgentRows.height(of: parts.agents(onWorker: false), inCardOfWidth: cardWidth),
      isRoomy ? 1 : 0,
    ]
    master = context.masters.isEmpty ? 0 : Self.edges + ownRows.reduce(0, +)
  }

  private static func cardWidth(_ count: Int, in width: Int, _ widest: Int) -> Int {
    let area = Rect(x: 0, y: 0, width: width, height: 1)
    return MachineCards.row(of: count, in: area, widest: widest).first?.width ?? width
  }
}
