import Basics
import Engine
import Inspection
import Story
import TerminalCore

/// Lights the wires on which messages travel side by side, and moves their labels along them.
struct MessageWires {
  let messages: [SlowMotion.Message]
  let circuit: Circuit
  /// Whether the row above the load balancer is free for labels.
  let hasUplinks: Bool
  /// Within a card, they keep so many columns left of the wire, and leave that to an answer.
  var inset: Int = 0

  /// One message may go to a thousand nodes.
  private static let mostLabels: Int = 4

  /// - Parameters:
  ///   - progress: in thousandths.
  ///   - arrows: the style of the arrows that have no label.
  func render(
    at progress: Int, isFailure: Bool, arrows: Style? = nil, _ labels: inout WireLabels,
    _ canvas: inout Canvas
  ) {
    let cluster = canvas.context.cluster
    let theme = canvas.theme
    let journeys = journeys(avoiding: labels, in: cluster)
    for journey in journeys { journey.light(to: progress, in: &canvas.frame.buffer, theme: theme) }
    var carried: [[String]] = []
    for (message, journey) in zip(messages, journeys) {
      guard let head = journey.head(at: progress) else { continue }
      let fails = isFailure || journey.isLost
      let style = theme[fails ? .boxAlarm : .boxActor]
      let sign = Span(journey.sign(at: progress, theme.glyphs), style)
      let isNew = message.isOfRaft(in: cluster) || !carried.contains(message.label)
      let isLabelled = isNew && carried.count < Self.mostLabels && !message.isLocal(in: cluster)
      let row = isLabelled ? label(message, at: head, sign, &labels, &canvas) : nil
      if row != nil { carried.append(message.label) }
      let isInLabel = row == head.cell.y && head.cell.y == head.next.y
      guard !isInLabel, !labels.covers(head.cell) else { continue }
      journey.mark(
        at: progress, fails ? style : arrows ?? style, in: &canvas.frame.buffer, theme: theme)
    }
  }

  // MARK: The cells

  /// One for each message.
  func journeys(avoiding labels: WireLabels, in cluster: ClusterView) -> [Journey] {
    messages.map { message in
      let whole = route(of: message, in: cluster)
      var stages = zip(whole, whole.dropFirst()).map { (cell: $0, next: $1) }[...]
      switch message.fate {
      case .arrives: break
      case .isLate: stages = stages.prefix(stages.count / 2)
      case .isLost:
        // A member that is off or cut off has its cross on its own tap.
        let isAtTap = message.isOfRaft(in: cluster) && cluster.isOutOfReach(message.to)
        let cut = isAtTap ? stages.count : stages.firstIndex { labels.covers($0.cell) }
        stages = stages.prefix(cut ?? max(stages.count * 3 / 4, 1))
      }
      let isRaft = message.isOfRaft(in: cluster) && !whole.isEmpty
      func port(of process: ProcessID?) -> Point? {
        guard isRaft, let process else { return nil }
        return circuit.placed?[.port(cluster.hosts[cluster.processes[process].host].name)]?.middle
      }
      return Journey(
        stages: stages.filter { circuit.isFree($0.cell) && !labels.covers($0.cell) },
        isLost: message.fate == .isLost, hubRow: circuit.hubRow,
        ports: (port(of: message.from), message.fate == .arrives ? port(of: message.to) : nil),
        uplink: uplink(of: message, in: cluster),
        words: words(crossedBy: stages.map(\.cell)))
    }
  }

  /// The cells of the load balancer's labels, each whole.
  private func words(crossedBy cells: [Point]) -> [Point] {
    let labels = (circuit.placed?.layout.words ?? []).map(\.frame).filter { frame in
      frame.y == circuit.hubRow && cells.contains(where: frame.contains)
    }
    return labels.flatMap { frame in (frame.x..<frame.right).map { Point(x: $0, y: frame.y) } }
  }

  private func uplink(of message: SlowMotion.Message, in cluster: ClusterView) -> (Point, Point)? {
    func cell(of process: ProcessID?) -> Point? {
      process.flatMap { circuit.placed?[.uplink(cluster.hosts[cluster.processes[$0].host].name)] }?
        .middle
    }
    guard message.fate == .arrives else { return nil }
    if let start = cell(of: message.from) { return (start, Point(x: start.x, y: start.y - 1)) }
    return cell(of: message.to).map { ($0, Point(x: $0.x, y: $0.y + 1)) }
  }

