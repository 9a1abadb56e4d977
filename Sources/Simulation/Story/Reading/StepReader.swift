import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import MVCC

/// Turns a trace into steps, a piece at a time, and leaves out the housekeeping.
///
/// A write is a step once etcd has committed it, and one that is not stored is an attempt. No step
/// is told before the one that caused it.
struct StepReader: Sendable {
  private struct Uncommitted: Sendable {
    let step: Step
    let write: RecordReading.AwaitedWrite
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
  private var hasReadLeadIn: Bool = false
  private var uncommitted: [Uncommitted] = []
  private var early: [Early] = []
  private(set) var postponed: PostponedSteps = PostponedSteps()
  private var actions: ActionFinder = ActionFinder()
  private var retries: CommandRetries = CommandRetries()
  /// The `id` of each recent step, by the records that it was made of.
  private var stepsByRecord: [TraceID: TraceID] = [:]
  private var election: RecordReading.Election?

  /// A write that takes longer is told as an attempt.
  private static let patience: Span = .seconds(2)
  /// The scheduler binds a pod only once its volumes exist, and a large cluster records no nomination.
  private static let patienceForVolumes: Span = .seconds(30)
  private static let mostUncommitted: Int = 200
  /// So many records before the start may hold a decision whose write is still to come.
  private static let leadIn: UInt64 = 400
  private static let mostCauses: Int = 2_000
  /// How many records may lie between a step and its cause.
  private static let causeDistance: Int = 16

  /// - Parameters:
  ///   - start: the last record to leave out.
  ///   - isAtRest: whether what was under way at the start may be ignored.
  init(after start: TraceID, isAtRest: Bool = false) {
    seen = start
    hasReadLeadIn = isAtRest
  }

  /// The decisions that it has read, and cannot tell yet.
  var heldSteps: [Step] { uncommitted.map(\.step) + early.map(\.step) }

  func isBehind(_ records: UInt64) -> Bool { records > seen.rawValue }

  /// - Parameter inputs: those that the world has had, for the user's command lines.
  mutating func read(_ world: World, inputs: ArraySlice<Timeline.Recorded>) -> [Step] {
    guard isBehind(world.trace.total) else { return [] }
    defer { seen = TraceID(world.trace.total) }
    if !hasReadLeadIn { readLeadIn(of: world, inputs) }
    var found: [Step] = []
    for entry in world.trace.after(seen) {
      found += read(entry, in: world, inputs)
    }
    assert(found.areInOrder, "steps are read in the order of the trace")
    assert(found.allSatisfy { $0.id > seen && $0.record <= $0.id }, "a step is read once")
    return found
  }

  /// Takes over what was under way at the start, so that a step is the same wherever reading begins.
  private mutating func readLeadIn(of world: World, _ inputs: ArraySlice<Timeline.Recorded>) {
    var earlier = self
    let first = TraceID(seen.rawValue - min(seen.rawValue, Self.leadIn))
    for entry in world.trace.after(first) {
      guard entry.id <= seen else { break }
      _ = earlier.read(entry, in: world, inputs)
    }
    uncommitted = earlier.uncommitted
    early = earlier.early
    postponed = earlier.postponed
    election = earlier.election
    retries = earlier.retries
    hasReadLeadIn = true
  }

  private mutating func read(
    _ entry: Trace.Entry, in world: World, _ inputs: ArraySlice<Timeline.Recorded>
  ) -> [Step] {
    var released = early.isEmpty ? [] : releaseEarlySteps(at: entry)
    if !postponed.isEmpty {
      released += postponed.release(at: entry, behind: uncommitted.lazy.map(\.step))
      for step in released { remember(step) }
    }
    var own = committed(by: entry, in: world).map { [$0] } ?? steps(of: entry, in: world, inputs)
    if own.isEmpty, let attempt = attempt(at: entry) { own = [attempt] }
    for step in own { remember(step) }
    return released + own
  }

