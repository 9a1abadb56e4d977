import Basics
import Explain
import Inspection
import KubeAPI
import Lessons
import Session
import TerminalCore

/// What a screen may read. Like `ClusterView`, it lasts for one frame or key.
final class ScreenContext {
  let cluster: ClusterView
  let rows: PaneRows
  let screen: ScreenID
  let focus: Pane
  let filter: String
  let isZoomed: Bool
  let isBig: Bool
  let hasOverlay: Bool
  /// The rows that the command log takes from the view.
  let dockRows: Int
  /// The user's command, if the actions pane shows it. One that waits keeps to about so many rows.
  let commandRows: (_ rows: Int, Glyphs) -> [TextRun]
  /// Whether the overview is a picture. Other screens with two layouts open in the same one.
  let prefersPictures: Bool
  /// Whether time is stopped or slow enough to follow single messages.
  let isSlow: Bool
  /// Whether Esc has something to close or stop before it leaves a screen.
  let hasSomethingToClose: Bool
  /// The step of the guided pace that is lit, and the first one that has not been shown yet.
  let step: Step?
  let firstUnshownStep: TraceID?
  /// The pass that the user has just run.
  @Shared private(set) var pass: OpenedPass?
  /// How far the lit step's message has travelled, in thousandths.
  let stepProgress: Int
  /// Nil while it would give away the answer to a question.
  let next: NextWords?
  let isQuizzing: Bool
  let isPuzzling: Bool
  let isInLesson: Bool
  /// The user's command, while it goes on changing the cluster.
  let runningCommand: String?
  let parts: PictureParts
  /// Whether the picture shows what the user has last changed.
  let followsSubject: Bool
  /// Whether a picture marks what is selected.
  let showsSelection: Bool
  /// The terms that a stage must do without, since its lesson has yet to introduce them.
  private let unknownTerms: [Glossary.Term]
  /// When the lesson last saved a snapshot before the scene's timeline began.
  let earlierSnapshot: Tick?
  /// Whether a step belongs on the screen, which on a stage not every one does.
  let tells: (Step) -> Bool
  /// The actor whose decisions a stage keeps open; empty for all.
  let decider: String
  /// Nil until the story is over.
  @Shared private(set) var ending: Ending?
  /// What a lesson's scene has cost, once it has played.
  let sceneEndings: [SceneEnding]
  let isBooting: Bool
  /// Whether a lesson's text leaves the view only a part of a short screen.
  let isUnderNarration: Bool
  let track: TimeTrack
  /// The machines whose loss takes something down, according to what-if.
  let criticalMachines: Set<String>
  /// When the setup ended.
  let openedAt: Tick?
  /// The connected external clients, from the longest form to the shortest.
  let clientLabels: [String]
  let hasClients: Bool
  /// The parts of a scene's focus, while they are being brought into sight.
  let soughtFocus: [SceneFocus]
  /// Where the last frame drew things.
  let geometry: ScreenGeometry
  /// The object that the selected row is about.
  let selectedObject: () -> ObjectReference?
  /// The title and lines of a pod's details.
  let podDetails: (UID) -> (title: String, lines: [SheetLine])

  /// The hop that slow motion shows, and the Service that its request goes to.
  let hop: SlowMotion.Hop?
  let calledService: ObjectReference?
  /// The same screen, about the cluster at the time of a hop.
  let showing: (SlowMotionScreen.Still) -> ScreenContext

