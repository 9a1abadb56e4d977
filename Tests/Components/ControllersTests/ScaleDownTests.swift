import Basics
import KubeAPI
import Testing

@testable import Controllers

/// Scale-down prefers to delete pods that share a node with related pods.
@Suite struct ScaleDownTests {
  @Test func podsThatOnlyStartCountAsNeighboursToo() {
    func pod(_ name: String, node: String, ready: String) -> Pod {
      var pod = Pod(name: name)
      pod.spec.nodeName = node
      pod.status.phase = .running
      pod.status.conditions = [Condition(type: "Ready", status: ready)]
      pod.metadata.uid = UID(high: 0, low: UInt64(name.utf8.last ?? 0))
      return pod
    }
    let old = [pod("a", node: "n1", ready: "True"), pod("b", node: "n2", ready: "True")]
    let related = old + [pod("c", node: "n2", ready: "False")]
    let first = PodDeletionOrder(now: .powerOn).choose(1, of: old, related: related)
    #expect(first.map(\.metadata.name) == ["b"])
  }

  /// Related pods are counted across the ReplicaSets of one Deployment. A standalone ReplicaSet has
  /// none, so it deletes its youngest pod even though two older ones share a node.
  @Test func aReplicaSetOnItsOwnHasNoNeighbours() {
    var cluster = TestCluster()
    cluster.addNode("worker-1")
    cluster.run(.seconds(5))
    let web = makeDeployment("web", replicas: 2)
    var set = ReplicaSet(name: "bare", namespace: "default")
    set.spec.replicas = 2
    set.spec.selector = web.spec.selector
    set.spec.template = web.spec.template
    cluster.create(set)
    cluster.run(.minutes(2))
    cluster.addNode("worker-2")
    cluster.change(ObjectKey(name: "worker-1")) { (node: inout Node) in
      node.spec.taints = [Taint(key: "full", effect: "NoSchedule")]
    }
    for replicas: Int32 in [3, 2] {
      cluster.change(set.key) { (set: inout ReplicaSet) in
        set.spec.replicas = replicas
        set.metadata.generation += 1
      }
      cluster.run(.seconds(3))
      #expect(cluster.pods().filter(\.isReady).count == Int(replicas))
    }
    #expect(cluster.pods().map(\.spec.nodeName) == ["worker-1", "worker-1"])
  }
}
