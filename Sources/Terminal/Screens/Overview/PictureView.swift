import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The overview as a picture: the machines, the workloads, etcd and the controllers' actions. A wide
/// screen adds the application.
struct PictureView {
  let rows: PictureRows
  /// In slow motion, they take the place of the actions.
  var hops: HopList?
  var isChartOpen: Bool = false

  private var picture: ClusterPicture { rows.picture }

  func render(_ canvas: inout Canvas, in visible: Rect) {
    let context = canvas.context
    // A notice is drawn over the panes. A role's bar, or a docked command, cuts their lowest rows off.
    func view(adding rows: Int) -> Rect {
      Rect(x: visible.x, y: visible.y, width: visible.width, height: visible.height + rows)
    }
    let uncut = view(adding: canvas.coveredRows)
    let whole = context.isZoomed ? uncut : view(adding: canvas.coveredRows + context.dockRows)
    let layout = PictureLayout(rows, context, in: whole)
    // A pane needs a row besides its title.
    let places = layout.frames.mapValues { $0.intersection(uncut) }.filter { $0.value.height > 1 }
    if let place = places[.nodes], let plan = layout.plan { renderNodes(plan, &canvas, in: place) }
    if let place = places[.application] {
      renderApplication(&canvas, in: place, isAlone: layout.plan == nil)
    }
    if let place = places[.pods] {
      WorkloadsPane(picture: picture, sketch: rows.sketch)
        .render(&canvas, in: place, takesFocus: places[.application] == nil)
    }
    let covered = coveredByChart(places, context)
    var isEtcdCovered = false
    if let place = places[.loops], covered != .loops {
      isEtcdCovered = renderLoops(&canvas, in: place, beside: places)
    }
    if let place = places[.etcd], !isEtcdCovered {
      MemberRows(picture: picture, path: rows.machines.path).render(&canvas, in: place)
    }
    if let place = places[.actions], covered != .actions {
      renderActions(&canvas, in: place, isBesideLoops: places[.loops] != nil)
    }
    canvas.frame.geometry.isChartOverPanes = covered != nil
    if covered == nil, places[.chart] == nil, hops == nil { ChartPane.offer(&canvas) }
    if let place = places[covered ?? .chart], let chart = context.chart, hops == nil {
      ChartPane(chart: chart).render(&canvas, in: place)
    }
    nameSelectionIfUnmarked(&canvas)
  }

  /// The pane over which the user has opened the chart.
  private func coveredByChart(_ places: [PictureLayout.Place: Rect], _ context: ScreenContext)
    -> PictureLayout.Place?
  {
    let wantsDecision = context.focus == .actions || context.pass != nil || rows.openedLoop != nil
    guard isChartOpen, context.chart != nil, places[.chart] == nil, !wantsDecision else {
      return nil
    }
    return [.loops, .actions].first { places[$0] != nil }
  }

  private func renderApplication(_ canvas: inout Canvas, in rect: Rect, isAlone: Bool) {
    guard let application = rows.application else { return }
    let title = "Application"
    let change = isAlone ? rows.sketch?.words(columns: rect.width - title.count - 6, canvas) : nil
    let inner = canvas.framed(.pods, in: rect, title: title, subtitle: change ?? [])
    let view = ApplicationView(picture: picture, application: application)
    if isAlone {
      view.render(&canvas, in: inner.inset(horizontal: 1))
    } else {
      view.renderStrips(&canvas, in: inner.inset(horizontal: 1))
    }
  }

  /// Returns whether it has taken the place of etcd's pane.
  private func renderLoops(
    _ canvas: inout Canvas, in rect: Rect, beside places: [PictureLayout.Place: Rect]
  ) -> Bool {
    guard let board = rows.board else { return false }
    let isBesideOthers = places[.actions] != nil
    let spare = isBesideOthers ? .zero : places[.etcd] ?? .zero
    guard let hops, !isBesideOthers else {
      return LoopPanes(rows: rows, board: board, isBesideOthers: isBesideOthers)
        .render(&canvas, in: rect, spare: spare)
    }
    hops.render(&canvas, in: rect)
    return false
  }

