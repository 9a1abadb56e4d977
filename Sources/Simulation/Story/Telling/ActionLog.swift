import Basics
import Branching
import Engine
import Inspection

/// The story as the rows of a list, oldest first. A retry is counted in the row that it repeats.
package struct ActionLog: Sendable {
  package struct Row: Sendable {
    package fileprivate(set) var step: Step
    /// Which round of its rollout the row begins.
    package let round: Int?
    /// The step's words, which every frame needs.
    package fileprivate(set) var action: Statement
    package fileprivate(set) var reason: String
    /// The first of the steps that it stands for.
    package fileprivate(set) var members: [Step]
    /// The newest retry, or else the step itself.
    package fileprivate(set) var latest: Step

    package func holds(_ other: Step) -> Bool {
      let isWithin = members[0].id <= other.id && other.id <= latest.id
      return other.form == step.form && (isWithin || other.record == step.record)
    }
  }

  /// The rows of some entries, and what it takes to add more.
  private struct Page: Sendable {
    var rows: [Row] = []
    /// The rounds so far of each rollout that is under way.
    var rounds: [String: Int] = [:]
  }

  package var rows: [Row] { shown.rows }
  /// The last record that has been read.
  package var position: TraceID { story.position }
  /// Without the entries that more may still join.
  private var complete: Page = Page()
  private var shown: Page = Page()
  /// Those of the newest row, which LAST needs in every frame.
  private var newestCaptions: [Statement] = []
  private var story: Storyteller

  /// For a front end that prints each step: those that end after a record, until they are taken.
  private var news: (after: TraceID, entries: [Storyteller.Entry])?

  private static let mostRows: Int = 400
  private static let mostMembers: Int = 100

  /// - Parameter start: the last record to leave out.
  package init(after start: TraceID = .none) { story = Storyteller(ignoringAllThrough: start) }

  /// - Parameters:
  ///   - inputs: those that the world has had, for the user's command lines.
  ///   - setupEnd: the user's writes before this time are those of the opening.
  package mutating func read(
    _ world: World, inputs: ArraySlice<Timeline.Recorded>, setupEnd: Tick?
  ) {
    story.setupEnd = setupEnd
    let known = story.stepsRead
    let ended = story.read(world, inputs: inputs)
    guard story.stepsRead > known || !ended.isEmpty else { return }
    add(ended, in: world)
  }

  /// Forgets the steps, because the history is another. What is read again is no news.
  package mutating func restart(in world: World) {
    let known = min(story.position, TraceID(world.trace.total))
    let keepsNews = news != nil
    self = ActionLog()
    if keepsNews { news = (known, []) }
  }

  /// Returns the news since the last call. The first call has none.
  ///
  /// - Parameter isClosing: whether nothing more may join the steps that are still open.
  package mutating func takeNews(in world: World, isClosing: Bool) -> [Storyteller.Entry] {
    if isClosing, case let open = story.finish(), !open.isEmpty { add(open, in: world) }
    defer { news = (news?.after ?? story.position, []) }
    return news?.entries ?? []
  }

  private mutating func add(_ ended: [Storyteller.Entry], in world: World) {
    if let start = news?.after {
      news?.entries += ended.filter { !$0.isRepeat && $0.step.id > start }
    }
    for entry in ended { Self.add(entry, to: &complete) }
    shown = complete
    for entry in story.openEntries { Self.add(entry, to: &shown) }
    if world.isPlanted(.stepsLackReasons) {
      for index in rows.indices { shown.rows[index].reason = "" }
    }
    if world.isPlanted(.actionsOutOfOrder), rows.count > 1 {
      shown.rows.swapAt(rows.count - 1, rows.count - 2)
    }
    newestCaptions = rows.last?.step.captions ?? []
    assert(rows.count <= Self.mostRows * 2)
    assert(rows.isEmpty || !newestCaptions.isEmpty, "every step has words")
  }

  package func captions(of row: Row) -> [Statement] {
    let isNewest =
      row.latest.id == rows.last?.latest.id && row.step.record == rows.last?.step.record
    return isNewest ? newestCaptions : row.step.captions
  }

  package func lastRow(of actor: Actor) -> Row? { rows.last { $0.step.actor == actor } }

  private static func add(_ entry: Storyteller.Entry, to page: inout Page) {
    let step = entry.step
    if entry.isRepeat, let index = row(repeatedBy: step, among: page.rows) {
      page.rows[index].step.merge(step)
      page.rows[index].latest = step
      page.rows[index].action = page.rows[index].step.action
      page.rows[index].reason = page.rows[index].step.reason
      return
    }
    if page.rows.count >= mostRows * 2 { page.rows.removeFirst(mostRows) }
    let round = Self.round(of: step, &page.rounds)
    page.rows.append(
      Row(
        step: step, round: round, action: step.action, reason: step.reason,
        members: Array(entry.members.prefix(mostMembers)), latest: step))
  }

  /// Only the newest row can be repeated. But members without a leader ask for pre-votes by turns.
  private static func row(repeatedBy step: Step, among rows: [Row]) -> Int? {
    guard step.parts.count == 1 else { return nil }
    let canvassing = step.isCanvass ? rows.reversed().prefix(while: \.step.isCanvass).count : 0
    return rows.indices.suffix(max(canvassing, 1)).last {
      rows[$0].step.parts.count == 1 && rows[$0].step.isLike(step)
    }
  }

  private static func round(of step: Step, _ rounds: inout [String: Int]) -> Int? {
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
  fileprivate var isCanvass: Bool { isElection && isTrouble }
}
