import Basics
import Inspection
import KubeAPI
import Lessons
import Story

/// The picture's rows: the user's pods or the application's parts, and the steps that the viewer has
/// been shown.
package struct PictureRows: RowSource {
  @Shared private(set) var machines: MachineRows
  /// Nil while the Pods pane shows only slots.
  private let reading: ApplicationReading?
  let isApplicationAlone: Bool
  let actions: [ActionLog.Row]
  @Shared private(set) var decision: OpenedDecision?
  /// What the user has changed, if that can be drawn.
  @Shared private(set) var sketch: SubjectSketch?
  /// Nil in a cluster with too many pods, and on a stage without loops.
  @Shared private(set) var board: LoopBoard?
  /// The latest step of the loop whose decision the user has opened.
  let openedLoop: Step?
  /// The steps so far, for a stage that draws control loops.
  let controlSteps: [Step]
  /// The rows that the application wants.
  let applicationHeight: Int
  private let parts: [RowID]
  private let places: [RowID: Int]
  private let components: ComponentRows

  var picture: ClusterPicture { machines.picture }
  var application: ApplicationPicture? { reading?.application }

  /// - Parameter dismissed: the user's step whose subject the user has given up.
  init(
    _ context: ScreenContext, layout: OverviewLayout, dismissed: TraceID? = nil,
    opened: RowID? = nil,
    after last: PictureRows?
  ) {
    let stage = context.parts.stage
    isApplicationAlone = stage.map { !$0.hasMachines } ?? (layout == .application)
    let all = context.rules.isPuzzling ? [] : context.snapshot.log.rows
    // A lesson does not explain how its cluster has booted.
    let first =
      context.rules.isInLesson ? all.firstIndex { [.user, .opening].contains($0.step.actor) } : nil
    let shown = all.dropFirst(first ?? 0).prefix {
      $0.step.id < context.firstUnshownStep ?? TraceID(.max) || context.step.map($0.holds) == true
    }
    let start =
      context.rules.followsSubject ? shown.lastIndex { StorySubject.begins(with: $0.step) } : nil
    let action = start.flatMap { shown[$0].step.record == dismissed ? nil : shown[$0].step }
    let machines = MachineRows(
      context, hasVerdicts: !isApplicationAlone, following: action, after: last?.machines)
    let sketch = machines.subject.flatMap {
      context.cluster.sketch(
        of: $0, after: shown[(start ?? shown.startIndex)...].flatMap(\.step.parts))
    }
    _machines = Shared(wrappedValue: machines)
    let picture = machines.picture
    let view = context.geometry.view

    let isWide =
      view.width >= PictureLayout.sizeForSidePanes.width && picture.hasTiles && !context.isBig
      && context.geometry.plannedHeight >= PictureLayout.heightForApplication
    let hasApplication = stage?.has(.application) ?? (isApplicationAlone || isWide)
    reading = hasApplication ? ApplicationReading(context, picture, after: last?.reading) : nil
    let application = reading?.application
    _sketch = Shared(wrappedValue: sketch)

    actions =
      stage.map {
        $0.has(.actions)
          ? shown.suffix(40).filter {
            context.rules.tells($0.step)
          } : []
      }
      ?? Array(shown)
    controlSteps = stage?.has(.controlLoops) == true ? shown.map(\.latest) : []
    let hasLoops = picture.hasTiles && (stage?.has(.loops) ?? !isApplicationAlone)
    let board =
      hasLoops
      ? LoopBoard(picture, actions: shown.filter { context.rules.tells($0.step) }, context) : nil
    _board = Shared(wrappedValue: board)
    let openedRow = board?.rows.first { $0.id == opened && context.selectedRow == opened }
    openedLoop = openedRow.flatMap { row in shown.last { $0.step.actor == row.actor }?.latest }
    let decision = OpenedDecision.shown(
      among: stage?.has(.actions) == false ? Self.decisions(among: shown, context) : actions,
      opened: openedLoop, context, after: last?.decision)
    _decision = Shared(wrappedValue: decision)
    applicationHeight = MachineRows.steady(
      application.map { ApplicationView(picture: picture, application: $0).height } ?? 0,
      last?.applicationHeight)
    var seen: Set<RowID> = []
    let loose = application?.loose.flatMap(\.links).compactMap(\.reference).map(RowID.init) ?? []
    let banded = application?.bands.flatMap { BandView(band: $0, picture: picture).parts }
    parts =
      banded.map { ($0 + loose).filter { seen.insert($0).inserted } }
      ?? picture.workloads.flatMap(\.tiles).map { .pod($0.uid) }
    places = Dictionary(parts.enumerated().map { ($1, $0) }) { first, _ in first }
    components = .of(context.cluster, after: last?.components)
  }

  /// What a stage without a list of actions may open.
  private static func decisions(among rows: ArraySlice<ActionLog.Row>, _ context: ScreenContext)
    -> [ActionLog.Row]
  {
    let newest = rows.suffix(40).last { row in
      let isOwn = context.rules.decider.isEmpty || row.step.actor.name == context.rules.decider
      return isOwn && row.step.isDecision && context.rules.tells(row.step)
    }
    return newest.map { [$0] } ?? []
  }

  package func count(_ pane: Pane) -> Int? {
    switch pane {
    case .actions: actions.count
    case .control: components.rows.count
    case .loops: board?.rows.count ?? 0
    case .pods where picture.hasTiles || application != nil: parts.count
    default: nil
    }
  }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    switch pane {
    case .pods: parts[index]
    case .control: components.rows[index]
    case .loops: board?.rows[index].id
    default: .action(actions[index].step.record)
    }
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    if pane == .loops { return board?.index(of: id) }
    guard case .action(let record) = id else {
      return pane == .control ? components.index(of: id) : places[id]
    }
    return actions.lastIndex { $0.step.record == record }
  }
}
