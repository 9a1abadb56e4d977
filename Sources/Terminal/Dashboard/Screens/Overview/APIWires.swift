import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The wires from the workers and kubectl to the API servers, with the nodes' heartbeats on them.
///
/// In one row they are a single line. A second row has the heartbeats, and with three or four the load
/// balancer stands in the middle.
struct APIWires {
  /// The wire of one worker, or the bundle of a zone's.
  struct End {
    /// Just above its card.
    var place: Point
    let heartbeats: [Wiring.Heartbeat]
    /// Nil for a bundle.
    let node: Observation.Node?

    var edge: Point { Point(x: place.x, y: place.y + 1) }
  }

  let wiring: Wiring
  let masters: [MasterCard]
  let rect: Rect
  var ends: [End] = []

  static let role: Role = .info

  private var hasHub: Bool { rect.height >= 3 }
  private var hub: Int {
    masters.count % 2 == 1 ? masters[masters.count / 2].lowerTap : rect.middle.x
  }
  /// The row in which the workers' wires meet.
  private var busRow: Int { rect.y + (hasHub ? 2 : 0) }

  mutating func render(
    _ traffic: StepTraffic, into circuit: inout Circuit, _ canvas: inout Canvas, clip: Rect
  ) {
    guard !rect.isEmpty, !masters.isEmpty else { return }
    for index in ends.indices where rect.height == 1 {
      // In a single row, a worker's mark must not be taken for a master's.
      if masters.contains(where: { abs($0.lowerTap - ends[index].place.x) < 2 }) {
        ends[index].place.x += 3
      }
    }
    let area = clip.cut(top: rect.y - clip.y).rest
    var strokes = StrokeGrid(area)
    for path in ends.map({ way(from: $0, to: masters[0]) }) + masters.map(way(fromHubTo:)) {
      strokes.add(path, role: Self.role, upright: true)
    }
    // Without a heartbeat's sign on it, the wire itself must turn down to the card.
    for end in ends where end.node != nil && !canvas.context.parts.has(.heartbeats) {
      strokes.add([end.place, end.edge], role: Self.role, upright: true)
    }
    let route = route(of: traffic)
    strokes.add(route, role: .changed, upright: true)
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme)
    for card in masters where !wiring.servers.contains(card.node.name) {
      canvas.put(canvas.mark(.cut), at: Point(x: card.lowerTap, y: rect.y), clip: clip)
    }
    for end in ends { render(end, &canvas, clip: clip) }
    renderHub(traffic, into: &circuit, &canvas)
    if canvas.context.parts.isMap { record(in: &circuit) }
    let cells = route.filter(area.contains)
    if cells.count > 2 {
      let index = min(traffic.progress * (cells.count - 1) / 1000, cells.count - 2)
      let arrow = canvas.arrow(from: cells[index], to: cells[index + 1])
      canvas.put(
        Span(arrow, canvas.colour(.changed).adding([.bold, .reverse])), at: cells[index], clip: clip
      )
    }
  }

  private func record(in circuit: inout Circuit) {
    let middle = Point(x: hub, y: rect.y + 1)
    for card in masters {
      circuit.toBalancer[card.node.name] = way(fromHubTo: card).dropFirst().reversed()
    }
    for end in ends {
      guard let name = end.node?.name else { continue }
      circuit.toBalancer[name] = way(from: end, to: masters[0]).prefix { $0 != middle } + [middle]
    }
  }

  private func way(fromHubTo master: MasterCard) -> [Point] {
    Point.path([
      Point(x: hub, y: busRow), Point(x: hub, y: rect.y), Point(x: master.lowerTap, y: rect.y),
      Point(x: master.lowerTap, y: rect.y - 1),
    ])
  }

  private func way(from end: End, to master: MasterCard) -> [Point] {
    var corners = [end.place]
    // Lower rows of cards are reached along the left margin.
    if end.place.y >= rect.bottom {
      corners += [Point(x: rect.x, y: end.place.y), Point(x: rect.x, y: busRow)]
    }
    corners.append(Point(x: hasHub ? hub : master.lowerTap, y: busRow))
    return Point.path(
      corners + [Point(x: master.lowerTap, y: rect.y), Point(x: master.lowerTap, y: rect.y - 1)])
  }

  private func route(of traffic: StepTraffic) -> [Point] {
    guard let name = traffic.worker, let end = ends.first(where: { $0.node?.name == name }),
      let master = masters.first(where: { $0.node.name == traffic.workersServer }),
      end.heartbeats != [.stopped]
    else {
      guard traffic.isUsers, hasHub,
        let master = masters.first(where: { $0.node.name == traffic.server })
      else { return [] }
      return Array(way(fromHubTo: master).dropFirst())
    }
    return traffic.isFromWorker ? way(from: end, to: master) : way(from: end, to: master).reversed()
  }

  private func render(_ end: End, _ canvas: inout Canvas, clip: Rect) {
    guard let node = end.node else {
      let (stopped, late) = (
        end.heartbeats.count { $0 == .stopped }, end.heartbeats.count { $0 == .late }
      )
      let counts = [
        (Mark.heartbeat, end.heartbeats.count - stopped - late), (.lateHeartbeat, late),
        (.cut, stopped),
      ]
      var spans: [Span] = []
      for (mark, count) in counts where count > 0 {
        spans += [canvas.mark(mark), canvas.span(" \(count) ")]
      }
      return canvas.line(
        spans, in: clip.row(end.place.y - clip.y).cut(left: end.place.x - clip.x).rest)
    }
    if !canvas.context.parts.has(.heartbeats) {
      canvas.put(Span(String(canvas.glyphs.box.horizontal)), at: end.edge, clip: clip)
    }
    canvas.join(end.edge)
    let heartbeat = end.heartbeats[0]
    guard heartbeat != .none, canvas.context.parts.has(.heartbeats) || !node.isPowered else {
      return
    }
    var sign = canvas.mark(
      heartbeat == .stopped ? .cut : heartbeat == .late ? .lateHeartbeat : .heartbeat)
    if heartbeat == .fresh { sign.style = sign.style.adding([.bold, .reverse]) }
    canvas.put(sign, at: end.place, clip: clip)
    guard canvas.context.parts.has(.heartbeats), end.place.y != busRow, end.place.y < rect.bottom,
      heartbeat == .stopped || heartbeat == .late,
      let age = node.heartbeatAge
    else { return }
    let next =
      ends.first { $0.place.y == end.place.y && $0.place.x > end.place.x }?.place.x ?? clip.right
    let word = node.isPowered ? "unheard" : "silent"
    let forms = ["\(word) for \(age.humanDuration)", age.humanDuration, ""]
    canvas.put(
      Span(forms.fitting(next - end.place.x - 3), sign.style),
      at: Point(x: end.place.x + 2, y: end.place.y), clip: clip)
  }

  private func renderHub(
    _ traffic: StepTraffic, into circuit: inout Circuit, _ canvas: inout Canvas
  ) {
    guard hasHub else {
      guard !wiring.hasBalancer else { return }
      let label = [
        Span(" "), canvas.mark(.dead), Span(" \(HubRow.balancer) ", canvas.colour(.error)),
      ]
      return canvas.line(label, in: rect.row(0).centered(width: label.width, height: 1))
    }
    HubRow(wiring: wiring, row: rect.row(1), hub: hub, isUserSending: traffic.isUsers)
      .render(into: &circuit, &canvas)
    guard let end = circuit.toCloud.last, let last = masters.last else { return }
    // The cloud controller's wire leaves the masters at their right.
    let start = Point(x: min(last.rect.right - 2, end.x), y: rect.y)
    circuit.toCloud = start.x > last.lowerTap ? Point.path([start, end]) : [end]
    let isAscii = canvas.glyphs.alphabet == .ascii
    for point in circuit.toCloud {
      let isEnd = point == start || point == end
      let sign =
        switch point {
        case _ where isAscii: "."
        case _ where start == end: "╎"
        case _ where !isEnd: "╌"
        case end: "╮"
        default: "╰"
        }
      canvas.put(Span(sign, canvas.colour(.accent6)), at: point, clip: rect)
    }
  }
}

