import Basics
import Branching
import ContainerModel
import Engine
import KubeAPI
import Manifests

/// Writes a world's inputs as a scenario file that replays them bit for bit.
///
/// A recording starts at power-on. Each input has a tick and the number of events delivered before
/// it, which orders the input among the events of the same tick.
public struct Recording: Sendable {
  /// Identifies the engine's behaviour. Raise it in any release that changes a digest.
  public static let engineRevision: Int = 15

  private let spec: ClusterSpec
  private var commands: CommandTable = CommandTable()
  private var snapshots: SnapshotTable = SnapshotTable()

  /// Whether the last shell line only reads.
  private var isReading: Bool = false
  /// Whether the lines of a search were left out. A replay then ends with another digest.
  private var hasCovered: Bool = false

  public init(_ spec: ClusterSpec) { self.spec = spec }

  /// The whole file for the inputs that led to `world`.
  public func text(of inputs: [Timeline.Recorded], endingIn world: World, name: String) -> String {
    var recording: Recording = self
    var text: String = header(name: name)
    for input in inputs { text += recording.step(input) }
    return text + recording.end(world)
  }

  /// The whole file for a timeline's current branch, to its end.
  public static func text(of timeline: Timeline, name: String) -> String {
    Recording(timeline.initialSpec).text(
      of: timeline.inputs, endingIn: timeline.latestWorld, name: name)
  }

  /// The revision that a recording's header names.
  package static func engineRevision(of text: String) -> Int? {
    text.prefix(1024).firstMatch(of: /\nengineRevision: ([0-9]{1,6})\n/).flatMap { Int($0.1) }
  }

  /// The file up to its first step.
  public func header(name: String) -> String {
    let marks = "engineRevision: \(Self.engineRevision)\nstart: power-on\n"
    guard !spec.preload.isEmpty else { return preamble(name: name) + marks + "timeline:\n" }
    // A recording is recognised by its start, and an imported cluster's description is long.
    func list(_ items: [JSONValue]) -> String {
      items.isEmpty ? " []\n" : "\n" + items.map { "  - \($0.flowYAML)\n" }.joined()
    }
    return preamble(name: name, marks: marks) + "objects:"
      + list(spec.preload.objects.map { $0.json() }) + "pods:" + list(spec.preload.pods.map(\.json))
      + "timeline:\n"
  }

  /// The first lines of any scenario on this cluster.
  package func preamble(name: String, marks: String = "") -> String {
    var cluster = JSONObject([
      ("etcd", .string(spec.etcd.rawValue)), ("seed", .unsigned(spec.seed)),
    ])
    let plain = ClusterSpec(
      masters: spec.masters.count, workers: spec.workers.count,
      zones: max(zones, 1), etcd: spec.etcd, etcdMembers: spec.etcdMachines.count, seed: spec.seed)
    if plain.machines == spec.machines {
      cluster["masters"] = .integer(Int64(spec.masters.count))
      cluster["workers"] = .integer(Int64(spec.workers.count))
      cluster["zones"] = .integer(Int64(max(zones, 1)))
      if spec.etcd == .external {
        cluster["etcdMembers"] = .integer(Int64(spec.etcdMachines.count))
      }
    } else {
      cluster["machines"] = .array(spec.machines.map(Self.machine))
    }
    if !spec.hasKubeSystem { cluster["kubeSystem"] = .bool(false) }
    if spec.startTime != .powerOn { cluster["startTime"] = spec.startTime.json }
    if spec.version != .latest { cluster["version"] = .string(spec.version.series) }
    if spec.isBare { cluster["bare"] = .bool(true) }
    if spec.takesTurns { cluster["turns"] = .bool(true) }
    if spec.balancerCheck != .healthz {
      cluster["balancerCheck"] = .string(spec.balancerCheck.rawValue)
    }
    cluster["like"] = spec.like.map { .string($0.rawValue) }
    if !spec.images.isEmpty { cluster["images"] = .array(spec.images) }
    var flags = JSONObject()
    for flag in spec.flags {
      var own = flags[flag.component]?.objectValue ?? JSONObject()
      own[flag.name] = .string(flag.value)
      flags[flag.component] = .object(own)
    }
    if !flags.isEmpty { cluster["flags"] = .object(flags) }
    return """
      apiVersion: orrery/v1
      kind: Scenario
      metadata: {name: \(name.quotedYAML)}
      \(marks)cluster: \(JSONValue.object(cluster).flowYAML)

      """
  }

  private var zones: Int {
    var names: [String] = []
    for machine in spec.machines where !names.contains(machine.zone) { names.append(machine.zone) }
    return names.count
  }

