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
  /// More rows of cards than this become cells, unless they all fit.
  private static let mostCardRows: Int = 2
  private static let cellRows: ClosedRange<Int> = 6...16
  private static let podRows: ClosedRange<Int> = 2...6
  private static let hubRows: Int = 3

  /// For the Map and a stage, where each part that is drawn needs its place. The plan may be higher
  /// than `height`.
  ///
  /// - Parameter isRoomy: whether the upper tiers get spare rows.
  init(_ rows: MachineRows, _ context: ScreenContext, width: Int, height: Int, isRoomy: Bool) {
    planMasters(context, width: width, isRoomy: isRoomy)
    planBus(context.parts, isRoomy: isRoomy)
    let agentRows = planLeastWorkers(context, width: width)
    guard workerRows <= Self.mostCardRows || self.height <= height else {
      planCells(height: height)
      return
    }
    let rowsPerPod = isRoomy ? 2 : 1
    let wantedRows =
      Self.edges + agentRows + Self.podRows.nearest(to: rows.capacity) * rowsPerPod + 1
    let spareRows = max(height - self.height, 0) / max(workerRows, 1)
    worker = min(worker + spareRows, wantedRows)
  }

  private mutating func planMasters(_ context: ScreenContext, width: Int, isRoomy: Bool) {
    let parts = context.parts
    if context.hasExternalEtcd, parts.has(.etcd) {
      etcd = isRoomy ? EtcdWires.externalRows.most : EtcdWires.externalRows.least
    } else if parts.has(.raft), context.observation.members.count > 1 {
      etcd = 1
    }
    guard !context.masters.isEmpty else { return master = 0 }
    let cardWidth = Self.cardWidth(context.masters.count, in: width, Self.widestMaster)
    let agentRows = AgentRows.height(of: parts.agents(onWorker: false), inCardOfWidth: cardWidth)
    master = Self.edges + 1 + agentRows
    if cardWidth < MasterCard.leastWidth { master += 1 }
    if parts.has(.cloudControllerManager) { master += 1 }
    if isRoomy { master += 1 }
  }

  private mutating func planBus(_ parts: PictureParts, isRoomy: Bool) {
    let hasHub = parts.has(.kubectl) || parts.has(.loadBalancer) || parts.has(.cloud)
    // A stage without masters keeps their rows, so that its workers stay where they are.
    bus = hasHub || !parts.has(.masters) ? Self.hubRows : 1
    if isRoomy { bus += 1 }
  }

  /// Spreads the smallest cards evenly over as few rows as possible. Returns the rows that the
  /// kubelet, the runtime and the proxy take in a card.
  private mutating func planLeastWorkers(_ context: ScreenContext, width: Int) -> Int {
    let workers = context.observation.nodes.count - context.masters.count
    let mostPerRow = max(width / Self.narrowestWorker, 1)
    workerRows = workers.dividedRoundingUp(by: mostPerRow)
    let perRow = max(workers.dividedRoundingUp(by: max(workerRows, 1)), 1)
    columns = perRow
    // The wire to the lower rows runs down the edge.
    let wireColumns = workerRows > 1 ? 1 : 0
    let cardWidth = Self.cardWidth(perRow, in: width - wireColumns, Self.widestWorker)
    let agents = context.parts.agents(onWorker: true)
    let agentRows = AgentRows.height(of: agents, inCardOfWidth: cardWidth)
    let leastPodRows = context.parts.isMap ? 0 : 1
    worker = Self.edges + max(agentRows + leastPodRows, 1)
    return agentRows
  }

  private mutating func planCells(height: Int) {
    columns = nil
    workerRows = 1
    worker = Self.cellRows.nearest(to: height - etcd - master - bus)
  }

  private static func cardWidth(_ count: Int, in width: Int, _ widest: Int) -> Int {
    let area = Rect(x: 0, y: 0, width: width, height: 1)
    return MachineCards.row(of: count, in: area, widest: widest).first?.width ?? width
  }
}

extension ClosedRange<Int> {
  fileprivate func nearest(to value: Int) -> Int {
    Swift.min(Swift.max(value, lowerBound), upperBound)
  }
}

extension Int {
  fileprivate func dividedRoundingUp(by divisor: Int) -> Int { (self + divisor - 1) / divisor }
}
