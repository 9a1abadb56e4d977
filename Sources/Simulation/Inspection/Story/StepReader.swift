import Basics
import Branching
import Engine
import KubeAPI
import MVCC

/// Turns a trace into steps, a piece at a time, and leaves out the housekeeping.
///
/// A write is a step once etcd has committed it, and one that is not stored is an attempt. No step
/// is told before the one that caused it.
struct StepReader: Sendable {
  private struct Uncommitted: Sendable {
    let step: Step
    /// After this long, it is told as an attempt.
    let patience: Span
    var isToldAsAttempt: Bool = false
  }

  /// A step about a pod whose creation has not been recorded yet. One API server may pass the pod
  /// to its watchers before another has answered the write.
  private struct Early: Sendable {
    var step: Step
    let creation: Int64
    var isReleased: Bool = false
  }

  /// The user's writes before this time are those of the opening.
  var setupEnd: Tick?
  private(set) var seen: TraceID
  private var uncommitted: [Uncommitted] = []
  private var early: [Early] = []
  /// For each container that has run before, why it last ended.
  private var lastEnds: [ObjectKey: [String: Step.RestartReason]] = [:]
  /// The `id` of each recent step, by the records that it was made of.
  private var stepsByRecord: [TraceID: TraceID] = [:]
  private var election: RecordReading.Election?
  private var watchesRequests: Bool = false
  /// The entrance at which the users' requests failed at the last look.
  private var failingEntrance: ObjectReference?
  private var didAllSucceed: Bool = false

  /// A write that takes longer is told as an attempt.
  private static let patience: Span = .seconds(2)
  /// The scheduler binds a pod only once its volumes exist.
  private static let patienceForVolumes: Span = .seconds(30)
  private static let mostUncommitted: Int = 200
  private static let mostCauses: Int = 2_000
  /// How many records may lie between a step and its cause.
  private static let causeDistance: Int = 16
  private static let mostWatchedHosts: Int = 30

  /// - Parameter start: the last record to leave out.
  init(after start: TraceID) { seen = start }

  /// Starts from this world's present. From now on, a dip in the users' requests is a step too. That
  /// needs a `read` after each event.
  mutating func watch(_ world: World) {
    guard world.hosts.count <= Self.mostWatchedHosts else { return }
    watchesRequests = true
    let reach = world.usersReach
    didAllSucceed = reach?.percent == 100
    failingEntrance = didAllSucceed ? nil : reach?.target
    for pod in world.userObjects(.pod).compactMap(\.pod) {
      for status in pod.status.containerStatuses + pod.status.initContainerStatuses
      where !status.containerID.isEmpty && lastEnds[pod.key]?[status.name] == nil {
        lastEnds[pod.key, default: [:]][status.name] = .stopped
      }
    }
  }

  func isBehind(_ records: UInt64) -> Bool { records > seen.rawValue }

  /// - Parameter inputs: those that the world has had, for the user's command lines.
  mutating func read(_ world: World, inputs: ArraySlice<Timeline.Recorded>) -> [Step] {
    guard isBehind(world.trace.total) else { return [] }
    defer { seen = TraceID(world.trace.total) }
    var found: [Step] = []
    var mover: Trace.Entry?
    for entry in world.trace.after(seen) {
      if entry.record.note.movesTraffic { mover = entry }
      if !early.isEmpty { found += releaseEarlySteps(at: entry) }
      let step =
        committed(by: entry, in: world) ?? step(of: entry, in: world, inputs) ?? attempt(at: entry)
      guard let step else { continue }
      found.append(step)
      remember(step)
    }
    if let mover, watchesRequests, let step = changeOfRequests(after: mover, in: world) {
      found.append(step)
    }
    return found
  }

  private mutating func step(
    of entry: Trace.Entry, in world: World, _ inputs: ArraySlice<Timeline.Recorded>
  ) -> Step? {
    let note = entry.record.note
    guard !note.isRoutine || note.subject?.kind == .event else { return nil }
    let isSetup = setupEnd.map { entry.at < $0 } ?? false
    let reading = RecordReading(
      entry: entry, world: world, inputs: inputs, user: isSetup ? .opening : .user,
      lastEnd: followContainer(in: note), election: election)
    followElection(in: entry)
    guard let (read, precedesWrite) = reading.step() else { return nil }
    var step = read
    step.cause = stepBehind(entry, in: world)
    if !precedesWrite, let creation = unrecordedCreation(before: step, in: world) {
      early.append(Early(step: step, creation: creation))
      return nil
    }
    guard precedesWrite else { return step }
    // A controller that tries again has given up its earlier write.
    uncommitted.removeAll {
      entry.at - $0.step.at > .minutes(2)
        || $0.step.targets == step.targets && $0.step.form == step.form
    }
    guard uncommitted.count < Self.mostUncommitted else { return nil }
    let needsVolumes =
      step.scheduledPod.flatMap { world.object(.pod, $0)?.pod?.claims.first } != nil
    uncommitted.append(
      Uncommitted(step: step, patience: needsVolumes ? Self.patienceForVolumes : Self.patience))
    return nil
  }

  private mutating func followElection(in entry: Trace.Entry) {
    switch entry.record.note.reason {
    case .member(let name, .becameLeader(let term)):
      election = RecordReading.Election(at: entry.at, leader: name, term: term)
    case .member(let name, .lostQuorum) where name == election?.leader: election?.isOver = true
    default: break
    }
  }

