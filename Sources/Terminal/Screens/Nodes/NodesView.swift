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
    let height = canvas.plannedHeight(of: rect)
    var rest = rect
    // A short table takes the whole width, with the details below it.
    if rect.width >= 150, !context.isZoomed, list.order.count + 24 > height {
      let parts = rect.cut(right: rect.width * 34 / 100)
      rest = parts.rest
      renderDetails(&canvas, in: parts.right)
    } else if !context.isZoomed, height >= 16 {
      // Use the rows that the table leaves free for the selected node's details.
      let rows = list.order.count + 3
      let wanted = max(height - rows, 7)
      let percent = height >= 24 ? 70 : 40
      let parts = canvas.divide(rect, below: min(wanted, height * percent / 100))
      rest = parts.top
      renderDetails(&canvas, in: parts.rest)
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
    let isWide: Bool = width >= 130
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
      Column(isWide ? "CPU REQUESTED" : "CPU", width: 9, widest: 22, weight: 2, priority: 8),
      Column(isWide ? "MEMORY REQUESTED" : "MEMORY", width: 9, widest: 22, weight: 2, priority: 6),
      Column("PODS", width: 4, alignment: .right, priority: 9),
      Column(" ", width: 6, widest: max(list.widest.pods, 12), weight: 2, priority: 3),
      Column(
        "TAINTS", width: min(max(list.widest.taints, 6), width >= 180 ? 50 : 26), weight: 1,
        priority: taints),
      Column(
        labels > 0 ? "LABELS" : " ", width: min(labels, 24), weight: labels > 0 ? 1 : 0,
        priority: labels > 0 ? 7 : 0),
      Column("ZONE", width: 6, priority: 2),
      Column("AGE", width: 5, alignment: .right, priority: 1),
    ]
  }

  private func cell(_ row: Int, _ column: Int, _ context: ScreenContext, _ theme: Theme)
    -> TableCell
  {
    guard let node = list.node(row) else { return .text("") }
    func gauge(_ part: Int64, _ whole: Int64) -> TableCell {
      .gauge(value: Int(part), of: Int(whole), theme.heat(Int(part), of: Int(max(whole, 1))))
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
    case 4: return gauge(node.cpuRequested, node.cpuAllocatable)
    case 5: return gauge(node.memoryRequested, node.memoryAllocatable)
    case 6: return .text("\(node.pods)")
    case 7: return .spans(podCells(of: node.name, context.observation, theme))
    case 8:
      // A master's own taint is no trouble.
      let isUsual = !node.isWorker && node.taints.count == 1
      return .text(node.shownTaints, theme[isUsual ? .dim : .warn])
    case 9: return .text(Self.labels(of: node, context))
    case 10: return .text(node.zone, theme[.dim])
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
    var lines = conditionLines(object, canvas.context.cluster.wallClock, columns: parts.left.width)
    let custom: String = Self.labels(of: node, canvas.context)
    let builtIn: String = Self.labels(of: node, canvas.context, builtIn: true)
    let separator: String = custom.isEmpty ? "" : ","
    let labels = [TextRun(" labels ", .dim), TextRun(custom), TextRun(separator + builtIn, .dim)]
    if !wide { lines = resourceLines(node, isShort: inner.height < 10) + lines }
    canvas.lines(lines, in: parts.left, wraps: false)
    if wide { canvas.lines(resourceLines(node, isShort: false), in: parts.rest, wraps: false) }
    let below = inner.cut(top: max(lines.count, wide ? 5 : 0)).rest
    canvas.lines([SheetLine(labels)], in: below, wraps: false)
    renderPods(on: name, &canvas, in: below.cut(top: 2).rest)
  }

  private func renderPods(on name: String, _ canvas: inout Canvas, in rect: Rect) {
    guard rect.height > 1 else { return }
    let pods = canvas.context.observation.pods.pods(on: name, limit: 60)
    let shown: [PodColumn] = [.mark, .name, .status, .namespace, .ip, .age]
    let columns = [
      Column(" ", width: 1, priority: 9),
      Column("POD", width: 20, widest: 44, weight: 1, priority: 9, cutsMiddle: true),
      Column("STATUS", width: pods.map(\.summary.status.count).max() ?? 0, priority: 8),
      Column("NAMESPACE", width: 11, priority: 3), Column("IP", width: 13, priority: 4),
      Column("AGE", width: 5, alignment: .right, priority: 5),
    ]
    canvas.table(columns, rows: pods.count, in: rect, placeholder: "no pods") {
      [theme = canvas.theme] row, column in PodsPane.cell(pods[row], shown[column], theme)
    }
  }

  /// The node's conditions, with the time since each one's last transition and last heartbeat.
  private func conditionLines(_ node: Node?, _ wall: Timestamp, columns: Int) -> [SheetLine] {
    guard let node else { return [SheetLine(" This node is not registered.", .dim)] }
    let widthForBothTimes = 88
    return node.status.conditions.map { condition in
      let since = condition.lastTransitionTime.map { "for " + (wall - $0).humanDuration } ?? ""
      let heard =
        condition.lastHeartbeatTime.map { ", updated \((wall - $0).humanDuration) ago" } ?? ""
      let times = columns >= widthForBothTimes ? padded(since + heard, 30) : padded(since, 11)
      return SheetLine([
        TextRun(" " + padded(condition.type, 20), .dim),
        TextRun(padded(condition.status, 9), condition.nodeRole), TextRun(times, .dim),
        TextRun(condition.reason, .dim),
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
    var machine = TextRun("on", .ok)
    if !faults.isEmpty { machine = TextRun(faults.joined(separator: "; "), .warn) }
    if !node.isPowered { machine = TextRun("off", .error) }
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
      SheetLine([TextRun(" pods     ", .dim), TextRun("\(node.pods)"), TextRun(" of yours", .dim)]),
      SheetLine([TextRun(" taints   ", .dim), TextRun(taints, node.taints.isEmpty ? .dim : .warn)]),
      SheetLine([TextRun(" machine  ", .dim), machine]),
    ]
  }
}
