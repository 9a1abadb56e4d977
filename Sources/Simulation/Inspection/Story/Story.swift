import Basics
import Branching
import Engine

/// Reads steps, and tells those that are news from those that repeat a recent one.
package struct Story: Sendable {
  package struct Entry: Sendable {
    package let step: Step
    /// How many like steps have come just before it. With 0, it is news.
    package let repeats: Int

    package init(_ step: Step, repeats: Int = 0) {
      self.step = step
      self.repeats = repeats
    }

    package var isRepeat: Bool { repeats > 0 }
  }

  private struct Occurrence: Sendable {
    let at: Tick
    let repeats: Int
    /// The workload that it is bad news about.
    let troubled: String?
  }

  /// Leaves steps out, such as those of a component that a lesson has not introduced.
  package var isTold: (@Sendable (Step) -> Bool)?
  private var reader: StepReader
  /// The last occurrence of each form.
  private var recent: [String: Occurrence] = [:]
  package private(set) var lastStepAt: Tick?
  package private(set) var lastNewsAt: Tick?
  private var isWatching: Bool = false

  private static let mostForms: Int = 400
  /// So many records reach back far enough to know a retry from news.
  private static let memory: UInt64 = 4_000

  /// - Parameters:
  ///   - start: the last record to leave out.
  ///   - setupEnd: the user's writes before this time were made by the setup.
  package init(after start: TraceID, setupEnd: Tick? = nil) {
    reader = StepReader(after: start)
    reader.setupEnd = setupEnd
  }

  /// A story that has the timeline's recent past yet to read.
  package init(before timeline: Timeline) {
    let total = timeline.world.trace.total
    self.init(after: TraceID(total - min(total, Self.memory)))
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

  /// Reads the new records.
  @discardableResult
  package mutating func read(_ timeline: Timeline) -> [Entry] {
    guard reader.isBehind(timeline.world.trace.total) else { return [] }
    let steps = reader.read(timeline.world, inputs: timeline.inputs[..<timeline.seen])
    return (isTold.map { steps.filter($0) } ?? steps).map { add($0) }
  }

  private mutating func add(_ step: Step) -> Entry {
    // What the user does starts a new story, even if it is like the last one.
    let followsPause = lastNewsAt.map { step.at - $0 > .seconds(1) } ?? true
    let isNewStory = step.actor == .user && !step.isTrouble && followsPause
    if isNewStory || recent.count > Self.mostForms { recent = [:] }
    if case .reportsReady = step.kind, let workload = step.workloads.first {
      // After good news, the same bad news is news again.
      recent = recent.filter { $0.value.troubled != workload }
    }
    let last = recent[step.form].flatMap { step.at - $0.at < step.window ? $0 : nil }
    let repeats = last.map { $0.repeats + 1 } ?? 0
    let isAboutPods = step.isTrouble && step.actor != .callers
    recent[step.form] = Occurrence(
      at: step.at, repeats: repeats, troubled: isAboutPods ? step.workloads.first : nil)
    lastStepAt = step.at
    if repeats == 0 { lastNewsAt = step.at }
    return Entry(step, repeats: repeats)
  }
}

extension Step {
  /// A like step within this time is a repeat. Retries go on for as long as the trouble lasts, at
  /// growing intervals.
  var window: Span { isTrouble || actor == .callers ? .minutes(6) : .seconds(12) }
}
