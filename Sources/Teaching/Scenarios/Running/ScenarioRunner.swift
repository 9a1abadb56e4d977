import Basics
import Engine
import Etcdctl
import KubeAPI
import Kubectl

/// Runs a scenario on a world, step by step, and records the result of each expectation.
public struct ScenarioRunner: Sendable {
  public let scenario: Scenario
  public private(set) var world: World
  /// The actions and expectation results, in chronological order.
  public private(set) var entries: [Entry] = []
  /// Every input the world was given.
  public var inputs: [Timeline.Recorded] { log.inputs }
  private var log: InputLog = InputLog()
  private var replay: Replay?
  /// Called with the current step number (from 1) and the virtual time.
  public var onProgress: (@Sendable (Int, Tick) -> Void)?
  private var next = 0
  /// The external etcd clients, once a step has started them.
  private var clients: EtcdWorkload?
  /// The context carried from one kubectl command to the next.
  private var context = KubectlContext()

  /// Boots the scenario's cluster and waits for it to converge, unless the scenario starts at
  /// power-on.
  public init(_ scenario: Scenario) {
    self.init(scenario, world: World(scenario.cluster))
    world.powerOn()
    if scenario.startsAtPowerOn { return }
    if scenario.cluster.masters.isEmpty {
      // Convergence does not apply to a standalone etcd cluster, so wait a fixed time.
      world.advance(to: .zero + EtcdWorkload.bootTime)
    } else {
      world.converge(deadline: world.now + .minutes(5) + scenario.cluster.preload.longestStartup)
    }
  }

  /// Runs the scenario's steps on an existing world.
  public init(_ scenario: Scenario, world: World) {
    self.scenario = scenario
    self.world = world
    self.world.installSoftware()
    replay = Replay(scenario)
  }

  public var isFinished: Bool { next >= scenario.steps.count }

  /// Runs the remaining steps. Stops at a broken invariant, an `until` that times out or an
  /// unexpected exit code, because later steps would be meaningless.
  public mutating func run() throws(ScenarioProblem) {
    while !isFinished, world.monitor.violations.isEmpty {
      guard try runNext() else { return }
    }
  }

  /// Runs the next step. Returns false if the scenario cannot continue.
  @discardableResult
  public mutating func runNext() throws(ScenarioProblem) -> Bool {
    let step = scenario.steps[next]
    next += 1
    onProgress?(next, world.now)
    context.files = step.files
    if let acts: [Act] = replay?.play(step, on: &world, log: &log) {
      entries += acts.map(Entry.act)
      return true
    }
    if let at = step.at { world.reach(at, events: step.events) }
    switch step.action {
    case .apply(let manifests, let exitCode):
      return kubectl(.apply(manifests, context: context), exitCode: exitCode, step, words: "apply")
    case .kubectl(let arguments, let exitCode):
      return kubectl(
        KubectlInvocation(arguments, context: context.discovering(world.registry)),
        exitCode: exitCode, step,
        words: "kubectl " + arguments.joined(separator: " "))
    case .etcdctl(let arguments, let input, let exitCode):
      let words: [String] = SnapshotFiles.resolve(arguments, in: step.files)
      return etcdctl(EtcdctlInvocation(words, input: input), exitCode: exitCode, step)
    case .ssh(let host, let command, let exitCode):
      return ssh(to: host, command, exitCode: exitCode, step)
    case .fail(let fault):
      for fault in step.faults(fault, in: world) { try give(.fail(fault), step) }
    case .heal(let target):
      for target in target.healing(in: world) { try give(.heal(target), step) }
    case .healAll: try give(.healAll, step)
    case .kill(let host, let process): try give(.kill(host: host, process: process), step)
    case .request(let request): try give(.request(request), step)
    case .input(let input): try give(input, step)
    case .reach(let digest):
      if let digest { compare(digest, step) }
    case .wait(let span): advance(to: world.now + span)
    case .etcdClients(let what): etcdClients(what, step)
    case .until(let predicate, let timeout):
      return expect(predicate, within: timeout, step)
    case .expect(let predicate, let within): expect(predicate, within: within, step)
    }
    return true
  }

  package mutating func comeToRest() { world.comeToRest() }

  private mutating func advance(to deadline: Tick) {
    if clients != nil {
      clients?.advance(&world, to: deadline)
      log.append(contentsOf: clients?.log ?? InputLog())
    } else {
      var reached: Tick = world.now
      repeat {
        reached = min(deadline, reached + .seconds(5))
        world.advance(to: reached)
        onProgress?(next, world.now)
      } while reached < deadline
    }
  }

  private mutating func etcdClients(_ what: ScenarioStep.EtcdClientsStep, _ step: ScenarioStep) {
    switch what {
    case .start(let seed):
      let members = scenario.cluster.etcdMachines.map(\.name)
      clients = EtcdWorkload(seed: seed, members: members, at: world.now)
    case .stop: clients?.stop()
    case .judge:
      guard var judged = clients else { return }
      judged.judgeWatches(world)
      let isDecided = judged.judge(world)
      clients = judged
      for check in EtcdWorkload.Check.allCases where check != .goesOn {
        let breach = judged.breaches.first { $0.check == check }
        let isOpen = check == .linearizable && !isDecided
        keep(
          check.rawValue, holds: breach == nil && !isOpen,
          found: breach?.evidence ?? (isOpen ? "undecided within the budget" : "so it is"), step)
      }
    }
  }

