import Dashboard
import FileAccess
import Lessons
import Session
import SessionInterface
import TerminalCore

/// Performs the side effects that `AppState` requests.
extension DashboardLoop {
  /// Performs all pending side effects, and opens the editor if a command is waiting for it.
  mutating func perform(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    settleDraft()
    if hostEffects == nil {
      if let draft = session.command?.draft { edit(draft, on: terminal, clock) }
      editNodeFile(on: terminal, clock)
    }
    guard !state.effects.isEmpty else { return }
    for effect in state.takeEffects() {
      guard hostEffects == nil || effect == .whatIf || effect == .investigate else {
        hostEffects?.append(effect)
        continue
      }
      switch effect {
      case .quit, .shell: break
      case .whatIf: startWhatIf()
      case .investigate: startInvestigations()
      case .suspend: terminal.suspend()
      case .copy(let text):
        terminal.copy(text)
        if case .unconfirmed(let file)? = clipboard?.take(text) {
          let fallback = file.map { "; it is also in " + $0 } ?? ""
          state.say("Offered to the terminal, which may not take it" + fallback, .warn)
        }
      case .export(let path, let format, let force):
        export(path, format, force: force, size: terminal.size)
      case .exportPane(let path, let format, let force):
        export(path, format, force: force, size: terminal.size, isPaneAlone: true)
      case .saveLesson(let path, let force, let asksQuestions):
        saveLesson(to: path, force: force, asksQuestions: asksQuestions, on: terminal, clock)
      case .cast(let path, let force): startCast(path, force: force, size: terminal.size, clock())
      case .record(let path, let force): startRecording(path, force: force)
      case .save(let name):
        let (text, isProblem) = files.save(session, as: name)
        state.report(text, isProblem: isProblem)
      }
    }
  }

  /// Counts the seconds on the screen meanwhile.
  private mutating func saveLesson(
    to path: String, force: Bool, asksQuestions: Bool, on terminal: some DashboardTerminal,
    _ clock: () -> UInt64
  ) {
    let start = clock()
    var shown: UInt64?
    func showTime() {
      let seconds = (clock() - start) / 1_000_000
      guard seconds != shown else { return }
      shown = seconds
      state.report(SessionFiles.savingNotice(path) + " (\(seconds)s)", isProblem: false)
      let frame = draw(width: terminal.size.width, height: terminal.size.height)
      terminal.present(frame.buffer, cursor: nil)
    }
    showTime()
    let (files, session) = (files, self.session)
    let (text, isProblem) = files.saveLesson(
      session, to: path, force: force, asksQuestions: asksQuestions, pulse: showTime)
    state.report(text, isProblem: isProblem)
    state.openLongNotice()
  }

  package mutating func screenshot(
    as format: ExportFormat, size: (width: Int, height: Int), isPaneAlone: Bool = false
  ) -> String {
    // Draw a new frame, so that the screenshot does not show the `:export` prompt.
    let whole = draw(width: size.width, height: size.height).buffer
    var buffer = isPaneAlone ? state.paneAlone(size: size, theme: theme) : whole
    let secrets = app.session.secrets()
    let pictureTitle = pictureTitle(hiding: secrets)
    buffer.hideSecrets(secrets)
    let start = format == .html ? ExportFormat.htmlStart : ""
    let isFilm = state.screen == .slowMotion && !isPaneAlone
    switch format {
    case .text: return buffer.plainText()
    case .ansi: return buffer.ansiText(depth: depth)
    case .svg where isFilm, .html where isFilm:
      var animation = emptyAnimation(title: pictureTitle)
      HopFilm(of: state, hiding: secrets, theme: theme).write(into: &animation)
      return start + animation.text
    case .svg, .html:
      return start
        + buffer.svg(
          title: pictureTitle, foreground: svgColours.foreground, background: svgColours.background)
    }
  }

  private mutating func export(
    _ path: String, _ format: ExportFormat, force: Bool, size: (width: Int, height: Int),
    isPaneAlone: Bool = false
  ) {
    let text = screenshot(as: format, size: size, isPaneAlone: isPaneAlone)
    do throws(FileProblem) {
      try OutputFile(path, as: format.outputType, force: force, inputs: files.inputPaths).write(
        text)
      state.report("written: \(path)", isProblem: false)
    } catch {
      report(error)
    }
  }

