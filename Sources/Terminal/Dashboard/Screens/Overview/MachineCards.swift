import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The Nodes pane of the picture: a card for each machine, and the wires between them.
///
/// From the top: Raft, which joins the etcd members; the masters; the wires from everything else to
/// the API servers; the workers.
struct MachineCards {
  let rows: PictureRows
  let plan: MachinePlan

  private var picture: ClusterPicture { rows.picture }

  /// Returns the free space beside the load balancer; empty if that has no row of its own.
  func render(_ canvas: inout Canvas, in rect: Rect) -> Rect {
    let nodes = canvas.context.observation.nodes
    let (etcd, belowEtcd) = rect.cut(top: plan.etcd)
    let (top, belowMasters) = belowEtcd.cut(top: plan.master)
    let (wires, area) = belowMasters.cut(top: plan.bus)
    let traffic = StepTraffic(rows: rows, context: canvas.context)
    let masters = nodes.filter { !$0.isWorker }
    let cards = zip(masters, Self.row(of: masters.count, in: top, widest: 60)).map {
      MasterCard(rows: rows, node: $0, rect: $1, isWriting: traffic.server == $0.name)
    }
    for card in cards { card.render(&canvas) }
    EtcdWires(wiring: rows.wiring, masters: cards).render(&canvas, in: etcd)
    var bus = APIWires(wiring: rows.wiring, masters: cards, rect: wires)
    if let columns = plan.columns {
      renderWorkers(columns: columns, bus: &bus, &canvas, in: area)
    } else {
      bus.ends = NodeCells(picture: picture, heartbeats: rows.wiring.heartbeats).render(
        &canvas, in: area)
    }
    return bus.render(traffic, &canvas, clip: rect)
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
        of: own.count, in: rest.cut(top: plan.worker).top, widest: 48, columns: columns)
      for (index, place) in zip(own, places) {
        let node = nodes[index]
        renderWorker(node, &canvas, in: place)
        canvas.verdict(
          on: node, of: rows.choice?.choice, in: place.row(place.height - 1).inset(horizontal: 1))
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
      if node.isPowered, !node.faults.isEmpty, !canvas.context.cluster.network.isIsolated(node.host)
      {
        edge = nil
      }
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
    } else if inner.height > rows.capacity + 1, let row = takeRow(leaving: 0) {
      let (used, all) = (coresText(node.cpuRequested), coresText(node.cpuAllocatable))
      let forms = ["\(used) of \(all) CPUs requested", "requests \(used)/\(all) CPU", ""]
      canvas.line(forms.fitting(row.width), in: row)
    }
    guard picture.hasTiles else { return canvas.line(counted(node.pods, "pod"), in: inner) }
    Tiles(picture: picture).draw(
      tiles, capacity: belief == nil ? rows.capacity : 0, &canvas, in: inner)
  }

  /// How often the card's most troubled pod has been restarted; nil if none has.
  private func restarts(among tiles: [ClusterPicture.Tile], _ canvas: borrowing Canvas) -> [String]? {
    let pods = canvas.context.observation.pods
    let counts = tiles.compactMap { pods[$0.uid] }.map { ($0.key.name, $0.summary.restarts) }
    guard let (name, count) = counts.max(by: { $0.1 < $1.1 }), count > 0 else { return nil }
    return ["\(name): \(counted(count, "restart"))", counted(count, "restart")]
  }

  /// The node's values of the labels that pods ask for.
  private func labels(of node: Observation.Node, _ canvas: borrowing Canvas) -> [String]? {
    guard !picture.wantedLabels.isEmpty,
      let own = canvas.context.cluster.object(.node, ObjectKey(name: node.name))?.metadata.labels
    else { return nil }
    let found = picture.wantedLabels.filter { $0 != "kubernetes.io/hostname" }.compactMap { key in
      own[key].map { (key: key, value: $0) }
    }
    guard !found.isEmpty else { return nil }
    return [
      found.map { "\($0.key)=\($0.value)" },
      found.map { "\($0.key.split(separator: "/").last ?? "")=\($0.value)" }, found.map(\.value),
    ].map { $0.joined(separator: " ") }
  }
}
