import Engine
import Inspection

/// Opens, closes and refreshes sheets, which are read-only popups.
extension AppState {
  /// The topmost overlay, if it is a sheet.
  var topSheet: Sheet? {
    get { if case .sheet(let sheet) = overlays.last { sheet } else { nil } }
    set {
      guard let newValue, case .sheet = overlays.last else { return }
      overlays[overlays.count - 1] = .sheet(newValue)
    }
  }

  /// Opens a sheet on top of any other overlays.
  mutating func openSheet(_ content: Sheet.Content, _ title: String, _ lines: [SheetLine]) {
    var sheet = Sheet(content: content, title: title)
    sheet.update(lines)
    overlays.append(.sheet(sheet))
  }

  /// Shows what the user should know about the work that was opened.
  public mutating func show(notices: [String]) {
    guard notices.count > 1 else { return notices.forEach { report($0, isProblem: false) } }
    openSheet(.notices, "About this run", notices.map { SheetLine($0) })
  }

  /// Opens the selected row, or the link on a popup's selected line.
  mutating func open() {
    guard overlays.isEmpty else { return openLink() }
    guard let row = selectedRow else { return say("nothing is selected") }
    if case .action = row { why() } else { openDetails(of: row) }
  }

  mutating func openDetails(of row: RowID) {
    snapshot.readEvents(timeline.world)
    openSheet(.details(row), title(of: row), detailLines(of: row))
    // Preselect the row's own process, so that `f` has the same target as on the row.
    topSheet?.select(Self.target(of: row))
  }

  /// The step that `w` asks about while the user has selected nothing. They know why they made their own.
  private var stepToExplain: Step? {
    guard screen == .overview, focus == .nodes, !cursors.isChosen, overlays.isEmpty,
      let step = shownStep, step.actor != .user, step.actor != .opening
    else { return nil }
    return step
  }

  mutating func why() {
    if let step = stepToExplain, let answer = whyAnswer(about: .action(step.record)) {
      let caption = step.captionsWithoutReason.last ?? step.caption
      return openWhy(.action(step.record), "Why? " + caption.text.dropLast(), answer)
    }
    var about = selectedRow
    if let sheet = topSheet {
      guard case .details(let row) = sheet.content else { return }
      about = row
    }
    guard let selected = about else { return whyCluster() }
    why(about: selected)
  }

  mutating func why(about selected: RowID) {
    guard let row = subject(of: selected) else {
      return say("\(title(of: selected)): select one of its pods and press w")
    }
    guard let answer = whyAnswer(about: row) else {
      return say("no recent writes or decisions about \(title(of: row))")
    }
    openWhy(row, "Why? \(title(of: row)), asked at \(clockText(timeline.now))", answer)
  }

  mutating func toggleHelp() {
    if topSheet?.content == .help {
      overlays.removeLast()
    } else if overlays.isEmpty {
      openFirstKeys()
    } else {
      openAllKeys()
    }
  }

  mutating func openAllKeys() {
    if topSheet?.content == .firstKeys { overlays.removeLast() }
    helpContext = context
    helpFilter = ""
    openSheet(.help, "Help: keys", [])
  }

  /// Handles Esc: closes or cancels the topmost popup, command log, zoom, seek or filter.
  mutating func back() {
    if context == .question { dropQueuedLines() }
    if topSheet?.content == .stream, commandLog.isVisible {
      // The docked command is newer than the watch above it.
      commandLog.isVisible = false
      send(.closeCommand)
    } else if !overlays.isEmpty {
      if case .sheet(let sheet) = overlays.removeLast() {
        if sheet.content == .command { send(.closeCommand) }
        if sheet.content == .stream { send(.closeStream) }
        if sheet.content == .whatIf, isWhatIfRunning { whatIf = nil }
        if sheet.content == .log, overlays.isEmpty, !commandLog.isVisible {
          send(.closeCommand)
          send(.closeStream)
        }
      }
    } else if commandLog.isVisible {
      commandLog.isVisible = false
      send(.closeCommand)
      send(.closeStream)
    } else if isZoomed {
      isZoomed = false
    } else if seek != nil {
      send(.pause)
    } else if !filter.isEmpty {
      narrow(to: "")
      say("filter cleared")
    } else if isShellOpen {
      send(.closeShell)
    } else {
      // A lesson's scene has a view of its own to come back to.
      let home = lesson == nil ? .overview : modes.lesson.view ?? screen
      if whatIf == nil, !isOnCall, !isBlind { show(home) }
      notice = nil
      whatIf = nil
    }
  }

  /// Refreshes the open sheets. While time runs, this is limited to four times a second so that
  /// they stay readable.
  mutating func updateSheets(isForced: Bool = false) {
    updateMenus()
    guard isForced || !isRunning || realNow >= lastSheetUpdate + 250_000 else { return }
    lastSheetUpdate = realNow
    updateCommandLog()
    for index in overlays.indices {
      guard case .sheet(var sheet) = overlays[index] else { continue }
      if isStreaming(sheet), sheet.offset >= geometry.sheetLines - geometry.sheetRows {
        sheet.followsEnd = true
      }
      switch sheet.content {
      case .details(let row):
        snapshot.readEvents(timeline.world)
        sheet.update(detailLines(of: row))
      case .command:
        guard let command else { continue }
        sheet.update(lines(of: command))
      case .stream:
        guard let stream else { continue }
        sheet.update(lines(of: stream))
      case .diff(let reference, let from, let to):
        sheet.update(diffLines(reference, from: from, to: to))
      case .log: sheet.update(logLines)
      case .help, .firstKeys, .commands, .drill, .why, .comparison, .whatIf, .message, .notices,
        .words:
        continue
      }
      overlays[index] = .sheet(sheet)
    }
  }
}
