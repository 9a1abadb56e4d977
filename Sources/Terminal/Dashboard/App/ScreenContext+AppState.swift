import Basics
import Inspection
import Lessons
import Screens
import SessionInterface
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
    isSlow = state.status.isSlow
    pass = other == nil ? state.status.story.stop?.pass : nil
    step = other == nil ? state.litStep : nil
    keptStep = other == nil ? state.stepOfLastCommand : nil
    firstUnshownStep = state.status.story.guided?.firstUnshown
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
    if other == nil, !state.hidesForecasts, state.status.story.chart?.hasCost == true {
      chart = state.status.story.chart
      hasEnded = state.status.story.ending != nil
      chartKey = state.keys.keys(for: .skipToEnding).first
    }
    storyChart = { state.status.story.chart }
    isReadingStep = state.status.story.isReadingStep
    sceneEndings = other == nil ? state.status.activity.lesson?.endings ?? [] : []
    closeUp = { CloseUpFacts(state.sessionView) }
    runningCommand = state.status.commands.all.last { $0.traits.contains(.goesOnChanging) }?.title
    isBooting = state.status.opening.isBooting
    prefersPictures = state[OverviewScreen.self].layout != .tables
    dockRows = CommandLogView(context: layers).height + RoleBar(context: layers).height
    commandRows = { CommandLogView(context: layers).rowsInPane(about: $0, $1) }
    hasOverlay = !state.overlays.isEmpty || state.isInTerminal && !state.hasTerminal
    hasSomethingToClose =
      !state.filter.isEmpty || state.commandLog.isVisible || state.status.clock.isSeeking
    track = state.sessionView.track
    clientLabels = state.clientLabels
    geometry = state.geometry
    hasClients = state.status.clients?.contains { !$0.connections.isEmpty } == true
    criticalMachines = state.criticalMachines
    soughtFocus = state.modes.lesson.focusSearch == nil ? [] : Spotlight(state.layerContext).targets
    openedAt = state.status.opening.openedAt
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
    isForRoom = stage != nil && state.sessionView.lesson?.lesson.isStepped == true
    isUnderNarration = state.framing.hidesTabs
    followsSubject = !isOfOtherCluster && !isInLesson && !state.isOnCall && !isQuizzing
    let stageHidesSelection = stage?.has(.selection) == false && !state.modes.lesson.showsSelection
    let hasSelection = !isOfOtherCluster && !state.framing.isForSlide
    showsSelection = hasSelection && (state.homeScreen == .topology || !stageHidesSelection)
    scene = stage == nil ? nil : lesson?.scene
  }
}

extension CloseUpFacts {
  fileprivate init(_ view: SessionView) {
    self.init()
    guard let player = view.lesson else { return }
    opening = ClusterView(WorldTimeline(player.start.world))
    call = view.speakersCall
    guard let scene = view.scene else { return }
    // A scene that plays by itself lights all that it has changed.
    earlier = player.scene.hasBeats ? scene.beat.map { ClusterView($0.earlier) } : opening
    counterpart = scene.counterpart.map(ClusterView.init)
    // The result keeps the call that it follows from.
    call = call ?? scene.beatsSoFar.last?.call
    answers = scene.beatsSoFar.compactMap(\.answer)
  }
}
