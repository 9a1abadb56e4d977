import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The overview as a picture: NOW and NEXT, and then the machines, the workloads, etcd and the
/// controllers' actions. A wide screen adds the application.
struct PictureView {
  let rows: PictureRows

  private var picture: ClusterPicture { rows.picture }

  func render(_ canvas: inout Canvas, in visible: Rect) {
    let context = canvas.context
    // The command log and a notice take no rows from the machines, so that these stay still.
    let rect = Rect(
      x: visible.x, y: visible.y, width: visible.width,
      height: visible.height + (context.isZoomed ? 0 : context.dockRows + canvas.coveredRows))
    var layout = PictureLayout(rows, context, in: rect)
    if context.dockRows > 0 { layout.keepActions(within: visible) }
    var places: [Pane: Rect] = [context.focus == .control ? .nodes : context.focus: rect]
    var slots = Rect.zero
    if !context.isZoomed {
      places = [
        .nodes: layout.nodesPlace, .pods: layout.middlePlace, .actions: layout.actionsPlace,
      ]
      if !rows.isApplicationAlone {
        let width =
          rows.application == nil ? max(rect.width * 2 / 5, 35) : max(rect.width * 3 / 10, 48)
        let (pods, side) = layout.middlePlace.cut(right: min(width, rect.width / 2))
        places[.pods] = pods.cut(right: 1).rest
        let members =
          rows.application == nil
          ? side.height : min(context.observation.members.count + 1, side.height - 2)
        (slots, places[.etcd]) = (
          side.cut(bottom: members).rest.intersection(visible), side.cut(bottom: members).bottom
        )
      }
      if !layout.outlookPlace.isEmpty, visible.height >= OutlookLines.rows {
        OutlookLines().render(&canvas, in: layout.outlookPlace)
      }
    }
    places = places.mapValues { $0.intersection(visible) }.filter { $0.value.height > 1 }
    var legend = Legend()
    if let place = places[.nodes] { legend.machines = renderNodes(layout.plan, &canvas, in: place) }
    if let place = places[.pods] { legend.pods = renderPods(&canvas, in: place) }
    if slots.height > 1 {
      WorkloadSlots(picture: picture).render(
        &canvas, in: canvas.framed("Pods", in: slots).cut(left: 1).rest)
    }
    if let place = places[.etcd] { MemberRows(picture: picture).render(&canvas, in: place) }
    if let place = places[.actions] {
      ActionRows(rows: rows.actions).render(&canvas, in: canvas.framed(.actions, in: place))
      legend.spare = Self.free(in: place, after: Pane.actions.title)
    }
    legend.render(
      &canvas,
      remark: canvas.frame.geometry.screens.isEmpty && !context.isUnderNarration ? "1-0 Views" : nil
    )
  }

  /// The part of a pane's title rule that has no words.
  static func free(in pane: Rect, after title: String, before subtitle: [Span] = []) -> Rect {
    pane.row(0).cut(left: title.count + 4).rest.cut(
      right: subtitle.isEmpty ? 0 : subtitle.width + 3
    ).rest
  }

  private func renderNodes(_ plan: MachinePlan, _ canvas: inout Canvas, in rect: Rect) -> Rect {
    let nodes = canvas.context.observation.nodes
    let dead = nodes.count { !$0.isPowered && $0.ready == "True" }
    let counts =
      "\(nodes.readyCount) of \(nodes.count { $0.age != nil }) Ready"
      + (dead > 0 && (rect.width >= 100 || picture.queue.isEmpty)
        ? ", but \(dead) of them off" : "")
    let health = canvas.context.snapshot.health
    let isCurrent = health.frozenBy == nil && health.staleCaches.isEmpty
    let subtitle = isCurrent ? [canvas.span(counts)] : canvas.subtitle(counts: counts)
    let inner = canvas.framed(.nodes, in: rect, subtitle: subtitle)
    let beside = MachineCards(rows: rows.machines, plan: plan).render(&canvas, in: inner)
      .besideBalancer
    let notice = QueueNotice(rows: rows.machines)
    let rule = Self.free(in: rect, after: "[3] " + Pane.nodes.title, before: subtitle)
    guard beside.isEmpty else {
      _ = notice.render(&canvas, in: beside)
      return rule
    }
    return rule.cut(left: notice.render(&canvas, in: rule)).rest
  }

  private func renderPods(_ canvas: inout Canvas, in rect: Rect) -> Rect {
    if let application = rows.application {
      let inner = canvas.framed(.pods, in: rect, title: "Application")
      ApplicationView(picture: picture, application: application)
        .render(&canvas, in: inner.inset(horizontal: 1))
      return Self.free(in: rect, after: "[4] Application")
    }
    var subtitle: [Span] = []
    if canvas.isFocused(.pods), case .pod(let uid)? = canvas.context.selectedRow(in: .pods),
      let pod = canvas.context.observation.pods[uid]
    {
      subtitle = [
        canvas.span(pod.key.name + (rect.width > 60 ? " " + pod.summary.status : ""), .title)
      ]
    }
    let inner = canvas.framed(.pods, in: rect, subtitle: subtitle)
    WorkloadSlots(picture: picture).render(&canvas, in: inner.cut(left: 1).rest)
    return Self.free(in: rect, after: "[4] " + Pane.pods.title, before: subtitle)
  }
}
