import Basics
import Branching
import Engine

/// The steps as the rows of a list, in the order in which they happened.
///
/// Like steps share a row only if they are neighbours: either nothing stands between them, or they
/// belong to one burst, in which several pods go through the same stages side by side.
package struct ActionLog: Sendable {
  package struct Row: Sendable {
    /// The first step, standing for all of them.
    package fileprivate(set) var step: Step
    /// Which round of its rollout the row begins.
    package let round: Int?
    /// The step's words, which every frame needs.
    package fileprivate(set) var action: Statement
    package fileprivate(set) var reason: String
    /// The `id` and the cause of each of its first steps.
    package fileprivate(set) var members: [(id: TraceID, cause: TraceID?)]
    fileprivate var last: (id: TraceID, at: Tick)

    package func holds(_ other: Step) -> Bool {
      other.form == step.form && step.id <= other.id && other.id <= last.id
    }
  }

  /// Oldest first.
  package private(set) var rows: [Row] = []
  /// Those of the newest row, which LAST needs in every frame.
  private var newestCaptions: [Statement] = []
  private var reader: StepReader = StepReader(after: .none)
  /// The rounds so far of each rollout that is under way.
  private var rounds: [String: Int] = [:]

  private static let mostRows: Int = 400
  private static let mostMembers: Int = 100
  /// How many rows a step may pass on its way to a like one.
  private static let reach: Int = 12
  private static let burst: Span = .seconds(1)

  package init() {}

  /// - Parameters:
  ///   - inputs: those that the world has had, for the user's command lines.
  ///   - setupEnd: the user's writes before this time are those of the opening.
  package mutating func read(
    _ world: World, inputs: ArraySlice<Timeline.Recorded>, setupEnd: Tick?
  ) {
    reader.setupEnd = setupEnd
    let steps = reader.read(world, inputs: inputs)
    guard let first = steps.first else { return }
    for step in steps { add(step) }
    for index in rows.indices where rows[index].last.id >= first.id {
      rows[index].action = rows[index].step.action
      rows[index].reason = world.isPlanted(.stepsLackReasons) ? "" : rows[index].step.reason
    }
    if world.isPlanted(.actionsOutOfOrder), rows.count > 1 {
      rows.swapAt(rows.count - 1, rows.count - 2)
    }
    newestCaptions = rows.last?.step.captions ?? []
  }

  package func captions(of row: Row) -> [Statement] {
    let isNewest = row.last.id == rows.last?.last.id && row.step.record == rows.last?.step.record
    return isNewest ? newestCaptions : row.step.captions
  }

  private mutating func add(_ step: Step) {
    guard let index = neighbour(of: step) else {
      if rows.count >= Self.mostRows * 2 { rows.removeFirst(Self.mostRows) }
      let row = Row(
        step: step, round: round(of: step), action: Statement(""), reason: "",
        members: [(step.id, step.cause)], last: (step.id, step.at))
      return rows.append(row)
    }
    rows[index].step.merge(step)
    rows[index].last = (step.id, step.at)
    if rows[index].members.count < Self.mostMembers {
      rows[index].members.append((step.id, step.cause))
    }
  }

  private func neighbour(of step: Step) -> Int? {
    for index in rows.indices.suffix(Self.reach).reversed() {
      let other = rows[index].step
      if other.isLike(step) {
        let isDirect = index == rows.count - 1 || step.isCanvass
        let window = Self.window(for: step)
        let isNear =
          isDirect ? step.at - rows[index].last.at < window : step.at - other.at < Self.burst
        return isNear ? index : nil
      }
      if mustStayAbove(rows[index], step) { return nil }
    }
    return nil
  }

  /// How long after a like step it still shares that one's row. Retries come at growing intervals.
  private static func window(for step: Step) -> Span {
    if step.actor == .user { return burst }
    return step.isTrouble ? Repeats.longestBackoff : Story.lag
  }

  /// Whether the step may follow from the row, and so must not join one above it.
  private func mustStayAbove(_ row: Row, _ step: Step) -> Bool {
    let other = row.step
    if step.isCanvass, other.isCanvass { return false }
    guard step.at - other.at < Self.burst, other.actor != .user, !other.isTrouble, !step.isTrouble
    else { return true }
    let isCause = row.members.contains { $0.id == step.cause }
    let isMilestone =
      other.role == .kubelet && other.workloads.contains(where: step.workloads.contains)
    let sharesPod = step.targets.contains {
      $0.reference.kind == .pod && other.targets.contains($0)
    }
    return isCause || isMilestone || sharesPod
  }

  private mutating func round(of step: Step) -> Int? {
    guard let name = step.workloads.first else { return nil }
    switch step.kind {
    case .createsReplicaSet, .returnsToVersion, .reportsRolledOut: rounds[name] = nil
    case .scalesReplicaSet(let scaling):
      // A round begins when the rollout may add pods.
      guard case .maxSurge = scaling.rule else { return nil }
      rounds[name, default: 0] += 1
      return rounds[name]
    default: break
    }
    return nil
  }
}

extension Step {
  /// Members without a leader ask for pre-votes by turns, for as long as they have no majority.
  fileprivate var isCanvass: Bool { isElection && isTrouble }
}
