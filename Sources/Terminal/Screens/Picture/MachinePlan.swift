import Inspection
import TerminalCore
import Widgets

/// How large the boxes of the picture are.
enum PictureScale: Comparable, CaseIterable {
  /// A row for each box, and one line for the load balancer.
  case compact
  /// As compact, with a row of wires above and below the load balancer.
  case linked
  /// With wires inside the masters.
  case medium
  /// With every component, in tall boxes that have a second line.
  case tall
}

/// The form in which the machines are drawn: the largest that fits.
struct MachinePlan {
  enum Workers {
    case cards(columns: Int, rows: Int)
    case cells
  }

  enum Tier {
    case raftWire, etcd, storeWire, masters, hub, users
    case workers(line: Int)
  }

  let scale: PictureScale
  /// Indices of the nodes that are drawn. The workers are in the order of their zones.
  let masters: [Int]
  let workers: [Int]
  private(set) var master: MasterForm
  private(set) var worker: WorkerForm
  let workerWidth: Int
  let arrangement: Workers
  private(set) var hasRaftRow: Bool
  /// The rows of an external etcd machine; 0 if there is none. With one row, it sits on Raft's wire.
  let etcdRows: Int
  let hasHub: Bool
  let hasUsers: Bool
  /// The rows of a worker's card, or of a zone's.
  private(set) var workerRows: Int
  /// Whether it has had to give up rows that its smallest form has.
  private(set) var isSqueezed: Bool = false
  /// The rows of what stands beside the only master: etcd's inset and the cloud. Nil if it has no place.
  let insetRows: Int?
  private let hasZones: Bool

  static let widestMaster: Int = 49
  static let widestWorker: Int = 37
  private static let narrowestWorker: Int = 12
  private static let wideWorker: Int = 21
  private static let mostPodRows: Int = 8
  /// The overview's cards do not grow with their pods.
  private static let podsInOverview: Int = 4
  private static let mostCellRows: Int = 10

  /// Whether the wires to the load balancer have rows of their own.
  var hasUplinks: Bool { hasHub && scale >= .linked }

  /// The picture's tree, with each tier in its rows. This is the only place that says what the tiers are.
  func tree(_ content: (Tier) -> Box) -> Box {
    func tier(_ tier: Tier, rows: Int) -> Box { content(tier).height(.exactly(rows)) }
    var tiers: [Box] = []
    if hasHub {
      if scale == .tall { tiers.append(.blank(rows: 1)) }
      if hasRaftRow { tiers.append(tier(.raftWire, rows: 1)) }
      if etcdRows > 0 { tiers += [tier(.etcd, rows: etcdRows), tier(.storeWire, rows: 1)] }
      tiers += [
        tier(.masters, rows: max(master.height, insetRows ?? 0)),
        tier(.hub, rows: hasUplinks ? 2 : 1),
      ]
    }
    let cards = (0..<lines).map {
      tier(.workers(line: $0), rows: workerRows + (hasUplinks ? 1 : 0))
    }
    // Without uplinks, a blank row parts one row of cards from the next.
    tiers.append(.column(cards, gap: hasUplinks ? 0 : 1))
    if hasUsers { tiers.append(tier(.users, rows: 1)) }
    return .column(tiers)
  }

  /// The tree with nothing in its tiers, for the layout to measure.
  var outline: Box { tree { _ in .spacer } }

  /// How many rows of cards the workers have.
  private var lines: Int {
    if case .cards(_, let rows) = arrangement { rows } else { 1 }
  }

  /// - Parameters:
  ///   - most: the rows that it may take. If even its least form needs more, it is higher.
  ///   - wanted: the rows beyond which the workers' cards do not grow.
  static func largest(
    _ rows: MachineRows, _ context: ScreenContext, width: Int, most: Int, wanted: Int? = nil
  ) -> MachinePlan {
    let nodes = Nodes(rows, context)
    let isOverview = context.parts.isOverview
    let heightForThreeLines = 36
    let mostLines = most >= heightForThreeLines ? 3 : 2
    func plan(_ scale: PictureScale, _ arrangement: Workers) -> MachinePlan {
      MachinePlan(scale, arrangement, nodes, context, width: width)
    }
    let scales = PictureScale.allCases.reversed().filter {
      $0 < .tall
        || cardWidth(nodes.masters.count, in: width, widestMaster) >= MasterForm.widthForPair
    }
    let cards = arrangements(of: nodes.workers.count, width: width, mostLines: mostLines)
    let candidates =
      scales.flatMap { scale in cards.map { (scale, $0) } } + scales.map { ($0, Workers.cells) }
    let usable = candidates.filter { $0.1.isCards || cards.first?.isOneLine != true }
    let area = Rect(x: 0, y: 0, width: width, height: most)
    var chosen =
      usable.lazy.map { plan($0.0, $0.1).wiredOnStage(context) }.first { $0.outline.fits(area) }
      ?? usable.lazy.map { plan($0.0, $0.1) }.first { $0.outline.fits(area) }
      ?? plan(.compact, cards.first?.isOneLine == true ? cards[0] : .cells).squeezed(
        into: most, keepsKubelet: !isOverview || context.isBig)
    chosen.growWorkers(
      pods: isOverview ? podsInOverview : rows.capacity, toward: min(wanted ?? most, most))
    return chosen
  }

