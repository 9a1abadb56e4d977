import Basics
import Engine
import Inspection
import KubeAPI

/// Follows the user's pods through a story. A pod is up if it is marked ready, and really runs.
struct PodLedger: Sendable {
  /// A pod that was up before the story.
  private struct Original: Sendable {
    let workload: ObjectReference
    var wasDown: Bool = false
    var unreadyAt: Tick?
    var deletedAt: Tick?
    var remover: Ending.Waits.Remover?
  }

  private var originals: [UID: Original] = [:]
  /// With their workloads.
  private var up: [UID: ObjectReference] = [:]
  private var lastRise: Tick?
  private var lastFall: Tick?
  private var present: Ending.Pods = Ending.Pods()

  /// Pods share their waits if those end within this time of each other.
  private static let together: TimeSpan = .seconds(1)

  init(before world: World) {
    read(world)
    originals = up.mapValues { Original(workload: $0) }
    lastRise = nil
  }

  mutating func read(_ world: World) {
    let running = Set(world.hosts.flatMap(world.runningPods).map(\.uid))
    let before = up
    var live: [ObjectReference: Int] = [:]
    up = [:]
    present = Ending.Pods()
    for object in world.userObjects(.pod) {
      guard let pod = object.pod else { continue }
      let uid = pod.metadata.uid
      noteWaits(of: pod, at: world.now)
      let workload = before[uid] ?? world.workload(of: object)
      guard pod.isLive, workload.kind != .job else { continue }
      live[workload, default: 0] += 1
      if !running.contains(uid) {
        present.notRunning += 1
      } else if pod.isUp {
        up[uid] = workload
      } else {
        present.notReady += 1
      }
    }
    for object in world.userObjects(.deployment) + world.userObjects(.statefulSet) {
      let wanted = Int(object.workload?.progress?.desired ?? 0)
      present.notRunning += max(wanted - live[object.reference, default: 0], 0)
    }
    if up.keys.contains(where: { before[$0] == nil }) { lastRise = world.now }
    for uid in before.keys where up[uid] == nil {
      originals[uid]?.wasDown = true
      lastFall = world.now
    }
  }

  private mutating func noteWaits(of pod: Pod, at now: Tick) {
    guard !pod.isUp, var original = originals[pod.metadata.uid] else { return }
    if pod.isLive {
      original.unreadyAt = original.unreadyAt ?? now
    } else if original.deletedAt == nil {
      original.deletedAt = now
      original.remover = pod.remover
    }
    originals[pod.metadata.uid] = original
  }

  private var lost: [Original] { originals.filter { up[$0.key] == nil }.map(\.value) }

  var pods: Ending.Pods {
    let lost = lost.map(\.workload)
    let new = up.filter { originals[$0.key] == nil }.map(\.value)
    var pods = present
    pods.wanted = up.count + present.notRunning + present.notReady
    for workload in Set(lost) {
      pods.replaced += min(lost.count { $0 == workload }, new.count { $0 == workload })
    }
    pods.added = new.count - pods.replaced
    pods.removed = lost.count - pods.replaced
    pods.recovered = originals.count { $0.value.wasDown && up[$0.key] != nil }
    pods.settledAt = lastRise ?? lastFall
    assert(originals.count + pods.added - pods.removed == up.count, "each pod is accounted for")
    return pods
  }

  /// Nil unless all lost pods have gone the same way, and were replaced.
  var waits: Ending.Waits? {
    let lost = lost
    func common(_ times: [Tick]) -> Tick? {
      guard times.count == lost.count, let first = times.min(), let last = times.max() else {
        return nil
      }
      return last - first < Self.together ? last : nil
    }
    let pods = pods
    guard pods.added + pods.removed + pods.recovered == 0,
      let remover = lost.first?.remover, lost.allSatisfy({ $0.remover == remover }),
      let noticed = common(lost.compactMap(\.unreadyAt)),
      let deleted = common(lost.compactMap(\.deletedAt))
    else { return nil }
    return Ending.Waits(noticedAt: noticed, deletedAt: deleted, remover: remover)
  }
}

extension Pod {
  fileprivate var remover: Ending.Waits.Remover? {
    switch status.conditions.first(where: { $0.type == "DisruptionTarget" })?.reason {
    case "DeletionByTaintManager"?: .taintEviction
    case "DeletionByPodGC"?: .podGarbageCollector
    default: nil
    }
  }
}
