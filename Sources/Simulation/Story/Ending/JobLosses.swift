import Basics
import Engine
import Inspection
import KubeAPI

/// The pods of Jobs that have not lived to finish their work. Those that come and complete are no cost.
struct JobLosses: Sendable {
  private var atWork: Set<UID> = []
  private var lost: Set<UID> = []
  /// Those that have no node, or whose node is off.
  private(set) var waiting: Int = 0

  var failed: Int { lost.count }

  mutating func read(_ pods: [Pod], running: Set<UID>, in world: World) {
    var vanished = atWork
    waiting = 0
    for pod in pods {
      let uid = pod.metadata.uid
      let wasAtWork = vanished.remove(uid) != nil
      let isOnDeadMachine = world.host(named: pod.spec.nodeName)?.isPowered == false
      let hasCompleted = pod.status.phase == .succeeded && pod.metadata.deletionTimestamp == nil
      if wasAtWork, !hasCompleted, !pod.isActive || isOnDeadMachine { lost.insert(uid) }
      if pod.isActive, isOnDeadMachine || pod.spec.nodeName.isEmpty { waiting += 1 }
      if pod.isActive, running.contains(uid) { atWork.insert(uid) }
      if !pod.isActive { atWork.remove(uid) }
    }
    lost.formUnion(vanished)
    atWork.subtract(vanished)
  }
}
