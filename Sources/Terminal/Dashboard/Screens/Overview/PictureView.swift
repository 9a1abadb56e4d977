import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The overview as a picture: machines, workloads, etcd and the controllers' actions.
struct PictureView {
  let rows: PictureRows

  private var picture: ClusterPicture { rows.picture }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    let frame = canvas.style == .boxes ? 2 : 1
    var places: [Pane: Rect] = [context.focus == .control ? .nodes : context.focus: rect]
    // The command log covers the lowest panes, so that the picture stays still when it opens.
    let visible = rect
    let rect = Rect(x: rect.x, y: rect.y, width: rect.width, height: rect.height + context.dockRows)
    if !context.isZoomed, rows.isApplicationAlone {
      let (top, actions) = rect.cut(bottom: rect.height >= 15 ? max(rect.height / 6, 3) + frame : 0)
      places = [.pods: top, .actions: actions]
    } else if !context.isZoomed, rows.application != nil {
      let (top, below) = rect.cut(top: rect.height * 12 / 25)
      let (application, side) = below.cut(right: rect.width * 3 / 8)
      let (etcd, actions) = side.cut(top: max(context.observation.members.count, 1) + frame)
      places = [.nodes: top, .pods: application, .etcd: etcd, .actions: actions]
    } else if !context.isZoomed {
      let wanted = max(picture.workloads.count + 1, context.observation.members.count, 3)
      // Below 19 rows the actions go first, and then the workloads shrink.
      let middle = min(min(wanted, max(rect.height / 5, 3)) + frame, max(rect.height - 9, 0))
      let least = rect.height - middle >= 13 ? max(rect.height / 6, 3) + frame : 0
      let nodes = min(
        rect.height - middle - least,
        MachineCards.preferredHeight(context.observation, width: rect.width) + frame)
      let (top, below) = rect.cut(top: nodes)
      let (between, actions) = below.cut(top: middle)
      let (pods, etcd) = between.cut(right: min(max(rect.width * 2 / 5, 35), rect.width / 2))
      places = [
        .nodes: top, .pods: pods.cut(right: frame == 1 ? 1 : 0).rest, .etcd: etcd,
        .actions: actions,
      ]
    }
    places = places.mapValues { $0.intersection(visible) }
    if let place = places[.nodes] { renderNodes(&canvas, in: place) }
    if let place = places[.pods], place.height > frame { renderPods(&canvas, in: place) }
    if let place = places[.etcd], place.height > frame { renderEtcd(&canvas, in: place) }
    if let place = places[.actions], place.height > frame { renderActions(&canvas, in: place) }
  }

  private func renderNodes(_ canvas: inout Canvas, in rect: Rect) {
    let nodes = canvas.context.observation.nodes
    let dead = nodes.count { !$0.isPowered && $0.ready == "True" }
    let registered = nodes.count { $0.age != nil }
    let counts =
      "\(nodes.readyCount) of \(registered) Ready" + (dead > 0 ? ", but \(dead) of them off" : "")
      + (picture.queue.isEmpty ? "" : "; \(counted(picture.queue.count, "pod")) without a node")
    let inner = canvas.framed(.nodes, in: rect, subtitle: canvas.subtitle(counts: counts))
    MachineCards(picture: picture, choice: rows.choice?.choice).render(&canvas, in: inner)
    guard canvas.style == .boxes, picture.hasTiles else { return }
    let edge = rect.row(rect.height - 1).inset(horizontal: 2)
    let legend = TileLegend.line(columns: edge.width - 2, canvas)
    canvas.frame.buffer.spans(
      [Span(" ")] + legend + [Span(" ")], in: edge, base: canvas.theme[.text])
  }

  private func renderPods(_ canvas: inout Canvas, in rect: Rect) {
    if let application = rows.application {
      let legend = TileLegend.current(picture, columns: rect.width - 22, canvas)
      let inner = canvas.framed(.pods, in: rect, title: "Application", subtitle: legend)
      return ApplicationView(picture: picture, application: application)
        .render(&canvas, in: inner.inset(horizontal: 1))
    }
    var subtitle: [Span] = []
    if canvas.isFocused(.pods), case .pod(let uid)? = canvas.context.selectedRow(in: .pods),
      let pod = canvas.context.observation.pods[uid]
    {
      subtitle = [
        canvas.span(pod.key.name + (rect.width > 60 ? " " + pod.summary.status : ""), .title)
      ]
    } else if canvas.style == .rules {
      subtitle = TileLegend.current(picture, columns: rect.width - 14, canvas)
    }
    let inner = canvas.framed(.pods, in: rect, subtitle: subtitle)
    WorkloadSlots(picture: picture).render(&canvas, in: inner.cut(left: 1).rest)
  }

  private func renderEtcd(_ canvas: inout Canvas, in rect: Rect) {
    let observation = canvas.context.observation
    let quorum = canvas.span(
      observation.quorumLine(columns: rect.width - 14), observation.quorumRole)
    let inner = canvas.framed(.etcd, in: rect, subtitle: [quorum])
    let members = observation.members
    let selected = canvas.isFocused(.etcd) ? canvas.context.cursor(.etcd).index : -1
    // The selected member, the leader and those in trouble are never the ones left out.
    let shown = members.indices.sorted { a, b in
      let ranks = [a, b].map {
        $0 == selected
          ? 0
          : members[$0].role == .leader
            ? 1 : EtcdPane.mark(members[$0], canvas.glyphs).1 == .follower ? 3 : 2
      }
      return (ranks[0], a) < (ranks[1], b)
    }.prefix(inner.height).sorted()
    for (row, index) in shown.enumerated() {
      renderMember(members[index], isSelected: index == selected, &canvas, in: inner.row(row))
    }
  }

  private func renderMember(
    _ member: Observation.Member, isSelected: Bool, _ canvas: inout Canvas, in rect: Rect
  ) {
    let members = canvas.context.observation.members
    let (sign, role) = EtcdPane.mark(member, canvas.glyphs)
    let isUp = member.state == .running
    var word = !isUp ? member.state.word : member.isReachable ? EtcdPane.word(member) : "cut off"
    if member.isRemoved { word = "removed" }
    if canvas.context.cluster.isAbsent(canvas.context.cluster.processes[member.process]) {
      return canvas.line("  \(member.name) has no member", .dim, in: rect)
    }
    var name = Span(member.name, canvas.theme[.text])
    if canvas.context.isActing(.etcd, on: member.name) { name.style = canvas.litStyle }
    if isSelected { name.style = canvas.theme.selected(canvas.theme[.text], active: true) }
    let head = [
      Span((isSelected ? canvas.glyphs.selected : sign) + " ", canvas.colour(role)), name,
      Span(" " + padded(word, 10), canvas.colour(role == .follower ? .text : role)),
    ]
    canvas.line(head, in: rect)
    canvas.spot(.member(member.name), of: .etcd, in: rect)
    let rest = rect.cut(left: head.width).rest
    if let wait = picture.waits.first(where: { $0.kind == .election && $0.host == member.name }) {
      return canvas.waitBar(wait, labels: wait.kind.labels, in: rest)
    }
    let last = members.map(\.lastIndex).max() ?? 0
    let label = rest.width >= 24 ? " entry " : " #"
    let room = rest.width - String(last).count - label.count - 1
    let count = min(UInt64(max(min(room, 24), 0)), last)
    guard count > 0, member.lastIndex > 0 else { return }
    let isAscii = canvas.glyphs.alphabet == .ascii
    let cells = (last - count + 1...last).map {
      $0 > member.lastIndex
        ? " " : $0 <= member.commit ? (isAscii ? "#" : "■") : (isAscii ? "-" : "□")
    }
    canvas.line(
      [
        Span(cells.joined(), canvas.colour(isUp ? .info : .dim)),
        canvas.span(label + String(member.lastIndex), .dim),
      ], in: rest)
  }

  private func renderActions(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed(.actions, in: rect)
    let next = NextAction(rows: rows, context: canvas.context).find()
    let (list, _) = inner.cut(bottom: next == nil ? 0 : 1)
    let cursor = canvas.context.cursor(.actions)
    let fitted = ListCursor(selected: cursor.index, offset: cursor.offset).fitted(
      count: rows.steps.count, visible: list.height)
    canvas.frame.geometry.rows[.actions] = list.height
    let shown = rows.steps.dropFirst(fitted.offset).prefix(list.height)
    let actorWidth = inner.width >= 100 ? 26 : inner.width >= 78 ? 19 : 15
    let ellipsis = canvas.glyphs.ellipsis
    func line(_ time: String, _ actor: String, _ action: String, _ style: Style) -> [Span] {
      let name = TextWidth.truncated(actor, columns: actorWidth - 1, ellipsis: ellipsis)
      return [
        canvas.span(" " + padded(time, 8), .dim), canvas.span(padded(name, actorWidth), .info),
        Span(action, style),
      ]
    }
    var lines = shown.map { step in
      let style = canvas.colour(step.isTrouble ? .warn : step.role == nil ? .title : .text)
      return line(
        String(clockText(step.at).prefix { $0 != "." }), step.actor, step.action.text,
        step.id == canvas.context.step?.id ? style.adding(.bold) : style)
    }
    canvas.frame.statements += shown.map(\.action)
    if let next {
      lines.append(line("next", next.actor, next.action.text, canvas.theme[.dim]))
      canvas.frame.statements.append(next.action)
      let bar = inner.row(lines.count - 1).cut(left: lines[lines.count - 1].width + 1).rest.cut(
        left: 24
      ).left
      if let wait = next.wait, bar.width >= 12 {
        canvas.waitBar(wait, labels: ["in"], in: bar.cut(right: 1).rest)
      }
    }
    for (row, spans) in lines.enumerated() {
      canvas.line(spans, in: inner, row: row)
      guard row < shown.count else { continue }
      canvas.spot(.action(shown[shown.startIndex + row].id), of: .actions, in: inner.row(row))
      if canvas.isFocused(.actions), fitted.offset + row == fitted.selected {
        canvas.frame.buffer.restyle(
          inner.row(row), canvas.theme.selected(canvas.theme[.text], active: true))
      }
    }
  }
}