  /// - Parameter shared: the layers' context, if the frame has one already.
  init(
    _ state: AppState, showing other: SlowMotionScreen.Still? = nil,
    beside shared: LayerContext? = nil
  ) {
    let layers = shared ?? state.layerContext
    hop = other?.hop
    calledService = other == nil ? nil : state[SlowMotionScreen.self].service
    cluster = other?.cluster ?? ClusterView(state.timeline)
    rows = PaneRows(
      source: state.openScreen.rows, snapshot: other?.snapshot ?? state.snapshot,
      cursors: state.cursors)
    showing = { ScreenContext(state, showing: $0) }
    (screen, focus, filter) = (state.screen, state.focus, state.filter)
    isZoomed = state.isZoomed && other == nil
    isBig = state.isBig || state.framing.isUnderBoard
    isSlow = state.isSlow
    // A command that is given during a pause ends a moment after the last step that it causes.
    let recent = state.guidedPace?.step.flatMap {
      !state.isRunning && state.timeline.now - $0.at < .milliseconds(50) ? $0 : nil
    }
    let opened = other == nil ? state.session.shownPass : nil
    _pass = Shared(wrappedValue: opened)
    let told = state.guidedPace.map { $0.lit ?? recent } ?? state.session.reachedStep
    step = other == nil ? opened?.step ?? told : nil
    firstUnshownStep = state.guidedPace?.firstUnshown
    let paced = state.isRunning ? state.guidedPace?.progress ?? 500 : 500
    stepProgress =
      other == nil ? paced : state[SlowMotionScreen.self].travel.progress(at: state.realNow)
    let stage = layers.sceneStage
    let isMap = state.homeScreen == .topology
    let ownParts = stage.map(PictureParts.stage) ?? .overview
    parts = isMap ? .map : ownParts
    followsSubject = other == nil && state.lesson == nil && !state.isOnCall && !state.isQuizzing
    let stageHidesSelection = stage?.has(.selection) == false && !state.modes.lesson.showsSelection
    showsSelection = other == nil && !state.framing.isForSlide && (isMap || !stageHidesSelection)
    unknownTerms = stage == nil ? [] : state.lesson?.scene.unintroducedTerms ?? []
    earlierSnapshot = stage == nil ? nil : state.lesson?.start.state.snapshotSavedAt
    tells = { stage == nil || state.lesson?.scene.caption(of: $0) != nil }
    next = state.hidesForecasts || other != nil ? nil : state.next
    decider = stage == nil ? "" : state.lesson?.scene.decider ?? ""
    _ending = Shared(
      wrappedValue: state.hidesForecasts || other != nil ? nil : state.session.ending)
    sceneEndings = other == nil ? state.session.sceneEndings : []
    isQuizzing = state.isQuizzing
    isPuzzling = state.isPuzzling
    isInLesson = state.lesson != nil
    runningCommand = state.session.jobs.all.last { $0.isForeseeable && !$0.isRewound }?.title
    isBooting = state.isBooting
    isUnderNarration = state.framing.hidesTabs
    prefersPictures = state[OverviewScreen.self].layout != .tables
    dockRows = CommandLogView(context: layers).height + RoleBar(context: layers).height
    commandRows = { CommandLogView(context: layers).rowsInPane(about: $0, $1) }
    hasOverlay = !state.overlays.isEmpty || state.isInShell
    hasSomethingToClose = !state.filter.isEmpty || state.commandLog.isVisible || state.seek != nil
    (track, clientLabels, geometry) = (state.track, state.clientLabels, state.geometry)
    hasClients = state.session.clients.contains { !$0.connections.isEmpty }
    criticalMachines = state.criticalMachines
    soughtFocus = state.modes.lesson.focusSearch == nil ? [] : Spotlight(state.layerContext).targets
    openedAt = state.session.openedAt
    selectedObject = { state.reference(of: state.selectedRow) }
    podDetails = { uid in
      let details = DetailLines(context: state.layerContext)
      return (
        details.title(of: .pod(uid)), details.podLines(uid) + details.eventLines(of: .pod(uid))
      )
    }
  }

  var snapshot: Snapshot { _read { yield rows.snapshot } }
  func isUnderstood(_ text: String) -> Bool {
    Glossary.terms(in: text, among: unknownTerms).isEmpty
  }

  var observation: Observation { _read { yield rows.snapshot.observation } }
  var masters: [String] { rows.snapshot.masters }
  var selectedRow: RowID? { rows.selected(in: focus) }
  /// The machine that is selected, or that runs the selected component.
  var selectedMachine: String? {
    switch selectedRow {
    case .node(let name)?, .control(_, let name)?: name
    default: nil
    }
  }

  func selectedRow(in pane: Pane) -> RowID? { rows.selected(in: pane) }
  func picture(after last: ClusterPicture?) -> ClusterPicture {
    cluster.picture(
      observation, waits: next != nil && parts.has(.nodeStatus) ? snapshot.health.waits : [],
      after: last)
  }

  func cursor(_ pane: Pane) -> PaneCursor { rows.cursors[pane] }
}
