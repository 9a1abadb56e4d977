import Basics
import Engine
import KubeAPI
import MVCC

/// When each of the user's pods, each node and each leader changed state, on one branch.
///
/// States come from etcd's revisions and times from the trace, so they do not depend on how often
/// the world is read. Reading costs as much as has changed, whatever the cluster's size.
package struct StateHistory: Sendable {
  /// A fault, a repair or a command.
  package struct Mark: Sendable, Equatable {
    package let at: Tick
    package let isFault: Bool
    package let text: String
  }

  /// How many deleted pods and how many marks are kept.
  private static let limit: Int = 2000
  private static let podPrefix: String = ResourceKind.pod.registryPrefix
  private static let nodePrefix: String = ResourceKind.node.registryPrefix

  /// In order of first appearance.
  package private(set) var lanes: [Lane] = []
  package private(set) var marks: [Mark] = []
  /// Changes whenever the lanes or the marks do.
  package private(set) var version: Int = 0
  private var places = LookupTable<Lane.Subject, Int>()
  private var deletions: Int = 0
  private var readAt: Tick = .zero
  /// The last trace record that was read. Nil to continue with the records from `readAt` on.
  private var lastRecord: UInt64?
  private var restores: Int = 0
  /// The revisions that the next second's search for untraced writes covers.
  private var unswept: (after: Int64, through: Int64) = (0, 0)

  package init() {}

  package subscript(subject: Lane.Subject) -> Lane? { places[subject].map { lanes[$0] } }

  package func isBehind(_ now: Tick, records: UInt64) -> Bool {
    now >= readAt && (startsNewSecond(now) || lastRecord.map { records > $0 } ?? true)
  }

  private func startsNewSecond(_ now: Tick) -> Bool {
    now.microseconds / 1_000_000 > readAt.microseconds / 1_000_000
  }

  /// Reads what is new. A world that is in the recorded past adds nothing.
  package mutating func read(_ world: World) {
    guard isBehind(world.now, records: world.trace.total) else { return }
    let isNewSecond = startsNewSecond(world.now)
    let entries =
      lastRecord.map { world.trace.after(TraceID($0)) }
      ?? world.trace.after(.none).filter { $0.at >= readAt }
    let isFresh = lastRecord == nil || restores != world.etcd.restoreCount
    let store = world.store
    var turns: [Trace.Entry] = []
    for entry in entries {
      let note = entry.record.note
      switch note.kind {
      case .write:
        if let store, !note.isHeartbeat { readWrite(note, at: entry.at, store, world) }
      case .input, .leadership, .lifecycle:
        if note.kind == .input { mark(note, at: entry.at) }
        if note.kind != .lifecycle || note.subject?.kind != .pod { turns.append(entry) }
      default: break
      }
    }
    if isFresh { readEverything(world) } else if isNewSecond, let store { sweep(store, world) }
    if isFresh || turns.contains(where: \.record.note.mayChangePower) { readPower(world, turns) }
    if isFresh || isNewSecond || !turns.isEmpty { readLeaders(world, turns) }
    if deletions > Self.limit / 4 { dropOldestPods() }
    (readAt, lastRecord, restores) = (world.now, world.trace.total, world.etcd.restoreCount)
  }

  /// Discards what happened after `end`. That instant itself is read again, because a branch may
  /// share only some of its records.
  package mutating func forget(after end: Tick) {
    for index in lanes.indices { lanes[index].forget(from: end) }
    marks.removeAll { $0.at >= end }
    keep { !$0.changes.isEmpty }
    (readAt, lastRecord) = (min(readAt, end), nil)
  }

  // MARK: Pods and nodes

  private mutating func readWrite(_ note: Note, at tick: Tick, _ store: MVCC.Store, _ world: World)
  {
    guard note.subject?.kind == .pod || note.subject?.kind == .node else { return }
    let position = store.firstPosition(atOrAfter: note.revision)
    guard position < store.history.endIndex else { return }
    let kv = store.history[position].kv
    if kv.modRevision == note.revision { read(kv, at: tick, world) }
  }

  /// Reads the writes that are a second old and have no trace record, such as those by etcdctl or
  /// by an API server that failed before etcd answered.
  private mutating func sweep(_ store: MVCC.Store, _ world: World) {
    guard let positions = World.changes(in: store, after: unswept.after) else {
      return readEverything(world)
    }
    for position in positions {
      let kv = store.history[position].kv
      guard kv.modRevision <= unswept.through else { break }
      read(kv, at: world.now, world)
    }
    unswept = (unswept.through, store.revision)
  }

  private mutating func read(_ kv: KeyValue, at tick: Tick, _ world: World) {
    guard let subject = Self.subject(storedAs: kv.key.text),
      kv.modRevision > self[subject]?.revision ?? 0
    else { return }
    enter(subject, kv.isTombstone ? nil : StoredObject.object(in: kv.value), at: tick, world)
    if let place = places[subject] { lanes[place].revision = kv.modRevision }
  }

  private static func subject(storedAs path: String) -> Lane.Subject? {
    if path.hasPrefix(nodePrefix) { return .node(String(path.dropFirst(nodePrefix.count))) }
    guard path.hasPrefix(podPrefix) else { return nil }
    let parts = path.dropFirst(podPrefix.count).split(separator: "/")
    guard parts.count == 2 else { return nil }
    let key = ObjectKey(namespace: String(parts[0]), name: String(parts[1]))
    return key.isSystemComponent ? nil : .pod(key)
  }

  /// Compares every lane with etcd, when its revisions do not continue those that were read.
  private mutating func readEverything(_ world: World) {
    var present = LookupSet<Lane.Subject>()
    for object in world.objects(.node) + world.objects(.pod) where !object.key.isSystemComponent {
      let subject: Lane.Subject = object.pod == nil ? .node(object.key.name) : .pod(object.key)
      present.insert(subject)
      enter(subject, object, at: world.now, world)
    }
    let revision = world.store?.revision ?? 0
    for index in lanes.indices {
      let subject = lanes[index].subject
      if case .leader = subject { continue }
      if !present.contains(subject) { enter(subject, nil, at: world.now, world) }
      lanes[index].revision = revision
    }
    unswept = (revision, revision)
  }

  private mutating func enter(
    _ subject: Lane.Subject, _ object: APIObject?, at tick: Tick, _ world: World
  ) {
    var state = Lane.State(isOff: self[subject]?.latest.isOff ?? false)
    if let pod = object?.pod.map({ world.observe($0) }) {
      state.status = .pod(pod.isTerminating ? .terminating : pod.summary.status)
      (state.isReady, state.node, state.uid) = (
        pod.isReady && !pod.isTerminating, pod.node, pod.uid
      )
    } else if let node = object?.node {
      state.isReady = node.isReady
      // A cordon is no change in the lane of a node that is not ready.
      state.status = .node(isCordoned: state.isReady && node.spec.unschedulable)
    }
    enter(subject, state, at: tick)
  }

  // MARK: Power, leaders and marks

  private mutating func readPower(_ world: World, _ turns: [Trace.Entry]) {
    for host in world.hosts where !host.isRemoved {
      guard var state = self[.node(host.name)]?.latest, state.isOff == host.isPowered else {
        continue
      }
      state.isOff = !host.isPowered
      let cause =
        turns.last { $0.record.note.faultTarget == "node/\(host.name)" }
        ?? turns.last(where: \.record.note.mayChangePower)
      enter(.node(host.name), state, at: cause?.at ?? world.now)
    }
  }

  private mutating func readLeaders(_ world: World, _ turns: [Trace.Entry]) {
    for (role, leader) in zip(VitalSigns.components, world.vitalSigns.leaders) {
      let before = self[.leader(role)]?.latest.status.leader ?? ""
      guard leader != before else { continue }
      func record(on host: String) -> Trace.Entry? {
        turns.last { entry in
          guard let process = entry.record.process.map({ world.processes[$0] }) else {
            return false
          }
          return process.role == role && world.hosts[process.host].name == host
        }
      }
      let cause =
        record(on: leader.isEmpty ? before : leader)
        ?? turns.last { $0.record.note.faultTarget != nil }
      let state =
        leader.isEmpty ? Lane.State() : Lane.State(status: .leader(host: leader), isReady: true)
      enter(.leader(role), state, at: cause?.at ?? world.now)
    }
  }

  private mutating func mark(_ note: Note, at tick: Tick) {
    let isFault: Bool
    switch note.reason {
    case .poweredOn: return
    case .faultInjected, .process(_, _, .killed), .valueCorrupted: isFault = true
    default: isFault = false
    }
    marks.append(Mark(at: tick, isFault: isFault, text: note.message))
    if marks.count > Self.limit { marks.removeFirst(Self.limit / 4) }
    version += 1
  }

  // MARK: Lanes

  private mutating func enter(_ subject: Lane.Subject, _ state: Lane.State, at tick: Tick) {
    if !places.contains(subject), state != Lane.State() {
      places[subject] = lanes.count
      lanes.append(Lane(subject))
    }
    guard let place = places[subject], lanes[place].enter(state, at: tick) else { return }
    version += 1
    if lanes[place].isGone { deletions += 1 }
  }

  private mutating func dropOldestPods() {
    deletions = 0
    var excess = lanes.count(where: \.isGone) - Self.limit
    keep { lane in
      guard excess > 0, lane.isGone else { return true }
      excess -= 1
      return false
    }
  }

  private mutating func keep(where isKept: (Lane) -> Bool) {
    lanes = lanes.filter(isKept)
    places.removeAll()
    for (place, lane) in lanes.enumerated() { places[lane.subject] = place }
    version += 1
  }
}

extension Note {
  fileprivate var mayChangePower: Bool {
    if case .poweredOn = reason { true } else { faultTarget != nil }
  }
}
