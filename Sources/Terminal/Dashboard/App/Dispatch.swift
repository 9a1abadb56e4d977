import Basics
import Inspection
import Screens
import Session
import StoryPlayback
import TerminalCore

/// Runs the reducer's commands on the session and shows the results.
extension AppState {
  public mutating func handle(_ key: Key) { run(reduce(key)) }

  package mutating func handle(_ intent: Intent) {
    apply(intent)
    run(takeCommands())
  }

  package mutating func run(_ commands: [SessionCommand]) {
    var hasBegunAction = false
    for command in commands {
      updateSession {
        if $0.perform(command, isPartOfAction: hasBegunAction) { hasBegunAction = true }
      }
    }
    announceReservedKeys()
  }

  /// Lets virtual time catch up with `now`, in real microseconds, while `hasTime` allows.
  ///
  /// - Returns: whether an external client is active.
  @discardableResult
  public mutating func advance(now: UInt64, hasTime: () -> Bool) -> Bool {
    realNow = max(now, 1)
    if session.hasScreen { startQueuedLine() }
    releaseHeldKeys()
    if let notice, isBusy, now > notice.since + 10_000_000 { self.notice = nil }
    session.set(.watchedServices(openScreen.watchedServices))
    if !geometry.shell.isEmpty {
      session.set(.shellSize(columns: geometry.shell.width, rows: geometry.shell.height))
    }
    let clients = session.clients
    var isActive = false
    updateSession { isActive = $0.advance(now: now, hasTime: hasTime) }
    lookAhead(while: hasTime)
    playSlowMotion()
    followTravel()
    showDownload()
    if session.clients != clients { refreshOverlays() }
    commandLog.expire(now: realNow, isBusy: isBusy)
    modes.lesson.follow(lesson, at: realNow)
    return isActive
  }

  package mutating func updateSession(_ change: (inout ClusterSession) -> Void) {
    let shown = (guidedPace?.step?.id, guidedPace?.firstUnshown, guidedPace?.lit?.id)
    let pass = session.storyStatus.stop?.pass?.number
    let risk = typingAtRisk
    change(&session)
    // A caption replaces whatever was said before it.
    if let step = guidedPace?.step, step.id != shown.0, notice?.role != .error,
      step.actor != .user || isBusy
    {
      notice = nil
    }
    defer {
      let isOtherStep =
        shown != (guidedPace?.step?.id, guidedPace?.firstUnshown, guidedPace?.lit?.id)
      if isOtherStep || pass != session.storyStatus.stop?.pass?.number {
        readRows()
        settleCursors()
      }
    }
    for event in session.takeEvents() {
      receive(event)
      if case .timelineReplaced = event { guardTyping(ifLost: risk) }
    }
    if risk == .drillEnded, !isOnCall { guardTyping(ifLost: risk) }
    dropStaleWhatIf()
    if timeline.now != observation.now || snapshot.isStale(timeline.world) { refreshIfDue() }
    if let question = pendingWhy, seek == nil {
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
      if session.storyStatus.stop?.pass != nil { dropNoticeThatLastRepeats() }
      closeLongOutput()
    case .reachedStep: dropNoticeThatLastRepeats()
    case .foundRecord:
      closeLongOutput()
      refresh()
      cursors[.actions].id = nil
      settleCursors()
    case .arrived: notice = nil
    case .timelineReplaced:
      adoptTimeline()
      announceReservedKeys()
    case .setClusterAside:
      if notice == nil { say("Your own cluster waits. Press P and Enter to return to it") }
    case .sceneFinished: withMode(\.lesson) { $0.showResult(in: $1) }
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
    case .commandStarted:
      guard let command else { return }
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
      if !(overlays.last is LogSheet) { receive(.refused(reason)) }
    case .lost(let losses):
      withCommandLog { log, _ in log.report(losses) }
      refreshOverlays(isForced: true)
    case .shellOpened:
      updateCommandLog()
      modes.typingGuard = TypingGuard()
      let queued = takeCommands()
      withMode(\.shell) { shell, _ in shell.didOpen() }
      run(takeCommands())
      commands = queued
    case .movedToBackground: overlays.moveOutputToBackground()
    case .needsConfirmation(let question): overlays.append(QuestionBox(question))
    case .compared(let comparison, let moment, let catchUp):
      overlays.append(
        TextSheet(
          comparing: comparison, among: timeline.branches, at: moment, after: catchUp,
          alphabet: session.hasScreen ? geometry.alphabet : nil))
    case .listedFiles(let paths): modes.prompt.fileChoices = paths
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
    show(isAboutKeys ? .etcd : .overview)
    filter = ""
    isZoomed = false
    readRows()
    settleCursors()
  }

  /// Discards everything read from the previous timeline, and opens the scene's view, if there is one.
  mutating func adoptTimeline() {
    snapshot = Snapshot(timeline)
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
    commandLog = CommandLog(session)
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
    guard session.hasScreen || !isBooting else { return }
    let isRecent = realNow < lastRefresh + slowInterval
    if seek != nil, isRecent, session.hasScreen { return }
    let mayWait = observation.isCrowded && isRecent || isNearlyFresh
    // Views read etcd's members live, so refresh at once when the healthy count changes to keep the
    // quorum line consistent with them.
    let hasQuorumNews = timeline.world.etcdHealth.healthy != observation.healthyMembers
    let isAtRest = !isRunning && !isBooting
    if isAtRest || !mayWait || hasQuorumNews { refresh() }
  }

  /// The real microseconds between two refreshes during a boot or a seek, and of a crowded cluster.
  var slowInterval: UInt64 { isBooting && observation.isCrowded ? 1_000_000 : 250_000 }

  /// Whether the snapshot is a moment old, and nothing that a viewer could follow has happened since.
  private var isNearlyFresh: Bool {
    guard !drawsOnlySnapshot else {
      // A step that is held may be that of an election, whose votes are seen in flight.
      let followsMessages = guidedPace?.tempo.isHolding ?? isSlow
      return snapshot.lacksOnlyHousekeeping(of: timeline)
        && !(followsMessages && snapshot.isStale(timeline.world))
    }
    guard !isSlow, guidedPace == nil, snapshot.hasEveryRecord(of: timeline) else { return false }
    let age = timeline.now - observation.now
    return age > .zero && age < .milliseconds(100)
  }

  mutating func refresh() {
    lastRefresh = realNow
    let isOtherBranch = snapshot.branch != timeline.branchID
    // Reset the model, or a view that reads incrementally would keep the previous branch's rows.
    if isOtherBranch { screens[screen]?.dropRows() }
    if isOtherBranch || snapshot.isStale(timeline.world) || observation.now != timeline.now {
      screens[screen]?.willRefresh()
      snapshot.setupEnd = session.setupEnd
      snapshot.refresh(timeline)
      session.noteMoment(
        turningPoints: snapshot.turningPoints)
      refreshOverlays()
      readRows()
      settleCursors()
    }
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
