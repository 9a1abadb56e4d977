import Basics
import Engine
import KubeAPI
import Kubectl

/// Plays the recorded steps of a scenario.
///
/// On the engine revision that made the recording, each input falls between the same two events as
/// it did originally. On other revisions, event counts, resource versions and generated names do
/// not match, so inputs are applied by time, and mutating kubectl commands are rerun from their
/// command lines.
struct Replay: Sendable {
  typealias Act = ScenarioRunner.Act

  /// A recorded write that awaits its response.
  private struct Write: Sendable {
    let id: UInt64
    let text: String
    let source: String
    let at: Tick
  }

  /// How long after a write the next input may wait for its response. Recorded commands often follow
  /// each other within milliseconds, and must not overtake each other on a slower engine.
  private static let orderingWindow: Span = .milliseconds(100)

  private let isExact: Bool
  /// For each command that runs again, the time of its last recorded request.
  private var rerunEnds: [ObjectIdentifier: Tick] = [:]
  private var started: Set<ObjectIdentifier> = []
  private var reruns: [CommandRerun] = []
  private var writes: [Write] = []
  private var etcdClients: [UInt64] = []
  private var acts: [Act] = []

  /// Nil if the scenario is not a recording.
  init?(_ scenario: Scenario) {
    guard scenario.isRecording else { return nil }
    isExact = scenario.engineRevision == Recording.engineRevision
    if isExact { return }
    for step in scenario.steps {
      guard case .request(let request) = step.action, let command: RecordedCommand = step.command
      else { continue }
      let id: ObjectIdentifier = ObjectIdentifier(command)
      if rerunEnds[id] != nil || request.isMutating && CommandRerun.canRun(command) {
        rerunEnds[id] = step.at
      }
    }
  }

  /// Plays a step and returns what to report. Returns nil for a step that the runner has to carry
  /// out: one written by hand, or a digest to compare.
  mutating func play(_ step: ScenarioStep, on world: inout World, log: inout InputLog) -> [Act]? {
    guard let at: Tick = step.at else { return nil }
    defer { acts = [] }
    if case .reach = step.action, !isExact {
      advance(to: at, &world, &log)
      acts += reruns.map { $0.act(endingAt: world.now) }
      reruns = []
      return acts
    }
    guard let input: Input = step.recordedInput else { return nil }
    if isExact { world.reach(at, events: step.events) } else { advance(to: at, &world, &log) }
    // The engine disconnects a client that never reads.
    for client in etcdClients { _ = world.takeEtcdEvents(client) }
    if let command: RecordedCommand = step.command {
      let isFirst: Bool = started.insert(ObjectIdentifier(command)).inserted
      if let end: Tick = rerunEnds[ObjectIdentifier(command)] {
        if isFirst {
          reruns.append(CommandRerun(command, source: step.source, in: world, recordedEnd: end))
          poll(&world, &log)
        }
        return acts
      }
      if isFirst { report(command.line, step.source, at: world.now) }
    }
    apply(input, of: step, &world, &log)
    return acts
  }

  private mutating func apply(
    _ recorded: Input, of step: ScenarioStep, _ world: inout World, _ log: inout InputLog
  ) {
    var input: Input = recorded
    if !isExact, case .request(let request) = input { input = .request(request.unconditional) }
    log.command = step.command
    defer { log.command = nil }
    let text: String? = ScenarioRunner.words(input)
    let id: UInt64?
    do throws(FaultProblem) { id = try log.apply(input, to: &world) } catch {
      let name: String = text ?? step.command?.line ?? Self.name(input)
      return reportRefusal(of: name, error.message, step.source, at: world.now)
    }
    if let text { report(text, step.source, at: world.now) }
    switch (input, id) {
    case (.etcdOpen, let id?): etcdClients.append(id)
    case (.etcdClose(let client), _): etcdClients.removeAll { $0 == client }
    case (.request, let id?) where !isExact:
      guard let text, let at: Tick = step.at else { break }
      writes.append(Write(id: id, text: text, source: step.source, at: at))
    default: break
    }
  }

  // MARK: Another engine revision

  private mutating func advance(to tick: Tick, _ world: inout World, _ log: inout InputLog) {
    while !reruns.isEmpty || !writes.isEmpty {
      let earlier: [Tick] = (writes.map(\.at) + reruns.map(\.recordedEnd)).filter { $0 < tick }
      let limit: Tick = earlier.reduce(tick) { max($0, $1 + Self.orderingWindow) }
      guard world.now < limit else { break }
      world.step(through: reruns.reduce(limit) { min($0, $1.nextWake) })
      poll(&world, &log)
    }
    if world.now <= tick { world.advance(to: tick) }
  }

  private mutating func poll(_ world: inout World, _ log: inout InputLog) {
    for index in reruns.indices { reruns[index].poll(&world, &log) }
    let now: Tick = world.now
    acts += reruns.filter { $0.isOver(at: now) }.map { $0.act(endingAt: now) }
    reruns.removeAll { $0.isOver(at: now) }
    for write in writes {
      guard let response: APIResponse = world.takeAnswer(write.id) else { continue }
      writes.removeAll { $0.id == write.id }
      if let refusal: APIStatus = response.refusal {
        reportRefusal(of: write.text, refusal.message, write.source, at: now)
      }
    }
  }

  // MARK: Reports

  private mutating func report(_ text: String, _ source: String, at tick: Tick) {
    acts.append(Act(source: source, text: text, at: tick, end: tick))
  }

  private mutating func reportRefusal(
    of name: String, _ reason: String, _ source: String, at tick: Tick
  ) {
    report("not applied (\(source)): \(name): \(reason)", source, at: tick)
  }

  private static func name(_ input: Input) -> String {
    switch input {
    case .deliver: "deliver a message"
    case .hold: "hold a message"
    case .terminal: "type into a shell"
    case .ssh(let login): "log in to \(login.host)"
    case .drop: "drop a message"
    case .load(let load): "set the load on \(load.target.text) to \(load.rate) requests/s"
    case .etcdRestore(let restore): "restore etcd on \(restore.host)"
    case .addMachine(let machine): "add a \(machine.role.rawValue)"
    case .removeMachine(let name): "remove \(name)"
    case .etcdForceNewCluster(let host): "force a new etcd cluster on \(host)"
    case .etcdJoin(let host): "join \(host) to the etcd cluster"
    default: "a call to etcd"
    }
  }
}

extension Scenario {
  /// Whether the scenario is a recording. One without an engine revision is recognized by its event
  /// counts.
  public var isRecording: Bool {
    engineRevision != nil || startsAtPowerOn && steps.contains { $0.events != nil }
  }

  /// What to tell the user before playing a recording of another engine revision.
  public var replayNotice: String? {
    guard isRecording, engineRevision != Recording.engineRevision else { return nil }
    let origin: String = engineRevision.map { "engine revision \($0)" } ?? "an older engine"
    return "recorded with \(origin), and this is revision \(Recording.engineRevision): "
      + "inputs play at their times, but event counts and the digest are not compared"
  }
}

extension ScenarioStep {
  /// The step's input; nil if the step is not a single input or depends on the world's state.
  public var recordedInput: Input? {
    switch action {
    case .request(let request): .request(request)
    case .input(let input): input
    case .fail(let fault) where fault.target.choice == nil: .fail(fault)
    case .heal(let target) where target.choice == nil: .heal(target)
    case .healAll: .healAll
    case .kill(let host, let process): .kill(host: host, process: process)
    default: nil
    }
  }
}
