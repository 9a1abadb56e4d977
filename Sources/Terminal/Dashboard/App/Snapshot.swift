import Basics
import Engine
import Inspection
import KubeAPI

/// What the screen shows of a world: read off once, drawn many times.
struct Snapshot: Sendable {
  private(set) var observation: Observation
  /// The records worth reading, oldest first.
  private(set) var actions: [ActionRow] = []
  /// Those of them that the overview lists.
  private(set) var decisions: [ActionRow] = []
  private(set) var health: ClusterHealth = ClusterHealth()
  /// How many records the overview leaves out: status writes, heartbeats and the like.
  private(set) var folded = 0
  /// The names of the masters, in order.
  private(set) var masters: [String]
  /// The Events by what they are about, where somebody looks at them.
  private(set) var events = EventIndex()
  /// When something turned, by the records that the last look read.
  private(set) var turns: [Tick] = []
  private var lastTrace = TraceID.none
  /// The branch that it shows.
  private(set) var branch: BranchID = 0

  private static let actionLimit = 500

  init(_ world: World) {
    observation = world.observe()
    masters = Self.masters(of: world)
    readActions(world)
    health.update(world, observation)
  }

  /// Whether the world has moved on since.
  func isStale(_ world: World) -> Bool {
    world.events != observation.events || world.trace.total != lastTrace.rawValue
  }

  /// Reads the world again; after a rewind the actions too are those of that moment.
  mutating func refresh(_ world: World, branch now: BranchID) {
    // After a step back the past is another one: everything is read again.
    let isOther =
      now != branch || world.now < observation.now || world.trace.total < lastTrace.rawValue
    branch = now
    masters = Self.masters(of: world)
    if isOther {
      observation = world.observe()
      events.forget()
      actions = []
      decisions = []
      health = ClusterHealth()
      folded = 0
      lastTrace = .none
    } else {
      world.update(&observation)
    }
    readActions(world)
    health.update(world, observation)
  }

  private static func masters(of world: World) -> [String] {
    world.masterHosts.map { world.hosts[$0].name }
  }

  /// Reads the Events, for a view that shows those of what is selected.
  mutating func readEvents(_ world: World) { events.update(from: world) }

  private mutating func readActions(_ world: World) {
    turns = []
    for entry in world.trace.after(lastTrace) {
      if entry.record.note.isTurn { turns.append(entry.at) }
      let isListed: Bool = entry.record.note.isListedAsAction && !entry.record.note.isRoutine
      if !isListed { folded += 1 }
      if entry.record.note.isRoutine { continue }
      let row: ActionRow = ActionRow(world.action(entry))
      Self.add(row, to: &actions)
      if isListed { Self.add(row, to: &decisions) }
    }
    lastTrace = TraceID(world.trace.total)
  }

  /// Lists the newest write, which the user has just searched for, even if it would be folded.
  mutating func listNewestWrite() {
    guard let row: ActionRow = actions.last(where: { $0.action.note.kind == .write }),
      row.id > decisions.last?.id ?? .none
    else { return }
    decisions.append(row)
    folded -= 1
  }

  /// Records that say the same, such as every node's kube-proxy sync, share one row.
  private static func add(_ row: ActionRow, to actions: inout [ActionRow]) {
    if actions.count > actionLimit * 2 { actions.removeFirst(actions.count - actionLimit) }
    for index in actions.indices.suffix(4).reversed() where actions[index].absorbs(row) {
      actions[index].more += 1
      return
    }
    actions.append(row)
  }

  /// The newest record about what a row stands for.
  func newestRecord(about row: RowID, in world: World) -> TraceID? {
    if case .action(let id) = row { return id }
    let scan = 50_000
    return world.trace.newest(1, scanning: scan) { entry in
      let note = entry.record.note
      switch row {
      case .node(let name):
        guard !note.isRoutine else { return false }
        return note.subject == ObjectReference(.node, ObjectKey(name: name))
          || note.faultTarget == "node/\(name)"
      case .pod(let uid):
        guard let pod = observation.pods[uid] else { return false }
        return !note.isRoutine && note.subject == ObjectReference(.pod, pod.key)
      case .member(let name):
        return note.kind == .leadership && isRecord(entry, of: .etcd, on: name, world)
          || isInput(note, .etcd, name)
      case .control(let role, let host):
        return !note.isRoutine
          && (isRecord(entry, of: role, on: host, world) || isInput(note, role, host))
      case .object(let kind, let key): return note.subject == ObjectReference(kind, key)
      case .action, .group, .key, .controller, .host, .pending: return false
      }
    }.first?.id
  }

  /// Whether a person did something to this process.
  private func isInput(_ note: Note, _ role: Process.Role, _ host: String) -> Bool {
    note.faultTarget == "process/\(host)/\(role.name)"
  }

  private func isRecord(
    _ entry: Trace.Entry, of role: Process.Role, on host: String, _ world: World
  ) -> Bool {
    guard let id = entry.record.process else { return false }
    let process = world.processes[id]
    return process.role == role && world.hosts[process.host].name == host
  }
}

/// A record worth reading, and how many others say the same, of other machines or again.
struct ActionRow: Sendable {
  let action: Observation.Action
  var more = 0
  /// The message without the machine it is about; empty where it may not be folded.
  private let common: String

  var id: TraceID { action.id }

  init(_ action: Observation.Action) {
    self.action = action
    if case .process = action.note.reason, action.role == .kubeProxy {
      common = action.note.summary
    } else if action.note.isRetried {
      // Only figures differ.
      common = "\(action.who) \(action.note.message.filter { !$0.isNumber })"
    } else {
      common = ""
    }
  }

  func absorbs(_ other: ActionRow) -> Bool {
    guard !common.isEmpty, common == other.common else { return false }
    return action.role != .kubeProxy || other.action.at - action.at < .seconds(1)
  }
}
