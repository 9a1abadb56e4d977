import Inspection
import TerminalCore
import Widgets

/// Draws all nodes grouped by zone: with names if there is space, or else as a heat map.
struct ZoneMap {
  private struct Zone {
    let name: String
    /// The rows of the list.
    var members: [Int] = []
    var ready: Int = 0
    var pods: Int = 0
    var cpuRequested: Int64 = 0
    var cpuAllocatable: Int64 = 0
    var memoryRequested: Int64 = 0
    var memoryAllocatable: Int64 = 0
  }

  private let list: ObjectList<NodeKind>
  private let pane: Pane
  private let zones: [Zone]
  private let widestName: Int

  init(_ list: ObjectList<NodeKind>, pane: Pane) {
    self.list = list
    self.pane = pane
    var zones: [Zone] = []
    var widestName = 0
    for row in 0..<list.count {
      guard let node = list.item(row) else { continue }
      let at = zones.firstIndex { $0.name == node.zone } ?? zones.count
      if at == zones.count { zones.append(Zone(name: node.zone)) }
      widestName = max(widestName, node.name.utf8.count)
      zones[at].members.append(row)
      zones[at].ready += node.isReady ? 1 : 0
      zones[at].pods += node.pods
      zones[at].cpuRequested += node.cpuRequested
      zones[at].cpuAllocatable += node.cpuAllocatable
      zones[at].memoryRequested += node.memoryRequested
      zones[at].memoryAllocatable += node.memoryAllocatable
    }
    self.zones = zones.sorted { $0.name < $1.name }
    self.widestName = widestName
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let states = canvas.context.cluster.zoneStates
    let chip = widestName + 4
    let perRow = max((rect.width - 2) / chip, 1)
    let named = wantedRows(perRow: perRow)
    let isNamed = named.reduce(0, +) + 2 * named.count <= rect.height + 1
    let cells = Rect(x: 0, y: 0, width: rect.width - 2, height: 1)
    let perCellRow = max(HeatMap.capacity(of: cells, theme: canvas.theme), 1)
    let sizes = isNamed ? named : shares(of: rect.height, wantedRows(perRow: perCellRow))
    var rest = rect
    for (zone, size) in zip(zones, sizes) where !rest.isEmpty {
      let disruption = states.first { $0.name.hasSuffix(":" + zone.name) || $0.name == zone.name }
      let (title, body) = rest.cut(top: 1)
      renderTitle(zone, disruption.map { ($0.state.rawValue, $0.waiting.count) }, &canvas, title)
      let area = body.cut(top: size).top.inset(horizontal: 1)
      if isNamed {
        renderChips(zone, width: chip, perRow: perRow, &canvas, in: area)
      } else {
        renderCells(zone, &canvas, in: area)
      }
      rest = body.cut(top: size + 1).rest
    }
    canvas.frame.geometry.rows[pane] = perRow
  }

  /// The number of rows that each zone needs.
  private func wantedRows(perRow: Int) -> [Int] {
    zones.map { ($0.members.count + perRow - 1) / perRow }
  }

  /// Divides `height` among the zones, after titles and gaps. A zone gets all the rows it needs if
  /// that leaves enough for the later zones, or else an equal share.
  private func shares(of height: Int, _ wanted: [Int]) -> [Int] {
    var left = max(height + 1 - 2 * wanted.count, 0)
    var later = wanted.reduce(0, +)
    return wanted.indices.map { at in
      later -= wanted[at]
      let size = min(wanted[at], max(left - later, left / (wanted.count - at)))
      left -= size
      return size
    }
  }

  private func renderChips(
    _ zone: Zone, width: Int, perRow: Int, _ canvas: inout Canvas, in rect: Rect
  ) {
    let selected = canvas.context.cursor(pane).index
    for (number, place) in zone.members.enumerated() {
      let chip = Rect(
        x: rect.x + number % perRow * width, y: rect.y + number / perRow, width: width - 1,
        height: 1)
      renderChip(place, isSelected: place == selected, &canvas, chip)
    }
  }

  private func renderCells(_ zone: Zone, _ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let selected = zone.members.firstIndex(of: canvas.context.cursor(pane).index)
    let map = HeatMap(count: zone.members.count, selected: selected)
    map.render(into: &canvas.frame.buffer, in: rect, theme: theme) { index in
      guard let node = list.item(zone.members[index]) else { return .empty }
      let role = node.health
      return role == .ok
        ? .heat(Int(node.cpuRequested), of: Int(max(node.cpuAllocatable, 1))) : .role(role)
    }
  }

  private func renderTitle(
    _ zone: Zone, _ disruption: (state: String, waiting: Int)?, _ canvas: inout Canvas,
    _ rect: Rect
  ) {
    let isWhole = zone.ready == zone.members.count
    var spans = [
      canvas.span(" \(zone.name.isEmpty ? "no zone" : zone.name)  ", .title),
      canvas.span("\(zone.ready) of \(zone.members.count) Ready", isWhole ? .ok : .error),
    ]
    if let disruption, disruption.state != "Initial" {
      spans.append(
        canvas.span("  \(disruption.state)", disruption.state == "Normal" ? .dim : .error))
      if disruption.waiting > 0 {
        spans.append(canvas.span(", \(disruption.waiting) waiting to be tainted", .warn))
      }
    }
    let cpu = zone.cpuAllocatable > 0 ? zone.cpuRequested * 100 / zone.cpuAllocatable : 0
    let memory =
      zone.memoryAllocatable > 0 ? zone.memoryRequested * 100 / zone.memoryAllocatable : 0
    spans.append(
      canvas.span("  \(zone.pods) pods, cpu \(cpu)%, memory \(memory)% requested", .dim))
    canvas.line(spans, in: rect)
  }

  private func renderChip(
    _ place: Int, isSelected: Bool, _ canvas: inout Canvas, _ rect: Rect
  ) {
    guard let node = list.item(place) else { return }
    let (glyph, role) = (canvas.glyphs.sign(of: node.health), node.health)
    var base = canvas.theme[.text]
    if isSelected {
      base = canvas.theme.selected(base, active: canvas.isFocused(pane))
      canvas.frame.buffer.fill(rect, base)
    }
    canvas.frame.buffer.spans(
      [canvas.span(glyph + " ", role), Span(node.name)], in: rect, base: base)
    canvas.frame.geometry.spots.append(
      ScreenGeometry.Spot(pane: pane, index: place, rect: rect))
  }
}
