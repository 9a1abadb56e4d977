import FileAccess
import ArgumentParser
import Basics
import Dashboard
import Engine
import Platform
import Lessons
import Ncurses
import Scenarios
import Session
import TerminalCore
import Themes

/// `orrery [MANIFEST… | SCENARIO]`: the dashboard.
struct DashboardCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dashboard", abstract: "Opens the dashboard (the default).")

  @Argument(
    help: """
      Manifests (YAML, JSON or directories, - for standard input) to apply instead of the demo \
      application, or a scenario, whose steps are then proposed one by one.
      """)
  var files: [String] = []
  @OptionGroup var manifests: ManifestOptions
  @OptionGroup var cluster: ClusterOptions
  @Option(help: "How fast virtual time passes: 1/1000 to 1000, or max. Default: 1.")
  var speed: String?
  @Flag(help: "Wait for a key before time passes.") var paused = false
  @Flag(help: "Open at power-on instead of on a cluster at rest.") var cold = false
  @Option(help: "Colours: a theme's name.") var theme: String?
  @Option(help: "How many colours: 24bit, 256, 16, 8 or none. Default: what the terminal has.")
  var color: String?
  @Flag(help: "Draw nothing outside ASCII.") var ascii = false
  @Flag(help: "Drawn large, for projectors.") var big = false
  @Flag(help: "No screen: what happens as sentences, commands from standard input.")
  var plain = false
  @Option(name: .customLong("for"), help: "With --plain: end after so much virtual time.")
  var span: String?
  @Flag(inversion: .prefixedNo, help: "Take the mouse; without it the terminal selects text.")
  var mouse: Bool?
  @Option(help: "Pictures a second at most, 1 to 60; 4 suits a slow link. Default: 30.")
  var fps: Int?
  @Option(help: "Write what is done as a scenario that replays bit for bit.") var record: String?
  @Option(help: "Write the session as an asciicast.") var cast: String?
  @Flag(help: "Let an output replace any file.") var force: Bool = false
  @Option(help: "The configuration. Default: $XDG_CONFIG_HOME/orrery/config.yaml.")
  var config: String?
  @Flag(help: "Serve the Kubernetes and etcd APIs, as `orrery serve` does.") var serve = false
  @OptionGroup var gateway: GatewayOptions

  func run() { run(lesson: nil, answers: nil) }

  func run(lesson: LessonPlayer?, answers: AnswersFile?) {
    // Everything is checked before the terminal is touched.
    let user = UserFiles(configurationPath: config)
    if plain, cast != nil { Failure.badInput("--cast records the screen, and --plain has none") }
    let input: InputFiles = InputFiles(
      files, cluster: cluster, options: manifests,
      fallback: files.isEmpty ? DemoApplication.manifests : [],
      asksFirst: isatty(STDOUT_FILENO) == 1)
    var outputs: OutputPaths = OutputPaths(force: force, inputs: input.paths)
    let recordFile: OutputFile? = outputs.claim("--record", record, as: .recording)
    _ = outputs.claim("--cast", cast, as: .cast)
    if !plain, !files.isEmpty { Console.attachKeyboard() }
    let options = options(user, input.scenario)
    var served: OpenGateways? = serve ? gateway.open(for: options.spec) : nil
    if plain {
      var narration = PlainSession(
        options, for: plainSpan, record: recordFile, gateway: served?.dispatcher)
      return narration.run()
    }
    var configuration = Terminal.Configuration(
      depth: depth(user), ascii: ascii || user.configuration.ascii ?? false)
    configuration.mouse = mouse ?? user.configuration.mouse ?? true
    let terminal = Terminal(configuration)
    do throws(TerminalError) { try terminal.open() } catch {
      served?.dispatcher.shut()
      Failure.badInput("\(error); `orrery run` and --plain need none")
    }
    defer { terminal.close() }
    var state: AppState = AppState(options)
    if let lesson { state.play(lesson) }
    var loop = DashboardLoop(
      state, depth: terminal.depth, isAscii: terminal.ascii, themes: user.themes)
    loop.frameTime = 1_000_000 / UInt64(fps(user))
    loop.saveClipboard = { UserFiles.keep(clip: $0) }
    loop.noteFiles = { Terminal.noteForCrash($0) }
    loop.inputPaths = input.paths
    if let record { loop.record(to: record, force: force) }
    if let cast { loop.cast(to: cast, force: force) }
    loop.gateway = served?.dispatcher
    loop.kubeconfig = served?.kubeconfig
    loop.answers = answers
    loop.run(on: terminal) { DispatchTime.now().uptimeNanoseconds / 1000 }
    let problem = loop.finish()
    UserFiles.keep(history: loop.state.commandHistory)
    terminal.close()
    if let problem { Failure.badInput(problem) }
    Terminal.reraisePendingSignal()
  }

  /// For testing crash handling: `ORRERY_TRAP_AT=7m` makes the engine trap at that virtual time.
  private static var trap: PlantedBug? {
    guard PlantedBug.isCompiled,
      let text = ProcessInfo.processInfo.environment["ORRERY_TRAP_AT"],
      let span = Basics.Span(goDuration: text)
    else { return nil }
    return .trap(at: Tick.zero + span)
  }

  private func fps(_ user: UserFiles) -> Int {
    let wanted = fps ?? user.configuration.fps ?? 30
    guard (1...60).contains(wanted) else {
      Failure.badInput("--fps \(wanted): expected a number from 1 to 60")
    }
    return wanted
  }

  private var plainSpan: Basics.Span? {
    span.map { Basics.Span.option("--for", $0, allowsZero: false) }
  }

  private func depth(_ user: UserFiles) -> ColorDepth? {
    guard let color else { return user.configuration.color }
    guard let depth = Configuration.depth(color) else {
      Failure.badInput("--color \(color): expected 24bit, 256, 16, 8 or none")
    }
    return depth
  }

  private func options(_ user: UserFiles, _ scenario: Scenario) -> AppState.Options {
    var options = AppState.Options()
    options.themeNames = user.themeNames
    options.themeName = theme ?? user.configuration.theme ?? ThemeLibrary.standard.name
    guard options.themeNames.contains(options.themeName) else {
      let known = options.themeNames.joined(separator: ", ")
      Failure.badInput("--theme \(options.themeName): no such theme; there are \(known)")
    }
    options.speed = speed.map(Speed.option) ?? user.configuration.speed ?? options.speed
    options.isPaused = paused || user.configuration.paused ?? false
    options.isCold = cold
    options.isBig = big || user.configuration.big ?? false
    options.keys = user.configuration.keys
    options.history = UserFiles.history
    options.plantedBug = Self.trap
    options.session.namespace = manifests.namespace ?? ""
    options.session.take(scenario)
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
