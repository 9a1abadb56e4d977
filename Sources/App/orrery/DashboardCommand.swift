import Application
import ArgumentParser
import Basics
import Dashboard
import Engine
import FileAccess
import Lessons
import Ncurses
import Platform
import Scenarios
import Session
import SessionInterface
import TerminalCore
import Themes
import WhatIf

/// `orrery [MANIFEST… | SCENARIO]`: the dashboard.
struct DashboardCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dashboard", abstract: "Open the dashboard.")

  @Argument(
    help: """
      Manifests (YAML, JSON or directories, - for standard input) to apply instead of the demo \
      application, a scenario, whose steps are then proposed one by one, or a recording, \
      which is played to its end. With --resume, the name of a saved run.
      """)
  var files: [String] = []
  @OptionGroup(title: "Manifests") var manifests: ManifestOptions
  @OptionGroup(title: "Cluster") var cluster: ClusterOptions
  @Option(help: "How fast virtual time passes: 1/1000 to 1000, or max. Default: the guided pace.")
  var speed: String?
  @Flag(help: "Wait for a key before time passes.") var paused = false
  @Flag(help: "Open at power-on instead of on a cluster at rest.") var cold = false
  @Option(
    help: ArgumentHelp(
      "Open just before a failure of `orrery what-if`: node/NAME, zone/NAME or drain/NAME.",
      valueName: "failure")) var before: String?
  @OptionGroup(title: "Display") var display: DisplayOptions
  @Flag(help: "Use the layout for projectors.") var big = false
  @Flag(help: "No screen: what happens as sentences, commands from standard input.")
  var plain = false
  @Option(name: .customLong("for"), help: "With --plain: end after so much virtual time.")
  var span: String?
  @Flag(inversion: .prefixedNo, help: "Take the mouse; without it the terminal selects text.")
  var mouse: Bool?
  @OptionGroup(title: "Your work") var work: WorkOptions
  @Flag(help: "Serve the Kubernetes and etcd APIs, as `orrery serve` does.") var serve = false
  @OptionGroup(title: "Real clients") var gateway: GatewayOptions

  func run() { run(lesson: nil) }

  func run(lesson asked: LessonOpening?, drill: DrillStart? = nil) {
    // Everything is checked before the terminal is touched.
    let (user, cast) = (UserFiles(configurationPath: display.config), display.cast)
    if plain, cast != nil { Failure.badInput("--cast records the screen, and --plain has none") }
    var start = SessionStart(
      files, work, cluster: cluster, manifests: manifests, asksFirst: isatty(STDOUT_FILENO) == 1,
      hasScreen: !plain)
    _ = start.outputs.claim("--cast", cast, as: DashboardLoop.castType(cast ?? ""))
    if serve {
      gateway.check()
      start.startAtPresent()
    }
    if !plain, !serve, before == nil { start.prepareForScreen() }
    if !plain, !files.isEmpty { Console.attachKeyboard() }
    let options = options(user, start.scenario)
    let (span, frameTime) = (plainSpan, frameTime(user))
    var session =
      before.map { self.session(before: $0, start, options.session) }
      ?? start.continuedSession(options.session) ?? ClusterSession(options.session)
    let lesson = start.prepare(lesson: asked, in: &session)
    let progress = session.lessonProgress
    start.drill = drill
    let drillNotices = start.drill?.open(in: &session)
    start.notices += drillNotices ?? []
    // The ports are those of the cluster that is shown first.
    var shown = session
    if serve, let player = lesson?.start?.player { shown.play(player) }
    let served = serve ? gateway.open(for: shown, start) : nil
    session.set(.gateway(served?.dispatcher))
    // A cold start is there to be watched, and a lesson or a drill has a cluster of its own.
    if !cold, asked == nil, drill == nil { session.set(.wallClockPace(start.wallClockPace)) }
    var app = App(options, session: session)
    let resumeCommand = "orrery --resume" + (plain ? " --plain" : "") + (serve ? " --serve" : "")
    for notice in start.notices { Failure.warn(notice) }
    if plain {
      var narration = PlainSession(Narrator(app, files: start.sessionFiles(served)), for: span)
      narration.run()
      for line in narration.narrator.session.unfinishedWork { Failure.warn(line) }
      narration.narrator.files.end(narration.narrator.session, served, resumeCommand: resumeCommand)
      return Terminal.reraisePendingSignal()
    }
    let terminal = terminal(user)
    let sessionFiles = start.sessionFiles(served)
    do throws(TerminalError) { try terminal.open() } catch {
      served?.close()
      Failure.badInput("\(error); `orrery run` and --plain need none")
    }
    defer { terminal.close() }
    if let place = start.runPlace { app.resume(place) }
    if lesson?.isOverOwnCluster == true { lesson?.open(in: &app) }
    app.state.show(notices: start.notices)
    if lesson?.isOverOwnCluster == false { lesson?.open(in: &app) }
    var loop = DashboardLoop(
      app, depth: terminal.depth, isAscii: terminal.ascii, themes: user.themes)
    loop.frameTime = frameTime
    loop.files = sessionFiles
    loop.saveHistory = { UserFiles.keep(history: $0) }
    loop.clipboard = Clipboard(environment: ProcessInfo.processInfo.environment, folder: .state)
    loop.noteFiles = { Terminal.noteForCrash($0) }
    if let cast { loop.cast(to: cast, force: work.force) }
    loop.kubeconfig = served?.kubeconfig
    loop.files.answers = lesson?.answers
    loop.files.progress = ProgressPart(progress, in: .state)
    if lesson?.answers == nil { loop.files.cueWriter = CueWriter(in: .state) }
    loop.run(on: terminal) { DispatchTime.now().uptimeNanoseconds / 1000 }
    terminal.close()
    let problem = loop.finishCast()
    for line in loop.session.unfinishedWork { Failure.warn(line) }
    loop.files.end(loop.session, served, resumeCommand: resumeCommand)
    if let problem { Failure.badInput(problem) }
    Terminal.reraisePendingSignal()
  }

  /// The cluster that `what-if` starts from, paused, with the failure as the step to run.
  private func session(before text: String, _ start: SessionStart, _ given: ClusterSession.Options)
    -> ClusterSession
  {
    guard let failure = SingleFailure(text), let action = failure.action else {
      Failure.badInput("--before \(text): expected node/NAME, zone/NAME or drain/NAME")
    }
    guard !cold, !start.continues || start.scenario.isRecording && work.record == nil else {
      Failure.badInput(
        "--before starts a new run on a cluster at rest, so it cannot continue one or be --cold")
    }
    let runner = ScenarioRunner.atRest(
      StandIns(start.scenario, manifestSteps: start.manifestSteps).scenario)
    let known = runner.world.singleFailures.filter { $0.kind == failure.kind }
    guard known.contains(failure) else {
      let names = known.prefix(12).map(\.target).joined(separator: ", ")
      Failure.badInput(
        "--before \(text): "
          + (known.isEmpty
            ? "the cluster has only one zone" : "no such failure; there are \(names)"))
    }
    var options = given
    options.steps = [ScenarioStep(action, source: "--before")]
    options.isPaused = true
    return ClusterSession(options, after: runner)
  }

  /// For testing crash handling: `ORRERY_TRAP_AT=7m` makes the engine trap at that virtual time.
  private static var trap: PlantedBug? {
    guard PlantedBug.isCompiled,
      let text = ProcessInfo.processInfo.environment["ORRERY_TRAP_AT"],
      let span = Basics.Span(goDuration: text)
    else { return nil }
    return .trap(at: Tick.zero + span)
  }

  func terminal(_ user: UserFiles) -> Terminal {
    var configuration = Terminal.Configuration(
      depth: depth(user), ascii: display.ascii || user.configuration.ascii ?? false)
    configuration.mouse = mouse ?? user.configuration.mouse ?? true
    return Terminal(configuration)
  }

  func frameTime(_ user: UserFiles) -> UInt64 {
    let wanted = display.fps ?? user.configuration.fps ?? 30
    guard (1...60).contains(wanted) else {
      Failure.badInput("--fps \(wanted): expected a number from 1 to 60")
    }
    return 1_000_000 / UInt64(wanted)
  }

  private var plainSpan: Basics.Span? {
    span.map { Basics.Span.option("--for", $0, allowsZero: false) }
  }

  private func depth(_ user: UserFiles) -> ColorDepth? {
    guard let color = display.color else { return user.configuration.color }
    guard let depth = Configuration.depth(color) else {
      Failure.badInput("--color \(color): expected 24bit, 256, 16, 8 or none")
    }
    return depth
  }

  func options(_ user: UserFiles, _ scenario: Scenario?) -> App.Options {
    var options = App.Options()
    options.dashboard.themeNames = user.themeNames
    options.dashboard.themeName =
      display.theme ?? user.configuration.theme ?? ThemeLibrary.standard.name
    if let problem = user.problem(ofTheme: options.dashboard.themeName) {
      Failure.badInput(problem)
    }
    guard options.dashboard.themeNames.contains(options.dashboard.themeName) else {
      let known = options.dashboard.themeNames.joined(separator: ", ")
      Failure.badInput("--theme \(options.dashboard.themeName): no such theme; there are \(known)")
    }
    options.speed = speed.map(Speed.option) ?? user.configuration.speed ?? options.speed
    options.isPaused = paused || user.configuration.paused ?? false
    options.isCold = cold
    options.isGuided =
      speed == nil && user.configuration.speed == nil && !options.isPaused && !plain && !serve
      && !cold
    options.dashboard.overview = user.configuration.overview ?? .picture
    options.dashboard.isBig = big || user.configuration.big ?? false
    options.dashboard.hasMotion = !display.noMotion && user.configuration.motion ?? true
    options.dashboard.keys = user.configuration.keys
    options.dashboard.history = UserFiles.history
    options.plantedBug = Self.trap
    options.session.namespace = manifests.namespace ?? ""
    if let scenario { options.session.take(scenario) }
    return options
  }
}

extension Speed {
  /// Parses `--speed`. Exits with a one-line error if it is invalid.
  static func option(_ text: String) -> Speed {
    guard let speed = Speed(text) else {
      Failure.badInput("--speed \(text): expected 1/1000 to 1000, or max")
    }
    return speed
  }
}

extension Terminal: DashboardTerminal {}
