import Basics
import Engine
import KubeAPI

/// Keeps a cluster readable whose components act at once. It merges like steps, and orders the results
/// by their ends.
///
///     read:  create a, pick a, create b, create c, pick b, pick c
///     told:  create a, b and c; pick a, b and c
///
/// Like steps stay apart if the cause of one came only after the other. No step ends after one that it
/// has led to: it is split there.
struct StepMerger: StepGrouper {
  private struct Member: Sendable {
    let step: Step
    /// Its place among all steps that have been read.
    let order: Int
    /// The open groups that have led to it.
    let upstream: Set<Int>
    var quietUntil: Tick
  }

  private struct Group: Sendable {
    /// The `order` of the step that began it.
    let number: Int
    /// Never empty.
    var members: [Member]

    var first: Member { members[0] }
    var last: Member { members[members.count - 1] }
  }

  /// What a later step inherits from one that has led to it.
  private struct Link: Sendable {
    let group: Int
    let form: String
    let upstream: Set<Int>
    let at: Tick
  }

  /// In the order of their last members.
  private var open: [Group] = []
  private var links: [TraceID: Link] = [:]
  /// The last step about each pod, which a story follows to the end.
  private var threads: [ObjectKey: Link] = [:]
  private var count: Int = 0

  /// The writes that follow from a step, such as an owner's status, are made within this time.
  private static let settleTime: Span = .milliseconds(20)
  private static let mostLookedAhead: Int = 16
  private static let mostLinks: Int = 4_000

  mutating func add(_ step: Step, in world: World) {
    count += 1
    endQuiet(before: step)
    let causes = causes(of: step)
    let upstream = upstream(of: step, causes)
    let index = open.lastIndex { group in
      if step.isOfSameLine(as: group.first.step) { return true }
      if step.isSameFault(as: group.first.step) { return true }
      let isSameRound =
        !upstream.contains(group.number) && causes.allSatisfy { $0.group <= group.last.order }
      return isSameRound && group.first.step.form == step.form
        && step.joins(group.members.lazy.map(\.step))
    }
    var group = index.map { open.remove(at: $0) } ?? Group(number: count, members: [])
    group.members.append(
      Member(step: step, order: count, upstream: upstream, quietUntil: step.at + Self.settleTime))
    open.append(group)
    assert(isInOrder)
    remember(Link(group: group.number, form: step.form, upstream: upstream, at: step.at), of: step)
  }

  mutating func takeComplete(at now: Tick) -> [Storyteller.Entry] {
    var complete: [Storyteller.Entry] = []
    while let front = open.first, front.last.step.at + Storyteller.lag < now {
      // A part that a later group would split off may end before the front, and is then told first.
      let limit = front.last.order
      if open.indices.prefix(Self.mostLookedAhead).contains(where: {
        splitCause(ofGroupAt: $0, endingBefore: limit)
      }) {
        continue
      }
      open.removeFirst()
      complete.append(
        Storyteller.Entry(members: front.members.map(\.step), quietUntil: front.last.quietUntil))
    }
    return complete
  }

  mutating func remove(_ entry: Storyteller.Entry) -> Bool {
    guard let merged = entry.members.last else { return false }
    let index = open.firstIndex { group in
      group.members.contains { $0.step.id == merged.id && $0.step.form == merged.form }
    }
    guard let index else { return false }
    open[index].members.removeAll { $0.step.id <= merged.id }
    if open[index].members.isEmpty { open.remove(at: index) }
    return true
  }

  private var isInOrder: Bool {
    zip(open, open.dropFirst()).allSatisfy { $0.last.order < $1.last.order }
  }

  // MARK: Causes

  private func causes(of step: Step) -> [Link] {
    guard step.command == nil else { return [] }
    let earlier = step.pods.compactMap { threads[$0] }.filter {
      step.at - $0.at < Origins.threadLifetime
    }
    return earlier + [step.cause.flatMap { links[$0] }].compactMap(\.self)
  }

  /// A controller creates its pods in batches, each after the last. That is still one step.
  private func upstream(of step: Step, _ causes: [Link]) -> Set<Int> {
    var groups: Set<Int> = []
    for cause in causes {
      groups.formUnion(cause.upstream)
      if cause.form != step.form { groups.insert(cause.group) }
    }
    return groups.intersection(open.map(\.number))
  }

  private mutating func remember(_ link: Link, of step: Step) {
    if links.count > Self.mostLinks { links = [:] }
    if threads.count > Self.mostLinks { threads = [:] }
    links[step.id] = link
    for pod in step.pods { threads[pod] = link }
  }

  // MARK: Groups

  private mutating func endQuiet(before step: Step) {
    guard let group = open.indices.last, let member = open[group].members.indices.last else {
      return
    }
    let previous = open[group].members[member]
    open[group].members[member].quietUntil = max(
      min(previous.quietUntil, step.firstShownAt), previous.step.at)
  }

  /// If a group that ends later has led to this one, its earlier members become a group of their own.
  /// So do pods that have been created or placed beside it, since the picture shows them already.
  private mutating func splitCause(ofGroupAt place: Int, endingBefore limit: Int) -> Bool {
    let effect = open[place]
    let end = effect.last.order
    let index = open.indices.dropFirst(place + 1).first { index in
      let group = open[index]
      guard group.first.order < limit, let last = group.members.last(where: { $0.order < end }),
        last.order < limit
      else { return false }
      let isCause = effect.members.contains { $0.upstream.contains(group.number) }
      let isBeside =
        group.first.step.kind.addsToPicture && !group.first.upstream.contains(effect.number)
      return isCause || isBeside && !effect.first.step.isRepeat
    }
    guard let index else { return false }
    var head = open[index]
    head.members.removeAll { $0.order > end }
    open[index].members.removeAll { $0.order < end }
    assert(!head.members.isEmpty && !open[index].members.isEmpty, "a split leaves two groups")
    open.insert(head, at: 0)
    open.sort { $0.last.order < $1.last.order }
    return true
  }
}

extension Step.Kind {
  fileprivate var addsToPicture: Bool {
    switch self {
    case .createsPod, .picksNode: true
    default: false
    }
  }
}
