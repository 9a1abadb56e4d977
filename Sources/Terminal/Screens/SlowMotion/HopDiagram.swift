import Story
import TerminalCore
import Widgets

/// The machines without the overview's panes, and below them the way of a user's request.
struct HopDiagram {
  let hop: SlowMotion.Hop
  let path: RequestPath?

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let titleRows = 1
    let wanted = path.map { RequestPicture.height(of: $0) + titleRows } ?? 0
    let upper = rect.cut(bottom: min(wanted, max(rect.height / 4, 3))).rest
    var bottom = renderCluster(&canvas, in: upper)
    if let path {
      let gap = rect.bottom - bottom > wanted ? 1 : 0
      let place = rect.cut(top: bottom + gap - rect.y).rest.cut(top: wanted).top
      let inner = canvas.framed("A user's request", in: place).inset(horizontal: 1)
      canvas.draw(in: inner) { RequestPicture(path: path, hop: hop, picture: $0).box }
      bottom = place.bottom
    }
    canvas.frame.geometry.stage = rect.cut(top: bottom - rect.y).top
  }

  /// Returns the first row that it has left free.
  private func renderCluster(_ canvas: inout Canvas, in rect: Rect) -> Int {
    let context = canvas.context
    let stage = context.parts.stage
    if let stage, !stage.hasMachines {
      StageView(rows: PictureRows(context, layout: .picture, after: nil), stage: stage)
        .render(&canvas, in: rect)
      return min(canvas.frame.geometry.stage.bottom, rect.bottom)
    }
    let width = stage == nil ? rect.width : min(rect.width, StageView.widest)
    let area = rect.centered(width: width, height: rect.height).inset(horizontal: 1)
    let rows = MachineRows(context, hasVerdicts: false, after: nil)
    let plan = MachinePlan.largest(rows, context, width: area.width, most: area.height)
    let place = area.cut(top: plan.outline.neededHeight).top
    MachineDiagram(rows: rows, plan: plan).render(&canvas, in: place)
    return place.bottom
  }
}
