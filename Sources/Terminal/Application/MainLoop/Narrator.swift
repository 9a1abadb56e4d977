import Basics
import Dashboard
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import Session
import SessionInterface
import Story
import StoryPlayback

/// The dashboard's plain-text mode: it prints events as sentences, for a pipe or a screen reader.
public struct Narrator {
  package private(set) var app: App
  package private(set) var state: AppState {
    _read { yield app.state }
    _modify { yield &app.state }
  }
  public var files: SessionFiles
  /// The number of records when the steps were last taken.
  private var records: UInt64 = 0
  private var sentences: [String] = []
  private var begun: Tick?
  private var notice: AppState.Notice?
  /// The start of a line that ended in a backslash.
  private var continued: String = ""
  private var isQuit = false
  /// How many lines of the open shell have been printed.
  private var shellLines: Int = 0
  /// When the shell's unfinished line was first seen, and what has been printed of it.
  private var openLine: (since: Tick, printed: String)?
  /// The shell has a line that it has had no time to read.
  private var hasTyped: Bool = false
  /// How many lines of each endless command have been printed, by its number.
  private var printed: [Int: Int] = [:]
  /// The state of the whole cluster, as last announced.
  private var condition: String?
  /// The real seconds that the download had taken when its progress was last printed.
  private var downloadSeconds: Int = 0
  /// What has been printed about the drill.
  private var told: (stage: [Int], lines: [SheetLine]) = ([], [])
  /// It takes a while, and so waits until its notice has been printed.
  private var slowEffect: Effect?

  /// The real microseconds for which the world runs between two looks at standard input.
  package static let slice: UInt64 = 30_000

  public init(_ app: App, files: SessionFiles = SessionFiles()) {
    self.app = app
    self.files = files
    self.app.session.set(.plainText)
    state.hasScreen = false
    guard session.drill == nil else {
      sentences.append(
        session.drill?.isExam == true
          ? "Type a kubectl command, ssh NODE, drill wait 1m, drill next, drill end or help."
          : "Type a kubectl command, ssh NODE, hint, drill wait 1m, drill give-up or help.")
      return
    }
    let spec = state.timeline.world.spec
    sentences.append(
      "A cluster of \(counted(spec.masters.count, "master")) and "
        + "\(counted(spec.workers.count, "worker")) "
        + "\(state.timeline.now == .zero ? "starts" : "continues"), seed \(spec.seed).")
  }

  /// Whether the narrator is idle until the next input line.
  public var isStill: Bool {
    // Without input or clients, nobody can repair a drill.
    let isStuck: Bool = session.isOnCall && session.gateway == nil
    return begun != nil && (!session.isRunning || isStuck) && !session.jobs.hasLineReady && !isBusy
  }

  private var isBusy: Bool {
    // A watch goes on beside the next command.
    let isStreaming = session.command.map { $0.isEndless && printed[$0.number] != nil }
    return isStreaming == false || session.seek != nil || hasTyped || session.isShellWaiting
      || slowEffect != nil
  }

  /// Whether the simulation should run without waiting, as during a boot or a seek.
  public var needsFullSpeed: Bool { session.needsFullSpeed }

  /// Whether the user has quit, or `span` of virtual time has passed since the cluster booted.
  public func isOver(after span: Basics.Span?) -> Bool {
    if isQuit { return true }
    guard let span, let begun, slowEffect == nil else { return false }
    return state.timeline.now >= begun + span
  }

  /// Advances the world to the real time `now`, in microseconds, and narrates what happened.
  public mutating func advance(now: UInt64, hasTime: () -> Bool) {
    if let effect = slowEffect.take() { perform(effect) }
    let wasBooting = session.isBooting
    let wasComparing = session.isComparing
    app.advance(now: now, hasTime: hasTime)
    hasTyped = false
    defer { if let problem = files.update(session) { say(PlainSentence.of(problem)) } }
    if session.isBooting { return }
    if begun == nil {
      begun = state.timeline.now
      let ready = state.observation.nodes.readyCount
      let pods = state.observation.pods.readyCount
      if session.drill == nil, wasBooting || records == 0 {
        // Skip the trace records from the boot.
        skipPast()
        say(
          "The cluster is up: \(ready) of \(state.observation.nodes.count) nodes Ready, "
            + "\(pods) of \(state.observation.pods.userCount) pods ready.")
      }
    }
    // The other topology has a past of its own, which is not told again.
    if wasComparing { skipPast() }
    read()
    if wasComparing, !session.isComparing { narrateOverlays() }
    beginLines()
  }

