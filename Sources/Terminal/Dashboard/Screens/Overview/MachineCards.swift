import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The Nodes pane of the picture: a card for each machine, and the scheduler's queue between the
/// masters and the workers.
struct MachineCards {
  let picture: ClusterPicture
  let choice: SchedulingChoice?

  /// The rows that the cards can use well, given the width.
  static func preferredHeight(_ observation: Observation, width: Int) -> Int {
    let workers = observation.nodes.count { $0.isWorker }
    let rows = (workers + max(width / 22, 1) - 1) / max(width / 22, 1)
    return 8 + max(rows, 1) * (width >= 160 ? 13 : 9)
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let nodes = canvas.context.observation.nodes
    let masters = nodes.filter { !$0.isWorker }
    let workerCount = nodes.count - masters.count
    let isRoomy = rect.height >= 16 && rect.width / max(masters.count, 1) >= 34
    let (top, below) = rect.cut(top: masters.isEmpty ? 0 : isRoomy ? 6 : 4)
    for (node, place) in zip(
      masters, Self.grid(masters.count, columns: masters.count, in: top, widest: 60))
    {
      MasterCard(picture: picture, node: node).render(&canvas, in: place)
      renderVerdict(on: node, &canvas, in: place)
    }
    let (queue, area) = below.cut(top: below.height >= 16 ? 3 : below.height > 4 ? 1 : 0)
    renderQueue(&canvas, in: queue.row(queue.height / 2).inset(horizontal: 1))
    guard workerCount > 0 else { return }
    guard let columns = Self.columns(for: workerCount, in: area) else {
      return NodeCells(picture: picture).render(&canvas, in: area)
    }
    let workers = nodes.filter(\.isWorker)
    let capacity = workers.map { picture.tiles(on: $0.name).count }.max() ?? 0
    for (node, place) in zip(
      workers, Self.grid(workerCount, columns: columns, in: area, widest: 48))
    {
      renderWorker(node, capacity: capacity, &canvas, in: place)
      renderVerdict(on: node, &canvas, in: place)
    }
  }

  /// The scheduler's verdict, on the card's lower edge.
  private func renderVerdict(on node: Observation.Node, _ canvas: inout Canvas, in card: Rect) {
    guard let choice, let verdict = choice.verdicts[node.name] else { return }
    let edge = card.row(card.height - 1).inset(horizontal: 1)
    let (text, style): (String, Style)
    switch verdict {
    case .ruledOut(let forms):
      text = canvas.glyphs.cross + " " + forms.fitting(edge.width - 2)
      style = canvas.colour(choice.chosen == nil ? .warn : .dim)
    case .fits(let score):
      let isChosen = choice.chosen == node.name
      text = (isChosen ? canvas.glyphs.check + " " : "") + (score.map { "score \($0)" } ?? "fits")
      style = isChosen ? canvas.litStyle : canvas.colour(.ok)
    }
    canvas.frame.buffer.rule(
      edge, canvas.glyphs.box.horizontal,
      style: canvas.colour(node.faults.isEmpty ? .border : .error))
    canvas.line([Span(text, style)], in: edge)
  }

  /// The number of cards in a row that gives the largest cards; nil if they would be too small.
  private static func columns(for count: Int, in area: Rect) -> Int? {
    (1...max(min(count, area.width / 13), 1)).filter { area.height / ((count + $0 - 1) / $0) >= 4 }
      .max { a, b in
        let sizes = [a, b].map {
          min(area.width / $0, 30) * min(area.height / ((count + $0 - 1) / $0), 8)
        }
        return sizes[0] == sizes[1] ? a < b : sizes[0] < sizes[1]
      }
  }

  private static func grid(_ count: Int, columns: Int, in area: Rect, widest: Int) -> [Rect] {
    guard count > 0 else { return [] }
    let gap = area.width / columns >= 28 ? 1 : 0
    let width = min((area.width + gap) / columns, widest)
    let height = area.height / ((count + columns - 1) / columns)
    let left = area.x + (area.width + gap - width * columns) / 2
    return (0..<count).map {
      Rect(
        x: left + $0 % columns * width, y: area.y + $0 / columns * height, width: width - gap,
        height: height)
    }
  }

  private func renderQueue(_ canvas: inout Canvas, in rect: Rect) {
    if canvas.context.snapshot.health.frozenBy != nil {
      return canvas.line(
        "The control plane is down. Pods keep running, but nothing can be changed.", .warn,
        in: rect)
    }
    if let choice, choice.chosen != nil {
      let forms = [
        "For \(choice.pod.name), the highest score among the nodes that fit wins.",
        "The highest score wins.",
      ]
      return canvas.line(forms.fitting(rect.width), .info, in: rect)
    }
    guard !picture.queue.isEmpty else { return }
    let label = "waiting for a node: "
    canvas.line(label, .pending, in: rect)
    Tiles(picture: picture).draw(
      picture.queue, capacity: 0, &canvas, in: rect.cut(left: label.count).rest)
  }

