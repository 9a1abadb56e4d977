import ArgumentParser
import Basics
import Dispatch
import Engine
import Platform
import Scenarios
import Session
import SessionInterface

#if Gateways
  import GatewayCore
  import Ncurses
#endif

/// `orrery serve`: a headless cluster that real clients can reach.
struct ServeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Run a cluster that the real kubectl, helm, k9s and etcdctl can use.",
    discussion: """
      The load balancer, each API server and each etcd member get a port. The addresses are \
      printed, with the line that sets KUBECONFIG. A scenario's steps run before the ports open.
      """)

  @Argument(
    help: "A scenario, a recording, or manifests (YAML or JSON) in place of the demo application.")
  var files: [String] = []
  @OptionGroup(title: "Real clients") var options: GatewayOptions
  @OptionGroup(title: "Your work") var work: WorkOptions
  @OptionGroup(title: "Cluster") var cluster: ClusterOptions
  @Option(help: "How fast virtual time passes: 1/1000 to 1000, or max. Default: 1.")
  var speed: String?
  @Flag(help: "Let time pass only as far as a request needs it.") var paused = false

  #if Gateways
    mutating func run() throws {
      options.check()
      var settings = ClusterSession.Options()
      settings.speed = speed.map(Speed.option) ?? .real
      (settings.isPaused, settings.keepsHistory) = (paused, false)
      var start = SessionStart(files, work, cluster: cluster)
      start.startAtPresent()
      for notice in start.notices { Failure.warn(notice) }
      // Only the runner can carry out steps that were added to a recording by hand.
      var session =
        start.continuedSession(settings).flatMap { $0.hasStepsLeft && !work.resume ? nil : $0 }
        ?? ClusterSession(settings, after: Self.run(start.scenario))
      if !start.continues { session.reachPresent() }
      session.set(.wallClockPace(start.wallClockPace))
      Terminal.listenForEnd()
      signal(SIGPIPE, SIG_IGN)
      let wakeup = Wakeup()
      let served = options.open(for: session, start, wakeup: wakeup)
      session.set(.gateway(served.dispatcher))
      var output = start.sessionFiles(served)
      let logins = LoginServer()
      if let folder = logins.map({ ShellWords.quoted($0.folder.path) }) {
        StandardStream.output.print(
          "For ssh NODE: export ORRERY_SHELL=\(folder) PATH=\(folder):$PATH\n")
      }
      var loop = ServeLoop(session, sleep: wakeup.wait)
      loop.run(
        clock: { DispatchTime.now().uptimeNanoseconds / 1000 }, until: { Terminal.isAskedToEnd },
        afterTurn: {
          logins?.serve(&$0)
          if let problem = output.update($0) { Failure.warn(problem) }
        })
      logins?.folder.remove()
      output.end(loop.session, served, resumeCommand: "orrery serve --resume")
      // As etcd does, so that the sender sees the process end by its signal.
      Terminal.reraisePendingSignal()
    }

    /// Boots the cluster and runs the scenario's steps.
    private static func run(_ scenario: Scenario) -> ScenarioRunner {
      var runner = ScenarioRunner(scenario)
      do throws(ScenarioProblem) { try runner.run() } catch {
        Failure.badInput("\(error.source): \(error.message)")
      }
      for outcome in runner.failed {
        Failure.warn("\(outcome.source): \(outcome.text): found \(outcome.found)")
      }
      return runner
    }
  #else
    mutating func run() throws { GatewayOptions.notBuilt() }
  #endif
}
