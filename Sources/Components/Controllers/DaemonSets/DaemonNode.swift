import Basics
import ControllerRuntime
import KubeAPI

/// The state of one DaemonSet on one node, and the actions that it needs.
struct DaemonNode {
  /// The totals that a node can count toward.
  enum Mark: Int, CaseIterable {
    case desired, scheduled, misscheduled, ready, available, updated
    /// The node counts against `maxUnavailable` or `maxSurge`.
    case inTransition
  }

  /// One bit for each `Mark`.
  private(set) var marks: UInt8 = 0
  private(set) var needsPod: Bool = false
  /// Whether the node should have a pod, and has one of the newest template that runs or starts.
  private(set) var hasNewPod: Bool = false
  private(set) var deletions: [PodDeletion] = []
  /// An available pod that a rolling update replaces when it is this node's turn.
  private(set) var outdated: Pod?
  /// Why the node gets no new pod for now, although it has none that runs.
  private(set) var holdUp: WaitReason?
  /// The time until a ready pod becomes available.
  private(set) var recheckAfter: Span?

  init(
    _ name: String, _ node: Node?, pods all: [Pod], _ template: DaemonTemplate, isRolling: Bool,
    now: Timestamp
  ) {
    let pods: [Pod] = all.filter { !$0.isFinished || $0.metadata.deletionTimestamp == nil }
      .sorted(by: Self.isKeptBefore)
    let live: [Pod] = pods.filter { $0.metadata.deletionTimestamp == nil }
    guard let node else {
      // Delete only unbound pods. The pod garbage collector deletes the bound ones.
      deletions = live.filter(\.spec.nodeName.isEmpty).map { PodDeletion($0, .deletes(.nodeGone)) }
      return
    }
    let fit: (wantsPod: Bool, keepsPod: Bool) = template.fit(node)
    mark(.desired, if: fit.wantsPod)
    mark(fit.wantsPod ? .scheduled : .misscheduled, if: !pods.isEmpty)
    guard fit.keepsPod else {
      deletions = live.map { PodDeletion($0, because: .nodeIneligible(name)) }
      return
    }
    func isAvailable(_ pod: Pod?) -> Bool {
      pod?.isAvailable(minReadySeconds: template.minReadySeconds, now: now) == true
    }
    if fit.wantsPod, let pod: Pod = pods.first {
      mark(.ready, if: pod.isReady)
      mark(.available, if: isAvailable(pod))
      mark(.updated, if: pod.revisionLabel == template.hash)
    }
    recheckAfter = live.compactMap {
      $0.timeToAvailable(minReadySeconds: template.minReadySeconds, now: now)
    }.min()

    let (new, old): (Pod?, Pod?) = choose(from: live, on: name, template)
    hasNewPod = fit.wantsPod && new != nil
    needsPod = fit.wantsPod && (template.surges ? live.isEmpty : pods.isEmpty)
    if fit.wantsPod, !needsPod, new == nil, old == nil {
      holdUp =
        live.isEmpty ? pods.first.map { .podTerminating($0.key) } : .failedDaemonPod(node: name)
    }
    let isDown: Bool = (fit.wantsPod || !pods.isEmpty) && !isAvailable(new ?? old)
    mark(.inTransition, if: template.surges ? new != nil && old != nil : isDown)
    guard isRolling, let old else { return }
    if new != nil {
      if isAvailable(new) || !old.isReady { deletions.append(PodDeletion(old, because: .outdated)) }
    } else if isAvailable(old), fit.wantsPod || !template.surges {
      outdated = old
    } else if template.surges, fit.wantsPod {
      needsPod = true
    } else {
      deletions.append(PodDeletion(old, because: .outdated))
    }
  }

  /// Keeps one running pod, or with a surge one new and one old pod, and deletes the rest.
  private mutating func choose(from pods: [Pod], on node: String, _ template: DaemonTemplate)
    -> (Pod?, Pod?)
  {
    var new: Pod?
    var old: Pod?
    for pod in pods {
      let isNew: Bool = pod.revisionLabel == template.hash
      let rival: Pod? = template.surges ? (isNew ? new : old) : new ?? old
      if pod.isFinished {
        deletions.append(PodDeletion(pod, because: .finished(phase: pod.status.phase)))
      } else if rival != nil {
        deletions.append(PodDeletion(pod, because: .duplicate(node: node)))
      } else if isNew {
        new = pod
      } else {
        old = pod
      }
    }
    return (new, old)
  }

  private mutating func mark(_ mark: Mark, if condition: Bool) {
    if condition { marks |= 1 << mark.rawValue }
  }

  /// Bound pods come first, then older ones.
  private static func isKeptBefore(_ a: Pod, _ b: Pod) -> Bool {
    if a.spec.nodeName.isEmpty != b.spec.nodeName.isEmpty { return b.spec.nodeName.isEmpty }
    return (a.metadata.creationTimestamp ?? .powerOn) < (b.metadata.creationTimestamp ?? .powerOn)
  }
}
