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
    let isSelected: Bool = context.selectedRow(in: .map) == box.id
    let role: Role = problem(of: box) != nil ? .error : isSelected ? .borderFocused : .border
    // Only the colour: some themes underline errors.
    canvas.frame.buffer.box(
      rect, lines: canvas.glyphs.box, style: Style(foreground: canvas.theme[role].foreground))
  }

  /// Draws a selectable label and returns the cells that it took.
  @discardableResult
  private mutating func label(_ id: RowID, _ spans: [Span], in rect: Rect, _ canvas: inout Canvas)
    -> Rect
  {
    let isSelected: Bool = context.selectedRow(in: .map) == id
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
    label(box.id, [name], in: rect.inset(horizontal: 1), &canvas)
    for entry in box.processes {
      if let place: Rect = layout.processes[entry.process] { draw(entry, in: place, &canvas) }
    }
    let edge: Rect = rect.row(rect.height - 1).inset(horizontal: 1)
    var footer: [Span] = problem.map { [canvas.span(" " + $0, .error)] } ?? []
    let space: Int = (box.role == .master ? edge.width / 2 - 1 : edge.width) - footer.width - 1
    footer += pods(on: box.name, columns: space, isStale: problem != nil, canvas)
    guard !footer.isEmpty else { return }
    canvas.frame.buffer.spans(footer + [Span(" ")], in: edge.cut(right: footer.width + 1).right)
  }

  /// The pods bound to a node. Those of a lost node are only counted: their status is out of date.
  private func pods(on node: String, columns: Int, isStale: Bool, _ canvas: borrowing Canvas)
    -> [Span]
  {
    let count: Int = context.observation.pods.count(on: node)
    guard count > 0 else { return [] }
    guard !isStale, count + 6 <= columns else {
      let text: String = " " + counted(count, "pod")
      return text.count <= columns ? [canvas.span(text, .dim)] : []
    }
    var spans: [Span] = [canvas.span(" pods ", .dim)]
    for pod in context.observation.pods.states(on: node, limit: count) {
      spans.append(canvas.span(PodsPane.glyph(pod.role, canvas.glyphs), pod.role))
    }
    return spans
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
      case .stopped: (glyphs.error, .error)
      }
    let isTight: Bool =
      entry.role.runsOnEveryNode && rect.width == entry.role.label(columns: 7).count + 2
    // The line to etcd needs the end of the API server's row.
    let space: Int = rect.width - (isTight ? 2 : 3) - (entry.role == .apiServer ? 2 : 0)
    var name: String = entry.role.label(columns: space)
    if let problem, name.count + problem.count + 4 <= space { name += " " + problem }
    let used: Rect = label(
      entry.id,
      [
        canvas.span(isTight ? glyph : glyph + " ", role),
        canvas.span(name, role == .ok ? .text : role),
      ],
      in: rect, &canvas)
    if name.count < space {
      labelEnds[entry.process] = Point(x: min(used.right, rect.right - 1), y: rect.y)
    }
  }

  /// Draws kubectl, the load balancer or the cloud.
  mutating func drawExternalHost(_ box: TopologyModel.Box, _ canvas: inout Canvas) {
    guard let rect: Rect = layout.machines[box.host] else { return }
    let status: TextRun = status(of: box, isShort: rect.width < 28)
    let titleRole: Role = status.role == .error ? .error : .title
    guard rect.height > 1 else {
      var spans: [Span] = [canvas.span(box.role == .laptop ? status.text : box.name, titleRole)]
      if box.role == .loadBalancer {
        spans = [Span("[")] + spans + [canvas.span(" " + status.text, status.role), Span("]")]
      }
      // A client's name may be longer than "kubectl".
      let width: Int = box.role == .laptop ? min(max(rect.width, spans.width + 2), 12) : rect.width
      let space: Rect = Rect(x: rect.x, y: rect.y, width: width, height: 1)
      label(box.id, spans, in: space.centered(width: spans.width + 2, height: 1), &canvas)
      return
    }
    canvas.frame.buffer.fill(rect, canvas.theme.base)
    labels.append(rect)
    drawFrame(of: box, &canvas)
    let title: String =
      box.role == .laptop ? "you" : box.role == .cloud ? box.name : "load balancer \(box.name)"
    label(box.id, [canvas.span(title, titleRole)], in: rect.inset(horizontal: 1), &canvas)
    canvas.line(status.text, status.role, in: rect.inset(horizontal: 2, vertical: 1))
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
      return cluster.isCloudDown ? TextRun("outage", .error) : TextRun("provider API")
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
    let selected: TopologyModel.Box? = context.selectedRow(in: .map).flatMap(model.box)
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
      let cell: Int? = workers.firstIndex { nodes[$0].host == selected?.host }
      HeatMap(count: workers.count, selected: cell)
        .render(into: &canvas.frame.buffer, in: inner, theme: canvas.theme) { index in
          let at: Int = workers[index]
          let role: Role = nodes[at].health
          return role == .ok
            ? .heat(Int(nodes[at].cpuRequested), of: Int(max(nodes[at].cpuAllocatable, 1)))
            : .role(role)
        }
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
}

extension Observation {
  var apiServerCounts: (ready: Int, all: Int) {
    let servers: [ControlProcess] = control.filter { $0.role == .apiServer }
    return (servers.count { $0.isReady }, servers.count)
  }
}
