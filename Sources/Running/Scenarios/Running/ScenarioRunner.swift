import Basics
import Branching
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
  /// Gives the lines of Why's answer about an object, or about the cluster.
  public var investigate: (@Sendable (Timeline, ObjectReference?) -> [String])?
  /// Gives the causes of an expectation that has failed.
  public var explain: (@Sendable (Predicate, World) -> [String])?
  /// The world before the first step, from which Why replays. It is kept only for a `why` step.
  @Shared private var start: World? = nil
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
    if scenario.cluster.isBare {
      world.advance(to: .zero + World.bareBootTime)
    } else if scenario.cluster.masters.isEmpty {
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
    if next == 0,
      scenario.steps.contains(where: { if case .why = $0.action { true } else { false } })
    {
      start = world
    }
    next += 1
    onProgress?(next, world.now)
    if let acts: [Act] = replay?.play(step, on: &world, log: &log) {
      entries += acts.map(Entry.act)
      return true
    }
    if let at = step.at { world.reach(at, events: step.events) }
    switch step.work(in: world, context: context) {
    case .inputs(let inputs): for input in inputs { try give(input, step) }
    case .kubectl(var invocation):
      context = invocation.context
      invocation.keepsControls = true
      return run(step, as: RecordedCommand(invocation)) { cluster in
        cluster.run(&invocation, for: step.commandLimit)
        return (invocation.transcript, invocation.exitCode ?? Act.interrupted)
      }
    case .etcdctl(var invocation):
      return run(step, as: RecordedCommand(invocation.arguments)) { cluster in
        cluster.run(&invocation, for: step.commandLimit)
        return (invocation.output + invocation.errorOutput, invocation.exitCode)
      }
    case .ssh(let host, let command):
      return run(step, as: nil) { cluster in
        let (output, code) = cluster.run(command, on: host, for: step.commandLimit)
        return (output, code ?? Act.interrupted)
      }
    case .compare(let digest): compare(digest, step)
    case .wait(let span): advance(to: world.now + span)
    case .etcdClients(let what): etcdClients(what, step)
    case .why(let check): try ask(check, step)
    case .check(let predicate, let span, let endsRun):
      return expect(predicate, within: span, step) || !endsRun
    }
    return true
  }

  private mutating func ask(_ check: ScenarioStep.WhyCheck, _ step: ScenarioStep)
    throws(ScenarioProblem)
  {
    guard let investigate, let start else {
      throw ScenarioProblem(source: step.source, message: "a why step needs `orrery run`")
    }
    var subject: ObjectReference?
    if let (name, key) = check.object {
      let kind = world.registry.kind(commandLineName: name)
      subject =
        kind.flatMap { world.object($0, $0.isNamespaced ? key : ObjectKey(name: key.name)) }?
        .reference
      guard subject != nil else {
        return keep("why \(name)/\(key.name)", holds: false, found: "there is no such object", step)
      }
    }
    let lines = investigate(Timeline(from: start, inputs: inputs, to: world), subject)
    for (words, isWanted) in check.says.map({ ($0, true) }) + check.neverSays.map({ ($0, false) }) {
      let line = lines.first { $0.contains(words) }
      keep(
        "why \(subject?.text ?? "cluster") \(isWanted ? "says" : "never says") \"\(words)\"",
        holds: (line != nil) == isWanted, found: line ?? lines.first ?? "",
        causes: isWanted && line == nil ? Array(lines.dropFirst()) : [], step)
    }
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
    guard input.isReported else { return }
    entries.append(
      .act(Act(source: step.source, text: input.summary, at: world.now, end: world.now)))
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
    let causes: [String]? = finding.holds ? nil : explain?(predicate, world)
    keep(predicate.text, holds: finding.holds, found: finding.found, causes: causes ?? [], step)
    return finding.holds
  }

  /// Runs a step's command and checks its result. Returns false if the exit code is unexpected.
  private mutating func run(
    _ step: ScenarioStep, as command: RecordedCommand?,
    _ body: (inout LoggedWorld) -> (output: String, exitCode: Int32?)
  ) -> Bool {
    let begun = world.now
    var cluster = LoggedWorld(world: world, log: InputLog(command: command))
    let (output, code) = body(&cluster)
    world = cluster.world
    log.append(contentsOf: cluster.log)
    entries.append(
      .act(
        Act(
          source: step.source, text: step.commandText ?? "", at: begun, end: world.now,
          output: output, exitCode: code)))
    guard let verdict = step.verdict(exitCode: code, output: output, after: world.now - begun)
    else { return true }
    keep(verdict.text, holds: verdict.holds, found: verdict.found, step)
    return !verdict.endsRun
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
