import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The Nodes pane of the picture: a card for each machine, and the wires between them.
///
/// From the top: Raft, which joins the etcd members; the masters; the wires from everything else to
/// the API servers; the workers.
struct MachineCards {
  let rows: MachineRows
  let plan: MachinePlan

  private var picture: ClusterPicture { rows.picture }

  func render(_ canvas: inout Canvas, in rect: Rect) -> Circuit {
    let (nodes, parts) = (canvas.context.observation.nodes, canvas.context.parts)
    let (etcd, belowEtcd) = rect.cut(top: plan.etcd)
    let (top, belowMasters) = belowEtcd.cut(top: plan.master)
    let (wires, area) = belowMasters.cut(top: plan.bus)
    let traffic = StepTraffic(rows: rows, context: canvas.context)
    let masters = nodes.filter { !$0.isWorker }
    let places = Self.row(of: masters.count, in: top, widest: MachinePlan.widestMaster)
    let cards = zip(masters, places).filter { parts.draws($0.0) }.map {
      MasterCard(rows: rows, node: $0, rect: $1, isWriting: traffic.server == $0.name)
    }
    var circuit = Circuit()
    for card in cards { card.render(&canvas) }
    EtcdWires(wiring: rows.wiring, masters: cards).render(into: &circuit, &canvas, in: etcd)
    var bus = APIWires(wiring: rows.wiring, masters: cards, rect: wires)
    if let columns = plan.columns {
      renderWorkers(columns: columns, bus: &bus, &canvas, in: area)
    } else {
      bus.ends = renderCells(&canvas, in: area)
    }
    bus.render(traffic, into: &circuit, &canvas, clip: rect)
    return circuit
  }

  /// Workers that are too many for cards. On the Map, one of them has its processes below.
  private func renderCells(_ canvas: inout Canvas, in area: Rect) -> [APIWires.End] {
    let context = canvas.context
    let (cells, last) = area.cut(bottom: context.parts.isMap ? 1 : 0)
    let ends = NodeCells(picture: picture, heartbeats: rows.wiring.heartbeats).render(
      &canvas, in: cells)
    let selected = context.selectedMachine.flatMap(context.observation.nodes.named)
    guard !last.isEmpty,
      let node = selected?.isWorker == true
        ? selected : context.observation.nodes.first(where: \.isWorker)
    else { return ends }
    let (name, rest) = last.cut(left: node.name.count + 2)
    canvas.line(" " + node.name, .title, in: name)
    canvas.spot(.node(node.name), of: .map, in: name)
    _ = AgentRows(node: node).render(&canvas, in: rest)
    return ends
  }

  /// Cards side by side, in the middle of an area.
  static func row(of count: Int, in area: Rect, widest: Int, columns: Int? = nil) -> [Rect] {
    guard count > 0 else { return [] }
    let columns = columns ?? count
    let gap = area.width / columns >= 28 ? 1 : 0
    let width = min((area.width + gap) / columns, widest)
    let left = area.x + (area.width + gap - width * columns) / 2
    return (0..<count).map {
      Rect(x: left + $0 * width, y: area.y, width: width - gap, height: area.height)
    }
  }

  /// Each row of cards after the first has a row of wires above it, which joins the others on the
  /// left.
  private func renderWorkers(
    columns: Int, bus: inout APIWires, _ canvas: inout Canvas, in area: Rect
  ) {
    let nodes = canvas.context.observation.nodes
    let workers = nodes.indices.filter { nodes[$0].isWorker }
    var rest = workers.count > columns ? area.cut(left: 1).rest : area
    for first in stride(from: 0, to: workers.count, by: columns) {
      let own = workers[first...].prefix(columns)
      let places = Self.row(
        of: own.count, in: rest.cut(top: plan.worker).top, widest: MachinePlan.widestWorker,
        columns: columns)
      for (index, place) in zip(own, places) where canvas.context.parts.draws(nodes[index]) {
        let node = nodes[index]
        renderWorker(node, &canvas, in: place)
        // A wait may have taken the card's lower edge.
        if !picture.waits.contains(where: { $0.host == node.name }) {
          canvas.verdict(
            on: node, of: rows.choice?.choice, in: place.row(place.height - 1).inset(horizontal: 1))
        }
        let x = place.x + min(max(place.width / 2, node.name.count + 1), place.width - 2)
        bus.ends.append(
          APIWires.End(
            place: Point(x: x, y: place.y - 1), heartbeats: [rows.wiring.heartbeats[index]],
            node: node))
      }
      rest = rest.cut(top: plan.worker + 1).rest
    }
  }