  /// Queues an input line. A trailing backslash continues it on the next line.
  public mutating func submit(_ line: String) {
    // Advice and the manual write commands with the colon that opens the dashboard's line.
    let whole: String = continued + (continued.isEmpty ? line.trimmingPrefix(":") : line[...])
    continued = whole.hasSuffix("\\") ? String(whole.dropLast()) : ""
    guard continued.isEmpty else { return }
    app.session.enter([QueuedLine(whole)], fromStandardInput: true)
  }

  /// Each line waits until the cluster has booted, and the last command or time jump has finished.
  private mutating func beginLines() {
    while begun != nil, !isBusy, !isQuit, session.jobs.hasLineReady {
      if state.status.isShellOpen {
        guard let line = app.session.takeInput(), !line.isBlank else { continue }
        hasTyped = true
        return app.run([.typeInShell(Array(line.utf8) + [13])])
      }
      var taken: String?
      app.updateSession { taken = $0.takeLine() }
      guard let line = taken, !line.isBlank else { continue }
      begin(line)
      app.session.endLine()
      for effect in state.takeEffects() { begin(effect) }
      read()
    }
  }

  private mutating func begin(_ effect: Effect) {
    guard case .saveLesson(let path, _, _) = effect else { return perform(effect) }
    say(PlainSentence.of(SessionFiles.savingNotice(path)))
    slowEffect = effect
  }

  private mutating func perform(_ effect: Effect) {
    switch effect {
    case .quit: isQuit = true
    case .record(let path, let force):
      say(PlainSentence.of(files.record(session, to: path, force: force).text))
    case .save(let name): say(PlainSentence.of(files.save(session, as: name).text))
    case .saveLesson(let path, let force, let asksQuestions):
      say(
        PlainSentence.of(
          files.saveLesson(session, to: path, force: force, asksQuestions: asksQuestions).text
        ))
    case .investigate: break
    case .suspend, .shell, .copy, .export, .exportPane, .cast, .whatIf:
      say("That needs a screen, and plain mode has none.")
    }
  }

  private mutating func begin(_ line: String) {
    if let cancellation = state.cancellation {
      let words = line.lowercased().split(separator: " ")
      if words == ["y"] || words == ["yes"] { return app.handle(Intent.confirm) }
      state.closeOverlays()
      say(PlainSentence.of(cancellation))
      if words == ["n"] || words == ["no"] { return }
    }
    app.handle(Intent.submit(line))
    state.finishWhy()
    app.updateState { $0.printOpenList() }
    narrateOverlays()
    // There is no notice line in this mode, so print the notice.
    guard let new = state.notice, new != notice, new.role == .info else { return }
    notice = new
    say(PlainSentence.of(new.text))
  }

  /// Returns the sentences produced since the last call.
  public mutating func takeSentences() -> [String] {
    defer { sentences = [] }
    return sentences
  }

  public var session: ClusterSession { _read { yield app.session } }

  package mutating func edit(_ change: (inout App) -> Void) {
    let start = (state.timeline.start, state.timeline.branchID)
    change(&app)
    // The past of another cluster is not news.
    guard start != (state.timeline.start, state.timeline.branchID) else { return }
    skipPast()
  }

  /// Whether every input line has been carried out.
  package var isReady: Bool {
    begun != nil && !session.jobs.hasLineReady && !isBusy
  }

  /// Says that a question which is still open has been canceled.
  public mutating func endInput() {
    guard let cancellation = state.cancellation else { return }
    say(PlainSentence.of(cancellation))
  }

  public mutating func shutGateway() { app.session.closeGateway() }

  private mutating func say(_ text: String) {
    sentences.append("\(clockText(state.timeline.now))  \(text)")
  }

  private mutating func read() {
    let world = state.timeline.world
    defer { announceDrill() }
    if session.isOnCall || session.drill?.results.count != told.stage.last {
      skipPast()
    }
    if world.trace.total < records {
      skipPast()
      say("Rewound to \(clockText(state.timeline.now)).")
    }
    tell(takeNews(isClosing: false))
    // While the clock stands, nothing more joins a step. And a command's answer comes after its step.
    let hasStopped = !session.isRunning && !isBusy
    if hasStopped || isQuit || session.command?.isFinished == true { flush() }
    answer()
    relayShell()
    announceDownload()
    if !session.isOnCall, !session.isComparing { announceCondition() }
    announceEnding()
    if let new = state.notice, new != notice {
      notice = new
      if new.role == .error || new.role == .warn { say(PlainSentence.of(new.text)) }
    }
  }

