import Inspection
import Story
import TerminalCore
import Widgets

/// Lights the wires on which a hop's messages travel, and moves their labels along them.
struct HopWires {
  let hop: SlowMotion.Hop
  let circuit: Circuit
  /// Whether the row above the load balancer is free for labels.
  let hasUplinks: Bool

  /// One message may go to a thousand nodes.
  private static let mostLabels: Int = 4

  func render(_ labels: inout WireLabels, _ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    let journeys = hop.messages.map {
      (message: $0, cells: travelled(by: $0, labels, canvas.context))
    }
    for (_, cells) in journeys { light(cells.dropLast(), &canvas) }
    var carried: [[String]] = []
    for (message, cells) in journeys where cells.count > 1 {
      let style = canvas.theme[hop.isFailure || message.fate == .isLost ? .boxAlarm : .boxActor]
      let head = cells[cells.count - 2]
      let arrow = Span(canvas.arrow(from: head, to: cells[cells.count - 1]), style)
      let isNew = hop.stage.isInsideEtcd || !carried.contains(message.label)
      let isLabelled = isNew && carried.count < Self.mostLabels && !message.isLocal(in: cluster)
      let row = isLabelled ? label(message, behind: cells, arrow, &labels, &canvas) : nil
      if row != nil { carried.append(message.label) }
      guard row != head.y || head.y != cells[cells.count - 1].y, !labels.covers(head) else {
        continue
      }
      canvas.put(arrow, at: head, clip: canvas.frame.buffer.bounds)
    }
  }

  // MARK: The way

  /// The free cells from the sender to the message, and then the cell that it is heading for.
  private func travelled(
    by message: SlowMotion.Message, _ labels: WireLabels, _ context: ScreenContext
  ) -> [Point] {
    let whole = route(of: message, in: context.cluster)
    guard let target = whole.last else { return [] }
    var way = whole.dropLast()
    switch message.fate {
    case .arrives: break
    case .isLate: way = way.prefix(way.count / 2)
    case .isLost: way = way.prefix(way.firstIndex(where: labels.covers) ?? way.count * 3 / 4)
    }
    let free = way.filter { circuit.isFree($0) && !labels.covers($0) }
    guard !free.isEmpty else { return [] }
    let cells = Array(free.prefix(context.stepProgress * (free.count - 1) / 1000 + 1))
    let next = whole.drop { $0 != cells.last }.dropFirst().first
    return cells + [next ?? target]
  }

  private func route(of message: SlowMotion.Message, in cluster: ClusterView) -> [Point] {
    let sender = message.from.map { cluster.processes[$0] }
    let receiver = message.to.map { cluster.processes[$0] }
    switch (sender, receiver) {
    case (let sender?, let receiver?) where sender.host == receiver.host:
      return innerRoute(from: sender, to: receiver, in: cluster)
    case (let sender?, let receiver?):
      return circuit.route(from: sender, to: receiver, in: cluster) + entry(of: receiver, cluster)
    case (let sender?, nil): return toBalancer(from: sender, in: cluster)
    case (nil, let receiver?):
      return toBalancer(from: receiver, in: cluster).reversed() + entry(of: receiver, cluster)
    case (nil, nil): return []
    }
  }

  /// The cell of an API server's box in which its wire ends.
  private func entry(of receiver: Process, _ cluster: ClusterView) -> [Point] {
    let name = cluster.hosts[receiver.host].name
    guard receiver.role == .apiServer, !hop.stage.isInsideEtcd, let end = circuit.toHub[name]?.first
    else { return [] }
    return [Point(x: end.x, y: end.y - 1)]
  }

  private func toBalancer(from process: Process, in cluster: ClusterView) -> [Point] {
    let down = circuit.toHub[cluster.hosts[process.host].name] ?? []
    guard let tap = down.last, let hub = circuit.placed?[.hub] else { return [] }
    return down.dropLast() + Point.path([tap, hub.middle])
  }

  /// The upright wire between two boxes of one card.
  private func innerRoute(from sender: Process, to receiver: Process, in cluster: ClusterView)
    -> [Point]
  {
    let machine = cluster.hosts[sender.host].name
    guard let start = circuit.placed?[sender.role, on: machine],
      let end = circuit.placed?[receiver.role, on: machine]
    else { return [] }
    let x = (start.width < end.width ? start : end).middle.x
    return Point.path([Point(x: x, y: start.middle.y), Point(x: x, y: end.middle.y)])
  }

  // MARK: Drawing

  private func light(_ cells: ArraySlice<Point>, _ canvas: inout Canvas) {
    for cell in cells where !canvas.hasWord(at: cell) {
      if cell.y == circuit.hubRow, canvas.frame.buffer[cell.x, cell.y].scalar == 0x20 {
        canvas.frame.buffer.put(canvas.glyphs.box.horizontal, x: cell.x, y: cell.y)
      }
      canvas.frame.buffer.restyle(Rect(x: cell.x, y: cell.y, width: 1, height: 1), canvas.litWire)
    }
  }

  /// Puts the label at the message, or as near to it as there is room. Returns its row.
  private func label(
    _ message: SlowMotion.Message, behind cells: [Point], _ arrow: Span,
    _ labels: inout WireLabels, _ canvas: inout Canvas
  ) -> Int? {
    let head = cells[cells.count - 2]
    let next = cells[cells.count - 1]
    var place = head
    var columns: ClosedRange<Int>?
    if hop.stage.isInsideEtcd {
      // Between two members, it keeps to its own side of each.
      let whole = route(of: message, in: canvas.context.cluster).map(\.x)
      columns = (whole.min() ?? 0)...(whole.max() ?? 0)
    } else if let hubRow = circuit.hubRow {
      // Inside a card, it would seem to belong to the box beside it.
      place.y = hasUplinks ? hubRow - 1 : hubRow
    }
    for form in canvas.context.forms(of: message.label, canvas.glyphs) {
      var text = " \(form) "
      if head.y == next.y, place.y == head.y {
        text = next.x < head.x ? " \(arrow.text)\(text)" : "\(text)\(arrow.text) "
      }
      let label = Span(text, arrow.style)
      if labels.put(label, near: place, reach: label.width + 2, within: columns, &canvas) {
        return place.y
      }
    }
    return nil
  }
}

extension SlowMotion.Message {
  /// Whether it stays within one machine.
  func isLocal(in cluster: ClusterView) -> Bool {
    guard let from, let to else { return false }
    return cluster.processes[from].host == cluster.processes[to].host
  }
}

extension ScreenContext {
  /// The forms of a hop's label that this screen can show.
  func forms(of label: [String], _ glyphs: Glyphs) -> [String] {
    let forms = label.filter(isUnderstood).map(\.escapingControls)
    guard glyphs.alphabet == .ascii else { return forms }
    return forms.map { $0.replacing("→", with: "->").replacing("…", with: glyphs.ellipsis) }
  }
}
