import Basics
import Engine
import KubeAPI

/// Merges like steps that have one cause, and orders the results by their ends.
///
///     read:  create a, pick a, create b, create c, pick b, pick c
///     told:  create a, b and c; pick a, b and c
///
/// Like steps stay apart if the user's actions behind them differ, or if the cause of one came only
/// after the other, as in the rounds of a rollout. No step ends after one that it has led to: it is split there.
struct StepMerger: Sendable {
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
    let isRepeat: Bool
    var action: TraceID?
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
    /// The user's action at the root, if the trace leads back to one.
    let action: TraceID?
    let at: Tick
  }

  /// In the order of their last members.
  private var open: [Group] = []
  private var links: [TraceID: Link] = [:]
  /// The last step about each pod, which a story follows to the end.
  private var threads: [ObjectKey: Link] = [:]
  /// The last pod of each workload that became ready or completed, which lets its controller go on.
  private var progress: [String: Link] = [:]
  private var count: Int = 0

  /// Pods that are started together become ready within this time of each other.
  static let longestGap: Span = .seconds(3)
  private static let longestGroup: Span = .seconds(15)
  /// The writes that follow from a step, such as an owner's status, are made within this time.
  private static let settleTime: Span = .milliseconds(20)
  /// How long before its record a write may be applied.
  private static let recordDelay: Span = .milliseconds(2)
  /// After this time, an earlier step about a pod is no longer the cause of a later one.
  private static let threadLifetime: Span = .minutes(1)
  private static let mostLinks: Int = 4_000

  mutating func add(_ step: Step, isRepeat: Bool) {
    count += 1
    endQuiet(before: step)
    let causes = causes(of: step)
    let action = step.command ?? causes.compactMap(\.action).max()
    let upstream = upstream(of: step, causes)
    var traced = step
    traced.origin = action
    let member = Member(
      step: traced, order: count, upstream: upstream, quietUntil: step.at + Self.settleTime)
    let index = open.lastIndex { group in
      let isSameAction = group.action == nil || action == nil || group.action == action
      let isSameRound =
        !upstream.contains(group.number) && causes.allSatisfy { $0.group <= group.last.order }
      return group.isRepeat == isRepeat && isSameAction && isSameRound && admits(step, to: group)
    }
    var group =
      index.map { open.remove(at: $0) } ?? Group(number: count, isRepeat: isRepeat, members: [])
    group.members.append(member)
    group.action = group.action ?? action
    open.append(group)
    let link = Link(
      group: group.number, form: step.form, upstream: upstream, action: action, at: step.at)
    remember(link, of: step)
  }

  /// Returns the groups that no step can join any more.
  mutating func takeComplete(at now: Tick) -> [Story.Entry] {
    var complete: [Story.Entry] = []
    while let front = open.first, front.last.step.at + Self.longestGap < now {
      if splitCause(of: front) { continue }
      open.removeFirst()
      complete.append(
        Story.Entry(
          members: front.members.map(\.step), isRepeat: front.isRepeat,
          quietUntil: front.last.quietUntil))
    }
    return complete
  }

  /// Drops the members of a merged step. Returns false if they are not open.
  mutating func remove(_ merged: Step) -> Bool {
    let index = open.firstIndex { group in
      group.first.step.form == merged.form && group.members.contains { $0.step.id == merged.id }
    }
    guard let index else { return false }
    open[index].members.removeAll { $0.step.id <= merged.id }
    if open[index].members.isEmpty { open.remove(at: index) }
    return true
  }

  // MARK: Causes

  private func causes(of step: Step) -> [Link] {
    guard step.command == nil else { return [] }
    let awaited = step.kind.awaitsProgress ? step.workloads.compactMap { progress[$0] } : []
    let earlier = (step.pods.compactMap { threads[$0] } + awaited).filter {
      step.at - $0.at < Self.threadLifetime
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
    if progress.count > Self.mostLinks { progress = [:] }
    links[step.id] = link
    for pod in step.pods { threads[pod] = link }
    if step.kind.isProgress { for name in step.workloads { progress[name] = link } }
  }

  // MARK: Groups

  private func admits(_ step: Step, to group: Group) -> Bool {
    let first = group.first.step
    guard first.form == step.form, step.at - first.at < Self.longestGroup,
      step.at - group.last.step.at <= Self.longestGap
    else { return false }
    if case .scalesReplicaSet = step.kind { return first.workloads == step.workloads }
    let isOneCommand = step.command != nil && step.command == first.command
    let addsObject = step.targets.contains { target in
      !group.members.contains { $0.step.targets.contains(target) }
    }
    return isOneCommand || addsObject
  }

  private mutating func endQuiet(before step: Step) {
    guard let group = open.indices.last, let member = open[group].members.indices.last else {
      return
    }
    let previous = open[group].members[member]
    let shownAt = step.at - (step.revision == nil ? .microseconds(1) : Self.recordDelay)
    open[group].members[member].quietUntil = max(
      min(previous.quietUntil, shownAt), previous.step.at)
  }

  /// If a group that ends later has led to this one, its earlier members become a group of their own.
  /// So do pods that have been created or placed beside it, since the picture shows them already.
  private mutating func splitCause(of front: Group) -> Bool {
    let end = front.last.order
    let index = open.indices.dropFirst().first { index in
      let group = open[index]
      let isCause = front.members.contains { $0.upstream.contains(group.number) }
      let isBeside =
        group.first.step.kind.addsToPicture && !group.first.upstream.contains(front.number)
      return group.first.order < end && (isCause || isBeside && !front.isRepeat)
    }
    guard let index else { return false }
    var head = open[index]
    head.members.removeAll { $0.order > end }
    open[index].members.removeAll { $0.order < end }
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

  fileprivate var isProgress: Bool {
    switch self {
    case .reportsReady, .reportsCompleted: true
    default: false
    }
  }

  /// Whether a controller may have held it back until an earlier pod had got far enough.
  fileprivate var awaitsProgress: Bool {
    switch self {
    case .scalesReplicaSet, .createsPod(.ordinal?), .createsPod(.completion?): true
    default: false
    }
  }
}
