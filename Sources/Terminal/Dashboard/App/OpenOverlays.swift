import Engine
import Inspection
import Screens
import Story

/// Opens overlays from the view, closes them, and keeps them up to date.
extension AppState {
  /// Shows what the user should know about the work that was opened.
  public mutating func show(notices: [String]) {
    guard notices.count > 1 else { return notices.forEach { report($0, isProblem: false) } }
    overlays.append(TextSheet("About this run", notices.map { SheetLine($0) }))
  }

  /// Opens the selected row.
  mutating func open() {
    guard let row = selectedRow else { return say("nothing is selected") }
    if case .action = row { why() } else { openDetails(of: row) }
  }

  mutating func openDetails(of row: RowID) {
    snapshot.readEvents(timeline.world)
    act { [.open(DetailsSheet(row, in: $0))] }
  }

  /// The step that `w` asks about while the user has selected nothing. They know why they made their own.
  private var stepToExplain: Step? {
    guard screen == .overview, focus == .nodes, !cursors.isChosen, overlays.isEmpty,
      let step = shownStep, step.actor != .user, step.actor != .opening
    else { return nil }
    return step
  }

  mutating func why() {
    let step = stepToExplain
    act { WhyAnswers(context: $0).openForSelection(or: step) }
  }

  mutating func why(about row: RowID) { act { WhyAnswers(context: $0).open(about: row) } }

  /// A command's output would cover the steps that it causes.
  mutating func closeLongOutput() {
    guard status.commands.stream == nil, !isOnCall, CommandLogView(context: layerContext).isInTheWay
    else { return }
    commandLog.isVisible = false
  }

  /// Handles Esc: closes or cancels the topmost overlay, command log, zoom, seek or filter.
  mutating func back() {
    if let overlay = overlays.last {
      act(overlay.close)
    } else if commandLog.isVisible {
      commandLog.isVisible = false
      send(.closeCommand)
      send(.closeStream)
    } else if isZoomed {
      isZoomed = false
    } else if status.clock.isSeeking {
      send(.pause)
    } else if !filter.isEmpty {
      filter = ""
      say("filter cleared")
    } else if showsTerminal, !hasTerminal {
      closeTerminal()
    } else if isInsideMachine, whatIf == nil {
      selectOwnMachine()
    } else {
      // A lesson's scene has a view of its own to come back to.
      let home = lesson == nil ? .overview : modes.lesson.view ?? screen
      if screen == .overview, notice == nil { self[OverviewScreen.self].dismissSubject() }
      if whatIf == nil, !isOnCall, !isBlind { show(home) }
      notice = nil
      whatIf = nil
    }
  }

  mutating func updateCommandLog() {
    withCommandLog { log, context in
      log.update(in: context)
      return []
    }
  }

  /// While time runs, this is limited to four times a second, so that the overlays stay readable.
  mutating func refreshOverlays(isForced: Bool = false) {
    guard isForced || !status.clock.isRunning || realNow >= lastSheetUpdate + 250_000 else {
      return
    }
    lastSheetUpdate = realNow
    updateCommandLog()
    guard !overlays.isEmpty else { return }
    if overlays.contains(where: { $0 is DetailsSheet }) { snapshot.readEvents(timeline.world) }
    let context = layerContext
    for index in overlays.indices { overlays[index].refresh(in: context) }
  }
}
