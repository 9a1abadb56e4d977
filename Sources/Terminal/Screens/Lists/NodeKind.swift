import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Nodes, with each machine's real power beside its status in the API.
struct NodeKind: ListedKind {
  typealias Item = Observation.Node

  enum ColumnSet: Int, CaseIterable { case requests, power }

  let nodes: [Item]

  var count: Int { nodes.count }
  subscript(index: Int) -> Item { nodes[index] }
  func id(of node: Item) -> RowID { .node(node.name) }
  func key(of node: Item) -> ObjectKey { ObjectKey(name: node.name) }
  func node(of node: Item) -> String? { node.name }
  func words(of node: Item) -> [String] {
    [node.name, node.shownStatus, node.zone, node.roles, node.shownTaints]
  }

  func index(of id: RowID) -> Int? {
    if case .node(let name) = id { nodes.place(of: name) } else { nil }
  }

  func status(of node: Item) -> ListTally.Status {
    ListTally.Status(role: node.health, isReady: node.isReady)
  }

  func tally(withSystem: Bool) -> ListTally {
    let ready = nodes.readyCount
    var tally = ListTally()
    tally.add(ready, of: ListTally.Status())
    tally.add(nodes.count - ready, of: ListTally.Status(role: .error, isReady: false))
    return tally
  }

  func statement(about node: Item) -> Statement? {
    Statement(
      node.name + " " + node.shownStatus,
      [
        Claim.ready(Claim.node(node.name)).holding(node.isReady),
        Claim.powered(node.name).holding(node.isPowered),
      ])
  }

  var sorts: [ListSort<Item>] {
    func share(_ part: Int64, of whole: Int64) -> SortValue {
      SortValue(number: part * 1000 / max(whole, 1))
    }
    return [
      .byName, ListSort(name: "STATUS") { SortValue(text: $0.shownStatus) },
      ListSort(name: "CPU", startsDescending: true) {
        share($0.cpuRequested, of: $0.cpuAllocatable)
      },
      ListSort(name: "MEMORY", startsDescending: true) {
        share($0.memoryRequested, of: $0.memoryAllocatable)
      },
      ListSort(name: "PODS", startsDescending: true) { SortValue(number: Int64($0.pods)) },
      ListSort(name: "AGE") { SortValue(number: $0.age?.microseconds ?? 0) },
    ]
  }

  /// `ZoneMap` draws them.
  var groups: [ListSettings.Group] { [.zone] }
  func heading(of node: Item, by group: ListSettings.Group) -> String? { nil }

  // MARK: Columns

  var columnSets: [String] { ColumnSet.allCases.map { "\($0)" } }

  func columns(in room: ListRoom, for sample: [Item]) -> [ListColumn<Item>] {
    let theme = room.theme
    let longestName = max(sample.map(\.name.count).max() ?? 0, 8)
    let name = min(longestName, room.width / 2, 30)
    let showsPower = room.settings.columnSet == ColumnSet.power.rawValue
    let first: [ListColumn<Item>] = [
      ListColumn(Column(" ", width: 1, priority: 12)) {
        .text(theme.glyphs.sign(of: $0.health), theme[$0.health])
      },
      ListColumn(Column("NAME", width: name, weight: showsPower ? 2 : 0, priority: 11)) {
        .text($0.name)
      },
    ]
    let age = ListColumn<Item>(
      Column("AGE", width: 5, alignment: .right, priority: showsPower ? 4 : 1)
    ) {
      .text($0.age?.humanDuration ?? "-", theme[.dim])
    }
    let zone = ListColumn<Item>(Column("ZONE", width: 6, priority: showsPower ? 0 : 2)) {
      .text($0.zone, theme[.dim])
    }
    return first
      + (showsPower
        ? powerColumns(room, nameWidth: name) + [age, zone]
        : requestColumns(room, sample) + [zone, age])
  }

