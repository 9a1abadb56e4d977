import Basics
import Branching
import Engine

/// Reads a trace as steps, joins those that belong together, and tells news from
/// repeats.
///
/// A step is given out only once nothing more can join it, which is `lag` after its end. Whoever must
/// stop at that end reads a copy of the cluster that runs ahead.
package struct Storyteller: Sendable {
  package struct Entry: Sendable, Equatable {
    /// It stands for all its members, and has the `id` and the time of the last.
    package let step: Step
    /// Whether it only says again what is known, as a retry does.
    package private(set) var isRepeat: Bool
    /// Whether an abridged story leaves it to the list of actions. It counts as a repeat.
    package private(set) var isPassedOver: Bool = false
    /// Whether only `N` goes to it. The guided pace neither stops nor waits for it.
    package let isSideEffect: Bool
    /// How many like steps have been told since the user last acted.
    package internal(set) var predecessors: Int = 0
    /// Until this time, the world shows nothing of any later step.
    package let quietUntil: Tick
    package let members: [Step]
    /// For a chain that is told as one step: the entries that it is made of.
    private var links: [Entry] = []

    /// A step of so many members takes long enough to be seen half done.
    private static let longStep: Int = 20

    package init(_ step: Step) {
      self.init(members: [step], quietUntil: step.at)
    }

    init(members: [Step], quietUntil: Tick) {
      step = Step(merging: members)
      self.members = members
      isRepeat = members.allSatisfy(\.isRepeat)
      isSideEffect = members.allSatisfy(\.isSideEffect)
      self.quietUntil = quietUntil
      assert(quietUntil >= step.at, "a frame shows the end of its step")
    }

    /// One step for an entry and the familiar ones that follow it.
    init(chain: [Entry]) {
      assert(chain.count > 1 && chain.allSatisfy(\.links.isEmpty), "chains do not nest")
      step = chain[0].step.followed(by: chain.dropFirst().map(\.step))
      members = chain.flatMap(\.members)
      isRepeat = chain[0].isRepeat
      isSideEffect = chain.allSatisfy(\.isSideEffect)
      quietUntil = chain.map(\.quietUntil).max() ?? step.at
      links = chain
    }

    /// Whether the guided pace tells it, and its story goes on until then.
    package var matters: Bool { !isRepeat && !isSideEffect }

    /// The step, or the first link of its chain, that the world does not show in full yet.
    package func unfinished(in world: World) -> Step? {
      guard links.isEmpty else {
        let rest = links.lazy.compactMap { $0.unfinished(in: world) }.first
        return rest == links[0].step ? step : rest
      }
      let revision = world.store?.revision ?? 0
      let rest = members.filter { !$0.isShown(in: world, revision: revision) }
      guard !rest.isEmpty else { return nil }
      let isUnderWay = rest.count < members.count && members.count >= Self.longStep
      return isUnderWay ? Step(merging: rest) : step
    }

    /// The same entry, which gets no time at all.
    var passedOver: Entry {
      var entry = self
      entry.isRepeat = true
      entry.isPassedOver = true
      return entry
    }
  }

  /// Leaves steps out, such as those of a component that a lesson has not introduced.
  package var isTold: (@Sendable (Step) -> Bool)?
  /// Whether time goes to the subject: a chain is told in full once, and side events are passed over.
  /// A list that has room for every step leaves it off.
  package var followsSubject: Bool = false
  private var attention: Attention = Attention()
  private var relevance: Relevance = Relevance()
  private var abridgement: Abridgement = Abridgement()
  private var reader: StepReader
  /// Nil until there is a step, whose world tells which one is needed.
  private var grouper: (any StepGrouper)?
  /// The steps that are passed over are kept apart, so that they split no others.
  private var sideline: StepMerger = StepMerger()
  private var origins: Origins = Origins()
  private var repeats: Repeats = Repeats()
  /// How many steps have been read, before any were merged.
  package private(set) var stepsRead: Int = 0
  package private(set) var lastStepAt: Tick?
  /// The latest commands that have had their one step of the user's.
  private var toldCommands: [TraceID] = []

  /// Pods that are started together become ready within this time of each other.
  package static let lag: Span = .seconds(3)
  /// Only a controller's retry waits longer.
  package static let longestBackoff: Span = Repeats.longestBackoff
  /// So many records reach back far enough to know a retry from news.
  private static let memory: UInt64 = 4_000
  private static let mostToldCommands: Int = 16

  /// - Parameters:
  ///   - start: the last record to leave out.
  ///   - setupEnd: the user's writes before this time are those of the opening.
  package init(after start: TraceID, setupEnd: Tick? = nil) {
    reader = StepReader(after: start)
    reader.setupEnd = setupEnd
  }

  /// A story that ignores all up to a record, even what was still under way then.
  package init(ignoringAllThrough start: TraceID) {
    reader = StepReader(after: start, isAtRest: true)
  }

  /// A story that has the timeline's recent past yet to read.
  @inline(never)  // Swift 6.3's optimiser crashes where it is inlined.
  package init(before timeline: borrowing Timeline) {
    let total = timeline.world.trace.total
    self.init(after: TraceID(total - min(total, Self.memory)))
    followsSubject = true
  }

  /// The news of the timeline's recent past, up to its present.
  package static func recentNews(in timeline: Timeline) -> [Entry] {
    var story = Storyteller(before: timeline)
    return (story.read(timeline) + story.finish()).filter { !$0.isRepeat }
  }

  /// The user's writes before this time are those of the opening.
  var setupEnd: Tick? {
    get { reader.setupEnd }
    set { reader.setupEnd = newValue }
  }

  package mutating func endOpening(at time: Tick) {
    reader.setupEnd = reader.setupEnd.map { min($0, time) }
  }

  /// Whether the story is that of a whole application, and tells like steps only once.
  package func isAbridged(at time: Tick) -> Bool { abridgement.applies(at: time) }

  /// The last record that has been read.
  package var position: TraceID { reader.seen }

  /// Whether reading on costs no more than starting afresh.
  package func canCatchUp(with timeline: Timeline) -> Bool {
    (position.rawValue...position.rawValue + Self.memory).contains(timeline.world.trace.total)
  }

  /// Reads the new records, and returns the steps that are complete, in the order of their ends.
  @discardableResult
  package mutating func read(_ timeline: Timeline) -> [Entry] {
    // Most deliveries record nothing, and passing the world may copy it.
    guard reader.isBehind(timeline.world.trace.total) else { return takeComplete(at: timeline.now) }
    return read(timeline.world, inputs: timeline.inputs[..<timeline.seen])
  }

  /// - Parameter inputs: those that the world has had, for the user's command lines.
  package mutating func read(_ world: World, inputs: ArraySlice<Timeline.Recorded>) -> [Entry] {
    var complete: [Entry] = []
    if reader.isBehind(world.trace.total) {
      let goesByWording = world.isPlanted(.repeatsGoByWording)
      for step in reader.read(world, inputs: inputs) {
        if grouper == nil {
          grouper =
            world.spec.takesTurns ? TurnGrouper(joinsOverlaps: followsSubject) : StepMerger()
        }
        complete += takeComplete(at: step.at)
        var traced = origins.trace(step)
        traced.isRepeat = repeats.note(step) || goesByWording && step.kind.isCreation
        if followsSubject, world.spec.takesTurns { traced = attention.weigh(traced, in: world) }
        if world.isPlanted(.commandToldTwice), step.command != nil {
          traced.program = nil
          traced.request = nil
        }
        if followsSubject {
          let isRetry = traced.isRepeat && traced.isTrouble
          traced.isSideEffect = relevance.note(traced, in: world) || isRetry
          guard !relevance.isCloudsHousekeeping(traced) else { continue }
          abridgement.note(traced)
        }
        if abridgement.isSecondary(traced) {
          sideline.add(traced, in: world)
        } else {
          grouper?.add(traced, in: world)
        }
        stepsRead += 1
        lastStepAt = step.at
      }
    }
    return complete + takeComplete(at: world.now)
  }

  /// Returns the steps that are still open, as they stand.
  package mutating func finish() -> [Entry] { takeComplete(at: .distantFuture) }

  /// The same, but more may still join them.
  package var openEntries: [Entry] {
    var rest = self
    return rest.finish()
  }

  /// Keeps a step that has been told ahead of this reader from being given out again, or growing.
  package mutating func forget(_ entry: Entry) {
    if grouper?.remove(entry) == true || sideline.remove(entry) { _ = told([entry]) }
  }

  private mutating func takeComplete(at time: Tick) -> [Entry] {
    let main = grouper?.takeComplete(at: time) ?? []
    let secondary = sideline.takeComplete(at: time).map {
      // The sideline does not know when the next step begins.
      Entry(members: $0.members, quietUntil: $0.step.at)
    }
    guard !secondary.isEmpty else { return told(main) }
    return told((main + secondary).sorted { $0.step.id < $1.step.id })
  }

  private mutating func told(_ entries: [Entry]) -> [Entry] {
    entries.filter { isTold?($0.step) ?? true }.flatMap { attributed($0) }.map { entry in
      var counted = abridgement.passesOver(entry) ? entry.passedOver : entry
      counted.predecessors = repeats.count(entry.step)
      return counted
    }
  }

  /// A line is one step of the user's. Any later one is the command's own.
  private mutating func attributed(_ entry: Entry) -> [Entry] {
    guard let command = entry.step.command, entry.step.program != nil else { return [entry] }
    guard !toldCommands.contains(command) else {
      let requests = entry.members.map { $0.asProgramsOwn() }
      let actions = requests.map(\.form).unique.map { form in
        Entry(members: requests.filter { $0.form == form }, quietUntil: entry.quietUntil)
      }
      return actions.sorted { $0.step.id < $1.step.id }
    }
    toldCommands = toldCommands.suffix(Self.mostToldCommands) + [command]
    return [entry]
  }
}

extension Step {
  /// etcd applies a write a moment before the trace records it.
  fileprivate func isShown(in world: World, revision stored: Int64) -> Bool {
    let isRecorded = id.rawValue <= world.trace.total && at <= world.now
    let isApplied = revision.map { $0 <= stored && at - world.now < .seconds(1) } ?? false
    return isRecorded || isApplied
  }
}
