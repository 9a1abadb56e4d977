import Inspection
import Lessons
import TerminalCore

/// The Overview's picture with only the parts that a lesson's scene asks for.
package struct StageView {
  let rows: PictureRows
  let stage: Scene.Stage

  /// The text above a stage is no wider either.
  package static let widest: Int = 120
  /// Below this width, two panes do not stand side by side.
  private static let widthForTwoPanes: Int = 76
  private static let queueRows: Int = 1
  private static let insetWidth: Int = 60

  private var picture: ClusterPicture { rows.picture }
  private var listedWorkloads: Int { picture.workloads.count { !$0.isFolded } }

  func render(_ canvas: inout Canvas, in visible: Rect) {
    // Notices and the command log cover the lowest rows, so that the picture stays still.
    let width = min(visible.width, Self.widest)
    var rest = Rect(
      x: visible.x + (visible.width - width) / 2, y: visible.y, width: width,
      height: visible.height + canvas.coveredRows)
    func take(_ count: Int) -> Rect {
      defer { rest = rest.cut(top: count).rest }
      return rest.cut(top: count).top
    }
    let access = stage.has(.access) ? AccessRows(canvas.context.cluster) : nil
    let accessHeight = access?.height ?? 0
    let call = CallPane(stage: stage)
    let isInsetBelow = !EtcdInset.isBesideMaster(canvas.context, width: width - 2)
    let insetHeight = isInsetBelow ? EtcdInset.rows(on: stage) : 0
    let cloudHeight = stage.has(.cloudProvider) && isInsetBelow ? CloudCard.rows : 0
    let loopsHeight = stage.has(.controlLoops) ? ControlLoopPane.rows : 0
    let middle = middleHeight(canvas.context, width: width)
    let endings = SceneEndingPane(stage: stage, width: width)
    let leastActions = max(leastActionsHeight, endings.height)
    let loops = rows.board == nil ? 0 : LoopBand.leastRows
    let panes = call.height + cloudHeight + loopsHeight + middle + loops + leastActions
    let room = rest.height - accessHeight - insetHeight - panes
    if stage.has(.topologies) {
      _ = take(TopologyPair().render(&canvas, in: rest.cut(top: room).top))
    } else if stage.hasMachines {
      let plan = plan(canvas.context, width: width, room: room)
      let place = take(plan.outline.neededHeight)
      canvas.frame.geometry.panes[.nodes] = place
      MachineDiagram(rows: rows.machines, plan: plan).render(
        &canvas, in: place.inset(horizontal: 1))
      if rest.height > insetHeight + panes, stage.has(.workers), loops == 0 {
        QueueNotice(rows: rows.machines).render(&canvas, in: take(Self.queueRows))
      }
    }
    if insetHeight > 0 {
      let place = take(max(min(insetHeight, rest.height - panes), 2))
      canvas.draw(in: place.centered(width: min(width - 2, Self.insetWidth), height: place.height))
      {
        EtcdInset(stage: stage, picture: $0).box
      }
    }
    call.render(&canvas, in: take(call.height))
    if cloudHeight > 0 {
      canvas.draw(in: take(cloudHeight).inset(horizontal: 1)) { CloudCard(picture: $0).box }
    }
    if loopsHeight > 0 {
      ControlLoopPane(picture: picture, steps: rows.controlSteps)
        .render(&canvas, in: take(loopsHeight))
    }
    access?.render(&canvas, in: take(accessHeight))
    renderMiddle(&canvas, in: take(min(middle, max(rest.height - loops - leastActions, 2))))
    if let board = rows.board {
      let place = take(min(LoopBand.usualRows, max(rest.height - leastActions, LoopBand.leastRows)))
      LoopBand(board: board).render(&canvas, in: place)
    }
    if !canvas.context.sceneEndings.isEmpty {
      endings.render(&canvas, in: take(min(rest.height, SceneEndingPane.mostRows)))
    } else if leastActionsHeight > 0, rest.height > 1 {
      DecisionPane(actions: rows.actions, decision: rows.decision).render(
        &canvas, in: take(min(rest.height, 14)), title: stage.has(.actions) ? nil : "Decision")
    }
    canvas.frame.geometry.stage = Rect(
      x: rest.x, y: visible.y, width: width, height: rest.y - visible.y)
  }

  private func plan(_ context: ScreenContext, width: Int, room: Int) -> MachinePlan {
    func largest(rows most: Int) -> MachinePlan {
      MachinePlan.largest(rows.machines, context, width: width - 2, most: most)
    }
    guard stage.has(.workers), rows.board == nil else { return largest(rows: room) }
    let besideQueue = largest(rows: room - Self.queueRows)
    return besideQueue.isSqueezed && picture.queue.isEmpty ? largest(rows: room) : besideQueue
  }

  /// With its title.
  private var leastActionsHeight: Int { stage.has(.actions) || stage.has(.decision) ? 4 : 0 }

  /// The rows of the workloads or the application, and of etcd's members, with their titles.
  private func middleHeight(_ context: ScreenContext, width: Int) -> Int {
    let members = stage.has(.members) ? context.observation.members.count + 1 : 0
    return width >= Self.widthForTwoPanes ? max(podsHeight, members) : podsHeight + members
  }

  private var podsHeight: Int {
    if stage.has(.application) { return rows.applicationHeight + (stage.hasMachines ? 0 : 1) }
    return stage.has(.workloads) ? max(listedWorkloads, 1) + 1 : 0
  }

  private func renderMiddle(_ canvas: inout Canvas, in rect: Rect) {
    guard rect.height > 1 else { return }
    var (pods, members) = (rect, rect)
    if stage.has(.members), podsHeight > 0, rect.width >= Self.widthForTwoPanes {
      (pods, members) = rect.cut(right: rect.width / 2)
      pods = pods.cut(right: 1).rest
    } else if podsHeight > 0 {
      (pods, members) = rect.cut(top: podsHeight)
    }
    if stage.has(.members), members.height > 1 {
      MemberRows(picture: picture, path: rows.machines.path).render(&canvas, in: members)
    }
    if let application = rows.application {
      let inner = canvas.framed(.pods, in: pods, title: "Application")
      ApplicationView(picture: picture, application: application)
        .render(&canvas, in: inner.inset(horizontal: 1))
    } else if podsHeight > 0 {
      let inner = canvas.framed(.pods, in: pods).cut(top: listedWorkloads).top
      guard !inner.isEmpty else { return }
      WorkloadSlots(picture: picture).render(&canvas, in: inner.inset(horizontal: 1))
    }
  }
}