  private func route(of message: SlowMotion.Message, in cluster: ClusterView) -> [Point] {
    let sender = message.from.map { cluster.processes[$0] }
    let receiver = message.to.map { cluster.processes[$0] }
    switch (sender, receiver) {
    case (let sender?, let receiver?) where sender.host == receiver.host:
      return innerRoute(from: sender, to: receiver, in: cluster)
    case (let sender?, let receiver?):
      let between = circuit.route(from: sender, to: receiver, in: cluster)
      return between + (sender.role == .etcd ? [] : entry(of: receiver, cluster))
    case (let sender?, nil): return toBalancer(from: sender, isWhole: message.isWhole, cluster)
    case (nil, let receiver?):
      return toBalancer(from: receiver, isWhole: message.isWhole, cluster).reversed()
        + entry(of: receiver, cluster)
    case (nil, nil): return []
    }
  }

  /// The cell of an API server's box in which its wire ends.
  private func entry(of receiver: Process, _ cluster: ClusterView) -> [Point] {
    let name = cluster.hosts[receiver.host].name
    guard receiver.role == .apiServer, let end = circuit.toHub[name]?.first else { return [] }
    return [Point(x: end.x, y: end.y - 1)]
  }

  /// - Parameter isWhole: whether it goes on along the load balancer, or is only the machine's wire.
  private func toBalancer(from process: Process, isWhole: Bool, _ cluster: ClusterView) -> [Point] {
    let down = circuit.toHub[cluster.hosts[process.host].name] ?? []
    guard let tap = down.last, let hub = circuit.placed?[.hub] else { return [] }
    guard isWhole else { return [] }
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
    let x = (start.width < end.width ? start : end).middle.x - inset
    return Point.path([Point(x: x, y: start.middle.y), Point(x: x, y: end.middle.y)])
  }

  // MARK: Labels

  /// Puts the label at the message, or as near to it as there is room. Returns its row.
  private func label(
    _ message: SlowMotion.Message, at head: (cell: Point, next: Point), _ sign: Span,
    _ labels: inout WireLabels, _ canvas: inout Canvas
  ) -> Int? {
    let cluster = canvas.context.cluster
    var place = head.cell
    var columns: ClosedRange<Int>?
    if message.touchesEtcd(in: cluster) {
      // Between two members, it keeps to its own side of each.
      let whole = route(of: message, in: cluster).map(\.x)
      columns = (whole.min() ?? 0)...(whole.max() ?? 0)
    } else if let hubRow = circuit.hubRow {
      // Inside a card, it would seem to belong to the box beside it.
      place.y = hasUplinks ? hubRow - 1 : hubRow
    }
    for form in canvas.context.forms(of: message.label, canvas.glyphs) {
      var text = " \(form) "
      if head.cell.y == head.next.y, place.y == head.cell.y {
        text = head.next.x < head.cell.x ? " \(sign.text)\(text)" : "\(text)\(sign.text) "
      }
      let label = Span(text, sign.style)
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

  fileprivate func isOfRaft(in cluster: ClusterView) -> Bool {
    [from, to].allSatisfy { $0.map { cluster.processes[$0].role } == .etcd }
  }

  fileprivate func touchesEtcd(in cluster: ClusterView) -> Bool {
    [from, to].contains { $0.map { cluster.processes[$0].role } == .etcd }
  }

  /// One that says nothing, and whose other end is not known, shows only whose wire it is on.
  fileprivate var isWhole: Bool { !label.isEmpty || fate == .isLost }
}

extension ScreenContext {
  /// The forms of a message's label that this screen can show.
  func forms(of label: [String], _ glyphs: Glyphs) -> [String] {
    let forms = label.filter(isUnderstood).map(\.escapingControls)
    guard glyphs.alphabet == .ascii else { return forms }
    return forms.map { $0.replacing("→", with: "->").replacing("…", with: glyphs.ellipsis) }
  }
}