  private mutating func report(_ problem: FileProblem) {
    state.report(problem.refusalLine, isProblem: true)
  }

  private mutating func startCast(
    _ path: String, force: Bool, size: (width: Int, height: Int), _ now: UInt64
  ) {
    guard !path.isEmpty else {
      let old = cast?.path
      let problem = finishCast()
      updateCrashNote()
      return state.report(
        problem ?? old.map { "the cast is in \($0)" } ?? "no cast is running",
        isProblem: old == nil || problem != nil)
    }
    let next: SessionCast
    do throws(FileProblem) {
      let file = try OutputFile(
        path, as: Self.castType(path), force: force, inputs: files.inputPaths)
      if ExportFormat(path: path) == .svg {
        let animation = emptyAnimation(title: "Orrery: a recording of the screen")
        next = SessionCast(file, animation: animation, now: now)
      } else {
        next = SessionCast(
          try file.open(), width: size.width, height: size.height, depth: depth, now: now)
      }
    } catch {
      return report(error)
    }
    let problem = finishCast()
    cast = next
    updateCrashNote()
    state.report(problem ?? "casting to \(path): `:cast off` stops it", isProblem: problem != nil)
  }

  public static func castType(_ path: String) -> OutputType {
    ExportFormat(path: path) == .svg ? .svg : .cast
  }

  /// What a screen reader says of an exported picture.
  private func pictureTitle(hiding secrets: ScreenSecrets) -> String {
    "Orrery: " + secrets.mask.hiding(in: state.lesson?.scene.title ?? state.screen.title)
  }

  private func emptyAnimation(title: String) -> AnimatedSVG {
    AnimatedSVG(title: title, foreground: svgColours.foreground, background: svgColours.background)
  }

  private var svgColours: (foreground: UInt32, background: UInt32) {
    (theme.base.foreground.rgbValue ?? 0xD0D0D0, theme.base.background.rgbValue ?? 0x101010)
  }

  /// Returns the problem, if any.
  public mutating func finishCast() -> String? {
    guard let cast = cast.take() else { return nil }
    defer { castCover = CastCover() }
    return cast.finish(cover: castCover.secondPass(knowing: app.session.secrets()))
  }

  mutating func startRecording(_ path: String, force: Bool) {
    let (text, isProblem) = files.record(session, to: path, force: force)
    state.report(text, isProblem: isProblem)
    updateCrashNote()
  }

  /// Updates the message that tells the user, after a crash, where the session was saved.
  func updateCrashNote() {
    let paths = [files.recordingPath, cast?.growingPath].compactMap { $0 }
    noteFiles?(
      paths.isEmpty
        ? files.isSaved || files.isLessonSaved
          ? "`orrery --resume` continues this run" : "nothing was recorded (`--record FILE` does)"
        : "your session so far is saved in \(paths.joined(separator: " and "))")
  }

  private mutating func covered(_ buffer: CellBuffer) -> CellBuffer {
    let typed = state.typedText ?? ""
    var cover = castCover
    defer { castCover = cover }
    return cover.covering(buffer, of: &app.session, typed: typed)
  }

  /// Updates the recording, the answers file and the asciicast.
  ///
  /// - Returns: true if an error was reported, which the caller should draw.
  @discardableResult
  mutating func updateOutputFiles(_ buffer: CellBuffer?, now: UInt64) -> Bool {
    settleDraft()
    let wasSaved = files.isSaved || files.isLessonSaved
    if let place = app.runPlace { files.run?.place = place }
    var problem = files.update(session)
    if (files.isSaved || files.isLessonSaved) != wasSaved { updateCrashNote() }
    if state.isUnsaved != files.hasFailed { state.isUnsaved = files.hasFailed }
    if state.history != savedHistory {
      savedHistory = state.history
      saveHistory?(savedHistory)
    }
    if let buffer, cast != nil {
      let covered = keepingFrame { $0.covered(buffer) }
      if let other = cast?.add(covered, now: now) { problem = other }
    }
    if let problem { state.report(problem, isProblem: true) }
    return problem != nil
  }
}
