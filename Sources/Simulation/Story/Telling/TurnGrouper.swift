import Basics
import Engine
import KubeAPI

/// Makes one step of each action of a turn, in a cluster that takes turns.
///
///     read:  create a, delete x, create b │ pick a, pick b
///     told:  delete x; create a and b     │ pick a and b
///
/// Steps are told in the order of their ends, and none reaches across another actor's.
struct TurnGrouper: StepGrouper {
  private struct Member: Sendable {
    let step: Step
    /// Its place among all steps that have been read.
    let order: Int
    var quietUntil: Tick

    /// Whether it must be told first.
    func precedes(_ later: Member) -> Bool {
      guard order < later.order else { return false }
      return later.step.cause == step.id
        || later.step.targets.contains(where: step.targets.contains)
    }
  }

  private struct Group: Sendable {
    /// Never empty.
    var members: [Member]

    var end: Member { members[members.count - 1] }
    var last: Step { end.step }
    var steps: [Step] { members.map(\.step) }
    var entry: Storyteller.Entry { Storyteller.Entry(members: steps, quietUntil: end.quietUntil) }

    /// Whether its actor has begun to create these pods while it was deleting others. No frame could
    /// show the one without a part of the other.
    func overlaps(_ lead: Group) -> Bool {
      lead.last.kind == .deletesPod && last.kind == .createsPod && members[0].order < lead.end.order
        && last.isOfSameTurn(as: lead.last) && !last.isRepeat && !lead.last.isRepeat
    }

    /// Whether it can be told with a group before it, as one step.
    func follows(_ lead: Group) -> Bool {
      let cause = lead.last
      guard members.allSatisfy({ $0.step.isFamiliar && !$0.step.isRepeat }),
        last.at - cause.at < TurnGrouper.longestChain,
        cause.actor != .user, cause.actor != last.actor, !cause.isTrouble, !cause.isRepeat
      else { return false }
      // A pod that is created or deleted for any other reason is news.
      let isScaled = cause.kind.isScaling || cause.actor.isCommand
      let movesPods = last.kind == .createsPod || last.kind == .deletesPod
      let workloads = lead.steps.flatMap(\.workloads)
      let isRelated =
        last.recountsBudget || cause.recountsBudget
        || steps.flatMap(\.workloads).contains(where: workloads.contains)
      return (isScaled || !movesPods) && isRelated
    }
  }

  /// False for a list, which has a row for each action and no frames.
  private let joinsOverlaps: Bool
  /// In the order of their ends.
  private var open: [Group] = []
  private var count: Int = 0

  /// A chain ends within this time of its first step, so that whoever looks ahead knows its end.
  private static let longestChain: Span = .milliseconds(700)
  /// The turns that follow from a step and are no steps, such as an owner's status, end within this time.
  private static let settleTime: Span = .milliseconds(40)

  init(joinsOverlaps: Bool = false) { self.joinsOverlaps = joinsOverlaps }

  mutating func add(_ step: Step, in world: World) {
    count += 1
    endQuiet(before: step, in: world)
    var index = groupToJoin(step)
    if world.isPlanted(.storyIgnoresTurns) { index = open.firstIndex { step.joins($0.steps) } }
    var group = index.map { open.remove(at: $0) } ?? Group(members: [])
    group.members.append(Member(step: step, order: count, quietUntil: step.at + Self.settleTime))
    open.append(group)
  }

  mutating func takeComplete(at now: Tick) -> [Storyteller.Entry] {
    var complete: [Storyteller.Entry] = []
    while let lead = open.first {
      let chain =
        [lead] + open.dropFirst().prefix { $0.follows(lead) || joinsOverlaps && $0.overlaps(lead) }
      guard chain[chain.count - 1].last.at + Storyteller.lag < now else { break }
      if splitCause(before: lead.end.order) { continue }
      open.removeFirst(chain.count)
      var links = chain.map(\.entry)
      // The creation has begun first.
      if joinsOverlaps, chain.count > 1, chain[1].overlaps(lead) { links.swapAt(0, 1) }
      complete.append(links.count == 1 ? lead.entry : Storyteller.Entry(chain: links))
    }
    return complete
  }

  mutating func remove(_ entry: Storyteller.Entry) -> Bool {
    let told = Dictionary(grouping: entry.members, by: \.id)
    func isTold(_ member: Member) -> Bool {
      told[member.step.id]?.contains { $0.form == member.step.form } == true
    }
    guard open.contains(where: { $0.members.contains(where: isTold) }) else { return false }
    for index in open.indices { open[index].members.removeAll(where: isTold) }
    open.removeAll(where: \.members.isEmpty)
    return true
  }

  /// The kubelets work side by side, so their like steps are gathered from several turns.
  private func groupToJoin(_ step: Step) -> Int? {
    let ownRun = open.indices.reversed().prefix { open[$0].last.actor == step.actor }
    guard let newest = ownRun.first else { return nil }
    if step.isOfSameInput(as: open[newest].last) { return newest }
    return ownRun.first { index in
      let last = open[index].last
      let isSameTurn = step.isOfSameTurn(as: last)
      if isSameTurn, step.isSameAction(as: last) { return true }
      let isNear = index == newest || step.role == .kubelet
      return isNear && step.joins(open[index].members.lazy.map(\.step))
    }
  }

  /// If a group that ends later has led to an earlier one of its actor, its first members become a
  /// group of their own. Returns whether such a group now ends before the limit.
  private mutating func splitCause(before limit: Int) -> Bool {
    let ownRun = open.indices.prefix { open[$0].last.actor == open[0].last.actor }
    for index in ownRun where open[index].members[0].order < limit {
      for effect in open[..<index] {
        let head = open[index].members.filter { $0.order < effect.end.order }
        let isCause = head.contains { effect.members.contains(where: $0.precedes) }
        guard isCause, head.count < open[index].members.count, head.allSatisfy({ $0.order < limit })
        else { continue }
        assert(head.last?.order == open[index].members[head.count - 1].order, "a head is a prefix")
        open[index].members.removeFirst(head.count)
        open.insert(Group(members: head), at: 0)
        return true
      }
    }
    return false
  }

  private mutating func endQuiet(before step: Step, in world: World) {
    guard let index = open.indices.last, !world.isPlanted(.frameOutlastsTurn) else { return }
    let previous = open[index].last
    var end = min(open[index].end.quietUntil, step.firstShownAt)
    if let start = step.turn, start > previous.at {
      end = min(end, start - .microseconds(1))
    }
    open[index].members[open[index].members.count - 1].quietUntil = max(end, previous.at)
  }
}

extension Step {
  /// What one line or key of the user's does at once is one step.
  fileprivate func isOfSameInput(as earlier: Step) -> Bool {
    if isSameFault(as: earlier) { return true }
    return command != nil && command == earlier.command && isSentWith(earlier)
  }

  func isOfSameTurn(as earlier: Step) -> Bool {
    guard actor == earlier.actor else { return false }
    // A command waits for no turn.
    guard request == nil else { return command == earlier.command && isSentWith(earlier) }
    return takesTurns && turn != nil && turn == earlier.turn
  }

  private func isSentWith(_ earlier: Step) -> Bool {
    let areRequests = request != nil && earlier.request != nil && !actor.isOutside
    return areRequests && at - earlier.at < ActionFinder.firstStepTime
  }

  /// A container that exits, an election and a fault wait for no turn.
  package var takesTurns: Bool { actor.isController || role == .scheduler }
}