  private func renderWorker(_ node: Observation.Node, _ canvas: inout Canvas, in rect: Rect) {
    var inner = canvas.machineCard(node, in: rect)
    if canvas.installation(of: node, in: inner) { return }
    inner = AgentRows(node: node).render(&canvas, in: inner)
    if inner.width >= 20 { inner = inner.inset(horizontal: 1) }
    let tiles = picture.tiles(on: node.name)
    var edge: Rect? = rect.row(rect.height - 1).inset(horizontal: 1)
    /// A row of the card, or its lower edge if the pods need that row.
    func takeRow(leaving least: Int) -> Rect? {
      guard inner.height > least else { return edge.take() }
      defer { inner = inner.cut(bottom: 1).rest }
      return inner.row(inner.height - 1)
    }
    // In a rollout these bars come and go, and a small card has no row to spare for them.
    if let wait = picture.waits.first(where: { $0.host == node.name }),
      let row = takeRow(leaving: wait.kind == .termination ? rows.capacity : 1)
    {
      canvas.frame.buffer.fill(row, canvas.theme.base)
      canvas.waitBar(wait, in: row)
    }
    var belief = node.belief(in: canvas.context)
    // The scheduler's verdict may say the same.
    if case .ruledOut(let forms)? = rows.choice?.choice.verdicts[node.name], forms == belief?.forms
    {
      belief = nil
    }
    if let (forms, role) = belief {
      // A fault's own words are on the edge.
      if canvas.badge(of: node) == "FAULT" { edge = nil }
      if let row = takeRow(leaving: min(max(tiles.count, 1), 2)) {
        canvas.line(forms.fitting(row.width), role, in: row)
      }
    } else if let forms = restarts(among: tiles.compactMap(\.self), canvas) {
      if let row = takeRow(leaving: max(tiles.count, 1)) {
        canvas.line(forms.fitting(row.width), .warn, in: row)
      }
    } else if let forms = labels(of: node, canvas) {
      if let row = takeRow(leaving: max(tiles.count, 1)) {
        canvas.line(forms.fitting(row.width), .info, in: row)
      }
    } else if canvas.context.parts.stage == nil, inner.height > rows.capacity + 1,
      let row = takeRow(leaving: 0)
    {
      let (used, all) = (coresText(node.cpuRequested), coresText(node.cpuAllocatable))
      let forms = ["\(used) of \(all) CPUs requested", "requests \(used)/\(all) CPU", ""]
      canvas.line(forms.fitting(row.width), in: row)
    }
    // Without a row for them, the pods are signs on the lower edge.
    if inner.isEmpty, let edge { inner = edge.cut(right: min(2 * tiles.count, edge.width)).right }
    guard picture.hasTiles else { return canvas.line(counted(node.pods, "pod"), in: inner) }
    Tiles(picture: picture).draw(
      tiles, capacity: belief == nil ? rows.capacity : 0, &canvas, in: inner)
  }

  /// How often the card's most troubled pod has been restarted; nil if none has.
  private func restarts(among tiles: [ClusterPicture.Tile], _ canvas: borrowing Canvas) -> [String]?
  {
    let pods = canvas.context.observation.pods
    let counts = tiles.compactMap { pods[$0.uid] }.map { ($0.key.name, $0.summary.restarts) }
    guard let (name, count) = counts.max(by: { $0.1 < $1.1 }), count > 0 else { return nil }
    return ["\(name): \(counted(count, "restart"))", counted(count, "restart")]
  }

  /// The node's values of the labels that pods ask for, or on a stage all that the user has set.
  private func labels(of node: Observation.Node, _ canvas: borrowing Canvas) -> [String]? {
    let hasAll = canvas.context.parts.has(.labels)
    guard hasAll || !picture.wantedLabels.isEmpty && canvas.context.parts.stage == nil,
      let own = canvas.context.cluster.object(.node, ObjectKey(name: node.name))?.metadata.labels
    else { return nil }
    // A label with a prefix is one of the cluster's own.
    let keys =
      hasAll ? own.entries.map(\.key).filter { !$0.contains("/") } : Array(picture.wantedLabels)
    let found = keys.filter { $0 != "kubernetes.io/hostname" }.compactMap { key in
      own[key].map { (key: key, value: $0) }
    }
    guard !found.isEmpty else { return nil }
    return [
      found.map { "\($0.key)=\($0.value)" },
      found.map { "\($0.key.split(separator: "/").last ?? "")=\($0.value)" }, found.map(\.value),
    ].map { $0.joined(separator: " ") }
  }
}