  private func renderWorker(
    _ node: Observation.Node, capacity: Int, _ canvas: inout Canvas, in rect: Rect
  ) {
    var inner = canvas.machineCard(node, in: rect)
    if canvas.installation(of: node, in: inner) { return }
    if inner.width >= 20 { inner = inner.inset(horizontal: 1) }
    if let wait = picture.waits.first(where: { $0.host == node.name }) {
      // In a rollout these bars come and go, and a small card has no row to spare for them.
      let isOnEdge = wait.kind == .termination && inner.height <= 3
      let (rest, bar) =
        isOnEdge ? (inner, rect.row(rect.height - 1).inset(horizontal: 1)) : inner.cut(bottom: 1)
      if isOnEdge { canvas.frame.buffer.fill(bar, canvas.theme.base) }
      canvas.waitBar(wait, labels: wait.kind.labels, in: bar)
      inner = rest
    }
    let belief = node.belief(in: canvas.context)
    if let (forms, role) = belief, inner.height > 1 {
      let (rest, last) = inner.cut(bottom: 1)
      canvas.line(forms.first { $0.count <= last.width } ?? forms[forms.count - 1], role, in: last)
      inner = rest
    } else if inner.height >= 7 {
      let (rest, last) = inner.cut(bottom: 1)
      let cores = "CPU \(coresText(node.cpuRequested)) of \(coresText(node.cpuAllocatable))"
      canvas.line(cores + (cores.count + 10 <= last.width ? " requested" : ""), .dim, in: last)
      inner = rest
    }
    guard picture.hasTiles else { return canvas.line(counted(node.pods, "pod"), in: inner) }
    let isHealthy = belief == nil
    Tiles(picture: picture).draw(
      picture.tiles(on: node.name), capacity: isHealthy ? capacity : 0, &canvas, in: inner)
  }
}

extension Canvas {
  /// Draws a node's frame, with what is really wrong with the machine as its badge.
  mutating func machineCard(_ node: Observation.Node, in rect: Rect) -> Rect {
    let isCut = context.cluster.network.isIsolated(node.host)
    let isCritical = context.criticalMachines.contains(node.name)
    let badge =
      !node.isPowered
      ? "OFF" : isCut ? "CUT" : !node.faults.isEmpty ? "FAULT" : isCritical ? "RISK" : nil
    defer {
      // The badge alone would not say what is wrong.
      if badge == "FAULT", node.isWorker, let fault = node.faults.first {
        let edge = rect.row(rect.height - 1).inset(horizontal: 1)
        line(fault.cardForms.fitting(edge.width), .error, in: edge)
      }
    }
    spot(.node(node.name), of: .nodes, in: rect)
    return card(
      node.name, in: rect,
      border: !node.isPowered || isCut
        ? .error : node.health != .ok ? node.health : isCritical ? .warn : .border,
      badge: badge,
      isSelected: isFocused(.nodes) && context.selectedRow(in: .nodes) == .node(node.name),
      isLit: context.isActing(.kubelet, on: node.name)
        || badge == nil && context.isActedOn(.node, ObjectKey(name: node.name)))
  }
}

extension Fault {
  /// What is wrong with a machine, from the longest form to the shortest.
  fileprivate var cardForms: [String] {
    let effect = words.dropFirst().first ?? "down"
    guard case .process(_, let name) = target else { return [effect] }
    return effect == "stop" || effect == "down"
      ? ["\(name) is stopped", "no \(name)"] : ["\(name): \(effect)", name]
  }
}

extension Observation.Node {
  /// What the cluster believes about the node, from the longest form to the shortest. Nil if it is
  /// Ready and that is true.
  func belief(in context: ScreenContext) -> (forms: [String], role: Role)? {
    if ready.isEmpty { return (["not registered", "no Node"], isPowered ? .pending : .dim) }
    if ready != "True" { return (["NotReady"], isJoining ? .pending : .error) }
    // While nothing can be written, every heartbeat is late.
    let isSilent = heartbeatAge ?? .zero > .seconds(15) && context.snapshot.health.frozenBy == nil
    if !isPowered || isSilent
      || context.snapshot.health.waits.contains(where: { $0.kind == .heartbeat && $0.host == name })
    {
      return (["still marked Ready", "marked Ready", "Ready?"], .warn)
    }
    if isCordoned { return (["cordoned"], .warn) }
    return taints.first { $0.key.hasSuffix("-pressure") }.map { ([$0.shortKey], .warn) }
  }
}

extension Wait.Kind {
  /// What happens when the bar is empty, from the longest form to the shortest.
  var labels: [String] {
    switch self {
    case .heartbeat: ["marked NotReady in", "NotReady in", "grace"]
    case .eviction: ["pods evicted in", "evict in", "evict"]
    case .lease: ["its Lease expires in", "Lease ends", "Lease"]
    case .election: ["election in", "timeout", "vote"]
    case .probe: ["first probe in", "probe in", "probe"]
    case .backOff, .retry: ["back-off ends in", "retry in", "retry"]
    case .termination: ["pod must stop in", "stop in", "stop"]
    }
  }
}

extension Canvas {
  /// Lists what a bare machine has so far. Returns false once it is a node.
  mutating func installation(of node: Observation.Node, in rect: Rect) -> Bool {
    guard context.cluster.isBare, node.age == nil, node.isPowered else { return false }
    let (done, obstacles) = context.cluster.installation(on: node.host)
    let list = done.isEmpty ? "operating system only" : done.joined(separator: ", ")
    let short = done.isEmpty ? "OS only" : "+ " + done[done.count - 1]
    let own = TextWidth.wrapped(list, columns: rect.width)
    let trouble = obstacles.joined(separator: ", ")
    let warnings = trouble.count <= rect.width ? (obstacles.isEmpty ? [] : [trouble]) : obstacles
    let rows = (own.count + warnings.count <= rect.height ? own : [short]).map {
      ($0, done.isEmpty ? Role.dim : .text)
    }
    for (index, (text, role)) in (rows + warnings.map { ($0, .warn) }).prefix(rect.height)
      .enumerated()
    {
      line(text, role, in: rect.row(index))
    }
    return true
  }
}
