import Basics
import Inspection
import KubeAPI
import Lessons

/// The picture's rows: the user's pods or the application's parts, and the steps that the viewer has
/// been shown.
struct PictureRows: RowSource {
  let machines: MachineRows
  /// Nil while the Pods pane shows only slots.
  let application: ApplicationPicture?
  let isApplicationAlone: Bool
  let actions: [ActionLog.Row]
  /// The rows that the application wants.
  let applicationHeight: Int
  private let parts: [RowID]

  var picture: ClusterPicture { machines.picture }

  init(_ context: ScreenContext, layout: OverviewLayout, after last: PictureRows?) {
    let stage = context.parts.stage
    isApplicationAlone = stage.map { !$0.hasMachines } ?? (layout == .application)
    machines = MachineRows(context, hasVerdicts: !isApplicationAlone, after: last?.machines)
    let picture = machines.picture
    let view = context.geometry.view
    let isWide = view.width >= 150 && view.height + context.dockRows >= 34 && picture.hasTiles
    let hasApplication = stage?.has(.application) ?? (isApplicationAlone || isWide)
    let application = hasApplication ? context.cluster.application(picture) : nil
    self.application = application
    let shown = context.snapshot.log.rows.prefix {
      $0.step.id < context.firstUnshownStep ?? TraceID(.max)
    }
    actions =
      stage.map { $0.has(.actions) ? shown.suffix(40).filter { context.tells($0.step) } : [] }
      ?? Array(shown)
    applicationHeight = MachineRows.steady(
      application.map { ApplicationView(picture: picture, application: $0).height } ?? 0,
      last?.applicationHeight)
    var seen: Set<RowID> = []
    parts =
      application?.bands.flatMap { BandView(band: $0, picture: picture).parts }
      .filter { seen.insert($0).inserted }
      ?? picture.workloads.flatMap(\.tiles).map { .pod($0.uid) }
  }

  func count(_ pane: Pane) -> Int? {
    let hasParts = pane == .pods && (picture.hasTiles || application != nil)
    return pane == .actions ? actions.count : hasParts ? parts.count : nil
  }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    pane == .pods ? parts[index] : .action(actions[index].step.record)
  }

  func index(of id: RowID, in pane: Pane) -> Int? {
    guard case .action(let record) = id else { return parts.firstIndex(of: id) }
    return actions.lastIndex { $0.step.record == record }
  }
}
