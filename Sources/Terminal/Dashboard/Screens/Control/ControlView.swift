import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The control plane view: controller queues and decisions, cache revisions, and the scheduler's
/// last cycle.
struct ControlView {
  let model: ControlPlaneStatus
  let showsCaches: Bool

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    if context.isZoomed {
      switch context.focus {
      case .queue: renderQueue(&canvas, in: rect)
      case .verdicts: renderVerdicts(&canvas, in: rect)
      default: renderControllers(&canvas, in: rect)
      }
      return
    }
    let frame = 2
    let isWide = rect.width >= 110
    let wanted = max(model.rows.count + frame, model.caches.count + frame)
    let (upper, lower) = rect.cut(top: min(wanted, rect.height * 55 / 100))
    if isWide {
      let caches = upper.cut(right: min(max(upper.width * 30 / 100, 47), 60))
      canvas.frame.geometry.hasCaches = true
      renderControllers(&canvas, in: caches.rest)
      renderCaches(&canvas, in: caches.right)
    } else if showsCaches {
      canvas.frame.geometry.panes[.controllers] = upper
      renderCaches(&canvas, in: upper)
    } else {
      renderControllers(&canvas, in: upper)
    }
    let parts = lower.cut(left: lower.width * (isWide ? 42 : 44) / 100)
    renderQueue(&canvas, in: parts.left.cut(right: 1).rest)
    renderVerdicts(&canvas, in: parts.rest)
  }

  // MARK: Controllers

  private func renderControllers(_ canvas: inout Canvas, in rect: Rect) {
    let leaders = model.managers.filter(\.view.isLeader)
    let words = leaders.map { "\($0.role.shortName) on \($0.host)" }.joined(separator: ", ")
    let inner = canvas.framed(
      .controllers, in: rect,
      subtitle: [
        leaders.isEmpty
          ? canvas.span("no leader", .error) : canvas.span(words, .dim)
      ])
    let theme = canvas.theme
    let now = canvas.context.cluster.now
    let columns = [
      Column("CONTROLLER", width: inner.width < 90 ? 18 : 26, weight: 1, priority: 9),
      Column("QUEUE", width: 5, alignment: .right, priority: 8),
      Column("ACTIVE", width: 6, alignment: .right, priority: 5),
      Column("DELAYED", width: 7, alignment: .right, priority: 6),
      Column("RUNS", width: 5, alignment: .right, priority: 2),
      Column("AGO", width: 5, alignment: .right, priority: 7),
      Column("LAST DECISION", width: inner.width < 100 ? 28 : 56, weight: 4, priority: 8),
      Column("NEXT IN QUEUE", width: 20, weight: 2, priority: 1),
    ]
    // A narrow table cuts decisions short, so the selected one is repeated in full.
    let (body, last): (Rect, Rect) = inner.cut(
      bottom: inner.width < 100 && inner.height > 6 ? 1 : 0)
    let selected: Int = canvas.context.cursor(.controllers).index
    if !last.isEmpty, model.rows.indices.contains(selected) {
      canvas.line(
        " " + ActionsPane.shortened(model.rows[selected].controller.lastDecision), .info, in: last)
    }
    canvas.table(
      .controllers, columns, in: body,
      placeholder: leaders.isEmpty ? "no controller manager is leader" : ""
    ) { [rows = model.rows] row, column in
      Self.cell(rows[row].controller, column, now, theme)
    }
  }

  private static func cell(
    _ controller: ControlPlaneStatus.ManagerView.Controller, _ column: Int, _ now: Tick,
    _ theme: Theme
  ) -> TableCell {
    func count(_ value: Int) -> TableCell {
      .text("\(value)", theme[value > 0 ? .changed : .dim])
    }
    switch column {
    case 0:
      let suffix = "-controller"
      let name = controller.name
      return .text(
        name.hasSuffix(suffix) ? String(name.dropLast(suffix.count)) : name,
        theme[controller.isStarted ? .text : .dim])
    case 1: return count(controller.queued)
    case 2: return count(controller.inWork)
    case 3: return .text("\(controller.delayed)", theme[controller.delayed > 0 ? .info : .dim])
    case 4: return .text("\(controller.reconciles)", theme[.dim])
    case 5:
      guard !controller.lastDecision.isEmpty else { return .text("-", theme[.dim]) }
      return .text((now - controller.lastDecisionAt).humanDuration, theme[.dim])
    case 6: return lastDecision(of: controller, theme)
    default:
      let next = controller.next.prefix(3).map(\.key.name).joined(separator: ", ")
      return .text(
        controller.heldBack > 0 ? "\(controller.heldBack) rate-limited" : next,
        theme[controller.heldBack > 0 ? .warn : .dim])
    }
  }

  /// The table cell for a controller's last decision.
  private static func lastDecision(
    of controller: ControlPlaneStatus.ManagerView.Controller, _ theme: Theme
  ) -> TableCell {
    if !controller.isStarted { return .text("waiting for caches to sync", theme[.pending]) }
    let said = controller.lastDecision
    if said.isEmpty { return .text("nothing yet", theme[.dim]) }
    return .text(ActionsPane.shortened(said), theme[.text])
  }

  // MARK: Caches

  /// Draws the revision of each API server's watch caches and of the controllers' informers.
  /// Revisions behind the newest are highlighted.
  private func renderCaches(_ canvas: inout Canvas, in rect: Rect) {
    let store = canvas.context.observation.revision
    let inner = canvas.framed(
      "Caches by revision", in: rect, subtitle: [canvas.span("etcd at \(store)", .dim)])
    let width = 6
    var head = [canvas.span(" " + padded("KIND", 15), .header)]
    for server in model.servers {
      head.append(canvas.span(leftPadded(ControlPane.short(server), width), .header))
    }
    head.append(canvas.span(leftPadded("INFORMER", 9), .header))
    // Show the OBJECTS column only if it fits completely.
    let hasObjects = inner.width >= 16 + width * model.servers.count + 9 + 9
    if hasObjects { head.append(canvas.span(leftPadded("OBJECTS", 9), .header)) }
    canvas.line(head, in: inner)
    for (row, cache) in model.caches.enumerated() where row + 1 < inner.height {
      var spans = [canvas.span(" " + padded(cache.kind.plural, 15))]
      for held in cache.servers {
        let (text, role): (String, Role) =
          switch held {
          case .down: ("down", .error)
          case .nothing: ("-", .dim)
          case .revision(let revision):
            (canvas.revision(revision), revision < cache.newest ? .warn : .dim)
          }
        spans.append(canvas.span(leftPadded(text, width), role))
      }
      let isBehind = cache.informer.map { $0 < cache.newest } ?? false
      spans.append(
        canvas.span(
          leftPadded(cache.informer.map { canvas.revision($0) } ?? "-", 9), isBehind ? .warn : .dim)
      )
      if hasObjects {
        spans.append(canvas.span(leftPadded(cache.objects.map { "\($0)" } ?? "-", 9), .dim))
      }
      canvas.line(spans, in: inner, row: row + 1)
    }
  }

  private func leftPadded(_ text: String, _ columns: Int) -> String {
    String(repeating: " ", count: max(columns - text.count, 0)) + text
  }

  // MARK: The scheduler

  private func renderQueue(_ canvas: inout Canvas, in rect: Rect) {
    guard let scheduler = model.scheduler else {
      let inner = canvas.framed(.queue, in: rect)
      return canvas.line(" no scheduler is running", .error, in: inner)
    }
    let stuck = scheduler.unschedulableCount
    let inner = canvas.framed(
      .queue, in: rect, title: "Scheduler queue",
      subtitle: [
        canvas.span(
          "\(scheduler.activeCount) active ", scheduler.activeCount > 0 ? .changed : .dim),
        canvas.span(
          "\(scheduler.backoffCount) backoff ", scheduler.backoffCount > 0 ? .pending : .dim),
        canvas.span("\(stuck) unschedulable", stuck > 0 ? .error : .dim),
      ].suffix(rect.width < 64 ? 1 : 3))
    let theme = canvas.theme
    let now = canvas.context.cluster.now
    let isWide = inner.width >= 60
    let columns = [
      Column("POD", width: 14, weight: 2, priority: 9, cutsMiddle: true),
      Column("QUEUE", width: isWide ? 13 : 7, priority: 8),
      Column("TRIES", width: 5, alignment: .right, priority: 5),
      Column("AGE", width: 5, alignment: .right, priority: 6),
      Column("RETRY", width: 6, alignment: .right, priority: 4),
      Column("REJECTED BY", width: 12, weight: 1, priority: 7),
    ]
    let idle =
      scheduler.isLeader
      ? "empty; \(scheduler.boundCount) bound so far" : "no scheduler is leader"
    canvas.table(.queue, columns, in: inner, placeholder: idle) {
      [queue = model.queue] row, column in
      Self.cell(queue[row], column, now, theme, isWide: isWide)
    }
  }

  private static func cell(
    _ queued: ControlPlaneStatus.Queued, _ column: Int, _ now: Tick, _ theme: Theme, isWide: Bool
  ) -> TableCell {
    let waiting = queued.waiting
    switch column {
    case 0: return .text(waiting.pod.name)
    case 1:
      switch queued.place {
      case .active: return .text("active", theme[.changed])
      case .backoff: return .text("backoff", theme[.pending])
      case .unschedulable: return .text(isWide ? "unschedulable" : "unsched", theme[.error])
      }
    case 2: return .text("\(waiting.attempts)", theme[.dim])
    case 3: return .text((now - waiting.since).humanDuration, theme[.dim])
    case 4: return .text(waiting.until.map { ($0 - now).humanDuration } ?? "-", theme[.dim])
    default:
      if let gate = waiting.gate { return .text("gated by \(gate.name)", theme[.warn]) }
      return .text(waiting.rejectors.map(\.name).joined(separator: ","), theme[.warn])
    }
  }

  private func renderVerdicts(_ canvas: inout Canvas, in rect: Rect) {
    let decision = model.scheduler?.lastDecision
    var words = "no cycle yet"
    if let decision {
      let outcome = decision.node.map { "on \($0)" } ?? "fits no node"
      words = "\(decision.pod.name) \(outcome)"
    }
    let inner = canvas.framed(
      .verdicts, in: rect, title: rect.width < 60 ? "Scheduler result" : "Scheduler: last cycle",
      subtitle: [
        canvas.span(
          TextWidth.truncatedMiddle(
            words,
            columns: max(
              rect.width - (rect.width < 60 ? 22 : 31), 8),
            ellipsis: canvas.glyphs.ellipsis), .dim)
      ])
    let theme = canvas.theme
    // Give each scoring plugin a column if there is space. Otherwise, list all scores in one
    // column.
    let plugins = model.verdicts.first { !$0.scores.isEmpty }?.scores.map(\.plugin) ?? []
    let isRoomy = inner.width >= plugins.reduce(36) { $0 + Self.short($1).count + 1 }
    var columns = [
      Column("NODE", width: 10, weight: 1, priority: 9),
      Column("SCORE", width: 5, alignment: .right, priority: 8),
    ]
    if isRoomy {
      columns += plugins.map {
        Column(Self.short($0), width: Self.short($0).count, alignment: .right, priority: 5)
      }
    }
    columns.append(Column(isRoomy ? "REJECTED" : "WHY", width: 14, weight: 3, priority: 7))
    let cluster = canvas.context.cluster
    let selector: StringMap =
      decision.flatMap { cluster.object(.pod, $0.pod)?.pod?.spec.nodeSelector } ?? StringMap()
    let isUnmatched: Bool =
      !selector.isEmpty && decision?.node == nil
      && !cluster.objects(.node).contains { selector.isSubset(of: $0.metadata.labels) }
    let wanted: String = selector.entries.map { $0.key + "=" + $0.value }.joined(separator: ",")
    if isUnmatched { canvas.line(" needs \(wanted); no node has it", .warn, in: inner) }
    canvas.table(.verdicts, columns, in: inner.cut(top: isUnmatched ? 1 : 0).rest) {
      [verdicts = model.verdicts] row, column in
      let verdict = verdicts[row]
      let isTaken = verdict.name == decision?.node
      switch column {
      case 0:
        let mark = isTaken ? theme.glyphs.check : verdict.isFeasible ? " " : theme.glyphs.cross
        return .spans([
          Span(mark + " ", theme[isTaken ? .ok : verdict.isFeasible ? .dim : .error]),
          Span(verdict.name),
        ])
      case 1:
        return .text(
          verdict.isFeasible ? "\(verdict.total)" : "-", theme[isTaken ? .ok : .text])
      case columns.count - 1:
        if verdict.plugin?.name == "NodeAffinity",
          let node: APIObject = cluster.object(.node, ObjectKey(name: verdict.name)),
          !selector.isSubset(of: node.metadata.labels)
        {
          return .text("lacks " + wanted, theme[.warn])
        }
        return Self.reason(of: verdict, theme, isRoomy: isRoomy)
      default:
        let score = verdict.scores.first { $0.plugin == plugins[column - 2] }
        return .text(score.map { "\($0.weighted)" } ?? "", theme[.dim])
      }
    }
  }

  /// Why a node was rejected. In a narrow table, feasible nodes show their scores here.
  private static func reason(
    of verdict: ControlPlaneStatus.Verdict, _ theme: Theme, isRoomy: Bool
  ) -> TableCell {
    if !verdict.isEvaluated { return .text("not evaluated", theme[.dim]) }
    guard verdict.isFeasible else {
      let reasons = verdict.reasons.joined(separator: ", ").replacing("node(s) had ", with: "")
        .replacing("node(s) ", with: "")
      let plugin = verdict.plugin?.name ?? ""
      return .text(
        reasons.isEmpty ? plugin : isRoomy ? "\(reasons) (\(plugin))" : reasons, theme[.warn])
    }
    if isRoomy { return .text("") }
    let scores = verdict.scores.filter { $0.weighted > 0 }
      .map { "\(short($0.plugin)) \($0.weighted)" }
    return .text(scores.joined(separator: " "), theme[.dim])
  }

  /// Abbreviates a plugin name for a column title, such as `NodeResourcesFit` to `Fit`.
  static func short(_ plugin: ControlPlaneStatus.SchedulerPlugin) -> String {
    switch plugin.name {
    case "NodeResourcesFit": "Fit"
    case "NodeResourcesBalancedAllocation": "Balance"
    case "ImageLocality": "Image"
    case "TaintToleration": "Taint"
    case "NodeAffinity": "NodeAff"
    case "InterPodAffinity": "PodAff"
    case "PodTopologySpread": "Spread"
    default: String(plugin.name.prefix(5))
    }
  }
}
