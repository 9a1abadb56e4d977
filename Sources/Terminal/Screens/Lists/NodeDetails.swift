import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The side pane of a list of nodes: the selected node's conditions, requests, labels and pods.
struct NodeDetails {
  private let node: Observation.Node?

  /// The namespace comes early, because it says which pods are the user's.
  private static let podColumns: [String] = [
    " ", "NAME", "STATUS", "NAMESPACE", "READY", "RESTARTS", "AGE", "IP",
  ]

  init(of row: RowID?, among nodes: [Observation.Node]) {
    node = if case .node(let name)? = row { nodes.named(name) } else { nil }
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let node else {
      _ = canvas.framed("Selected node", in: rect)
      return
    }
    let name = node.name
    let inner = canvas.framed(
      name, in: rect,
      subtitle: [
        canvas.span("\(node.isWorker ? "worker" : node.roles), \(node.ip), \(node.zone)", .dim)
      ])
    let object = canvas.context.cluster.object(.node, ObjectKey(name: name))?.node
    let wide = inner.width >= 100
    let parts = wide ? inner.cut(left: inner.width * 62 / 100) : inner.cut(left: inner.width)
    var lines = conditionLines(object, canvas.context.cluster.wallClock, columns: parts.left.width)
    let custom: String = node.labels(in: canvas.context.cluster)
    let builtIn: String = node.labels(in: canvas.context.cluster, builtIn: true)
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
    let kind = PodKind(canvas.context.observation.pods)
    let room = ListRoom(
      width: rect.width, settings: ListSettings(.pod),
      tally: pods.reduce(into: ListTally()) { $0.add(1, of: kind.status(of: $1)) },
      context: canvas.context, theme: canvas.theme)
    let all = kind.columns(in: room, for: pods)
    let columns = Self.podColumns.compactMap { name in all.first { $0.name == name } }
    canvas.table(columns.map(\.layout), rows: pods.count, in: rect, placeholder: "no pods") {
      columns[$1].cell(pods[$0])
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
