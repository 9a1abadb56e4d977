import Basics
import KubeAPI

/// Tracks the pods that preemption has nominated to a node (`backend/queue/nominator.go`).
struct Nominator: Sendable {
  private var byNode = LookupTable<String, [PodInfo]>()
  private var nodes = LookupTable<UID, String>()

  var isEmpty: Bool { nodes.isEmpty }
  func node(of uid: UID) -> String? { nodes[uid] }
  func pods(on node: String) -> [PodInfo] { byNode[node] ?? [] }

  /// The nominated pods to which a pod must leave their room.
  func pods(on node: String, before pod: PodInfo) -> [PodInfo] {
    pods(on: node).filter { $0.priority >= pod.priority && $0.uid != pod.uid }
  }

  /// Sets or replaces the nomination of a pod.
  mutating func add(_ info: PodInfo, node: String) {
    remove(info.uid)
    nodes[info.uid] = node
    byNode[node, default: []].append(info)
  }

  mutating func remove(_ uid: UID) {
    guard let node = nodes.removeValue(forKey: uid) else { return }
    byNode[node]?.removeAll { $0.uid == uid }
    if byNode[node]?.isEmpty == true { byNode.removeValue(forKey: node) }
  }
}
