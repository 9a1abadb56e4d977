import Basics
import Engine
import KubeAPI

/// One decision of one component, in words for someone who is watching.
package struct Step: Sendable, Hashable {
  package let id: TraceID
  package let at: Tick
  /// When the last of the like decisions was made.
  package internal(set) var lastAt: Tick
  /// `you`, `scheduler`, `replicaset`.
  package let actor: String
  /// The process that acted; nil for the user.
  package let role: Process.Role?
  package let host: String
  /// The objects and machines that were acted on. A machine is given as a node.
  package internal(set) var subjects: [ObjectReference]
  /// What the actor did, for a list: `creates a pod of web`.
  package internal(set) var action: String
  /// Who saw what and did what, in at most two lines of 78 columns if the names are short.
  package let caption: String
  package let isTrouble: Bool
  /// How many like decisions it stands for.
  package internal(set) var count: Int = 1
  /// Equal for decisions that differ only in the pod.
  let form: String
  /// The action of several like decisions, with `#` for their number.
  let plural: String?

  package var isElection: Bool { role == .etcd }
}

/// The steps of a trace, without the housekeeping. It is read a piece at a time.
package struct Story: Sendable {
  /// Oldest first. Like decisions that follow each other closely are merged into the first one.
  package private(set) var steps: [Step] = []
  private var seen: TraceID
  /// When each form last occurred.
  private var recent: [String: Tick] = [:]

  private static let limit: Int = 400
  private static let mergeWindow: Span = .seconds(12)

  /// - Parameter start: the last record to leave out.
  package init(after start: TraceID = .none) { seen = start }

  package func isBehind(_ records: UInt64) -> Bool { records > seen.rawValue }

  /// Reads the new records. Returns their steps, and whether each was merged into an earlier one.
  @discardableResult
  package mutating func read(_ world: World) -> [(step: Step, isRepeat: Bool)] {
    guard isBehind(world.trace.total) else { return [] }
    defer { seen = TraceID(world.trace.total) }
    return world.trace.after(seen).compactMap { entry in
      Step(entry, in: world).map { ($0, add($0)) }
    }
  }

  private mutating func add(_ step: Step) -> Bool {
    // What the user does starts a new story, even if it is like the last one.
    let isNewStory = step.role == nil && steps.last.map { step.at - $0.at > .seconds(1) } != false
    if isNewStory || recent.count > Self.limit { recent = recent.filter { $0.key == step.form } }
    // Retries go on for as long as the trouble lasts, at growing intervals.
    let window = step.isTrouble ? .minutes(6) : Self.mergeWindow
    let isRecent = recent.updateValue(step.at, forKey: step.form).map { step.at - $0 < window }
    guard isRecent == true, let index = steps.lastIndex(where: { $0.form == step.form }) else {
      if steps.count >= Self.limit * 2 { steps.removeFirst(Self.limit) }
      steps.append(step)
      return false
    }
    steps[index].count += 1
    steps[index].lastAt = step.at
    if steps[index].subjects.count < 100 { steps[index].subjects += step.subjects }
    if let plural = step.plural {
      steps[index].action = plural.replacing("#", with: String(steps[index].count))
    }
    return true
  }
}
