import Engine

/// The rows of a master's card below its name. All masters have one form, so that their boxes line up.
///
///     master-1     ║
///           etcd follower
///                  │
///            API server
///        │         │        │
///     scheduler    │   controllers
struct MasterForm {
  enum Tier {
    /// One component across the card, or two on either side of the API server's wire.
    case components([Process.Role], rows: Int)
    case wires
    /// The keys that the member above has.
    case keys
    /// What is awaited or believed, and the user's pods.
    case status(rows: Int)

    var rows: Int {
      switch self {
      case .components(_, let rows), .status(let rows): rows
      case .wires: 1
      case .keys: KeyList.rows
      }
    }
  }

  private(set) var tiers: [Tier] = []
  /// Whether the scheduler stands beside the controllers, although the card is too narrow for that.
  private(set) var isCramped: Bool = false
  /// Whether it has its own kubelet, runtime and proxy.
  let hasAgents: Bool

  /// Below this width, the names of the scheduler and the controllers do not fit side by side.
  static let widthForPair: Int = 25
  /// The same for the kubelet, the runtime and their neighbours.
  private static let widthForAgents: Int = 17

  var height: Int { tiers.reduce(1) { $0 + $1.rows } }

  var roles: [Process.Role] {
    tiers.flatMap { tier -> [Process.Role] in
      if case .components(let roles, _) = tier { roles } else { [] }
    }
  }

  var hasStatus: Bool { if case .status? = tiers.last { true } else { false } }

  /// Parts etcd from the API server by a row for their wire, if they touch.
  mutating func wireStore() {
    guard tiers.count > 1, case .components([.etcd], _) = tiers[0],
      case .components([.apiServer], _) = tiers[1]
    else { return }
    tiers.insert(.wires, at: 1)
  }

  /// Puts the scheduler beside the controllers, to save a row.
  mutating func pairUp() {
    let place = tiers.firstIndex {
      if case .components([.scheduler], rows: 1) = $0 { true } else { false }
    }
    guard let place, roles.contains(.controllerManager) else { return }
    tiers[place...place + 1] = [.components([.scheduler, .controllerManager], rows: 1)]
    isCramped = true
  }

  init(_ scale: PictureScale, _ context: ScreenContext, cardWidth: Int, statusRows: Int) {
    let parts = context.parts
    let isTall = scale == .tall
    let isNarrow = cardWidth < Self.widthForPair
    let isStacked = isNarrow && scale >= .medium
    let hasAgents = parts.drawsAgents(onWorker: false, at: scale)
    self.hasAgents = hasAgents
    func hasPlace(_ role: Process.Role) -> Bool {
      parts.hasPlace(for: role) && (role != .kubelet || hasAgents)
    }
    func add(_ roles: [Process.Role], rows: Int, isWired: Bool) {
      guard roles.contains(where: hasPlace) else { return }
      if isWired, !tiers.isEmpty, !isStacked { tiers.append(.wires) }
      let cutsNames = roles.contains(.scheduler) ? isNarrow : cardWidth < Self.widthForAgents
      let groups = isStacked || cutsNames ? roles.filter(hasPlace).map { [$0] } : [roles]
      tiers += groups.map { .components($0, rows: rows) }
    }
    /// A tall box has a row above and below its lines.
    func rows(lines: Int) -> Int { isTall ? lines + 2 : 1 }

    let isWired = scale >= .medium
    if !context.hasExternalEtcd {
      add([.etcd], rows: rows(lines: parts.has(.raft) ? 2 : 1), isWired: isWired)
      if parts.has(.etcdKeys), parts.has(.etcd), parts.stage?.hasInset != true {
        tiers.append(.keys)
      }
    }
    add([.apiServer], rows: rows(lines: 1), isWired: isWired)
    let pairRows = isTall && parts.has(.leaders) ? 2 : rows(lines: 1)
    add([.scheduler, .controllerManager], rows: pairRows, isWired: isWired)
    if hasAgents || !parts.isOverview {
      let isBelowServer = roles.last == .apiServer
      add(
        [.kubelet, .cloudControllerManager], rows: 1, isWired: isTall || isWired && isBelowServer)
    }
    if hasAgents { add([.containerRuntime, .kubeProxy], rows: 1, isWired: false) }
    let leastStatusRows = scale >= .medium || tiers.isEmpty ? 1 : 0
    if max(statusRows, leastStatusRows) > 0 {
      tiers.append(.status(rows: max(statusRows, leastStatusRows)))
    }
  }
}
