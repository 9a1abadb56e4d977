import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Workers that are too many for cards of their own: a cell each. What is unwell keeps its name.
struct ZoneCard {
  struct Zone {
    let name: String
    /// Indices of nodes.
    var members: [Int]
  }

  let zone: Zone
  let rows: MachineRows
  let picture: PictureContext
  /// One for each member.
  private let health: [Role]
  private let isOff: Bool

  private static let leastWidth: Int = 17
  private var nodes: [Observation.Node] { picture.context.observation.nodes }

  /// One group for all, if the zones would be too narrow.
  static func zones(of workers: [Int], _ context: ScreenContext, width: Int) -> [Zone] {
    let nodes = context.observation.nodes
    var zones: [Zone] = []
    for index in workers {
      if let known = zones.lastIndex(where: { $0.name == nodes[index].zone }) {
        zones[known].members.append(index)
      } else {
        zones.append(Zone(name: nodes[index].zone, members: [index]))
      }
    }
    let isDivided = zones.count > 1 && zones.count * leastWidth <= width
    return isDivided
      ? zones.sorted { $0.name < $1.name } : [Zone(name: "workers", members: workers)]
  }

  init(_ zone: Zone, _ rows: MachineRows, _ picture: PictureContext) {
    self.zone = zone
    self.rows = rows
    self.picture = picture
    let nodes = picture.context.observation.nodes
    let critical = picture.context.criticalMachines
    health = zone.members.map { index in
      let own = nodes[index].health
      return own == .ok && !critical.isEmpty && critical.contains(nodes[index].name) ? .warn : own
    }
    isOff = zone.members.allSatisfy { !nodes[$0].isPowered }
  }

  var box: Box {
    let content = Box.sized { width, height in
      let notes = isOff ? outageNotes : troubleNotes(most: max((height - 1) / 3, 1), width: width)
      let shown = Array((selectedAgents + notes).prefix(max(height - 2, 0)))
      let grid = Grid(count: zone.members.count, width: width, height: height - 1 - shown.count)
      let cells = namedCells(width: width, height: grid.height) ?? signs(grid)
      let hasNames = namedCellsFit(width: width, height: grid.height)
      let title = title(
        width: width, perCell: hasNames ? 1 : grid.perCell, namesSelection: !hasNames)
      return .column([title, cells.height(.rest)] + shown)
    }
    return picture.card(content, isOff: isOff)
  }

  private var selected: Int? {
    guard picture.selection != nil, let name = picture.context.selectedMachine else { return nil }
    return zone.members.firstIndex { nodes[$0].name == name }
  }

  private func title(width: Int, perCell: Int, namesSelection: Bool) -> Box {
    let title = CardTitle(name: zone.name, picture: picture, isOff: isOff, isLit: false)
    let room = max(width - TextWidth.of(zone.name) - 1, width / 2)
    let count = counted(zone.members.count, "worker")
    let plain = perCell > 1 ? ["\(count), \(perCell) to a cell", "\(perCell) to a cell"] : [count]
    let sizes = (namesSelection ? [plain[0] + "; a bar is a worker's pods"] : []) + plain
    var trailing: Box? = picture.note([(sizes + [""]).fitting(room)], .dim)
    if isOff {
      trailing = picture.badge(["NO POWER", "OFF"], picture.theme[.boxAlarm], columns: room)
    }
    if let selected, namesSelection, !isOff, picture.context.rows.cursors.isChosen {
      let name = TextWidth.truncatedMiddle(
        nodes[zone.members[selected]].name, columns: room - 1,
        ellipsis: picture.theme.glyphs.ellipsis)
      trailing = picture.note([picture.theme.glyphs.selected + name], .borderFocused)
    }
    return title.followed(by: trailing, width: width)
  }

  // MARK: Notes

