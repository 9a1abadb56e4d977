import Basics
import KubeAPI
import TestSupport
import Testing

@testable import Controllers

/// In a large cluster, controllers must not reconcile every object on every event.
@Suite struct ScaleTests {
  private func reconciles(_ cluster: TestCluster, _ name: String) -> UInt64 {
    cluster.manager.view.controllers.first { $0.name == name }?.reconciles ?? 0
  }

  @Test func heartbeatsCauseNoWork() {
    var cluster = TestCluster()
    for at in 1...100 { cluster.addNode("worker-\(at)", zone: "zone-\(at % 3)") }
    cluster.run(.seconds(30))
    let before = cluster.manager.view.controllers.map(\.reconciles)
    let requests = cluster.api.counts.filter { $0.key != "update leases" }.values.reduce(0, +)
    cluster.run(.seconds(60))
    #expect(cluster.manager.view.controllers.map(\.reconciles) == before)
    // The only requests are the leader's lease renewals.
    let later = cluster.api.counts.filter { $0.key != "update leases" }.values.reduce(0, +)
    #expect(later == requests)
    #expect(cluster.manager.zoneStates.map(\.state) == [.normal, .normal, .normal])
  }

  /// A paused deployment is not expected to progress, so its progress deadline triggers no
  /// reconcile.
  @Test func aPausedDeploymentIsLeftAlone() {
    var cluster = TestCluster()
    cluster.addNode("worker-1")
    cluster.run(.seconds(5))
    var web = makeDeployment("web", replicas: 1)
    web.spec.paused = true
    web.spec.progressDeadlineSeconds = 60
    cluster.create(web)
    cluster.run(.minutes(2))
    let before = reconciles(cluster, "deployment-controller")
    cluster.run(.minutes(5))
    #expect(reconciles(cluster, "deployment-controller") == before)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aSyncCoversManyPods() {
    var cluster = TestCluster()
    for at in 1...5 { cluster.addNode("worker-\(at)") }
    cluster.run(.seconds(5))
    var service = Service(name: "web", namespace: "default")
    service.spec.selector = ["app": "web"]
    cluster.create(service)
    cluster.create(makeDeployment("web", replicas: 300))
    #expect(
      cluster.run(until: .seconds(120)) {
        $0.deployment("web")?.status.availableReplicas == 300
      })
    #expect(reconciles(cluster, "replicaset-controller") < 150)
    #expect(reconciles(cluster, "deployment-controller") < 150)
    #expect(reconciles(cluster, "endpointslice-controller") < 350)
    cluster.run(.seconds(60))
    let slices = cluster.api.all(EndpointSlice.self)
    #expect(slices.map(\.endpoints.count) == [100, 100, 100])
  }
}
