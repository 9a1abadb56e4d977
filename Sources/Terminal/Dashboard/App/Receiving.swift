import Basics
import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import StoryPlayback
import TerminalCore

/// Takes what the session says, and brings the views up to date with it.
extension AppState {
  /// Call it before the session changes. Nothing can be drawn until the next `receive`.
  package mutating func returnView() { boxedView = nil }

  /// Takes the view again without reading it, for work that changes nothing on the screen.
  package mutating func lend(_ view: SessionView) { boxedView = Shared(wrappedValue: view) }

  /// Call it at the start of each turn, with the real time in microseconds.
  package mutating func beginTurn(at now: UInt64) {
    realNow = max(now, 1)
    let lifetime: UInt64 = 10_000_000
    if let notice, isBusy, realNow > notice.since + lifetime { self.notice = nil }
  }

  /// Moves on what follows real time, once the session has had its turn.
  package mutating func endTurn() {
    playSlowMotion()
    followTravel()
    showDownload()
    if modes.terminal.session.hasJustSent { modes.terminal.session.hasJustSent = false }
    commandLog.expire(now: realNow, isBusy: isBusy)
    modes.lesson.follow(lesson, at: realNow)
  }

  /// What the session should sample beside the first few Services.
  package var watchedServices: [ObjectReference] { openScreen.watchedServices }

  /// It may queue further commands.
  package mutating func receive(
    _ events: [SessionEvent], status new: SessionStatus, view: SessionView
  ) {
    lend(view)
    let shown = ShownSteps(status.story)
    let wasSeeking = status.clock.isSeeking
    let clients = status.clients
    let risk = typingAtRisk
    let wasInTask = isInTerminal && status.activity.lesson?.hasTerminal == true
    boxedStatus = Shared(wrappedValue: new)
    // A caption replaces whatever was said before it.
    if let step = status.story.guided?.step, step.id != shown.told, notice?.role != .error,
      step.actor != .user || isBusy
    {
      notice = nil
    }
    defer {
      // A seek passes many steps between two frames.
      let isBetweenFrames = status.clock.isSeeking && hasScreen
      if !isBetweenFrames, wasSeeking || shown != ShownSteps(status.story) {
        readRows()
        settleCursors()
      }
    }
    for event in events {
      receive(event)
      // Only the learner's own key ends a task here, and the next letter answers the next scene.
      if case .timelineReplaced = event, !wasInTask { guardTyping(ifLost: risk) }
    }
    followTerminal()
    if self[OverviewScreen.self].isChartOpen, status.story.ending?.hasCost != true {
      self[OverviewScreen.self].isChartOpen = false
    }
    if risk == .drillEnded, !isOnCall { guardTyping(ifLost: risk) }
    dropStaleWhatIf()
    if timeline.now != observation.now || snapshot.isStale(timeline.world) { refreshIfDue() }
    if status.clients != clients { refreshOverlays() }
    if let question = pendingWhy, !status.clock.isSeeking {
      pendingWhy = nil
      if timeline.now == question.at, overlays.isEmpty { why(about: question.row) }
    }
  }