  private mutating func steps(
    of entry: Trace.Entry, in world: World, _ inputs: ArraySlice<Timeline.Recorded>
  ) -> [Step] {
    let note = entry.record.note
    guard !note.isRoutine || note.subject?.kind == .event else { return [] }
    let user: Actor = setupEnd.map { entry.at < $0 } == true ? .opening : .user
    let client = RecordReading.Client(of: entry, in: world, user: user)
    let isUsers = client?.actor == user
    if isUsers, retries.isRetry(entry, among: inputs) { return [] }
    let input = isUsers ? ActionFinder.input(behind: entry, among: inputs) : nil
    let reading = RecordReading(
      entry: entry, world: world, client: client,
      line: isUsers ? actions.line(behind: client?.request ?? entry, among: inputs) : nil,
      input: input.map { inputs[$0].input }, user: user,
      election: election)
    if case .member(let name, .becameLeader(let term)) = note.reason {
      election = RecordReading.Election(at: entry.at, leader: name, term: term)
    }
    return reading.steps().compactMap { read, awaited in
      var step = read
      step.cause = stepBehind(entry, in: world)
      if let awaited {
        hold(step, until: awaited, in: world)
      } else if let creation = unrecordedCreation(before: step, in: world) {
        early.append(Early(step: step, creation: creation))
      } else if !postponed.postpone(step, behind: uncommitted.lazy.map(\.step)) {
        return step
      }
      return nil
    }
  }

  private mutating func hold(_ step: Step, until write: RecordReading.AwaitedWrite, in world: World)
  {
    assert(step.isWrite && step.revision == nil, "only a decision waits for a write")
    // A controller that tries again has given up its earlier write.
    uncommitted.removeAll {
      step.at - $0.step.at > .minutes(2)
        || $0.step.targets == step.targets && $0.step.form == step.form
    }
    guard uncommitted.count < Self.mostUncommitted else { return }
    let pod = step.scheduledPod.flatMap { step.grounds?.objects(in: world).pod($0) }
    let patience = pod?.claims.first == nil ? Self.patience : Self.patienceForVolumes
    uncommitted.append(Uncommitted(step: step, write: write, patience: patience))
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
    guard let index = decision(carriedOutBy: note) else { return nil }
    var step = uncommitted.remove(at: index).step
    assert(step.record < entry.id, "a write follows its decision")
    step.revision = note.revision
    step.grounds = step.grounds?.carriedOut(by: note)
    if case .createsReplicaSet(var set?) = step.kind,
      let version = step.grounds?.written?.after?.rolloutRevision, version > 1
    {
      set.version = version
      step.kind = .createsReplicaSet(set)
    }
    step.cause = step.cause ?? world.trace[step.record].flatMap { stepBehind($0, in: world) }
    step.id = entry.id
    step.at = entry.at
    return step
  }

  /// A write carries its decision. A controller that decides about several objects before it writes
  /// any sends the last decision with all, so the subject comes first.
  private func decision(carriedOutBy write: Note) -> Int? {
    let kind = awaitedKind(of: write)
    let author = ActionText.author(of: write)
    let carried = write.circumstances
    let candidates = uncommitted.indices.filter {
      uncommitted[$0].write == kind && uncommitted[$0].step.role == author
        && uncommitted[$0].step.grounds?.circumstances?.controller == carried?.controller
    }
    let own = candidates.filter { uncommitted[$0].step.grounds?.note.subject == write.subject }
    // One pass may adopt a pod and delete it, and either write may be stored first.
    let named = own.first { uncommitted[$0].step.grounds?.note.decision == carried?.decision }
    if let index = named ?? own.first { return index }
    // A volume is written before its claim, and only the claim's write binds it.
    guard let decision = carried?.decision else { return nil }
    return candidates.first {
      let step = uncommitted[$0].step
      return step.grounds?.note.decision == decision && step.kind != .bindsVolume
        && step.grounds?.circumstances?.reconciled === carried?.reconciled
    }
  }

  private func awaitedKind(of write: Note) -> RecordReading.AwaitedWrite {
    if write.isBinding || isNominationForVolumes(write) { return .binding }
    return write.subresource == .status ? .status : .object
  }

  /// The scheduler's choice is the cause of a volume that waits for its first consumer. So it is told
  /// when the node is nominated, and the binding is a later step.
  private func isNominationForVolumes(_ write: Note) -> Bool {
    guard let node = write.circumstances?.change?.nominatedNode else { return false }
    return uncommitted.contains {
      $0.step.kind == .picksNode(nodes: [node]) && $0.step.grounds?.note.subject == write.subject
    }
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
}