  private func stepBehind(_ entry: Trace.Entry, in world: World) -> TraceID? {
    world.trace.chain(from: entry.cause, limit: Self.causeDistance).lazy
      .compactMap { [stepsByRecord] in stepsByRecord[$0.id] }.first
  }

  private mutating func remember(_ step: Step) {
    if stepsByRecord.count > Self.mostCauses { stepsByRecord = [:] }
    stepsByRecord[step.record] = step.id
    stepsByRecord[step.id] = step.id
  }

  /// Returns why the record's container last ended; nil at its first start.
  private mutating func followContainer(in note: Note) -> Step.RestartReason? {
    guard let pod = note.subject, pod.kind == .pod else { return nil }
    switch note.reason {
    case .containerStarted(let name):
      return lastEnds[pod.key, default: [:]].updateValue(.stopped, forKey: name)
    case .containerKilled(let name, let reason):
      lastEnds[pod.key, default: [:]][name] = .killed(reason)
    case .containerExited(let name, let code, _):
      if case .killed(let reason)? = lastEnds[pod.key]?[name] { return .killed(reason) }
      lastEnds[pod.key, default: [:]][name] = .exited(code: code)
    // A StatefulSet's next pod has the same name.
    case .podTerminated, .write(.created, _): lastEnds[pod.key] = nil
    default: break
    }
    return nil
  }

  // MARK: Effects that are recorded before their causes

  private func unrecordedCreation(before step: Step, in world: World) -> Int64? {
    guard let pod = step.scheduledPod,
      let stored = world.store?.get(Key(World.storageKey(of: ObjectReference(.pod, pod))))
    else { return nil }
    guard let record = world.causeOf(revision: stored.createRevision) else {
      return stored.modRevision == stored.createRevision ? stored.createRevision : nil
    }
    let isJustAfter = world.trace[record].map { $0.at - step.at < Self.patience } == true
    return record > step.id && isJustAfter ? stored.createRevision : nil
  }

  /// A step is told at the first record after its cause.
  private mutating func releaseEarlySteps(at entry: Trace.Entry) -> [Step] {
    func isDue(_ held: Early) -> Bool { held.isReleased || entry.at - held.step.at > Self.patience }
    var due = early.filter(isDue).map(\.step)
    early.removeAll(where: isDue)
    for index in due.indices {
      due[index].id = entry.id
      due[index].at = entry.at
      remember(due[index])
    }
    for index in early.indices where early[index].creation == entry.record.note.revision {
      early[index].isReleased = true
      early[index].step.cause = entry.id
    }
    return due
  }

  // MARK: Decisions and their writes

  private mutating func committed(by entry: Trace.Entry, in world: World) -> Step? {
    let note = entry.record.note
    guard !uncommitted.isEmpty, note.kind == .write, !note.isRoutine else { return nil }
    let causes = world.trace.chain(from: entry.cause, limit: 2).map(\.id)
    let author = ActionText.author(of: note)
    let index = uncommitted.firstIndex { pending in
      guard author == pending.step.role else { return false }
      let isAboutSubject = pending.step.subjects.last == note.subject
      switch pending.step.kind {
      case .picksNode:
        guard case .write(.bound, _) = note.reason else { return false }
        return isAboutSubject
      // The volume is written first, and then the claim.
      case .bindsVolume:
        return note.subject == world.trace[pending.step.record]?.record.note.subject
      default: return causes.contains(pending.step.id) || isAboutSubject
      }
    }
    guard let index else { return nil }
    var step = uncommitted.remove(at: index).step
    step.revision = note.revision
    step.cause = step.cause ?? world.trace[step.record].flatMap { stepBehind($0, in: world) }
    step.id = entry.id
    step.at = entry.at
    return step
  }

  private mutating func attempt(at entry: Trace.Entry) -> Step? {
    let index = uncommitted.firstIndex {
      !$0.isToldAsAttempt && entry.at - $0.step.at > $0.patience
    }
    guard let index else { return nil }
    uncommitted[index].isToldAsAttempt = true
    var step = uncommitted[index].step.asAttempt()
    step.id = entry.id
    step.at = entry.at
    return step
  }

  // MARK: The users' requests

  private mutating func changeOfRequests(after entry: Trace.Entry, in world: World) -> Step? {
    let reach = world.usersReach
    let doAllSucceed = reach?.percent == 100
    defer { didAllSucceed = doAllSucceed }
    func step(_ kind: Step.Kind, _ entrance: ObjectReference) -> Step {
      var step = Step(
        kind, by: .callers, about: [Step.Target(entrance)], record: entry.id, at: entry.at)
      // The share goes on changing while the nodes' rules catch up, so the words give none.
      step.claims = [Claim.requests(entrance, percent: 100).holding(doAllSucceed)]
      return step
    }
    if doAllSucceed { return failingEntrance.take().map { step(.seesRequestsRecover, $0) } }
    guard didAllSucceed, let reach else { return nil }
    failingEntrance = reach.target
    let pod = entry.record.note.subject.flatMap { world.object($0.kind, $0.key)?.pod }
    let hasStopped = reach.failure == .refused && pod?.metadata.deletionTimestamp != nil
    let reason = hasStopped ? "a pod has stopped, and its route is still there" : reach.reason
    return step(.seesRequestsFail(reason: reason), reach.target)
  }
}

extension Note {
  /// Whether requests may fare differently after this.
  fileprivate var movesTraffic: Bool {
    switch reason {
    case .containerExited, .containerStarted, .podTerminated, .process(_, _, .syncedRules): true
    default: kind == .input
    }
  }
}