  private mutating func receive(_ event: SessionEvent) {
    edition += 1
    switch event {
    case .notice(let text, let level): say(text, Role(level))
    case .refused(let text):
      say(text, .error)
      openLongNotice()
    case .stepped:
      notice?.isSmallStep = true
      if status.story.stop?.pass != nil { dropNoticeThatLastRepeats() }
      closeLongOutput()
    case .reachedStep: dropNoticeThatLastRepeats()
    case .foundRecord:
      closeLongOutput()
      refresh()
      cursors[.actions].id = nil
      settleCursors()
    case .arrived: notice = nil
    case .reachedEnding: self[OverviewScreen.self].isChartOpen = true
    case .timelineReplaced:
      adoptTimeline()
      announceReservedKeys()
    case .setClusterAside:
      if notice == nil { say("Your own cluster waits. Press P and Enter to return to it") }
    case .sceneFinished: withMode(\.lesson) { $0.showResult(in: $1) }
    case .replied(let reply): show(reply)
    case .reachedBeat: showBeat()
    case .leftScript: showDetour()
    case .opened: startFresh()
    case .reachedSetup: didReachSetup = true
    case .worldChanged:
      refresh()
      refreshOverlays(isForced: true)
    case .acted(let name):
      if !isOnCall, !isBlind { commandLog.note(name, at: timeline.now) }
    case .redid(let text):
      commandLog.noteUndo(text)
      whatIf = nil
    case .undid(let text):
      if let notice, let key = keys.entries.first(where: { $0.intent == .redo })?.keys.first {
        say("\(notice.text). \(key.label(.ascii)) redoes it", notice.role)
      }
      commandLog.noteUndo(text)
      whatIf = nil
    case .lineIsDue(let line):
      submit(line)
      settleCursors()
    case .scriptQueued: if !(overlays.last is LogSheet), !hasTerminal { apply(.commandLog) }
    case .misspelt(let line, let meant): offer(meant, for: line)
    case .commandStarted:
      self[OverviewScreen.self].isChartOpen = false
      guard let command = status.commands.foreground else { return }
      if printsInTerminal { modes.terminal.session.begin(command, in: status) }
      overlays.makeRoom(for: command)
      withCommandLog { $0.begin(in: $1) }
      refreshOverlays(isForced: true)
      withCommandLog { $0.expandLongOutput(in: $1) }
    case .commandUpdated:
      withCommandLog { $0.dockWaitingCommand(in: $1) }
      refreshOverlays(isForced: true)
      withCommandLog { $0.expandLongOutput(in: $1) }
    case .commandRefused(let line, let reason):
      commandLog.begin(line, output: [SheetLine(reason, .error)])
      refreshOverlays(isForced: true)
      if printsInTerminal {
        modes.terminal.session.noteRefusal(of: line, because: reason)
      } else if !(overlays.last is LogSheet) {
        receive(.refused(reason))
      }
    case .lost(let losses):
      withCommandLog { log, _ in log.report(losses) }
      refreshOverlays(isForced: true)
    case .shellOpened:
      updateCommandLog()
      modes.typingGuard = TypingGuard()
      withMode(\.terminal) { $0.didOpenShell(in: $1) }
    case .movedToBackground: overlays.moveOutputToBackground()
    case .needsConfirmation(let question): overlays.append(QuestionBox(question))
    case .compared(let comparison, let moment, let notes):
      overlays.append(
        TextSheet(
          comparing: comparison, among: timeline.branches, at: moment, with: notes,
          alphabet: hasScreen ? geometry.alphabet : nil))
    case .listedFiles(let paths): modes.prompt.fileChoices = paths
    case .listedNames(let paths):
      withMode(\.terminal) { terminal, context in
        terminal.session.complete(withPaths: paths, in: context)
        return []
      }
    }
  }

  private mutating func dropNoticeThatLastRepeats() {
    if !geometry.story.isEmpty, sceneStage == nil { notice = nil }
  }

  /// The whole picture takes the place of the scene's view, unless the user has chosen another.
  private mutating func showDetour() {
    guard homeScreen == modes.lesson.view else { return }
    let isAboutKeys = homeScreen == .etcd && timeline.world.activeFaults.isEmpty
    modes.lesson.focusSearch = nil
    modes.lesson.ownLayout = modes.lesson.ownLayout ?? self[OverviewScreen.self].layout
    self[OverviewScreen.self].layout = .picture
    refresh()
    let keepsView = isAboutKeys || status.activity.lesson?.stageOfDetour != nil
    show(keepsView ? homeScreen : .overview)
    filter = ""
    isZoomed = false
    readRows()
    settleCursors()
  }

  /// Discards everything read from the previous timeline, and opens the scene's view, if there is one.
  mutating func adoptTimeline() {
    let hidesSetup = lesson?.scene.hidesStepsOfSetup == true
    snapshot = Snapshot(timeline, stepsAfter: hidesSetup ? timeline.lastRecordAtStart : .none)
    let layout = modes.lesson.ownLayout ?? self[OverviewScreen.self].layout
    screens = Self.freshScreens
    lastFocus = [:]
    filters = [:]
    cursors = PaneCursors()
    overlays = []

    isZoomed = false
    isNew = false
    self[OverviewScreen.self].layout = layout
    modes.lesson = LessonMode()
    modes.drill = DrillMode()
    modes.role = RoleMode()
    modes.quiz.quiz = nil
    // After a failed check, the learner goes on in the same terminal.
    if lesson?.failedRun == nil || lesson?.hasTerminal != true {
      commandLog = CommandLog(status, timeline)
      modes.terminal = TerminalMode()
    }
    whatIf = nil
    let stagehand = lesson.map(Stagehand.init)
    screen = stagehand?.view(with: layout) ?? .overview
    focus = screen.panes[0]
    filter = stagehand?.filter ?? ""
    refresh()
    withMode(\.lesson) { $0.openScene(in: $1) }
  }

