import Basics
import Branching
import Engine

/// The one narrator. It reads a trace as steps, joins those that belong together, and tells news from
/// repeats.
///
/// A step is given out only once nothing more can join it, which is `lag` after its end. Whoever must
/// stop at that end reads a copy of the cluster that runs ahead.
package struct Story: Sendable {
  package struct Entry: Sendable {
    /// It stands for all its members, and has the `id` and the time of the last.
    package let step: Step
    /// Whether it only says again what is known, as a retry does.
    package let isRepeat: Bool
    /// How many like steps have been told since the user last acted.
    package internal(set) var predecessors: Int = 0
    /// Until this time, the world shows nothing of any later step.
    package let quietUntil: Tick
    package let members: [Step]

    package init(_ step: Step) {
      self.init(members: [step], quietUntil: step.at)
    }

    init(members: [Step], quietUntil: Tick) {
      step = Step(merging: members)
      self.members = members
      isRepeat = members.allSatisfy(\.isRepeat)
      self.quietUntil = quietUntil
    }

    /// The part of the step that the world does not show yet; nil if it shows all.
    package func remainder(in world: World) -> Step? {
      let revision = world.store?.revision ?? 0
      let rest = members.filter { !$0.isShown(in: world, revision: revision) }
      guard !rest.isEmpty else { return nil }
      return rest.count == members.count ? step : Step(merging: rest).asRemainder()
    }
  }

  /// Leaves steps out, such as those of a component that a lesson has not introduced.
  package var isTold: (@Sendable (Step) -> Bool)?
  private var reader: StepReader
  /// Nil until there is a step, whose world tells which one is needed.
  private var grouper: (any StepGrouper)?
  private var origins: Origins = Origins()
  private var repeats: Repeats = Repeats()
  /// How many steps have been read, before any were merged.
  package private(set) var stepsRead: Int = 0
  package private(set) var lastStepAt: Tick?
  private var isWatching: Bool = false

  /// Pods that are started together become ready within this time of each other.
  package static let lag: Span = .seconds(3)
  /// Only a controller's retry waits longer.
  package static let longestBackoff: Span = Repeats.longestBackoff
  /// So many records reach back far enough to know a retry from news.
  private static let memory: UInt64 = 4_000

  /// - Parameters:
  ///   - start: the last record to leave out.
  ///   - setupEnd: the user's writes before this time are those of the opening.
  package init(after start: TraceID, setupEnd: Tick? = nil) {
    reader = StepReader(after: start)
    reader.setupEnd = setupEnd
  }

  /// A story that has the timeline's recent past yet to read.
  @inline(never)  // Swift 6.3's optimiser crashes where it is inlined.
  package init(before timeline: borrowing Timeline) {
    let total = timeline.world.trace.total
    self.init(after: TraceID(total - min(total, Self.memory)))
  }

  /// The news of the timeline's recent past, up to its present.
  package static func recentNews(in timeline: Timeline) -> [Entry] {
    var story = Story(before: timeline)
    return (story.read(timeline) + story.finish()).filter { !$0.isRepeat }
  }

  package mutating func endOpening(at time: Tick) {
    reader.setupEnd = reader.setupEnd.map { min($0, time) }
  }

  /// The last record that has been read.
  package var position: TraceID { reader.seen }

  /// Whether reading on costs no more than starting afresh.
  package func canCatchUp(with timeline: Timeline) -> Bool {
    (position.rawValue...position.rawValue + Self.memory).contains(timeline.world.trace.total)
  }

  /// Reads the past. From now on, a dip in the users' requests is a step too, if a `read` follows
  /// each event.
  @discardableResult
  package mutating func catchUp(with timeline: Timeline) -> [Entry] {
    let entries = read(timeline)
    if !isWatching { reader.watch(timeline.world) }
    isWatching = true
    return entries
  }

  /// Reads the new records, and returns the steps that are complete, in the order of their ends.
  @discardableResult
  package mutating func read(_ timeline: Timeline) -> [Entry] {
    var complete: [Entry] = []
    if reader.isBehind(timeline.world.trace.total) {
      let goesByWording = timeline.world.isPlanted(.repeatsGoByWording)
      for step in reader.read(timeline.world, inputs: timeline.inputs[..<timeline.seen]) {
        if grouper == nil {
          grouper = timeline.world.spec.takesTurns ? TurnGrouper() : StepMerger()
        }
        complete += takeComplete(at: step.at)
        var traced = origins.trace(step)
        traced.isRepeat = repeats.note(step) || goesByWording && step.kind.isCreation
        grouper?.add(traced, in: timeline.world)
        stepsRead += 1
        lastStepAt = step.at
      }
    }
    return told(complete + takeComplete(at: timeline.now))
  }

  /// Returns the steps that are still open, as they stand.
  package mutating func finish() -> [Entry] { told(takeComplete(at: .distantFuture)) }

  /// Keeps a step that has been told ahead of this reader from being given out again, or growing.
  package mutating func forget(_ entry: Entry) {
    if grouper?.remove(entry) == true { _ = told([entry]) }
  }

  private mutating func takeComplete(at time: Tick) -> [Entry] {
    grouper?.takeComplete(at: time) ?? []
  }

  private mutating func told(_ entries: [Entry]) -> [Entry] {
    entries.filter { isTold?($0.step) ?? true }.map { entry in
      var counted = entry
      counted.predecessors = repeats.count(entry.step)
      return counted
    }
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
