import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// A DaemonSet's pods by node, with running totals, so that a change to one node or pod costs one
/// evaluation. Only a change to the DaemonSet's spec visits every node.
struct DaemonRoster: Sendable {
  private struct Entry: Sendable {
    var pods: [String] = []
    var marks: UInt8 = 0
    var hasNewPod: Bool = false
  }

  private typealias NodeSet = PersistentMap<String, Bool>

  /// The most nodes on which one sync creates or deletes pods (`BurstReplicas`).
  private static let burst: Int = 250

  let template: DaemonTemplate
  private let set: DaemonSet
  private var entries: PersistentMap<String, Entry> = PersistentMap()
  private var totals: [Int32] = DaemonNode.Mark.allCases.map { _ in 0 }
  private var newPods: Int = 0
  private var changed: NodeSet = NodeSet()
  private var needingAction: NodeSet = NodeSet()
  private var awaitingUpdate: NodeSet = NodeSet()
  private var holdUps: PersistentMap<String, WaitReason> = PersistentMap()
  /// Nodes to evaluate again at a certain time.
  private var timed: PersistentMap<Tick, [String]> = PersistentMap()
  /// When a failed pod was last deleted on a node, and how long the next one must wait.
  private var failures: PersistentMap<String, (at: Tick, delay: Span)> = PersistentMap()

  init(_ set: DaemonSet, hash: String, _ context: ControllerContext) {
    self.set = set
    template = DaemonTemplate(set, hash: hash)
    for key in context[.node].objects.keys { touch(key.name) }
    for object in context.dependents(.pod, of: set.object) { podChanged(.added(object)) }
  }

  func isFor(_ other: DaemonSet, hash: String) -> Bool {
    set.metadata.uid == other.metadata.uid && set.metadata.generation == other.metadata.generation
      && template.hash == hash
  }

  subscript(mark: DaemonNode.Mark) -> Int32 { totals[mark.rawValue] }

  /// With a surge, a node's old pod does not keep it from getting a new one, and so does not count.
  var count: Basis.Count {
    let wanted = Int(self[.desired])
    guard template.surges else { return Basis.Count(Int(self[.scheduled]), .pods, wanted: wanted) }
    return Basis.Count(newPods, .updatedPods, wanted: wanted)
  }

  var nextRecheck: (at: Tick, node: String)? { timed.first.map { ($0.key, $0.value[0]) } }

  mutating func touch(_ node: String) { changed[node] = true }

  mutating func podChanged(_ delta: Delta) {
    let name: String = delta.object.key.name
    if let node: String = delta.previous?.pod.flatMap(DaemonTemplate.node) {
      entries.modify(node) { $0.pods.removeAll { $0 == name } }
      touch(node)
    }
    if let pod: Pod = delta.remaining?.pod, pod.metadata.isControlled(by: set.metadata.uid),
      let node: String = DaemonTemplate.node(of: pod)
    {
      entries[node, default: Entry()].pods.append(name)
      touch(node)
    }
  }

  /// Brings the totals up to date with the caches.
  mutating func refresh(_ context: ControllerContext) {
    while let (due, nodes) = timed.first, due <= context.now {
      timed[due] = nil
      for node in nodes { touch(node) }
    }
    for name in changed.keys {
      let node: DaemonNode = evaluate(name, context)
      var entry: Entry = entries[name] ?? Entry()
      for bit in totals.indices {
        totals[bit] += Int32(node.marks >> bit & 1) - Int32(entry.marks >> bit & 1)
      }
      if node.hasNewPod != entry.hasNewPod { newPods += node.hasNewPod ? 1 : -1 }
      entry.hasNewPod = node.hasNewPod
      entry.marks = node.marks
      entries[name] = entry.marks == 0 && entry.pods.isEmpty ? nil : entry
      needingAction[name] = node.needsPod || !node.deletions.isEmpty ? true : nil
      awaitingUpdate[name] = node.outdated == nil ? nil : true
      if node.holdUp != nil || !holdUps.isEmpty { holdUps[name] = node.holdUp }
      if let span: Span = node.recheckAfter { timed[context.now + span, default: []].append(name) }
    }
    changed.removeAll()
  }