  /// A scene teaches that etcd and the API server are two programs, so their wire comes first.
  private func wiredOnStage(_ context: ScreenContext) -> MachinePlan {
    var plan = self
    if context.parts.stage != nil { plan.master.wireStore() }
    return plan
  }

  /// For a picture that must be like another one beside it.
  static func at(_ scale: PictureScale, _ rows: MachineRows, _ context: ScreenContext, width: Int)
    -> MachinePlan
  {
    let nodes = Nodes(rows, context)
    let cards = arrangements(of: nodes.workers.count, width: width, mostLines: 1).first ?? .cells
    return MachinePlan(scale, cards, nodes, context, width: width).wiredOnStage(context)
  }

  private init(
    _ scale: PictureScale, _ arrangement: Workers, _ nodes: Nodes, _ context: ScreenContext,
    width: Int
  ) {
    let parts = context.parts
    self.scale = scale
    self.arrangement = arrangement
    masters = nodes.masters
    workers = nodes.workers
    hasZones = nodes.hasZones
    let hasInset = EtcdInset.isBesideMaster(context, width: width)
    let titleRows = scale == .compact ? 1 : 0
    let cloudRows = parts.has(.cloudProvider) ? CloudCard.rows : 0
    insetRows = hasInset ? (parts.stage.map(EtcdInset.rows) ?? 0) - titleRows + cloudRows : nil
    master = MasterForm(
      scale, context, cardWidth: Self.cardWidth(masters.count, in: width, Self.widestMaster),
      statusRows: min(nodes.statusRows, scale >= .medium ? Self.mostPodRows : 2))
    var columns = 1
    if case .cards(let count, _) = arrangement { columns = count }
    workerWidth = Self.cardWidth(columns, in: width, Self.widestWorker)
    worker = WorkerForm(scale, parts, cardWidth: workerWidth)
    let isExternal = context.hasExternalEtcd && parts.has(.etcd)
    let memberRows =
      switch scale {
      case .compact, .linked: 1
      case .medium: 2
      case .tall: 5
      }
    let withKeys = parts.has(.etcdKeys) ? max(memberRows, 2) + KeyList.rows : memberRows
    etcdRows = isExternal ? withKeys : 0
    hasRaftRow = parts.has(.raft) && context.observation.members.count > 1 && etcdRows != 1
    hasHub = !masters.isEmpty
    hasUsers = parts.stage?.has(.users) ?? (parts.isOverview && context.hasRoomForUsers)
    let podRowsOfSmallCard = parts.isMap ? 1 : 2
    let givesRowToAgents = parts.isOverview && scale == .medium && !worker.lower.isEmpty
    let leastPodRows = scale >= .medium && !givesRowToAgents ? 3 : podRowsOfSmallCard
    let leastCellRows = scale >= .medium ? 6 : 3
    workerRows = arrangement.isCards ? worker.fixedRows + leastPodRows : leastCellRows
  }

  /// Gives up the kubelet if it may, the second row of pods, Raft's wire, and then a row of the masters.
  private func squeezed(into most: Int, keepsKubelet: Bool) -> MachinePlan {
    var plan = self
    plan.isSqueezed = true
    if !keepsKubelet { plan.worker.dropKubelet() }
    plan.workerRows = max(
      workerRows - (outline.neededHeight - most),
      arrangement.isCards ? plan.worker.fixedRows + 1 : 2)
    if plan.outline.neededHeight > most { plan.hasRaftRow = false }
    if plan.outline.neededHeight > most { plan.master.pairUp() }
    return plan
  }