  private mutating func give(_ input: Input, _ step: ScenarioStep) throws(ScenarioProblem) {
    do throws(FaultProblem) {
      try log.apply(input, to: &world)
    } catch {
      throw ScenarioProblem(source: step.source, message: error.message)
    }
    guard let text = Self.words(input) else { return }
    entries.append(.act(Act(source: step.source, text: text, at: world.now, end: world.now)))
  }

  /// Describes an input for the report. Returns nil for reads and low-level inputs such as message
  /// delivery, because a recording may have thousands of them.
  static func words(_ input: Input) -> String? {
    switch input {
    case .fail(let fault): fault.text
    case .heal(let target): "\(target.text) is healed"
    case .healAll: "everything is healed"
    case .kill(let host, let process): "\(process) on \(host) is killed"
    case .request(let request) where request.isMutating:
      "\(request.verb.rawValue) \(request.path)"
    default: nil
    }
  }

  /// A complete recording of this run: its inputs and final digest.
  public var recordingText: String {
    Recording(scenario.cluster).text(
      of: inputs, endingIn: world, name: scenario.name.isEmpty ? "recording" : scenario.name)
  }

  private mutating func compare(_ digest: String, _ step: ScenarioStep) {
    let found = world.digest().hexadecimal
    keep("the world has digest \(digest)", holds: found == digest, found: "digest \(found)", step)
  }

  /// Records the result of an expectation.
  private mutating func keep(
    _ text: String, holds: Bool, found: String, causes: [String] = [], _ step: ScenarioStep
  ) {
    entries.append(
      .outcome(
        Outcome(
          source: step.source, text: text, holds: holds, found: found, at: world.now,
          causes: causes)))
  }

  @discardableResult
  private mutating func expect(
    _ predicate: Predicate, within span: Span, _ step: ScenarioStep
  ) -> Bool {
    let deadline = world.now + span
    let interval: Span =
      if case .converged = predicate { .seconds(1) } else { .milliseconds(100) }
    func holds(_ world: World) -> Bool {
      if case .converged = predicate { world.isConverged } else { predicate.evaluate(world).holds }
    }
    while !holds(world), world.now < deadline, world.monitor.violations.isEmpty {
      advance(to: min(deadline, world.now + interval))
    }
    let finding = predicate.evaluate(world)
    keep(
      predicate.text, holds: finding.holds, found: finding.found,
      causes: finding.holds ? [] : predicate.causes(in: world), step)
    return finding.holds
  }

  // MARK: Commands

  private mutating func kubectl(
    _ invocation: KubectlInvocation, exitCode: Int32?, _ step: ScenarioStep, words: String
  ) -> Bool {
    let begun = world.now
    context = invocation.context
    var invocation = invocation
    invocation.keepsControls = true
    var cluster = LoggedWorld(world: world, log: InputLog(command: RecordedCommand(invocation)))
    cluster.run(&invocation, for: step.timeout ?? ScenarioStep.defaultTimeout)
    world = cluster.world
    log.append(contentsOf: cluster.log)
    return judge(
      Act(
        source: step.source, text: words, at: begun, end: world.now,
        output: invocation.transcript, exitCode: invocation.exitCode ?? Act.interrupted),
      exitCode, step)
  }

  private mutating func etcdctl(
    _ invocation: EtcdctlInvocation, exitCode: Int32?, _ step: ScenarioStep
  ) -> Bool {
    let begun = world.now
    var invocation = invocation
    var cluster = LoggedWorld(
      world: world, log: InputLog(command: RecordedCommand(invocation.arguments)))
    cluster.run(&invocation, for: step.timeout ?? .minutes(10))
    world = cluster.world
    log.append(contentsOf: cluster.log)
    return judge(
      Act(
        source: step.source, text: invocation.arguments.joined(separator: " "), at: begun,
        end: world.now, output: invocation.output + invocation.errorOutput,
        exitCode: invocation.exitCode),
      exitCode, step)
  }

  private mutating func ssh(
    to host: String, _ command: String, exitCode: Int32?, _ step: ScenarioStep
  ) -> Bool {
    let begun = world.now
    var cluster = LoggedWorld(world: world, log: InputLog())
    let (output, code) = cluster.run(
      command, on: host, for: step.timeout ?? ScenarioStep.defaultTimeout)
    world = cluster.world
    log.append(contentsOf: cluster.log)
    let lines = command.split(separator: "\n")
    return judge(
      Act(
        source: step.source, text: "ssh \(host) \(lines.first ?? "")\(lines.count > 1 ? " …" : "")",
        at: begun, end: world.now, output: output, exitCode: code ?? Act.interrupted),
      exitCode, step)
  }

  /// Records a command and checks its result. Returns false if the exit code is unexpected.
  private mutating func judge(_ command: Act, _ exitCode: Int32?, _ step: ScenarioStep) -> Bool {
    entries.append(.act(command))
    if let exitCode, command.exitCode != exitCode {
      keep("\(command.text) exits with \(exitCode)", holds: false, found: command.ending, step)
      return false
    }
    if let wanted = step.expectedOutput {
      keep(
        "\(command.text) prints \"\(wanted)\"", holds: command.output.contains(wanted),
        found: command.output.isEmpty ? "nothing printed" : command.output, step)
    }
    return true
  }
}

/// A scenario step that this world cannot perform, with its source location.
public struct ScenarioProblem: Error, Sendable, Equatable {
  public let source: String
  public let message: String
  public init(source: String, message: String) {
    self.source = source
    self.message = message
  }
}