  private func requestColumns(_ room: ListRoom, _ sample: [Item]) -> [ListColumn<Item>] {
    let (context, theme) = (room.context, room.theme)
    func longest(_ text: (Item) -> String) -> Int { sample.map { text($0).count }.max() ?? 0 }
    func gauge(_ name: String, priority: Int, _ share: @escaping (Item) -> (Int64, Int64))
      -> ListColumn<Item>
    {
      let title = room.width >= 130 ? name + " REQUESTED" : name
      return ListColumn(
        Column(title, width: 9, widest: 22, weight: 2, priority: priority), name: name
      ) {
        let (part, whole) = share($0)
        return .gauge(
          value: Int(part), of: Int(whole), theme.heat(Int(part), of: Int(max(whole, 1))))
      }
    }
    let labels = longest { $0.labels(in: context.cluster) }
    // Taints explain what happens to the pods of a node that is not Ready.
    let taintsPriority = room.tally.ready < room.tally.total ? 8 : 4
    let taints = min(max(longest(\.shownTaints), 6), room.width >= 180 ? 50 : 26)
    let mostPods = max(sample.map(\.pods).max() ?? 0, 12)
    let columns: [ListColumn<Item>] = [
      ListColumn(Column("STATUS", width: longest(\.shownStatus), priority: 10)) {
        .text($0.shownStatus, theme[$0.isPowered ? $0.statusRole : .error])
      },
      Self.heartbeat("HEARTBEAT", priority: 7, theme),
      gauge("CPU", priority: 8) { ($0.cpuRequested, $0.cpuAllocatable) },
      gauge("MEMORY", priority: 6) { ($0.memoryRequested, $0.memoryAllocatable) },
      Self.podCount(priority: 9),
      ListColumn(Column(" ", width: 6, widest: mostPods, weight: 2, priority: 3)) { node in
        let states = context.observation.pods.states(on: node.name, limit: 60)
        return .spans(states.map { Span(theme.glyphs.sign(of: $0.role), theme[$0.role]) })
      },
      ListColumn(Column("TAINTS", width: taints, weight: 1, priority: taintsPriority)) {
        // A master's own taint is no trouble.
        let isUsual = !$0.isWorker && $0.taints.count == 1
        return .text($0.shownTaints, theme[isUsual ? .dim : .warn])
      },
    ]
    let labelColumn = ListColumn<Item>(
      Column("LABELS", width: min(labels, 24), weight: 1, priority: 7)
    ) {
      .text($0.labels(in: context.cluster))
    }
    return labels > 0 ? columns + [labelColumn] : columns
  }

  /// STATUS widens to fit `Ready,SchedulingDisabled` if that displaces no essential column.
  private func powerColumns(_ room: ListRoom, nameWidth: Int) -> [ListColumn<Item>] {
    let theme = room.theme
    let critical = room.context.criticalMachines
    // Nothing can be written, so a status may be out of date.
    let isFrozen = room.context.snapshot.health.frozenBy != nil
    let widest = max(nodes.widestStatus, critical.isEmpty ? 8 : 10)
    // The mark, NAME, POWER, PODS and LEASE need 23 cells, and the gaps need 5.
    let space = max(room.width - 28, 8)
    // A node's heartbeat is the renewal of its Lease.
    let heartbeat = room.width >= 25 + nameWidth + widest ? "HEARTBEAT" : "LEASE"
    return [
      ListColumn(Column("STATUS", width: min(widest, 24, space), weight: 2, priority: 8)) { node in
        if node.isSchedulable, critical.contains(node.name) {
          return .text("Ready RISK", theme[.warn])
        }
        if isFrozen, !node.isPowered { return .text(node.status + "?", theme[.warn]) }
        return .text(node.status, theme[isFrozen ? .dim : node.statusRole])
      },
      ListColumn(Column("POWER", width: 5, priority: 7)) {
        $0.isPowered ? .text("on", theme[.dim]) : .text("OFF", theme[.error])
      },
      Self.podCount(priority: 6), Self.heartbeat(heartbeat, priority: 5, theme),
      ListColumn(Column("READY", width: 7, priority: 3)) {
        .text($0.readiness.text ?? "-", theme[$0.statusRole])
      },
      ListColumn(Column("CPU", width: 7, alignment: .right, priority: 2)) {
        .text("\(coresText($0.cpuRequested))/\(coresText($0.cpuAllocatable))", theme[.dim])
      },
      ListColumn(Column("MEMORY", width: 12, alignment: .right, priority: 1)) {
        .text("\(bytesText($0.memoryRequested))/\(bytesText($0.memoryAllocatable))", theme[.dim])
      },
    ]
  }

  private static func podCount(priority: Int) -> ListColumn<Item> {
    ListColumn(Column("PODS", width: 4, alignment: .right, priority: priority)) {
      .text(String($0.pods))
    }
  }

  /// The Lease is renewed every 10 s. After 50 s without a renewal, the node is marked unreachable.
  private static func heartbeat(_ title: String, priority: Int, _ theme: Theme) -> ListColumn<Item>
  {
    ListColumn(Column(title, width: title.count, alignment: .right, priority: priority)) {
      guard let age = $0.heartbeatAge else { return .text("-", theme[.dim]) }
      let role: Role = age > .seconds(40) ? .error : age > .seconds(15) ? .warn : .dim
      return .text(age.humanDuration, theme[role])
    }
  }
}
