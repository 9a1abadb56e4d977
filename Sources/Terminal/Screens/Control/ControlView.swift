import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The control plane view: the board of loops or the caches, and the scheduler's last cycle.
struct ControlView {
  let rows: ControlRows
  let showsCaches: Bool

  private var model: ControlPlaneStatus { rows.status }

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
    // The scheduler's panes have a row for each node, below a title and a heading.
    let wanted = max(context.observation.nodes.count + 2, 6)
    let (upper, lower) = canvas.divide(
      rect, below: min(wanted, canvas.plannedHeight(of: rect) * 45 / 100))
    if showsCaches {
      canvas.frame.geometry.panes[.controllers] = upper
      renderCaches(&canvas, in: upper)
    } else {
      renderControllers(&canvas, in: upper)
    }
    let parts = lower.cut(left: lower.width * 42 / 100)
    renderQueue(&canvas, in: parts.left)
    renderVerdicts(&canvas, in: parts.rest)
  }

  // MARK: Controllers

  private func renderControllers(_ canvas: inout Canvas, in rect: Rect) {
    let leader = model.managers.first { $0.view.isLeader && $0.role == .controllerManager }
    let place = leader.map { canvas.span("controllers on \($0.host)", .dim) }
    let theme = canvas.theme
    let body = canvas.framed(
      .controllers, in: rect, title: Pane.actions.title,
      subtitle: [place ?? canvas.span("no leader", .error)])
    let longestName = rows.board.rows.map(\.label.count).max() ?? 0
    let nameWidth = min(longestName + 3, rect.width / 4)
    let list = LoopRows(board: rows.board, pane: .controllers, nameWidth: nameWidth) {
      [rows] row in
      guard let work = rows.work(of: row.id) else { return Span("") }
      return work == 0 ? Span("idle", theme[.dim]) : Span("\(work) to do", theme[.warn])
    }
    list.render(&canvas, in: body.cut(left: 1).rest)
    list.markRows(&canvas, in: body)
  }

  // MARK: Caches

  /// Draws the revision of each API server's watch caches and of the controllers' informers.
  /// Revisions behind the newest are highlighted.
  private func renderCaches(_ canvas: inout Canvas, in rect: Rect) {
    let store = canvas.context.observation.revision
    let inner = canvas.framed(
      "Caches by revision", in: rect, subtitle: [canvas.span("etcd at \(store)", .dim)])
    let theme = canvas.theme
    let texts = model.caches.map { cache in
      cache.servers.map { held -> (text: String, role: Role) in
        switch held {
        case .down: ("down", .error)
        case .nothing: ("-", .dim)
        case .revision(let revision):
          (canvas.revision(revision), revision < cache.newest ? .warn : .dim)
        }
      }
    }
    let informers = model.caches.map { $0.informer.map { canvas.revision($0) } ?? "-" }
    let servers = model.servers.map { host in
      let label = TraceLane(role: .apiServer, host: host).label
      return Column(label, width: 6, alignment: .right, priority: 5)
    }
    let columns =
      [Column("KIND", width: 15, priority: 9)] + servers + [
        Column("INFORMER", width: 8, alignment: .right, priority: 6),
        Column("OBJECTS", width: 7, alignment: .right, priority: 1),
      ]
    canvas.table(columns, rows: model.caches.count, in: inner) { row, column in
      let cache = model.caches[row]
      switch column {
      case 0: return .text(cache.kind.plural)
      case servers.count + 1:
        let isBehind = cache.informer.map { $0 < cache.newest } ?? false
        return .text(informers[row], theme[isBehind ? .warn : .dim])
      case servers.count + 2: return .text(cache.objects.map { "\($0)" } ?? "-", theme[.dim])
      default: return .text(texts[row][column - 1].text, theme[texts[row][column - 1].role])
      }
    }
  }

  // MARK: The scheduler

  private func renderQueue(_ canvas: inout Canvas, in rect: Rect) {
    guard let scheduler = model.scheduler else {
      let inner = canvas.framed(.queue, in: rect, title: "Scheduler queue")
      return canvas.line(" no scheduler is running", .error, in: inner)
    }
    let stuck = scheduler.unschedulableCount
    let inner = canvas.framed(
      .queue, in: rect, title: "Scheduler queue",
      subtitle: [
        canvas.span(
          "\(scheduler.activeCount) active, ", scheduler.activeCount > 0 ? .changed : .dim),
        canvas.span(
          "\(scheduler.backoffCount) backing off, ", scheduler.backoffCount > 0 ? .pending : .dim),
        canvas.span("\(stuck) unschedulable", stuck > 0 ? .error : .dim),
      ].suffix(rect.width < 66 ? 1 : 3))
    let theme = canvas.theme
    let now = canvas.context.cluster.now
    let columns = [
      Column("POD", width: 14, weight: 2, priority: 9, cutsMiddle: true),
      Column("QUEUE", width: 13, priority: 8),
      Column("TRIES", width: 5, alignment: .right, priority: 5),
      Column("AGE", width: 5, alignment: .right, priority: 6),
      Column("RETRY", width: 6, alignment: .right, priority: 4),
      Column("REJECTED BY", width: 16, weight: 1, priority: 7),
    ]
    let idle =
      scheduler.isLeader
      ? "no pod waits for a node" : "no scheduler leads"
    canvas.table(.queue, columns, in: inner, placeholder: idle) {
      [queue = model.queue] row, column in
      Self.cell(queue[row], column, now, theme)
    }
  }

  private static func cell(
    _ queued: ControlPlaneStatus.Queued, _ column: Int, _ now: Tick, _ theme: Theme
  ) -> TableCell {
    let waiting = queued.waiting
    switch column {
    case 0: return .text(waiting.pod.name)
    case 1:
      switch queued.place {
      case .active: return .text("active", theme[.changed])
      case .backoff: return .text("backing off", theme[.pending])
      case .unschedulable: return .text("unschedulable", theme[.error])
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
    let title = rect.width < 60 ? "Last choice" : "Scheduler's last choice"
    var words = "none yet"
    if let decision {
      let outcome = decision.node.map { " on \($0)" } ?? " fits no node"
      let room = rect.width - title.count - outcome.count - 6
      words = canvas.wholeWords(max(room, 10)).name(decision.pod.name) + outcome
    }
    let inner = canvas.framed(
      .verdicts, in: rect, title: title, subtitle: [canvas.span(words, .dim)])
    let theme = canvas.theme
    // Give each scoring plugin a column if there is space. Otherwise, only their sum has one.
    let plugins = model.verdicts.first { !$0.scores.isEmpty }?.scores.map(\.plugin) ?? []
    let isRoomy = inner.width >= plugins.reduce(44) { $0 + Self.short($1).count + 2 }
    var columns = [
      Column("NODE", width: 10, widest: 24, weight: 1, priority: 9, cutsMiddle: true),
      Column("SCORE", width: 5, alignment: .right, priority: 8),
    ]
    if isRoomy {
      columns += plugins.map {
        Column(Self.short($0).uppercased(), width: 3, alignment: .right, priority: 5)
      }
    }
    columns.append(Column("VERDICT", width: 20, weight: 6, priority: 7))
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
        guard isTaken || !verdict.isFeasible else { return .text("  " + verdict.name) }
        let mark = isTaken ? theme.glyphs.check : theme.glyphs.cross
        return .spans([
          Span(mark, theme[isTaken ? .ok : .error]), Span(" " + verdict.name),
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
        return isTaken ? .text("chosen", theme[.ok]) : Self.reason(of: verdict, theme)
      default:
        let score = verdict.scores.first { $0.plugin == plugins[column - 2] }
        return .text(score.map { "\($0.weighted)" } ?? "", theme[.dim])
      }
    }
  }

  /// Why a node was rejected, or that it was not.
  private static func reason(of verdict: ControlPlaneStatus.Verdict, _ theme: Theme) -> TableCell {
    if !verdict.isEvaluated { return .text("not evaluated", theme[.dim]) }
    guard !verdict.isFeasible else { return .text("fits", theme[.dim]) }
    let reasons = verdict.reasons.joined(separator: ", ").replacing("node(s) had ", with: "")
      .replacing("node(s) ", with: "")
    let plugin = verdict.plugin?.name ?? ""
    return .forms(reasons.isEmpty ? [plugin] : ["\(reasons) (\(plugin))", reasons], theme[.warn])
  }

  /// A column title for a plugin, such as `Fit` for `NodeResourcesFit`.
  static func short(_ plugin: ControlPlaneStatus.SchedulerPlugin) -> String {
    switch plugin.name {
    case "NodeResourcesFit": "Fit"
    case "NodeResourcesBalancedAllocation": "Balance"
    case "ImageLocality": "Image"
    case "TaintToleration": "Taint"
    case "NodeAffinity": "Node affinity"
    case "InterPodAffinity": "Pod affinity"
    case "PodTopologySpread": "Spread"
    default: plugin.name
    }
  }
}
