import Inspection
import TerminalCore
import Widgets

/// The map's machines and processes.
extension TopologyMap {
  /// What is wrong with a machine, if anything.
  private func problem(of box: TopologyModel.Box) -> String? {
    if !context.cluster.hosts[box.host].isPowered { return "OFF" }
    if context.cluster.network.isIsolated(box.host) { return "cut off" }
    guard let node = context.observation.nodes.named(box.name), !node.ready.isEmpty else {
      return nil
    }
    return node.ready == "True" ? nil : "NotReady"
  }

  func drawFrame(of box: TopologyModel.Box, _ canvas: inout Canvas) {
    guard let rect: Rect = layout.machines[box.host], rect.height > 1 else { return }
    let role: Role =
      problem(of: box) != nil ? .error : selection == box.id ? .borderFocused : .border
    // Only the colour: some themes underline errors.
    canvas.frame.buffer.box(
      rect, lines: canvas.glyphs.box, style: Style(foreground: canvas.theme[role].foreground))
  }

  /// Draws a selectable label and returns the cells that it took.
  @discardableResult
  private mutating func label(_ id: RowID, _ spans: [Span], in rect: Rect, _ canvas: inout Canvas)
    -> Rect
  {
    let isSelected: Bool = selection == id
    var spans: [Span] =
      [canvas.span(isSelected ? canvas.glyphs.selected : " ")] + spans + [Span(" ")]
    if isSelected {
      let (theme, isActive): (Theme, Bool) = (canvas.theme, canvas.isFocused(.map))
      spans = spans.map { Span($0.text, theme.selected($0.style, active: isActive)) }
    }
    var place: Rect = rect.row(0).cut(left: spans.width).left
    // If the label starts on a frame, drop its leading space so that it does not erase the border.
    if !isSelected,
      layout.machines.values.contains(where: {
        $0.height > 1 && $0.x == place.x && $0.contains(Point(x: place.x, y: place.y))
      })
    {
      spans.removeFirst()
      place = place.cut(left: 1).rest
    }
    canvas.frame.buffer.spans(spans, in: place, base: canvas.theme[.text])
    labels.append(place)
    if let index: Int = model.index(of: id, in: .map) {
      canvas.frame.geometry.spots.append(ScreenGeometry.Spot(pane: .map, index: index, rect: place))
    }
    return place
  }

  mutating func drawContents(of box: TopologyModel.Box, _ canvas: inout Canvas) {
    guard let rect: Rect = layout.machines[box.host] else { return }
    let problem: String? = problem(of: box)
    let name: Span = canvas.span(box.name, problem == nil ? .title : .error)
    guard rect.height > 1 else {
      let used: Rect = label(box.id, [name], in: rect, &canvas)
      for entry in box.processes { draw(entry, in: rect.cut(left: used.width - 1).rest, &canvas) }
      return
    }
    let title: Rect = label(box.id, [name], in: rect.inset(horizontal: 1), &canvas)
    if let problem, problem != "NotReady" {
      let word: String = problem == "OFF" ? problem : "CUT"
      let badge: String = title.width + 7 <= rect.width ? " \(word) " : word
      let place: Rect = rect.row(0).inset(horizontal: 1).cut(right: badge.count).right
      canvas.frame.buffer.line(
        badge, in: place, style: canvas.colour(.error).adding([.bold, .reverse]))
      labels.append(place)
    }
    // The processes of a worker that is off say nothing, so their rows go to its pods.
    let hidesProcesses: Bool =
      problem == "OFF" && box.role == .worker && !box.processes.contains { $0.id == selection }
    for entry in box.processes where !hidesProcesses {
      if let place: Rect = layout.processes[entry.process] { draw(entry, in: place, &canvas) }
    }
    guard let node: Observation.Node = context.observation.nodes.named(box.name) else { return }
    var inner: Rect = rect.inset(horizontal: rect.width >= 20 ? 2 : 1, vertical: 1)
    if !hidesProcesses { inner = inner.cut(top: box.role == .worker ? 4 : inner.height).rest }
    // A master's line to the load balancer crosses its bottom edge.
    let taken: Int = box.role != .master ? 0 : layout.packsMasters ? rect.width / 2 : 2
    let edge: Rect = rect.row(rect.height - 1).inset(horizontal: 1).cut(left: taken).rest
    drawState(of: node, in: inner, edge: edge, &canvas)
  }

