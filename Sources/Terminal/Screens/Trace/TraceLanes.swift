import Engine
import Inspection
import KubeAPI
import Story
import TerminalCore

/// The lanes of the trace, and which of them a record's arrows connect.
struct TraceLanes {
  private var lanes: [TraceLane] = []
  /// The middle of each lane.
  private var middles: [Int] = []
  private(set) var heading: String = ""
  /// Whether each component has a lane. Otherwise all clients share one, beside their names.
  let namesClients: Bool

  static let widthForOneClient: Int = 96
  private static let widthForAllClients: Int = 150
  private static let widthForAllHosts: Int = 164
  private static let columnsPerHost: Int = 6

  init(_ context: ScreenContext, _ columns: Int) {
    let cluster = context.cluster
    // A heartbeat does not record which external member took it, so those share a lane.
    let members: [String] = cluster.spec.etcd == .external ? [] : cluster.etcdMemberNames
    namesClients = columns >= Self.widthForAllClients
    let roles: [Process.Role?] = namesClients ? TraceLane.roles : [nil, .apiServer, .etcd]
    // The records of a removed master would have no lane of their own.
    let hasRemovedMaster: Bool = cluster.hosts.contains { $0.role == .master && $0.isRemoved }
    let forHosts = (members.count + context.masters.count) * Self.columnsPerHost
    let isPerHost: Bool = !hasRemovedMaster && columns >= Self.widthForAllHosts + forHosts
    for role in roles {
      let hosts: [String] = role == .etcd ? members : role == .apiServer ? context.masters : []
      lanes += (isPerHost && !hosts.isEmpty ? hosts : [""]).map { TraceLane(role: role, host: $0) }
    }
    for lane in lanes {
      let label = lane.role == nil && !namesClients ? " " : lane.label
      if !heading.isEmpty { heading += "  " }
      middles.append(heading.count + label.count / 2)
      heading += label
    }
  }

  /// A record's row of the diagram: a line for each lane, its arrows and its symbol.
  func spans(of entry: Trace.Entry, isInChain: Bool, _ cluster: ClusterView, _ theme: Theme)
    -> [Span]
  {
    let isAscii = theme.glyphs.alphabet == .ascii
    var cells = [(sign: String, role: Role)](repeating: (" ", .barTrack), count: heading.utf8.count)
    for x in middles { cells[x].sign = isAscii ? "|" : "│" }
    let ink: Role = isInChain ? .changed : .info
    func arrow(from: Int, to: Int) {
      guard from != to else { return }
      let start = middles[from]
      let head = middles[to] + (from < to ? -1 : 1)
      for x in min(start, head)...max(start, head) { cells[x] = (isAscii ? "-" : "─", ink) }
      let (tail, tip) = from < to ? ("├", "▶") : ("┤", "◀")
      let asciiTip = from < to ? ">" : "<"
      cells[start].sign = isAscii ? "+" : tail
      cells[head].sign = isAscii ? asciiTip : tip
    }
    let note = entry.record.note
    let own = lane(of: entry, cluster)
    if let origin = origin(of: entry, cluster) { arrow(from: origin, to: own) }
    if note.kind == .write, let store = store(of: entry, cluster) {
      arrow(from: own, to: store)
      cells[middles[store]] = (theme.glyphs.bullet, ink)
    }
    cells[middles[own]] = (TraceLegend.glyph(note.kind, theme.glyphs), isInChain ? ink : note.role)
    var spans: [Span] = []
    for (x, cell) in cells.enumerated() {
      if x > 0, cells[x - 1].role == cell.role {
        spans[spans.count - 1].text += cell.sign
      } else {
        spans.append(Span(cell.sign, theme[cell.role]))
      }
    }
    return spans
  }

  /// The lane of a record's symbol. A rejected request goes in the API server's lane, although
  /// kubectl records it.
  private func lane(of entry: Trace.Entry, _ cluster: ClusterView) -> Int {
    let note: Note = entry.record.note
    if case .requestRefused = note.reason { return index(.apiServer) }
    if let backend: String = note.backend { return index(.apiServer, on: backend) }
    return index(
      entry.record.process.map { cluster.processes[$0].role }, on: host(of: entry, cluster))
  }

  /// The lane that the arrow to a record starts in, if it has a known cause.
  private func origin(of entry: Trace.Entry, _ cluster: ClusterView) -> Int? {
    if case .requestRefused = entry.record.note.reason { return index(.user) }
    if let author: Process.Role = ActionText.author(of: entry.record.note) {
      return index(author, on: host(of: entry, cluster))
    }
    guard let cause: Trace.Entry = cluster.trace[entry.cause] else { return nil }
    let origin: Int = lane(of: cause, cluster)
    let isNews = cause.record.note.kind == .write && entry.record.note.kind != .write
    if isNews, entry.record.process.map({ cluster.processes[$0].role.watches }) == true {
      return laneOfServer(watchedBy: entry, cluster)
    }
    // An arrow only joins components that talk to each other.
    switch (lanes[origin].role, lanes[lane(of: entry, cluster)].role) {
    case (let from, let to) where from == to: return origin
    case (_, .containerRuntime): return index(.kubelet)
    case (nil, _), (.apiServer, _), (_, .apiServer), (.containerRuntime, .kubelet): return origin
    default: return laneOfServer(watchedBy: entry, cluster)
    }
  }

  /// News comes from the watcher's own API server, whichever has taken the write.
  private func laneOfServer(watchedBy entry: Trace.Entry, _ cluster: ClusterView) -> Int? {
    guard lanes.count(where: { $0.role == .apiServer }) > 1 else { return index(.apiServer) }
    return entry.serverOfActor.map {
      index(.apiServer, on: cluster.hosts[cluster.processes[$0].host].name)
    }
  }

  /// The lane of the etcd member that received a write.
  private func store(of entry: Trace.Entry, _ cluster: ClusterView) -> Int? {
    let member = entry.record.note.circumstances?.storage.map { cluster.processes[$0.member] }
    let host = member.map { cluster.hosts[$0.host].name } ?? host(of: entry, cluster)
    return lanes.firstIndex { $0.role == .etcd && ($0.host.isEmpty || $0.host == host) }
  }

  private func host(of entry: Trace.Entry, _ cluster: ClusterView) -> String {
    entry.record.process.map { cluster.hosts[cluster.processes[$0].host].name } ?? ""
  }

  private func index(_ role: Process.Role?, on host: String = "") -> Int {
    let own: Int? =
      lanes.firstIndex { $0.role == role && $0.host == host }
      ?? lanes.firstIndex { $0.role == role }
    if let own { return own }
    switch role {
    case .containerRuntime: return index(.kubelet)
    case .loadBalancer: return index(.apiServer)
    case .cloud: return index(.cloudControllerManager)
    default: return index(nil)
    }
  }
}

extension Process.Role {
  fileprivate var watches: Bool {
    [.scheduler, .controllerManager, .cloudControllerManager, .kubelet, .kubeProxy].contains(self)
  }
}