  /// The components of the selected worker: always on the Map, and elsewhere if one of them is selected.
  private var selectedAgents: [Box] {
    guard let selected, !isOff else { return [] }
    let node = nodes[zone.members[selected]]
    guard picture.context.parts.isMap || picture.selection != .node(node.name) else { return [] }
    let boxes = Process.Role.nodeAgents.compactMap {
      ComponentBox($0, on: node.host, rows.wiring, picture)?.box(rows: 1)
    }
    return [.row(boxes, gap: 1)]
  }

  private var outageNotes: [Box] {
    let dead = zone.members.reduce(0) {
      $0
        + rows.picture.tiles(on: nodes[$1].name).count {
          $0?.facts.real == .off && $0?.mark == .dead
        }
    }
    let (beliefs, role) = nodes[zone.members[0]].belief(in: picture.context) ?? ([], .warn)
    let losses = dead == 0 ? [] : beliefs.map { "\(counted(dead, "pod")) dead, \($0)" }
    return [picture.note(losses + beliefs + [""], role)]
  }

  private func troubleNotes(most: Int, width: Int) -> [Box] {
    let troubled = health.indices.filter { health[$0] != .ok }
    let worstFirst =
      troubled.filter { health[$0] == .error } + troubled.filter { health[$0] != .error }
    let shown = worstFirst.prefix(most)
    return shown.map { member in
      let node = nodes[zone.members[member]]
      let more = member == shown.last && troubled.count > most ? " +\(troubled.count - most)" : ""
      let forms = states(of: node).map { "\(node.name) \($0)\(more)" } + [node.name + more]
      let words = picture.note(forms, health[member], .left)
      let widthForWait = 60
      guard width >= widthForWait,
        let wait = NodeNotes(node: node, rows: rows, picture: picture).wait
      else { return words }
      return .row([words.width(.share(3)), wait.width(.share(2))], gap: 1)
    }
  }

  private func states(of node: Observation.Node) -> [String] {
    let context = picture.context
    let beliefs = node.belief(in: context)?.forms ?? node.faults.prefix(1).map(\.text)
    var reality: String?
    if context.criticalMachines.contains(node.name) { reality = "RISK" }
    if context.cluster.isCutOff(node.host) { reality = "CUT OFF" }
    if !node.isPowered { reality = "OFF" }
    guard let reality else { return beliefs }
    return beliefs.map { "\(reality), \($0)" } + [reality]
  }

  // MARK: Cells with names

  private static let namedCellWidth: Int = 5

  private func namedCellsFit(width: Int, height: Int) -> Bool {
    (width + 1) / (Self.namedCellWidth + 1) * height >= zone.members.count
  }

  /// Each cell has its pods' signs below it, if there are rows for them, and else a bar.
  private func namedCells(width: Int, height: Int) -> Box? {
    guard namedCellsFit(width: width, height: height) else { return nil }
    let count = zone.members.count
    let leastRows = count.dividedRoundingUp(by: (width + 1) / (Self.namedCellWidth + 1))
    let hasPods = rows.picture.hasTiles && leastRows * 2 <= height
    let perRow = count.dividedRoundingUp(by: leastRows)
    let mostPods = zone.members.map { userPods(on: nodes[$0]).all }.reduce(Self.podsOfFullBar, max)
    let widestCell = 12
    let cellWidth = min((width + 1) / perRow - 1, widestCell)
    let lines = stride(from: 0, to: count, by: perRow).map { first in
      let cells = (first..<min(first + perRow, count)).map {
        namedCell($0, width: cellWidth, hasPods: hasPods, mostPods: mostPods).width(
          .exactly(cellWidth))
      }
      return Box.row(cells, gap: 1).height(.exactly(hasPods ? 2 : 1))
    }
    return .column(lines)
  }

  private func namedCell(_ member: Int, width: Int, hasPods: Bool, mostPods: Int) -> Box {
    let node = nodes[zone.members[member]]
    let digits = node.name.reversed().prefix(while: \.isNumber).count
    let short =
      node.name.hasPrefix("worker-") && digits > 0
      ? "w" + node.name.suffix(digits) : picture.theme.glyphs.ellipsis + node.name.suffix(width - 1)
    let count = hasPods ? 0 : userPods(on: node).all
    let bar = count > 0 ? Self.bar(count, of: mostPods, picture.theme.glyphs) : ""
    let label = picture.label(
      [node.name + bar, short + bar, short], picture.theme[look(of: member)]
    )
    .tagged(picture.tag(.item(.node(node.name))))
    guard hasPods else { return label }
    let pods = PodTiles(cluster: rows.picture, picture: picture)
    return .column([
      label, pods.signs(rows.picture.tiles(on: node.name).compactMap(\.self), isCentered: true),
    ])
  }