  /// Draws a node's pods, what the cluster believes about it, and what it waits for. The first of
  /// these that has no room inside goes into the bottom edge.
  private func drawState(
    of node: Observation.Node, in area: Rect, edge: Rect, _ canvas: inout Canvas
  ) {
    var (area, edge): (Rect, Rect?) = (area, edge)
    func takeRow(leaving rows: Int) -> Rect? {
      guard area.height > rows else { return edge.take() }
      defer { area = area.cut(bottom: 1).rest }
      return area.row(area.height - 1)
    }
    let waits: [Wait] = picture.waits.filter { $0.host == node.name && $0.kind != .election }
    if let wait = waits.first(where: { $0.kind != .heartbeat }) ?? waits.first,
      let row = takeRow(leaving: 2)
    {
      canvas.waitBar(wait, in: row)
    }
    if let (forms, role) = node.belief(in: context), let row = takeRow(leaving: 0) {
      canvas.line(forms.first { $0.count <= row.width } ?? forms[forms.count - 1], role, in: row)
    }
    let tiles: [ClusterPicture.Tile?] = picture.tiles(on: node.name)
    if !area.isEmpty {
      guard picture.hasTiles else { return canvas.line(counted(node.pods, "pod"), in: area) }
      return Tiles(picture: picture).draw(tiles, capacity: 0, &canvas, in: area)
    }
    guard let edge else { return }
    var signs: [Span] = []
    for case let tile? in tiles { signs.append(Tiles(picture: picture).sign(tile, canvas)) }
    let count: Int = picture.hasTiles ? signs.count : node.pods
    guard count > 0 else { return }
    let footer: [Span] =
      picture.hasTiles && count + 7 <= edge.width
      ? [canvas.span(" pods ", .dim)] + signs + [Span(" ")]
      : [canvas.span(" \(counted(count, "pod")) ", .dim)]
    canvas.frame.buffer.spans(footer, in: edge.cut(right: footer.width).right)
  }

  /// Why a running process cannot do its work.
  private func problem(of process: Process) -> String? {
    let observation: Observation = context.observation
    if let member = observation.members.first(where: { $0.process == process.id }) {
      if !observation.hasQuorum { return "no quorum" }
      return member.leader.isEmpty ? "no leader" : nil
    }
    return observation.control.contains { $0.process == process.id && !$0.isReady }
      ? "not ready" : nil
  }

  private mutating func draw(_ entry: TopologyModel.Entry, in rect: Rect, _ canvas: inout Canvas) {
    let process: Process = context.cluster.processes[entry.process]
    let problem: String? = process.isRunning ? problem(of: process) : nil
    let glyphs: Glyphs = canvas.glyphs
    let (glyph, role): (String, Role) =
      switch process.state {
      case .running where problem != nil: (glyphs.warn, .warn)
      case .running where context.cluster.believesToLead(process): (glyphs.leader, .leader)
      case .running: (glyphs.ok, .ok)
      case .starting: (glyphs.pending, .pending)
      case .paused: (glyphs.paused, .warn)
      case .stopped where context.cluster.isAbsent(process): (" ", .dim)
      case .stopped: (glyphs.error, .error)
      }
    let isTight: Bool =
      entry.role.runsOnEveryNode && rect.width == entry.role.label(columns: 7).count + 2
    // The line to etcd needs the end of the API server's row.
    let space: Int = rect.width - (isTight ? 2 : 3) - (entry.role == .apiServer ? 2 : 0)
    var name: String = entry.role.label(columns: space)
    if let problem, name.count + problem.count + 4 <= space { name += " " + problem }
    var spans: [Span] = [
      canvas.span(isTight ? glyph : glyph + " ", role),
      canvas.span(name, role == .ok ? .text : role),
    ]
    if isActing(entry.process) { spans = spans.map { Span($0.text, canvas.litStyle) } }
    let used: Rect = label(entry.id, spans, in: rect, &canvas)
    if name.count < space {
      labelEnds[entry.process] = Point(x: min(used.right, rect.right - 1), y: rect.y)
    }
  }

  /// Draws kubectl, the load balancer or the cloud.
  mutating func drawExternalHost(_ box: TopologyModel.Box, _ canvas: inout Canvas) {
    guard let rect: Rect = layout.machines[box.host] else { return }
    let status: TextRun = status(of: box, isShort: rect.width < 28)
    let isLit: Bool = context.cluster.hosts[box.host].processes.contains(where: isActing)
    let titleStyle: Style =
      isLit ? canvas.litStyle : canvas.theme[status.role == .error ? .error : .title]
    guard rect.height > 1 else {
      var spans: [Span] = [Span(box.role == .laptop ? status.text : box.name, titleStyle)]
      let space: Int = rect.x - layout.area.x - layout.area.width / 2 - 16
      if box.role == .cloud, layout.density.middleRows == 3, status.role != .dim,
        status.text.count < space
      {
        let place: Rect = Rect(
          x: rect.x - status.text.count, y: rect.y, width: status.text.count, height: 1)
        canvas.line(status.text, status.role, in: place)
      }
      if box.role == .loadBalancer {
        spans = [Span("[")] + spans + [canvas.span(" " + status.text, status.role), Span("]")]
      }
      // A client's name may be longer than "kubectl".
      let width: Int = box.role == .laptop ? min(max(rect.width, spans.width + 2), 12) : rect.width
      let row: Rect = Rect(x: rect.x, y: rect.y, width: width, height: 1)
      label(box.id, spans, in: row.centered(width: spans.width + 2, height: 1), &canvas)
      return
    }
    canvas.frame.buffer.fill(rect, canvas.theme.base)
    labels.append(rect)
    drawFrame(of: box, &canvas)
    let title: String =
      box.role == .laptop ? "you" : box.role == .cloud ? box.name : "load balancer \(box.name)"
    label(box.id, [Span(title, titleStyle)], in: rect.inset(horizontal: 1), &canvas)
    canvas.line(status.text, status.role, in: rect.inset(horizontal: 2, vertical: 1))
    guard box.role == .cloud else { return }
    for (row, balancer) in context.cluster.cloudBalancers.prefix(rect.height - 3).enumerated() {
      canvas.line(
        "\(balancer.address) \(canvas.glyphs.arrow) \(balancer.service)", .dim,
        in: rect.inset(horizontal: 2, vertical: 1), row: row + 1)
    }
  }

