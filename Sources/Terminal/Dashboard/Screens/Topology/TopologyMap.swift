import Inspection
import TerminalCore
import Widgets

/// Draws the map in layers: frames, lines, labels, and then messages and link faults.
struct TopologyMap {
  let layout: TopologyLayout
  let context: ScreenContext
  let picture: ClusterPicture
  let action: MapAction?
  /// False while the map replays a request: it then has no selection and no other messages.
  var isLive: Bool = true
  /// The cells that hold text, which messages and fault marks must not cover.
  var labels: [Rect] = []
  /// The cell after each process's name.
  var labelEnds: [ProcessID: Point] = [:]

  var model: TopologyModel { layout.model }
  var selection: RowID? { isLive ? context.selectedRow(in: .map) : nil }
  private var wires: TopologyWires { TopologyWires(layout: layout) }
  private var members: [TopologyModel.Box] { model.etcd.isEmpty ? model.masters : model.etcd }
  private var boxes: [TopologyModel.Box] {
    model.etcd + model.masters + (layout.summary.isEmpty ? model.workers : [])
  }

  mutating func render(_ canvas: inout Canvas) {
    for box in boxes { drawFrame(of: box, &canvas) }
    if !layout.summary.isEmpty { drawWorkerSummary(&canvas) }
    drawCloudLine(&canvas)
    drawAPILines(&canvas)
    drawRaftLine(&canvas)
    for box in boxes { drawContents(of: box, &canvas) }
    for box in model.middle { drawExternalHost(box, &canvas) }
    if isLive {
      for flight in Flight.all(in: context.cluster, limit: 400) { draw(flight, &canvas) }
    }
    drawLinkFaults(&canvas)
    drawAction(&canvas)
    // The parts that are shared with the overview have added spots for its panes.
    let isLive: Bool = isLive
    canvas.frame.geometry.spots.removeAll { $0.pane != .map || !isLive }
  }

  // MARK: Lines

  private func drawAPILines(_ canvas: inout Canvas) {
    var strokes: StrokeGrid = StrokeGrid(layout.area)
    let frames: [Rect] = (Array(layout.machines.values) + [layout.summary]).filter { $0.height > 1 }
    let edges: Set<Int> = Set(frames.flatMap { [$0.y, $0.bottom - 1] })
    func add(_ path: [Point], _ role: Role) {
      strokes.add(path, role: role, upright: false)
      // A line joins the frame that it meets.
      for point in path
      where edges.contains(point.y) && frames.contains(where: { $0.contains(point) }) {
        strokes.add([point], role: role, upright: false)
      }
    }
    for box in boxes + model.middle + model.workers.prefix(1) {
      add(wires.toBalancer(from: box), Flight.Kind.api.role)
    }
    for master in model.masters {
      for path in wires.toLocalServer(on: master) { add(path, Flight.Kind.api.role) }
      for member in model.etcd.isEmpty ? [master] : model.etcd {
        add(wires.toEtcd(from: master, to: member), Flight.Kind.etcd.role)
      }
    }
    for route in actionRoutes { add(route, .changed) }
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme)
  }

  /// A double line between the members.
  private func drawRaftLine(_ canvas: inout Canvas) {
    guard let first = members.first, let last = members.last else { return }
    let isAscii: Bool = canvas.glyphs.alphabet == .ascii
    // The points at which API server lines join the Raft line from below.
    let joints: [Point] = model.etcd.isEmpty ? model.masters.compactMap(wires.etcdCorner) : []
    let lit: Set<Point> = Set(actionRoutes.joined())
    for point in wires.raft(from: first, to: last) {
      let isJoint: Bool = joints.contains { $0.x == point.x }
      canvas.frame.buffer.put(
        isJoint ? (isAscii ? "+" : "╤") : (isAscii ? "=" : "═"), x: point.x, y: point.y,
        style: canvas.theme[lit.contains(point) ? .changed : Flight.Kind.raft.role])
    }
  }

  private func drawCloudLine(_ canvas: inout Canvas) {
    let path: [Point] = model.masters.first.map(wires.toCloud) ?? []
    let isAscii: Bool = canvas.glyphs.alphabet == .ascii
    for point in path {
      let glyph: Unicode.Scalar =
        switch (point.y == path.first?.y, point.x == path.last?.x) {
        case (true, true): isAscii ? "." : "╮"
        case (true, false): isAscii ? "." : "╌"
        case (false, _): isAscii ? ":" : "╎"
        }
      canvas.frame.buffer.put(
        glyph, x: point.x, y: point.y, style: canvas.theme[Flight.Kind.cloud.role])
    }
  }

  // MARK: Messages and faults

  private func visible(_ path: [Point]) -> [Point] {
    path.filter { point in !labels.contains { $0.contains(point) } }
  }

  private func draw(_ flight: Flight, _ canvas: inout Canvas) {
    let processes = context.cluster.processes
    guard let from = model.box(on: processes[flight.from].host),
      let to = model.box(on: processes[flight.to].host)
    else { return }
    var point: Point? = labelEnds[flight.to]
    if from.host != to.host {
      let path: [Point] = wires.route(from: from, to: to, isRaft: flight.kind == .raft)
      let passed: Int = min(flight.progress, 1000) * max(path.count - 1, 0) / 1000
      let isFree: (Point) -> Bool = { point in !labels.contains { $0.contains(point) } }
      point = path[passed...].first(where: isFree) ?? path.last(where: isFree)
    }
    if let point { mark(point, flight.kind.badge(canvas.theme), &canvas) }
  }

  private func drawLinkFaults(_ canvas: inout Canvas) {
    let cluster = context.cluster
    let cross: Span = canvas.span(canvas.glyphs.cross, .error)
    for (a, b, fault) in cluster.network.faultyDirections {
      guard let from = model.box(on: min(a, b)), let to = model.box(on: max(a, b)) else { continue }
      let isRaft: Bool = members.count { $0.host == a || $0.host == b } == 2
      let path: [Point] = visible(wires.route(from: from, to: to, isRaft: isRaft))
      guard !path.isEmpty else { continue }
      let sign: Span = fault.isCut ? cross : canvas.span(fault.lossPercent > 0 ? "%" : "~", .warn)
      mark(path[path.count / 2], sign, &canvas)
    }
    for box in boxes
    where cluster.network.isIsolated(box.host) || !cluster.hosts[box.host].isPowered {
      guard let rect: Rect = layout.machines[box.host] else { continue }
      let paths: [[Point]] =
        [wires.toBalancer(from: box)]
        + members.filter { $0.host != box.host }.map { wires.raft(from: box, to: $0) }
      for path in paths {
        if let edge: Point = visible(path).last(where: rect.contains) { mark(edge, cross, &canvas) }
      }
    }
  }

  func mark(_ point: Point, _ span: Span, _ canvas: inout Canvas) {
    canvas.frame.buffer.text(
      span.text, x: point.x, y: point.y, style: span.style, clip: layout.area)
  }
}
