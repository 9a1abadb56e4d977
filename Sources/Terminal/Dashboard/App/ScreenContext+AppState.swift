import Basics
import Inspection
import Lessons
import Screens
import Session
import StoryPlayback

extension ScreenContext {
  /// - Parameter shared: the layers' context, if the frame has one already.
  convenience init(
    _ state: AppState, showing other: OtherCluster? = nil,
    beside shared: LayerContext? = nil
  ) {
    let rows = PaneRows(
      source: state.openScreen.source, snapshot: other?.snapshot ?? state.snapshot,
      cursors: state.cursors)
    self.init(
      other?.cluster ?? ClusterView(state.timeline), rows: rows, screen: state.screen,
      focus: state.focus, showing: { ScreenContext(state, showing: $0) })
    let layers = shared ?? state.layerContext
    hop = other?.hop
    calledService = other == nil ? nil : state[SlowMotionScreen.self].service
    filter = state.filter
    isZoomed = state.isZoomed && other == nil
    isBig = state.isBig || state.framing.isUnderBoard
    isSlow = state.isSlow
    pass = other == nil ? state.session.storyStatus.stop?.pass : nil
    step = other == nil ? state.litStep : nil
    firstUnshownStep = state.guidedPace?.firstUnshown
    stepProgress =
      other == nil
      ? state.stepProgress : state[SlowMotionScreen.self].travel.progress(at: state.realNow)
    hasRoomForUsers = state.hasRoomForUsers
    let stage = layers.sceneStage
    let isMap = state.homeScreen == .topology
    let ownParts = stage.map(PictureParts.stage) ?? .overview
    parts = isMap ? .map : ownParts
    rules = ViewRules(state, on: stage, isOfOtherCluster: other != nil)
    earlierSnapshot = stage == nil ? nil : state.lesson?.start.state.snapshotSavedAt
    next = state.hidesForecasts || other != nil ? nil : state.next
    chart = other == nil ? StoryEnding(state: state).chart : nil
    hasEnded = chart != nil && StoryEnding(state: state).ending != nil
    storyChart = { state.session.storyStatus.chart }
    isReadingStep = state.session.storyStatus.isReadingStep
    sceneEndings = other == nil ? state.session.sceneEndings : []
    closeUp = { CloseUpFacts(state.session) }
    runningCommand = state.session.jobs.all.last { $0.isForeseeable && !$0.isRewound }?.title
    isBooting = state.isBooting
    prefersPictures = state[OverviewScreen.self].layout != .tables
    dockRows = CommandLogView(context: layers).height + RoleBar(context: layers).height
    commandRows = { CommandLogView(context: layers).rowsInPane(about: $0, $1) }
    hasOverlay = !state.overlays.isEmpty || state.isInShell
    hasSomethingToClose = !state.filter.isEmpty || state.commandLog.isVisible || state.seek != nil
    track = state.track
    clientLabels = state.clientLabels
    geometry = state.geometry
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
}

extension ViewRules {
  fileprivate init(_ state: AppState, on stage: Scene.Stage?, isOfOtherCluster: Bool) {
    self.init()
    let lesson = state.lesson
    isQuizzing = state.isQuizzing
    isPuzzling = state.isPuzzling
    isInLesson = lesson != nil
    isForRoom = stage != nil && state.session.lesson?.lesson.isStepped == true
    isUnderNarration = state.framing.hidesTabs
    followsSubject = !isOfOtherCluster && !isInLesson && !state.isOnCall && !isQuizzing
    let stageHidesSelection = stage?.has(.selection) == false && !state.modes.lesson.showsSelection
    let hasSelection = !isOfOtherCluster && !state.framing.isForSlide
    showsSelection = hasSelection && (state.homeScreen == .topology || !stageHidesSelection)
    scene = stage == nil ? nil : lesson?.scene
  }
}

extension CloseUpFacts {
  fileprivate init(_ session: ClusterSession) {
    self.init()
    guard let player = session.shownLesson else { return }
    let beat = session.beat?.panel
    opening = ClusterView(WorldTimeline(player.start.world))
    // A scene that plays by itself lights all that it has changed.
    earlier = player.scene.hasBeats ? beat.map { ClusterView($0.earlier) } : opening
    counterpart = session.counterpart.map(ClusterView.init)
    call = beat?.call
    answers = session.panelsSoFar.compactMap(\.answer)
  }
}