  private func renderActions(_ canvas: inout Canvas, in rect: Rect, isBesideLoops: Bool) {
    if let hops { return hops.render(&canvas, in: rect) }
    if let newest = rows.actions.last {
      canvas.spot(.action(newest.step.record), of: .actions, in: rect.row(0))
    }
    DecisionPane(actions: rows.actions, decision: rows.decision).render(
      &canvas, in: rect, title: isBesideLoops ? "Steps, newest first" : nil)
  }

  /// Keys act on what is selected, even if the picture has no room for it.
  private func nameSelectionIfUnmarked(_ canvas: inout Canvas) {
    let context = canvas.context
    guard !canvas.frame.marksSelection, context.rules.showsSelection, !context.hasOverlay,
      let selectedName = context.selectedName,
      let pane = canvas.frame.geometry.panes[context.focus] ?? canvas.frame.geometry.panes[.nodes]
    else { return }
    let name = canvas.wholeWords(pane.width * 2 / 3).name(selectedName)
    let label = canvas.span(" " + canvas.glyphs.selected + name, .borderFocused)
    let place = pane.row(0).cut(right: 1).rest.cut(left: "Application".count + 2).rest
    canvas.frame.buffer.fill(place, canvas.theme.base)
    canvas.line([label], in: place)
  }

  private func renderNodes(_ plan: MachinePlan, _ canvas: inout Canvas, in rect: Rect) {
    let subtitle = nodeCounts(canvas, isBrief: rect.width < 100 && !picture.queue.isEmpty)
    // The mark on the selection shows that this pane has the focus.
    let title = PaneFrame(title: Pane.nodes.title, isFocused: false, subtitle: subtitle)
    canvas.frame.geometry.panes[.nodes] = rect
    let inner = title.render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme)
    MachineDiagram(rows: rows.machines, plan: plan).render(&canvas, in: inner.inset(horizontal: 1))
    QueueNotice(rows: rows.machines).render(&canvas, in: title.freeRule(in: rect))
  }

  /// What the cluster believes of its nodes, and what is really so.
  private func nodeCounts(_ canvas: borrowing Canvas, isBrief: Bool) -> [Span] {
    let context = canvas.context
    let nodes = context.observation.nodes
    let belief = "\(nodes.readyCount) of \(nodes.count { $0.age != nil }) Ready"
    let health = context.snapshot.health
    guard health.frozenBy == nil, health.staleCaches.isEmpty else {
      return canvas.subtitle(counts: belief)
    }
    guard !context.observation.faults.isEmpty else { return [canvas.span(belief)] }
    let off = nodes.count { !$0.isPowered }
    let cut = nodes.count { $0.isPowered && context.cluster.isCutOff($0.host) }
    let style = canvas.colour(.error).adding(.bold)
    func trouble(_ count: Int, _ state: String) -> Span {
      Span("\(count) of \(nodes.count) \(count == 1 ? "is" : "are") \(state)", style)
    }
    // The cards say what the cluster believes of those that are broken.
    let isAnyOtherUnready = nodes.contains {
      !$0.isReady && $0.isPowered && !context.cluster.isCutOff($0.host)
    }
    switch (off, cut) {
    case (1..., 0) where !isAnyOtherUnready: return [trouble(off, "off")]
    case (0, 1...) where !isAnyOtherUnready: return [trouble(cut, "cut off")]
    default:
      let troubles = [(off, "off"), (cut, "cut off")].filter { $0.0 > 0 && !isBrief }
      return [canvas.span(belief)]
        + troubles.flatMap { [canvas.span(", "), Span("\($0) \($1)", style)] }
    }
  }

}

extension ScreenContext {
  fileprivate var selectedName: String? {
    switch selectedRow {
    case .control(let role, let host)?: "\(role.shortName) on \(host)"
    case .member(let name)?, .host(let name)?: name
    // A worker that has no card is named by its zone.
    case .action?, .node?: nil
    default: selectedObject()?.key.name
    }
  }
}