  package static func machine(_ machine: ClusterSpec.Machine) -> JSONValue {
    var fields = JSONObject([
      ("name", .string(machine.name)), ("role", .string(machine.role.rawValue)),
      ("zone", .string(machine.zone)),
    ])
    if let cpu = machine.cpu { fields["cpu"] = .string(cpu.text) }
    if let memory = machine.memory { fields["memory"] = .string(memory.text) }
    if let pods = machine.pods { fields["pods"] = .integer(Int64(pods)) }
    if !machine.allocatable.isEmpty { fields["allocatable"] = machine.allocatable.json }
    if machine.isCordoned { fields["cordoned"] = .bool(true) }
    if !machine.isDedicated { fields["dedicated"] = .bool(false) }
    if machine.isManaged { fields["managed"] = .bool(true) }
    var labels = JSONObject()
    for entry in machine.labels.entries { labels[entry.key] = .string(entry.value) }
    if !labels.isEmpty { fields["labels"] = .object(labels) }
    if !machine.taints.isEmpty {
      fields["taints"] = .array(
        machine.taints.map { taint in
          .object(
            JSONObject([
              ("key", .string(taint.key)), ("value", .string(taint.value)),
              ("effect", .string(taint.effect)),
            ]))
        })
    }
    return .object(fields)
  }

  /// The lines of one input.
  public mutating func step(_ input: Input, at tick: Tick, events: UInt64) -> String {
    step(Timeline.Recorded(at: tick, events: events, input: input, command: nil))
  }

  /// The lines of one input, with the command that sent it.
  public mutating func step(_ recorded: Timeline.Recorded) -> String {
    var text: String = "  - \(action(recorded.input))\n"
    if let command: RecordedCommand = recorded.command {
      text += "    command: \(commands.encode(command).flowYAML)\n"
    }
    if let action = recorded.action { text += "    action: \(action.quotedYAML)\n" }
    if !recorded.failed.isEmpty { text += "    failed: \(recorded.failed)\n" }
    text += "    at: \(recorded.at.microseconds)us\n"
    // An input copied from a branch with another topology has no event count until it is replayed.
    return recorded.events == .max ? text : text + "    events: \(recorded.events)\n"
  }

  /// The first line of an input's step.
  package mutating func action(_ input: Input) -> String {
    if case .ssh(let login) = input { isReading = ReadingLine.matches(login.command) }
    return switch input {
    case .request(let request): "request: \(RequestCoding.encode(request).flowYAML)"
    case .fail(let fault): "fault: \(ShellWords.line(fault.words).quotedYAML)"
    case .heal(let target): "heal: \(target.text.quotedYAML)"
    case .hangUp(let command): "hangUp: \(command)"
    case .healAll: "heal: all"
    case .terminal(let id, let input):
      "terminal: \(JSONValue.array([.unsigned(id)] + input.recorded).flowYAML)"
    case .ssh(let login): "login: \(login.recorded.flowYAML)"
    case .files(let delivery): "files: \(withoutSearchedLines(delivery).recorded.flowYAML)"
    case .load(let load): "load: \(load.target.text.quotedYAML)\n    rate: \(load.rate)"
    case .role(let role, let isTaken): "\(isTaken ? "takeOver" : "handBack"): \(role.rawValue)"
    case .kill(let host, let process): "kill: \("process/\(host)/\(process)".quotedYAML)"
    case .deliver(let id): "message: [deliver, \(Self.place(id))]"
    case .hold(let id): "message: [hold, \(Self.place(id))]"
    case .drop(let id): "message: [drop, \(Self.place(id))]"
    case .addMachine(let machine): "addNode: \(Self.machine(machine).flowYAML)"
    case .removeMachine(let name): "removeNode: \(name.quotedYAML)"
    case .etcdOpen, .etcdRequest, .etcdClose, .etcdRestore, .etcdJoin, .etcdForceNewCluster:
      "client: \((EtcdCoding.encode(input, snapshots: &snapshots) ?? .null).flowYAML)"
    }
  }

  /// Lines that a search has only put on the screen are nobody else's business.
  private mutating func withoutSearchedLines(_ delivery: FileDelivery) -> FileDelivery {
    var kept = delivery
    for (index, result) in delivery.searches.enumerated() where !result.lines.isEmpty {
      guard result.use == .shown || result.use == .passedOn && isReading else { continue }
      kept.searches[index] = result.covered
      hasCovered = true
    }
    return kept
  }

  private static func place(_ id: DeliveryID) -> String {
    "\(id.due.microseconds), \(id.order), \(id.process)"
  }

  /// The final step, with the end time and the world's digest.
  public func end(_ world: World) -> String {
    "  - reach: \(world.now.microseconds)us\n    events: \(world.events)\n"
      + "    failed: \(world.recentFailures)\n"
      + (hasCovered ? "" : "    digest: \"\(world.digest().hexadecimal)\"\n")
  }
}

/// An error in decoding a recording.
struct RecordingProblem: Error {
  let message: String
}

extension JSONValue {
  /// Encodes a number that may exceed `Int64.max`, as seeds often do.
  public static func unsigned(_ number: UInt64) -> JSONValue {
    Int64(exactly: number).map { .integer($0) } ?? .number(String(number))
  }
}