/// The way that the lit step's message takes.
struct StepTraffic {
  /// The master whose API server takes the write.
  private(set) var server: String?
  /// The worker that sends the message, or that hears of it, and the master that it is connected to.
  private(set) var worker: String?
  private(set) var workersServer: String?
  private(set) var isFromWorker: Bool = false
  private(set) var isUsers: Bool = false
  /// How far the message has come, in thousandths.
  let progress: Int

  init(rows: MachineRows, context: ScreenContext) {
    progress = context.stepProgress
    let cluster = context.cluster
    guard let step = context.step, step.isWrite || rows.choice?.step == step.id else { return }
    (isUsers, isFromWorker) = (step.role == nil, step.role == .kubelet)
    let pod = step.subjects.last.flatMap {
      $0.kind == .pod ? context.observation.pods[$0.key] : nil
    }
    worker =
      isFromWorker
      ? step.host : isUsers ? nil : step.role == .scheduler ? rows.choice?.choice.chosen : pod?.node
    workersServer = worker.flatMap(cluster.host(named:)).flatMap {
      cluster.process(.kubelet, on: $0.id)
    }
    .flatMap(cluster.server)
    let sender =
      step.role.flatMap { role in
        cluster.host(named: step.host).flatMap { cluster.process(role, on: $0.id) }
      }
      ?? cluster.processes[cluster.processes.user]
    server = cluster.server(of: sender)
  }
}