  private mutating func announceDownload() {
    let intervalSeconds = 2
    guard let download = session.download else { return downloadSeconds = 0 }
    guard abs(download.seconds - downloadSeconds) >= intervalSeconds else { return }
    downloadSeconds = download.seconds
    sentences.append("  " + download.text)
  }

  /// Prints what is new in the drill's complaint, hints, check or debrief.
  private mutating func announceDrill() {
    guard let drill = session.drill else { return }
    let stage: [Int] = [drill.index, drill.results.count]
    let lines: [SheetLine] =
      drill.report + (session.isReplayingDrill ? [drill.chapter(at: state.timeline.now)] : [])
    // The heading has an exam's clock, so it is printed only once.
    let fresh = stage == told.stage ? lines.dropFirst().filter { !told.lines.contains($0) } : lines
    sentences += fresh.map { $0.runs.map(\.text).joined() }
    told = (stage, lines)
  }

  /// Says what the header shows, whenever the cluster converges, freezes or has stale caches.
  private mutating func announceCondition() {
    let health: ClusterHealth = state.snapshot.health
    let current: String =
      health.frozenBy.map { "The cluster is frozen: \($0)." }
      ?? health.staleCacheRemedy.map {
        "Caches are stale since the etcd restore. Type restart \($0)."
      }
      ?? (health.isConverged ? "The cluster has converged." : "")
    defer { condition = current }
    guard condition != nil, current != condition, !current.isEmpty else { return }
    flush()
    say(current)
  }

  private mutating func announceEnding() {
    guard !isBusy, state.status.story.forecast.awaitsEnding else { return }
    app.updateSessionUnseen { $0.lookAhead(isShown: true) { true } }
    guard let chart = session.storyStatus.ending, chart.hasCost else { return }
    flush()
    say("Cost: " + Cost(of: chart).text)
    sentences += chart.lines.map { "  " + $0 }
  }

  private mutating func takeNews(isClosing: Bool) -> [Storyteller.Entry] {
    records = state.timeline.world.trace.total
    let timeline = session.timeline
    return state.snapshot.takeNews(of: timeline, isClosing: isClosing)
  }

  private mutating func tell(_ entries: [Storyteller.Entry]) {
    for entry in entries {
      sentences.append("\(clockText(entry.step.at))  \(entry.step.wholeSentence.escapingControls)")
    }
  }

  private mutating func flush() { tell(takeNews(isClosing: true)) }

  private mutating func skipPast() { _ = takeNews(isClosing: true) }

  /// Prints a finished command's output unchanged, apart from indentation and empty lines.
  private mutating func answer() {
    for run in [session.stream, session.command].compactMap(\.self)
    where run.isFinished || run.isEndless {
      let lines = run.text.split(separator: "\n")
      sentences += lines.dropFirst(printed[run.number] ?? 0).map { "  " + $0 }
      if run.isEndless || run.number == session.stream?.number { printed[run.number] = lines.count }
    }
    guard let run = session.command, run.isFinished else { return }
    if run.isOnNode, let ending = run.ending { sentences.append("  (\(ending))") }
    app.run([.closeCommand])
    state.closeOverlays()
  }

  /// Prints what the open shell has written, and closes it once it has ended.
  private mutating func relayShell() {
    guard let shell = session.podShell else { return }
    for line in shell.scrollback.lines(after: shellLines) {
      sentences.append("  " + line.trimmingPrefix(openLine.take()?.printed ?? ""))
    }
    shellLines = shell.scrollback.lineCount
    let (since, printed) = openLine ?? (state.timeline.now, "")
    let rest = String(shell.scrollback.currentLine.trimmingPrefix(printed))
    // A program may never end its line.
    let isLong = rest.count >= 72 && state.timeline.now > since + .seconds(2) && shell.ending == nil
    if isLong { sentences.append("  " + rest) }
    openLine = (since, isLong ? shell.scrollback.currentLine : printed)
    guard let ending = shell.ending else { return }
    openLine = nil
    let last = [rest, ending.isFailure ? "(\(ending.text))" : ""]
    sentences += last.filter { !$0.isEmpty }.map { "  " + $0 }
    shellLines = 0
    app.run([.closeShell])
  }

  /// Prints the popups and menus that a line opened. A confirmation stays open for the next line.
  private mutating func narrateOverlays() {
    // A command's output is printed by `answer()` once the command has finished.
    guard session.command == nil else { return }
    for (lines, isQuestion) in state.takeOverlays() {
      if isQuestion { lines.forEach { say($0) } } else { sentences += lines }
    }
  }

}

extension String {
  fileprivate var isBlank: Bool { allSatisfy(\.isWhitespace) }
}