  /// The pods to create and delete now.
  mutating func plan(_ context: ControllerContext) -> (create: [Pod], delete: [PodDeletion]) {
    var create: [Pod] = []
    var delete: [PodDeletion] = []
    for name in needingAction.keys where create.count + delete.count < Self.burst {
      let node: DaemonNode = evaluate(name, context)
      let hasFailed: Bool = node.deletions.contains { $0.pod.status.phase == .failed }
      if hasFailed, backsOff(name, now: context.now) { continue }
      if node.needsPod { create.append(template.pod(for: name)) }
      delete += node.deletions
    }
    guard create.isEmpty, delete.isEmpty, !awaitingUpdate.isEmpty else { return (create, delete) }
    let share: IntOrString = template.surges ? set.maxSurge : set.maxUnavailable
    let limit: Int = max(1, share.scaled(of: Int(self[.desired]), roundUp: true) ?? 1)
    let remaining: Int = min(Self.burst, max(0, limit - Int(self[.inTransition])))
    for name in awaitingUpdate.keys.prefix(remaining) {
      if template.surges {
        create.append(template.pod(for: name))
      } else if let old: Pod = evaluate(name, context).outdated {
        delete.append(PodDeletion(old, because: .outdated))
      }
    }
    return (create, delete)
  }

  /// What is left when `plan` has found nothing to create or delete.
  var outcome: ReconcileOutcome {
    if self[.desired] == 0 { return .waiting(.noEligibleNode) }
    if let holdUp = holdUps.first?.value { return .waiting(holdUp) }
    let readiness = ReconcileOutcome(
      pods: self[.desired], ready: self[.ready], available: self[.available],
      minReadySeconds: template.minReadySeconds)
    if case .waiting(.minReadySeconds) = readiness { return readiness }
    let outdated = Int(self[.scheduled] - self[.updated])
    if !set.isRollingUpdate, outdated > 0 { return .waiting(.onDelete(outdated: outdated)) }
    let changing = Int(self[.inTransition])
    if !awaitingUpdate.isEmpty { return .waiting(.updateLimit(changing, isSurge: template.surges)) }
    // The totals count a node's old pod, while its new one starts beside it.
    return template.surges && changing > 0 ? .waiting(.podsNotReady(changing)) : readiness
  }

  /// Failed pods on one node are replaced after 1 s, 2 s, 4 s and so on, up to 15 minutes.
  private mutating func backsOff(_ node: String, now: Tick) -> Bool {
    var delay: Span = .seconds(1)
    if let last: (at: Tick, delay: Span) = failures[node], now - last.at < Span.minutes(30) {
      guard now >= last.at + last.delay else {
        needingAction[node] = nil
        timed[last.at + last.delay, default: []].append(node)
        return true
      }
      delay = min(last.delay * 2, .minutes(15))
    }
    failures[node] = (now, delay)
    return false
  }

  private func evaluate(_ name: String, _ context: ControllerContext) -> DaemonNode {
    let pods: [Pod] = (entries[name]?.pods ?? []).compactMap {
      context.get(ObjectKey(namespace: set.key.namespace, name: $0), as: Pod.self)
    }
    return DaemonNode(
      name, context.get(ObjectKey(name: name)), pods: pods, template,
      isRolling: set.isRollingUpdate, now: context.time.wall)
  }

  func digest(into digest: inout Digest) {
    digest.combine(map: entries) {
      $0.combine(keys: $1.pods)
      $0.combine(Int($1.marks))
    }
    digest.combine(map: changed)
    digest.combine(map: failures) { $0.combine($1.at + $1.delay) }
  }
}