  private func look(of member: Int) -> Role {
    let node = nodes[zone.members[member]]
    guard node.isPowered else { return isOff ? .boxOff : .boxAlarm }
    let context = picture.context
    let isLit =
      context.isActing(.kubelet, on: node.name)
      || context.isActedOn(.node, ObjectKey(name: node.name))
    if isLit { return .box }
    return health[member] == .ok ? .boxPlain : .boxUnwell
  }

  // MARK: Cells of one column

  private struct Grid {
    let height: Int
    let pitch: Int
    let perRow: Int
    /// How many workers one cell stands for.
    let perCell: Int

    init(count: Int, width: Int, height: Int) {
      self.height = max(height, 1)
      pitch = (width + 1) / 2 * self.height >= count ? 2 : 1
      perRow = max((width + pitch - 1) / pitch, 1)
      perCell = max(count.dividedRoundingUp(by: perRow * self.height), 1)
    }
  }

  private static let podsOfFullBar: Int = 4
  private static let asciiBars: [String] = ["_", "-", "=", "#"]
  private static let blockBars: [String] = ["▂", "▃", "▅", "▇"]

  private func userPods(on node: Observation.Node) -> (all: Int, ready: Int) {
    let pods = picture.context.observation.pods.states(on: node.name).filter {
      $0.status != .completed && $0.status != .succeeded
    }
    return (pods.count, pods.count(where: \.isReady))
  }

  private static func bar(_ pods: Int, of most: Int, _ glyphs: Glyphs) -> String {
    let bars = glyphs.alphabet == .ascii ? asciiBars : blockBars
    return bars[min((pods * bars.count - 1) / most, bars.count - 1)]
  }

  /// A cell shows the worst of its workers.
  private func signs(_ grid: Grid) -> Box {
    let selected = selected
    let glyphs = picture.theme.glyphs
    let gap = grid.pitch > 1 ? " " : ""
    let perLine = grid.perCell * grid.perRow
    let pods = zone.members.map { userPods(on: nodes[$0]) }
    let most = max(pods.map(\.all).max() ?? 0, Self.podsOfFullBar)
    let lines = stride(from: 0, to: health.count, by: perLine).map { start -> Box in
      var spans: [Span] = []
      var shown: [Int] = []
      for first in stride(from: start, to: min(start + perLine, health.count), by: grid.perCell) {
        let members = first..<min(first + grid.perCell, health.count)
        let worst =
          members.first { health[$0] == .error } ?? members.first { health[$0] != .ok } ?? first
        let isSelected = selected.map(members.contains) ?? false
        let role = health[worst]
        let own = members.map { pods[$0] }.max { $0.all < $1.all }?.all ?? 0
        let isStarting = members.contains { pods[$0].ready < pods[$0].all }
        let shade = role == .ok && own > 0 ? Self.bar(own, of: most, glyphs) : glyphs.sign(of: role)
        let sign = isSelected ? glyphs.selected : shade
        let usual: Role = role != .ok ? role : own == 0 ? .dim : isStarting ? .warn : .ok
        let style = picture.colour(isSelected ? .borderFocused : usual)
        let text = (spans.isEmpty ? "" : gap) + sign
        if spans.last?.style == style {
          spans[spans.count - 1].text += text
        } else {
          spans.append(Span(text, style))
        }
        shown.append(zone.members[isSelected ? selected ?? worst : worst])
      }
      return Box.text([spans]).tagged(picture.tag(.cells(shown, pitch: grid.pitch)))
    }
    return .column(lines)
  }
}
