import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The Nodes view: capacity and requests as a table or zone map, with the selected node's details.
struct NodesView {
  let list: NodeList
  let arrangement: NodeArrangement

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    var rest = rect
    // A short table takes the whole width, with the details below it.
    if rect.width >= 150, !context.isZoomed, list.order.count + 24 > rect.height {
      let parts = rect.cut(right: rect.width * 34 / 100)
      rest = parts.rest
      renderDetails(&canvas, in: parts.right)
    } else if !context.isZoomed, rect.height >= 16 {
      // Use the rows that the table leaves free for the selected node's details.
      let rows = list.order.count + 2
      let wanted = max(rect.height - rows, 8)
      let percent = rect.height >= 24 ? 60 : 40
      let parts = rect.cut(bottom: min(wanted, rect.height * percent / 100))
      rest = parts.rest
      renderDetails(&canvas, in: parts.bottom)
    }
    var subtitle = "\(list.readyCount) of \(list.order.count) Ready"
    if list.order.count < list.nodes.count { subtitle += ", of \(list.nodes.count) nodes" }
    let inner = canvas.framed(.nodes, in: rest, subtitle: canvas.subtitle(counts: subtitle))
    if arrangement == .zones {
      ZoneMap(list: list).render(&canvas, in: inner)
    } else {
      let theme = canvas.theme
      canvas.table(
        .nodes, columns(inner.width, context), in: inner,
        placeholder: "No nodes match \"\(context.filter)\""
      ) {
        cell($0, $1, context, theme)
      }
      canvas.claimRows(of: .nodes) { list.node($0).map(Self.statement) }
    }
  }

  private static func statement(about node: Observation.Node) -> Statement {
    Statement(
      node.name + " " + node.shownStatus,
      [
        Claim.ready(Claim.node(node.name)).holding(node.ready == "True"),
        Claim.powered(node.name).holding(node.isPowered),
      ])
  }

  private func columns(_ width: Int, _ context: ScreenContext) -> [Column] {
    let bar: Int = width >= 130 ? 12 : 9
    let sample: ArraySlice<Observation.Node> = list.nodes.prefix(100)
    let name: Int = sample.map(\.name.count).max() ?? 0
    let labels: Int = sample.map { Self.labels(of: $0, context).count }.max() ?? 0
    // Taints explain what happens to the pods of a node that is not Ready.
    let taints: Int = list.readyCount < list.order.count ? 8 : 4
    return [
      Column(" ", width: 1, priority: 12),
      Column("NAME", width: min(max(name, 8), 30), priority: 11),
      Column("STATUS", width: max(list.widest.status, 6), priority: 10),
      Column("HEARTBEAT", width: 9, alignment: .right, priority: 7),
      Column("CPU", width: 4, alignment: .right, priority: 8),
      Column("REQUESTED", width: bar, priority: 6),
      Column("MEM", width: 4, alignment: .right, priority: 8),
      Column("REQUESTED", width: bar, priority: 5),
      Column("PODS", width: 4, alignment: .right, priority: 9),
      Column(" ", width: min(max(list.widest.pods, 1), 8), weight: 4, priority: 3),
      Column(
        "TAINTS", width: min(max(list.widest.taints, 6), width >= 180 ? 50 : 26), weight: 1,
        priority: taints),
      Column("LABELS", width: min(max(labels, 6), 24), weight: 1, priority: labels > 0 ? 7 : 0),
      Column("ZONE", width: 6, priority: 2),
      Column("AGE", width: 5, alignment: .right, priority: 1),
    ]
  }

  private func cell(_ row: Int, _ column: Int, _ context: ScreenContext, _ theme: Theme)
    -> TableCell
  {
    guard let node = list.node(row) else { return .text("") }
    func share(_ part: Int64, _ whole: Int64) -> TableCell {
      .text(whole > 0 ? "\(part * 100 / whole)%" : "-", theme[.dim])
    }
    func bar(_ part: Int64, _ whole: Int64) -> TableCell {
      .bar(value: Int(part), of: Int(max(whole, 1)), theme.heat(Int(part), of: Int(max(whole, 1))))
    }
    switch column {
    case 0:
      let (glyph, role) = NodesPane.mark(node, theme.glyphs)
      return .text(glyph, theme[role])
    case 1: return .text(node.name)
    case 2:
      return .text(
        node.shownStatus, theme[node.isPowered ? NodesPane.statusRole(node) : .error])
    case 3:
      guard let age = node.heartbeatAge else { return .text("-", theme[.dim]) }
      return .text(age.humanDuration, theme[NodesPane.heartbeatRole(age)])
    case 4: return share(node.cpuRequested, node.cpuAllocatable)
    case 5: return bar(node.cpuRequested, node.cpuAllocatable)
    case 6: return share(node.memoryRequested, node.memoryAllocatable)
    case 7: return bar(node.memoryRequested, node.memoryAllocatable)
    case 8: return .text("\(node.pods)")
    case 9: return .spans(podCells(of: node.name, context.observation, theme))
    case 10: return .text(node.shownTaints, theme[.warn])
    case 11: return .text(Self.labels(of: node, context))
    case 12: return .text(node.zone, theme[.dim])
    default: return .text(node.age?.humanDuration ?? "-", theme[.dim])
    }
  }

  /// A node's labels as a `key=value` list: either the custom labels or the built-in ones.
  private static func labels(
    of node: Observation.Node, _ context: ScreenContext, builtIn: Bool = false
  ) -> String {
    let object: APIObject? = context.cluster.object(.node, ObjectKey(name: node.name))
    return (object?.metadata.labels.entries ?? []).filter { isBuiltIn($0.key) == builtIn }
      .map { $0.key + "=" + $0.value }.joined(separator: ",")
  }

  /// Compares bytes for speed, because each frame checks more than a thousand labels.
  private static func isBuiltIn(_ key: String) -> Bool {
    var key: String = key
    return key.withUTF8 { bytes in
      let domain: String.UTF8View = "kubernetes.io".utf8
      return bytes.prefix { $0 != UInt8(ascii: "/") }.suffix(domain.count).elementsEqual(domain)
    }
  }

  /// One glyph per pod on the node. The table clips those that don't fit.
  private func podCells(
    of name: String, _ observation: Observation, _ theme: Theme
  ) -> [Span] {
    observation.pods.states(on: name, limit: 60).map { state in
      Span(PodsPane.glyph(state.role, theme.glyphs), theme[state.role])
    }
  }

  // MARK: The selected node

  private func renderDetails(_ canvas: inout Canvas, in rect: Rect) {
    guard case .node(let name)? = canvas.context.selectedRow(in: .nodes),
      let node = list.nodes.named(name)
    else {
      _ = canvas.framed("Selected node", in: rect)
      return
    }
    let inner = canvas.framed(
      name, in: rect,
      subtitle: [
        canvas.span("\(node.isWorker ? "worker" : node.roles), \(node.ip), \(node.zone)", .dim)
      ])
    let object = canvas.context.cluster.object(.node, ObjectKey(name: name))?.node
    let wide = inner.width >= 100
    let parts = wide ? inner.cut(left: inner.width * 62 / 100) : inner.cut(left: inner.width)
    var lines = conditionLines(object, canvas.context.cluster.wallClock)
    let custom: String = Self.labels(of: node, canvas.context)
    let builtIn: String = Self.labels(of: node, canvas.context, builtIn: true)
    let separator: String = custom.isEmpty ? "" : ","
    lines.append(
      SheetLine([TextRun(" labels ", .dim), TextRun(custom), TextRun(separator + builtIn, .dim)]))
    if !wide { lines = resourceLines(node, isShort: inner.height < 10) + lines }
    canvas.lines(lines, in: parts.left, wraps: false)
    if wide { canvas.lines(resourceLines(node, isShort: false), in: parts.rest, wraps: false) }
    let used = max(lines.count, wide ? 5 : 0) + 1
    canvas.lines(
      podLines(on: name, canvas.context.observation), in: inner.cut(top: used).rest, wraps: false)
  }

  private func podLines(on name: String, _ observation: Observation) -> [SheetLine] {
    let pods = observation.pods.pods(on: name, limit: 60)
    guard !pods.isEmpty else { return [SheetLine(" no pods", .dim)] }
    func widest(_ text: (Observation.Pod) -> String) -> Int {
      (pods.map { text($0).count }.max() ?? 0) + 2
    }
    let name = min(widest(\.key.text), 52)
    let (status, address) = (widest(\.summary.status), widest(\.ip))
    return pods.map { pod in
      SheetLine([
        TextRun(" " + padded(pod.key.text, name)),
        TextRun(padded(pod.summary.status, status), pod.role),
        TextRun(padded(pod.ip, address) + pod.age.humanDuration, .dim),
      ])
    }
  }

  /// The node's conditions, with the time since each one's last transition and last heartbeat.
  private func conditionLines(_ node: Node?, _ wall: Timestamp) -> [SheetLine] {
    guard let node else { return [SheetLine(" This node is not registered.", .dim)] }
    return node.status.conditions.map { condition in
      let since = condition.lastTransitionTime.map { "for " + (wall - $0).humanDuration } ?? ""
      let heard =
        condition.lastHeartbeatTime.map { ", updated \((wall - $0).humanDuration) ago" } ?? ""
      return SheetLine([
        TextRun(" " + padded(condition.type, 19), .dim),
        TextRun(padded(condition.status, 8), condition.nodeRole),
        TextRun(padded(since + heard, 22), .dim), TextRun(" " + condition.reason, .dim),
      ])
    }
  }

  private func resourceLines(_ node: Observation.Node, isShort: Bool) -> [SheetLine] {
    let cpu = "\(coresText(node.cpuRequested)) of \(coresText(node.cpuAllocatable)) cores"
    let memory = "\(bytesText(node.memoryRequested)) of \(bytesText(node.memoryAllocatable))"
    let taints =
      node.taints.isEmpty
      ? "none" : node.taints.map { "\($0.shortKey):\($0.effect)" }.joined(separator: ", ")
    // Omit the node's name, which is already in the pane's title.
    let faults = node.faults.map { $0.text.replacing(" of \(node.name)", with: "") }
    let machine: TextRun =
      node.isPowered
      ? TextRun(
        faults.isEmpty ? "on" : faults.joined(separator: "; "), faults.isEmpty ? .ok : .warn)
      : TextRun("off", .error)
    if isShort {
      // Omit the requests to make space for faults. The table shows the requests too.
      let asked =
        faults.isEmpty ? [TextRun(" requested ", .dim), TextRun("\(cpu), \(memory)  ")] : []
      return [
        SheetLine(
          asked + [
            TextRun(" taints ", .dim), TextRun(taints, node.taints.isEmpty ? .dim : .warn),
            TextRun("  machine ", .dim), machine,
          ])
      ]
    }
    return [
      SheetLine([TextRun(" cpu      ", .dim), TextRun(cpu + " requested")]),
      SheetLine([TextRun(" memory   ", .dim), TextRun(memory + " requested")]),
      SheetLine([TextRun(" pods     ", .dim), TextRun("\(node.pods)")]),
      SheetLine([TextRun(" taints   ", .dim), TextRun(taints, node.taints.isEmpty ? .dim : .warn)]),
      SheetLine([TextRun(" machine  ", .dim), machine]),
    ]
  }
}
