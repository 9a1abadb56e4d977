import ArgumentParser
import Dashboard
import Dispatch
import Engine
import Platform
import Scenarios
import Session

#if Gateways
  import EtcdGateway
  import GatewayCore
  import Ncurses
  import Synchronization
#endif

/// `orrery serve`: a headless cluster that real clients can reach.
struct ServeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Run a cluster that the real kubectl, helm, k9s and etcdctl can use.",
    discussion: """
      The load balancer, each API server and each etcd member get a port. The addresses are \
      printed, with the line that sets KUBECONFIG. A scenario's steps run before the ports open. \
      Needs a build with `--traits Doors`.
      """)

  @Argument(help: "A scenario, or manifests (YAML or JSON) in place of the demo application.")
  var files: [String] = []
  @OptionGroup var options: GatewayOptions
  @OptionGroup var cluster: ClusterOptions
  @Option(help: "How fast virtual time passes: 1/1000 to 1000, or max. Default: 1.")
  var speed: String?
  @Flag(help: "Let time pass only as far as a request needs it.") var paused = false

  #if Gateways
    mutating func run() throws {
      options.check()
      let pace: Speed = speed.map(Speed.option) ?? .real
      let timeline: Timeline = Timeline(world())
      let mailbox: Mailbox = Mailbox()
      let ending = Ending(mailbox)
      let served: OpenGateways = options.open(for: timeline, mailbox)
      var loop = ServeLoop(
        timeline, dispatcher: served.dispatcher, wakeup: mailbox.wakeup, perMille: pace.perMille,
        isPaused: paused)
      loop.run(clock: { DispatchTime.now().uptimeNanoseconds / 1000 }) { ending.isWanted }
      ending.follow()
    }

    /// Boots the cluster, waits for convergence, and runs the input files or the demo.
    private func world() -> World {
      var scenario = Scenario(name: "serve")
      if files.isEmpty {
        scenario.cluster = cluster.applied(to: ClusterSpec())
        scenario.steps = [ScenarioStep(.apply(DemoApplication.manifests), source: "serve")]
      } else {
        scenario = InputFiles.scenario(files, options: cluster)
      }
      var runner = ScenarioRunner(scenario)
      do throws(ScenarioProblem) { try runner.run() } catch {
        Failure.badInput("\(error.source): \(error.message)")
      }
      for outcome in runner.failed {
        Failure.warn("\(outcome.source): \(outcome.text): found \(outcome.found)")
      }
      return runner.world
    }

    /// Stops the server loop on SIGINT or SIGTERM. After cleanup, the process re-raises the signal
    /// as etcd does, so a shell sees exit status 130 or 143.
    private struct Ending {
      private final class Received: Sendable {
        let number = Atomic<Int32>(0)
      }

      private let received = Received()
      private let sources: [any DispatchSourceSignal]

      init(_ mailbox: Mailbox) {
        let queue = DispatchQueue(label: "signals")
        let received = received
        sources = [SIGINT, SIGTERM].map { number in
          signal(number, SIG_IGN)
          let source = DispatchSource.makeSignalSource(signal: number, queue: queue)
          source.setEventHandler {
            received.number.store(number, ordering: .relaxed)
            mailbox.wakeup.signal()
          }
          source.resume()
          return source
        }
      }

      private var number: Int32 { received.number.load(ordering: .relaxed) }
      var isWanted: Bool { number != 0 }

      func follow() {
        for source in sources { source.cancel() }
        Terminal.end(bySignal: number)
      }
    }
  #else
    mutating func run() throws { GatewayOptions.notBuilt() }
  #endif
}
