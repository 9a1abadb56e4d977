import FileAccess
import Basics
import Engine
import KubeAPI
import Kubectl

/// A recorded kubectl command that runs again, while the recording's later inputs keep arriving.
struct CommandRerun: Sendable {
  /// How much longer than recorded the command may run. A limit is needed because the user may have
  /// interrupted the original.
  private static let grace: Span = .seconds(10)

  /// The time of its last recorded request.
  let recordedEnd: Tick
  private let command: RecordedCommand
  private let source: String
  private let startedAt: Tick
  private var invocation: KubectlInvocation
  private var delayed: [(at: Tick, outgoing: KubectlInvocation.Outgoing)] = []
  private var open: [(id: UInt64, token: Int)] = []

  /// False for a command that may need a file or an editor, because that content is recorded only
  /// in its requests.
  static func canRun(_ command: RecordedCommand) -> Bool {
    command.words.first == "kubectl"
      && KubectlInvocation.inputPaths(of: command.words, in: FileScope()).isEmpty
      && !command.words.contains { word in
        if word == "edit" || word.contains("-file") { return true }
        if word.hasPrefix("--") {
          return ["--kustomize", "--cert", "--key", "--template"].contains { word.hasPrefix($0) }
        }
        return word.hasPrefix("-") && word.contains { $0 == "f" || $0 == "k" }
      }
  }

  init(_ command: RecordedCommand, source: String, in world: World, recordedEnd: Tick) {
    self.command = command
    self.source = source
    self.recordedEnd = recordedEnd
    startedAt = world.now
    let setContext: KubectlInvocation = KubectlInvocation([
      "config", "set-context", "--current", "--namespace=" + command.namespace,
    ])
    invocation = KubectlInvocation(
      command.words, context: setContext.context.discovering(world.registry))
  }

  var nextWake: Tick { delayed.reduce(recordedEnd + Self.grace) { min($0, $1.at) } }

  func isOver(at now: Tick) -> Bool { invocation.isFinished || now >= recordedEnd + Self.grace }

  /// Hands over the responses that have arrived, and sends the requests that are due.
  mutating func poll(_ world: inout World, _ log: inout InputLog) {
    for request in open {
      guard let response: APIResponse = world.takeAnswer(request.id) else { continue }
      open.removeAll { $0.id == request.id }
      invocation.receive(request.token, response, now: world.wallClock)
    }
    let now: Tick = world.now
    delayed += invocation.takeRequests(seed: world.spec.seed).map { (now + $0.delay, $0) }
    log.command = command
    for (at, outgoing) in delayed where at <= now {
      guard let id: UInt64 = try? log.apply(.request(outgoing.request), to: &world) else {
        continue
      }
      open.append((id, outgoing.token))
    }
    log.command = nil
    delayed.removeAll { $0.at <= now }
  }

  func act(endingAt end: Tick) -> ScenarioRunner.Act {
    ScenarioRunner.Act(
      source: source, text: command.line, at: startedAt, end: end, output: invocation.transcript,
      exitCode: invocation.exitCode ?? ScenarioRunner.Act.interrupted)
  }
}