  /// Refreshes the views from the world, unless that can wait.
  private mutating func refreshIfDue() {
    // Plain mode says nothing about a boot.
    guard hasScreen || !status.opening.isBooting else { return }
    let isRecent = realNow < lastRefresh + slowInterval
    // A seek also refreshes before each frame, which is enough where that is dear.
    if status.clock.isSeeking, isRecent || observation.isCrowded, hasScreen { return }
    let mayWait = observation.isCrowded && isRecent || isNearlyFresh
    // Views read etcd's members live, so refresh at once when the healthy count changes to keep the
    // quorum line consistent with them.
    let hasQuorumNews = timeline.world.connectedMembers != observation.healthyMembers
    let isAtRest = !status.clock.isRunning && !status.opening.isBooting
    if isAtRest || !mayWait || hasQuorumNews { refresh() }
  }

  /// The real microseconds between two refreshes during a boot or a seek, and of a crowded cluster.
  package var slowInterval: UInt64 {
    // There, a refresh each second would be a tenth of the wait.
    if status.clock.isSeeking, observation.isCrowded { return 2_000_000 }
    let isSlow = status.clock.isSeeking || status.opening.isBooting && observation.isCrowded
    return isSlow ? 1_000_000 : 250_000
  }

  /// Whether the snapshot is a moment old, and nothing that a viewer could follow has happened since.
  private var isNearlyFresh: Bool {
    // In the lab the clock runs while the learner types, and each key would read the cluster again.
    let isInLab = screen == .overview && lesson?.scene.hasSteps == true
    guard !drawsOnlySnapshot, !isInLab else {
      // A step that is held may be that of an election, whose votes are seen in flight.
      let followsMessages = status.story.guided?.tempo.isHolding ?? status.isSlow
      return snapshot.lacksOnlyHousekeeping(of: timeline)
        && !(followsMessages && snapshot.isStale(timeline.world))
    }
    guard !status.isSlow, status.story.guided == nil, snapshot.hasEveryRecord(of: timeline) else {
      return false
    }
    let age = timeline.now - observation.now
    return age > .zero && age < .milliseconds(100)
  }

  package mutating func refresh() {
    lastRefresh = realNow
    let isOtherBranch = snapshot.branch != timeline.branchID
    // Reset the model, or a view that reads incrementally would keep the previous branch's rows.
    if isOtherBranch { screens[screen]?.dropRows() }
    if isOtherBranch || snapshot.isStale(timeline.world) || observation.now != timeline.now {
      screens[screen]?.willRefresh()
      snapshot.setupEnd = status.opening.setupEnd
      snapshot.unsent = status.opening.unsent
      snapshot.refresh(timeline)
      let isOfInterest = !snapshot.turningPoints.isEmpty || status.opening.scenarioStep != nil
      if isOfInterest { send(.noteMoment(turningPoints: snapshot.turningPoints)) }
      refreshOverlays()
      readRows()
      settleCursors()
    }
  }
}

/// The steps by which the rows of the views differ.
private struct ShownSteps: Equatable {
  let told: TraceID?
  private let firstUnshown: TraceID?
  private let lit: TraceID?
  private let pass: UInt64?

  init(_ story: StoryStatus) {
    told = story.guided?.step?.id
    firstUnshown = story.guided?.firstUnshown
    lit = story.guided?.lit?.id
    pass = story.stop?.pass?.number
  }
}

extension Role {
  fileprivate init(_ level: SessionEvent.Level) {
    switch level {
    case .info: self = .info
    case .changed: self = .changed
    case .warn: self = .warn
    case .error: self = .error
    }
  }
}

extension Scene {
  /// Each beat has a timeline of its own, and reading the boot again would be most of its time.
  fileprivate var hidesStepsOfSetup: Bool { hasBeats && stage?.has(.actions) == false }
}
