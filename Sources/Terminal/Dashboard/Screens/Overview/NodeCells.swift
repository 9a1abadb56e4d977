import Basics
import Inspection
import TerminalCore

/// Workers that are too many for cards: a cell each, grouped by zone. Those in trouble are also
/// listed by name.
struct NodeCells {
  let picture: ClusterPicture
  /// One for each node, if the cells have wires.
  var heartbeats: [Wiring.Heartbeat] = []

  /// Returns the zones' bundles of wires.
  @discardableResult
  func render(_ canvas: inout Canvas, in area: Rect) -> [APIWires.End] {
    let nodes = canvas.context.observation.nodes
    var zones: [(name: String, members: [Int])] = []
    let critical = canvas.context.criticalMachines
    var troubled: [Int] = []
    var roles = [Role](repeating: .ok, count: nodes.count)
    for index in nodes.indices where nodes[index].isWorker {
      roles[index] = nodes[index].health
      if roles[index] == .ok, critical.contains(nodes[index].name) { roles[index] = .warn }
      if roles[index] != .ok { troubled.append(index) }
      if let zone = zones.firstIndex(where: { $0.name == nodes[index].zone }) {
        zones[zone].members.append(index)
      } else {
        zones.append((nodes[index].zone, [index]))
      }
    }
    let isSelecting = canvas.isFocused(.nodes) || canvas.isFocused(.map)
    let selected = (isSelecting ? canvas.context.selectedMachine.flatMap(nodes.place) : nil) ?? -1
    let (upper, legend) = area.inset(horizontal: 1).cut(bottom: 1)
    let (cells, named) = upper.cut(bottom: min(troubled.count, max(upper.height / 3, 1)))
    let perCell = renderCells(zones, roles, selected: selected, &canvas, in: cells)
    for (row, index) in troubled.sorted(by: { !nodes[$0].isPowered && nodes[$1].isPowered }).prefix(
      named.height
    ).enumerated() {
      let node = nodes[index]
      let more =
        row == named.height - 1 && troubled.count > named.height
        ? " +\(troubled.count - named.height)" : ""
      let (words, bar) = named.row(row).cut(left: named.width * 3 / 5)
      let state = [
        !node.isPowered ? "OFF" : critical.contains(node.name) ? "RISK" : nil,
        node.belief(in: canvas.context)?.forms[0] ?? node.faults.first?.text,
      ]
      .compactMap { $0 }
      canvas.line(
        "\(PodsPane.glyph(roles[index], canvas.glyphs)) \(node.name) \(state.joined(separator: ", "))\(more)",
        roles[index], in: words.cut(right: 1).rest)
      canvas.spot(.node(node.name), of: .nodes, in: words)
      if let wait = picture.waits.first(where: { $0.host == node.name }) {
        canvas.waitBar(wait, in: bar)
      }
    }
    let name =
      nodes.indices.contains(selected) ? "  \(canvas.glyphs.selected) \(nodes[selected].name)" : ""
    canvas.line(
      [
        (Role.ok, perCell == 1 ? "a Ready worker" : "\(perCell) Ready workers"), (.warn, "warning"),
        (.error, "down"),
      ]
      .flatMap { [Span(sign($0, canvas), canvas.colour($0)), canvas.span(" \($1)  ")] } + [
        canvas.span(name, .title)
      ],
      in: legend)
    return zones.enumerated().map { number, zone in
      APIWires.End(
        place: Point(x: cells.x + number * max(cells.width / zones.count, 2), y: area.y - 1),
        heartbeats: heartbeats.isEmpty ? [] : zone.members.map { heartbeats[$0] }, node: nil)
    }
  }

  private func sign(_ role: Role, _ canvas: borrowing Canvas) -> String {
    PodsPane.glyph(role, canvas.glyphs)
  }

  /// Returns how many workers one cell stands for.
  private func renderCells(
    _ zones: [(name: String, members: [Int])], _ roles: [Role], selected: Int,
    _ canvas: inout Canvas, in rect: Rect
  ) -> Int {
    guard !rect.isEmpty, !zones.isEmpty else { return 1 }
    let width = max(rect.width / zones.count, 2)
    let lines = max(rect.height - (zones.count > 1 && rect.height > 1 ? 1 : 0), 1)
    let largest = zones.map(\.members.count).max() ?? 1
    let step = (1...4).last { (width - 1) / $0 * lines >= largest } ?? 1
    let perRow = max((width - 1) / step, 1)
    let perCell = (largest + perRow * lines - 1) / (perRow * lines)
    for (number, zone) in zones.enumerated() {
      let (head, body) = rect.cut(left: number * width).rest.cut(left: width).left.cut(
        top: rect.height - lines)
      canvas.line(zone.name, in: head)
      for (cell, first) in stride(from: 0, to: zone.members.count, by: perCell).enumerated() {
        let members = zone.members[first...].prefix(perCell)
        let worst =
          members.first { roles[$0] == .error } ?? members.first { roles[$0] != .ok }
          ?? zone.members[first]
        let place = Rect(
          x: body.x + cell % perRow * step, y: body.y + cell / perRow, width: max(step - 1, 1),
          height: 1)
        let style = canvas.colour(roles[worst])
        canvas.frame.buffer.text(
          String(repeating: sign(roles[worst], canvas), count: place.width), x: place.x, y: place.y,
          style: members.contains(selected) ? style.adding(.reverse) : style, clip: body)
        let row = RowID.node(canvas.context.observation.nodes[worst].name)
        let isMap = canvas.context.parts.isMap
        guard let index = isMap ? canvas.context.rows.index(of: row, in: .map) : worst else {
          continue
        }
        canvas.frame.geometry.spots.append(
          ScreenGeometry.Spot(pane: isMap ? .map : .nodes, index: index, rect: place))
      }
    }
    return perCell
  }
}