  private func status(of box: TopologyModel.Box, isShort: Bool) -> TextRun {
    let cluster = context.cluster
    if let problem: String = problem(of: box) { return TextRun(problem, .error) }
    switch box.role {
    case .loadBalancer:
      if let process: Process = cluster.process(.loadBalancer, on: box.host), !process.isRunning {
        return TextRun(process.state.word, .error)
      }
      let (ready, all): (Int, Int) = context.observation.apiServerCounts
      return TextRun(
        isShort ? "\(ready)/\(all) ready" : "\(ready) of \(all) API servers ready",
        ready == all ? .ok : ready > 0 ? .warn : .error)
    case .cloud:
      if !cluster.hasCloud { return TextRun("none", .dim) }
      if cluster.isCloudDown { return TextRun("outage", .error) }
      let (balancers, disks): (Int, Int) = (cluster.cloudBalancers.count, cluster.cloudDiskCount)
      return TextRun(
        counted(balancers, isShort ? "LB" : "load balancer") + ", " + counted(disks, "disk"),
        balancers + disks == 0 ? .dim : .text)
    default: return TextRun(context.clientLabel)
    }
  }

  // MARK: Many workers

  /// All workers in one box, by name or as cells, with the selected one's processes below.
  mutating func drawWorkerSummary(_ canvas: inout Canvas) {
    let nodes: [Observation.Node] = context.observation.nodes
    let workers: [Int] = nodes.indices.filter { nodes[$0].isWorker }
    let ready: Int = workers.count { nodes[$0].ready == "True" }
    let inner: Rect = Panel(
      counted(workers.count, "worker"),
      subtitle: context.snapshot.health.frozenBy != nil
        ? [canvas.span("frozen", .error)]
        : [canvas.span("\(ready) Ready", ready == workers.count ? .ok : .warn)]
    ).render(into: &canvas.frame.buffer, in: layout.summary, theme: canvas.theme)
    let selected: TopologyModel.Box? = selection.flatMap(model.box)
    let perRow: Int = inner.width / model.labelWidth
    if model.workers.count <= min(perRow * inner.height, TopologyModel.workerLimit) {
      for (index, box) in model.workers.enumerated() {
        let sign: Span =
          problem(of: box) == nil
          ? canvas.span(canvas.glyphs.ok, .ok) : canvas.span(canvas.glyphs.error, .error)
        let place: Rect = inner.row(index / perRow).cut(left: index % perRow * model.labelWidth)
          .rest
        label(box.id, [sign, canvas.span(" " + box.name)], in: place, &canvas)
      }
    } else {
      drawCells(in: inner, &canvas)
    }
    guard let shown = selected?.role == .worker ? selected : model.workers.first else { return }
    var rest: Rect = layout.summary.cut(bottom: 1).bottom.inset(horizontal: 1)
    rest =
      rest.cut(
        left: label(shown.id, [canvas.span(shown.name, .title)], in: rest, &canvas).width
      ).rest
    for entry in shown.processes {
      draw(entry, in: rest, &canvas)
      rest = rest.cut(left: entry.role.name.count + 4).rest
    }
  }

  /// Draws the overview's cells, and makes them select rows of the map.
  private func drawCells(in rect: Rect, _ canvas: inout Canvas) {
    NodeCells(picture: picture).render(&canvas, in: rect)
    for spot in canvas.frame.geometry.spots where spot.pane == .nodes {
      let row: RowID = .node(context.observation.nodes[spot.index].name)
      guard let index: Int = model.index(of: row, in: .map) else { continue }
      canvas.frame.geometry.spots.append(
        ScreenGeometry.Spot(pane: .map, index: index, rect: spot.rect))
      guard row == selection, spot.rect.width <= 3 else { continue }
      canvas.frame.buffer.line(
        canvas.glyphs.selected, in: spot.rect,
        style: canvas.theme.selected(canvas.theme[.text], active: true))
    }
  }
}

extension Observation {
  var apiServerCounts: (ready: Int, all: Int) {
    let servers: [ControlProcess] = control.filter { $0.role == .apiServer }
    return (servers.count { $0.isReady }, servers.count)
  }
}
