import Basics
import Branching
import ContainerModel
import Engine
import Etcd
import FileAccess
import KubeAPI
import Kubectl
import MVCC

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
    let sentAt: Tick
  }

  /// How long after a write the next input may wait for its response. Recorded commands often follow
  /// each other within milliseconds, and must not overtake each other on a slower engine.
  private static let orderingWindow: Span = .milliseconds(100)

  /// Another engine may have renewed a few Leases less. A compaction up to what was then the newest
  /// revision must not fail for that.
  private static let revisionDrift: Int64 = 10

  private let isExact: Bool
  /// For each command that runs again, the time of its last recorded request.
  private var rerunEnds: [ObjectIdentifier: Tick] = [:]
  private var started: Set<ObjectIdentifier> = []
  private var reruns: [CommandRerun] = []
  private var writes: [Write] = []
  private var etcdWrites: [(client: UInt64, write: Write)] = []
  private var etcdClients: [UInt64] = []
  private var terminals: TerminalReplay = TerminalReplay()
  /// The paths of the workstation that the recording says anything about.
  private var deliveredPaths: Set<String> = []
  private var effects: RecordedEffects = RecordedEffects()
  private var acts: [Act] = []
  private var pods: PodCounterparts = PodCounterparts()

  /// Nil if the scenario is not a recording.
  init?(_ scenario: Scenario) {
    guard scenario.isRecording else { return nil }
    isExact = scenario.engineRevision == Recording.engineRevision
    guard !isExact else { return }
    prepare(for: scenario.steps)
    effects = RecordedEffects(scenario.steps, revision: scenario.engineRevision)
  }

  /// For steps that were recorded on another cluster.
  init(repeating steps: [ScenarioStep], renaming pods: PodCounterparts) {
    isExact = false
    self.pods = pods
    prepare(for: steps)
  }

  private mutating func prepare(for steps: [ScenarioStep]) {
    terminals = TerminalReplay(steps)
    for case .files(let delivery)? in steps.lazy.map(\.recordedInput) {
      deliveredPaths.formUnion(delivery.updates.map(\.path))
    }
    for step in steps {
      guard case .request(let request) = step.action, let command: RecordedCommand = step.command
      else { continue }
      let id: ObjectIdentifier = ObjectIdentifier(command)
      if request.terminal != nil {
        // What was typed refers to the terminal that this very request opens.
        rerunEnds[id] = nil
      } else if rerunEnds[id] != nil
        || (request.isMutating || CommandRerun.waits(command)) && CommandRerun.canRun(command)
      {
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
      for rerun in reruns { finish(rerun, at: world.now) }
      reruns = []
      return acts
    }
    guard let input: Input = step.recordedInput else { return nil }
    if isExact {
      world.reach(at, events: step.events)
    } else {
      advance(to: at, before: input, &world, &log)
      answerNewLookups(&world, &log)
    }
    // The engine disconnects a client that never reads.
    readEtcdEvents(&world)
    log.action = step.begins
    defer { log.action = nil }
    if let command: RecordedCommand = step.command {
      let isFirst: Bool = started.insert(ObjectIdentifier(command)).inserted
      if let end: Tick = rerunEnds[ObjectIdentifier(command)] {
        if isFirst {
          let renamed = pods.rename(command, in: world)
          reruns.append(
            CommandRerun(renamed, source: step.source, in: world, recorded: at...max(at, end)))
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
    var input: Input = pods.rename(recorded, in: world)
    if !isExact, case .request(let request) = input {
      input = .request(request.unconditional.withUIDs(of: world))
    }
    if !isExact, case .etcdRequest(let client, .compact(let revision)) = input,
      let newest = world.store?.revision, (newest...newest + Self.revisionDrift).contains(revision)
    {
      input = .etcdRequest(client: client, .compact(revision: newest))
    }
    log.command = step.command
    defer { log.command = nil }
    let name = step.command?.line ?? input.summary
    if !isExact, let result = terminals.play(input, named: name, at: step.at ?? .zero, &world, &log)
    {
      guard let (name, reason) = result.failure else { return }
      let loss = result.isCertain ? .certain : effects.loss(ofStepAt: step.source)
      skip(name, reason, loss, step.source, at: world.now)
      return
    }
    let id: UInt64?
    do throws(FaultProblem) { id = try log.apply(input, to: &world) } catch {
      return skip(name, error.message, .certain, step.source, at: world.now)
    }
    if input.isReported { report(input.summary, step.source, at: world.now) }
    let write = Write(
      id: id ?? 0, text: input.summary, source: step.source, at: step.at ?? .zero, sentAt: world.now
    )
    switch input {
    case .etcdOpen: etcdClients.append(write.id)
    case .etcdClose(let client):
      etcdClients.removeAll { $0 == client }
      etcdWrites.removeAll { $0.client == client }
    case .request(let request) where !isExact && request.isMutating: writes.append(write)
    case .etcdRequest(let client, _) where !isExact && input.isChange:
      etcdWrites.append(
        (
          client,
          Write(id: write.id, text: name, source: step.source, at: write.at, sentAt: world.now)
        ))
    default: break
    }
  }

  // MARK: Another engine revision

  /// Lets the commands that run again go on, and returns what to report.
  mutating func wait(until tick: Tick, on world: inout World, log: inout InputLog) -> [Act] {
    defer { acts = [] }
    advance(to: tick, &world, &log)
    return acts
  }

  /// Advances to `tick`, and further while earlier work that `input` may depend on is unfinished.
  private mutating func advance(
    to tick: Tick, before input: Input? = nil, _ world: inout World, _ log: inout InputLog
  ) {
    // A fault or its repair may be what a command was interrupted for.
    let isPatient =
      if case .request? = input { true } else if case .ssh? = input { true } else { false }
    while !reruns.isEmpty || !writes.isEmpty || !etcdWrites.isEmpty {
      let sent = (writes + etcdWrites.map(\.write)).filter { $0.at < tick }
        .map { $0.sentAt + Self.orderingWindow }
      let patience = isPatient ? CommandRerun.grace : Self.orderingWindow
      let running = reruns.filter { $0.recordedEnd < tick }.map { $0.expectedEnd + patience }
      let limit = (sent + running).reduce(tick, max)
      guard world.now < limit else { break }
      world.step(through: reruns.reduce(limit) { min($0, $1.nextWake) })
      poll(&world, &log)
    }
    if world.now <= tick { world.advance(to: tick) }
  }

  /// A command may now look for a file that it did not look for then, and would wait for ever.
  private func answerNewLookups(_ world: inout World, _ log: inout InputLog) {
    guard !deliveredPaths.isEmpty else { return }
    let updates = world[filesOf: world.workstation].requests
      .filter { $0.need == .status && !deliveredPaths.contains($0.path) }
      .map { FileDelivery.Update($0.path, RealFileStatus(.absent), .unchanged) }
    if !updates.isEmpty { _ = try? log.apply(.files(FileDelivery(updates)), to: &world) }
  }

  private mutating func poll(_ world: inout World, _ log: inout InputLog) {
    for index in reruns.indices { reruns[index].poll(&world, &log) }
    let now: Tick = world.now
    for rerun in reruns where rerun.isOver(at: now) { finish(rerun, at: now) }
    if !etcdWrites.isEmpty { readEtcdEvents(&world) }
    reruns.removeAll { $0.isOver(at: now) }
    for write in writes {
      guard let response: APIResponse = world.takeAnswer(write.id) else { continue }
      writes.removeAll { $0.id == write.id }
      if let refusal: APIStatus = response.refusal {
        skip(
          write.text, refusal.message, effects.loss(ofStepAt: write.source), write.source, at: now)
      }
    }
  }

  private mutating func readEtcdEvents(_ world: inout World) {
    for client in etcdClients {
      for case .response(let id, let response) in world.takeEtcdEvents(client) {
        guard let index = etcdWrites.firstIndex(where: { ($0.client, $0.write.id) == (client, id) })
        else { continue }
        let write = etcdWrites.remove(at: index).write
        if case .failure(let error) = response {
          skip(write.text, error.message, .possible, write.source, at: world.now)
        }
      }
    }
  }

  private mutating func finish(_ rerun: CommandRerun, at now: Tick) {
    let act = rerun.act(endingAt: now)
    acts.append(act)
    guard let failure = rerun.failure else { return }
    let loss = effects.loss(of: rerun.command, hasSentWrite: !rerun.writes.sent.isEmpty)
    skip(act.text, failure, loss, act.source, at: now)
  }

  // MARK: Reports

  private mutating func report(_ text: String, _ source: String, at tick: Tick) {
    acts.append(Act(source: source, text: text, at: tick, end: tick))
  }

  private mutating func skip(
    _ name: String, _ reason: String, _ loss: Loss?, _ source: String, at tick: Tick
  ) {
    guard let loss else { return }
    let verdict = loss == .certain ? "not applied" : "failed, perhaps as it did then"
    report("\(verdict) (\(Paths.name(of: source))): \(name): \(reason)", source, at: tick)
    acts[acts.count - 1].loss = loss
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