  private mutating func growWorkers(pods: Int, toward height: Int) {
    let noteRows = 1
    let leastPods = 2
    let podRows = min(max(pods, leastPods), Self.mostPodRows) * (scale == .tall ? 2 : 1)
    let useful = worker.fixedRows + podRows + noteRows + (scale >= .medium ? 1 : 0)
    let spare = (height - outline.neededHeight).atLeastZero / max(lines, 1)
    workerRows = max(
      min(workerRows + spare, arrangement.isCards ? useful : Self.mostCellRows), workerRows)
  }

  // MARK: Widths

  /// Wide cards come before few rows. None if the workers are too many.
  private static func arrangements(of workers: Int, width: Int, mostLines: Int) -> [Workers] {
    guard workers > 0 else { return [.cards(columns: 1, rows: 0)] }
    // The five workers of the usual cluster keep their cards on the smallest screen.
    let narrowest = workers <= 5 ? narrowestWorker - 2 : narrowestWorker
    let counts = [wideWorker, narrowest].map {
      workers.dividedRoundingUp(by: max((width + 1) / ($0 + 1), 1))
    }
    // One row of narrow cards leaves the masters more room than two of wide ones.
    let lines = counts[1] == 1 || counts[0] == counts[1] ? [counts[1]] : counts
    return lines.filter { $0 <= mostLines }.map {
      .cards(columns: workers.dividedRoundingUp(by: $0), rows: $0)
    }
  }

  static func gap(between count: Int, in width: Int) -> Int {
    let widthForWideGaps = 22
    return width / max(count, 1) >= widthForWideGaps && width >= 100 ? 2 : 1
  }

  static func cardWidth(_ count: Int, in width: Int, _ widest: Int) -> Int {
    let gap = gap(between: count, in: width)
    return min((width + gap) / max(count, 1) - gap, widest)
  }

  // MARK: Zones

  /// The name of a node's zone, and its short form. Empty if the cluster has one zone.
  func zoneForms(of node: Observation.Node) -> [String] {
    guard hasZones else { return [] }
    return [
      node.zone,
      node.zone.hasPrefix("zone-") ? "z" + node.zone.dropFirst(5) : String(node.zone.suffix(2)),
    ]
  }

  func zoneNote(of node: Observation.Node, _ picture: PictureContext) -> Box? {
    hasZones ? picture.note(zoneForms(of: node) + [""], .dim, .right) : nil
  }
}

extension MachinePlan.Workers {
  fileprivate var isCards: Bool { if case .cards = self { true } else { false } }
  fileprivate var isOneLine: Bool {
    if case .cards(_, let rows) = self { rows <= 1 } else { false }
  }
}

/// The nodes that are drawn, and what they need.
private struct Nodes {
  var masters: [Int] = []
  var workers: [Int] = []
  var hasZones: Bool = false
  /// The rows that a master needs for the user's pods and for its notes.
  var statusRows: Int = 0

  init(_ rows: MachineRows, _ context: ScreenContext) {
    let nodes = context.observation.nodes
    let stage = context.parts.stage
    for index in nodes.indices {
      let isWorker = nodes[index].isWorker
      guard stage?.draws(machine: nodes[index].name, isWorker: isWorker) ?? true else { continue }
      if isWorker { workers.append(index) } else { masters.append(index) }
      hasZones = hasZones || stage == nil && nodes[index].zone != nodes[0].zone
    }
    let mostCards = 60
    if hasZones, workers.count <= mostCards {
      workers.sort { (nodes[$0].zone, $0) < (nodes[$1].zone, $1) }
    }
    guard !context.parts.isOverview else {
      let rowsWithoutWorkers = 4
      if masters.count == 1 || context.cluster.isBare { statusRows = 1 }
      if workers.isEmpty { statusRows = rowsWithoutWorkers }
      return
    }
    let running = masters.map { nodes[$0] }.filter(\.isPowered)
    let guests = running.map { rows.picture.tiles(on: $0.name).count }.max() ?? 0
    // The title has room for a note, unless a badge stands there.
    let hasNews =
      !context.isBooting
      && running.contains { node in
        let isAwaited = rows.picture.waits.contains { $0.host == node.name && $0.kind != .election }
        return !node.faults.isEmpty && (isAwaited || !node.isReady)
      }
    statusRows = max(guests, hasNews || context.cluster.isBare ? 1 : 0)
  }
}

extension Int {
  func dividedRoundingUp(by divisor: Int) -> Int { (self + divisor - 1) / Swift.max(divisor, 1) }
  fileprivate var atLeastZero: Int { Swift.max(self, 0) }
}
