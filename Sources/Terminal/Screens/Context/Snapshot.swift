import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Story

/// The world's state as the screen shows it. It is read once per change and drawn many times.
package struct Snapshot: Sendable {
  package private(set) var observation: Observation
  /// The non-routine trace records, oldest first.
  package private(set) var actions: [ActionRow] = []
  package private(set) var health: ClusterHealth = ClusterHealth()
  /// The names of the masters, in order.
  package private(set) var masters: [String]
  /// Events indexed by involved object. Updated only for views that show Events.
  package private(set) var events = EventIndex()
  /// The times of the user inputs and leadership changes that the last refresh read.
  package private(set) var turningPoints: [Tick] = []
  package private(set) var log: ActionLog
  package var setupEnd: Tick?
  /// The first manifests' objects that kubectl could not send.
  package var unsent: [ObjectReference] = []
  private var lastTrace = TraceID.none
  private var processStates: [Process.State] = []
  /// The newest record that is not routine.
  private(set) var lastAction: TraceID?
  /// The branch that this snapshot was read from.
  package private(set) var branch: BranchID = 0

  private static let actionLimit = 500

  /// - Parameter start: the last record that the lists of steps and actions leave out.
  package init(_ timeline: Timeline, stepsAfter start: TraceID = .none) {
    self.init(timeline.world, inputs: timeline.inputs[..<timeline.seen], stepsAfter: start)
    branch = timeline.branchID
  }

  /// A cluster that is drawn for one moment has no list of the steps that led there.
  init(_ cluster: ClusterView) {
    self.init(cluster.world, inputs: [], stepsAfter: TraceID(cluster.world.trace.total))
  }

  private init(_ world: World, inputs: ArraySlice<Timeline.Recorded>, stepsAfter start: TraceID) {
    log = ActionLog(after: start)
    lastTrace = start
    observation = world.observe()
    masters = Self.masters(of: world)
    readActions(world, inputs)
    health.update(world, observation)
    processStates = Self.processStates(in: world, observation)
  }

  /// Whether the world has changed since this snapshot was read.
  package func isStale(_ world: World) -> Bool {
    world.events != observation.events || world.trace.total != lastTrace.rawValue
  }

  package func hasEveryRecord(of timeline: Timeline) -> Bool {
    branch == timeline.branchID && lastTrace.rawValue == timeline.world.trace.total
  }

  /// Whether it is of the clock's second, and has missed nothing but heartbeats, Leases and Events.
  package func lacksOnlyHousekeeping(of timeline: Timeline) -> Bool {
    let world = timeline.world
    guard branch == timeline.branchID, observation.now <= world.now,
      observation.now.second == world.now.second, lastTrace.rawValue <= world.trace.total
    else { return false }
    guard isStale(world) else { return true }
    return world.trace.after(lastTrace).allSatisfy(\.record.note.isRoutine)
      && processStates == Self.processStates(in: world, observation)
  }

  /// A process begins to listen without any record. A large cluster has too many to compare.
  private static func processStates(in world: World, _ observation: Observation) -> [Process.State]
  {
    observation.isLarge ? [] : world.processes.indices.map { world.processes[$0].state }
  }

  mutating func refresh(_ cluster: ClusterView) { refresh(Timeline(cluster.world)) }

  /// Updates the snapshot from the world.
  package mutating func refresh(_ timeline: Timeline) {
    let world = timeline.world
    let isOther = isOfOtherHistory(than: timeline)
    branch = timeline.branchID
    masters = Self.masters(of: world)
    if isOther {
      observation = world.observe()
      events.forget()
      actions = []
      log.restart(in: world)
      health = ClusterHealth()
      lastTrace = .none
      lastAction = nil
    } else {
      world.update(&observation)
    }
    readActions(world, timeline.inputs[..<timeline.seen])
    health.update(world, observation, unsent: unsent)
    processStates = Self.processStates(in: world, observation)
  }

  /// After a rewind or a branch switch, everything must be read again.
  private func isOfOtherHistory(than timeline: Timeline) -> Bool {
    timeline.branchID != branch || timeline.now < observation.now
      || timeline.world.trace.total < max(lastTrace, log.position).rawValue
  }

  /// The steps for a front end without a screen. Only they are brought up to date.
  package mutating func takeNews(of timeline: Timeline, isClosing: Bool) -> [Storyteller.Entry] {
    if isOfOtherHistory(than: timeline) { refresh(timeline) }
    log.read(timeline.world, inputs: timeline.inputs[..<timeline.seen], setupEnd: setupEnd)
    return log.takeNews(in: timeline.world, isClosing: isClosing)
  }

  private static func masters(of world: World) -> [String] {
    world.masterHosts.map { world.hosts[$0].name }
  }

  package mutating func expectNoReaction(in world: World) {
    health.expectNoReaction(world, observation)
  }

  /// Updates the Event index, for views that show the selected object's Events.
  package mutating func readEvents(_ world: World) { events.update(from: world) }

  private mutating func readActions(_ world: World, _ inputs: ArraySlice<Timeline.Recorded>) {
    turningPoints = []
    log.read(world, inputs: inputs, setupEnd: setupEnd)
    for entry in world.trace.after(lastTrace) {
      if entry.record.note.isTurningPoint { turningPoints.append(entry.at) }
      if entry.record.note.isRoutine { continue }
      lastAction = entry.id
      Self.add(ActionRow(world.action(entry)), to: &actions)
    }
    lastTrace = TraceID(world.trace.total)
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

  /// A controller's last step, unless housekeeping has come after it.
  package func lastDecision(of controller: ControlPlaneStatus.ManagerView.Controller) -> (
    text: String, at: Tick
  )? {
    if let row = log.lastRow(of: Actor(controller: controller.name)),
      row.latest.at >= controller.lastDecisionAt
    {
      let reason = row.reason.isEmpty ? "" : ": " + row.reason
      return ((row.action.text + reason).escapingControls, row.latest.at)
    }
    guard !controller.lastDecision.isEmpty else { return nil }
    return (ActionsPane.shortened(controller.lastDecision), controller.lastDecisionAt)
  }

  /// The newest trace record about a row's node, pod, process or object.
  package func newestRecord(about row: RowID, in world: World) -> TraceID? {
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
      case .action, .group, .key, .controller, .loop, .host, .pending: return false
      }
    }.first?.id
  }

  /// Whether the note records a fault that the user applied to this process.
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

/// A non-routine trace record, with a count of the repeats that were merged into it.
package struct ActionRow: Sendable {
  package let action: Observation.Action
  var more = 0
  /// The text used to detect repeats, without the parts that vary. Empty if the record is never
  /// merged.
  private let common: String

  var id: TraceID { action.id }

  init(_ action: Observation.Action) {
    self.action = action
    if case .process = action.note.reason, action.role == .kubeProxy {
      common = action.note.summary
    } else if action.note.isRetried {
      // Retries differ only in their numbers.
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
