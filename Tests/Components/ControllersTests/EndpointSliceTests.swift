import Basics
import KubeAPI
import Testing

@testable import Controllers

@Suite struct EndpointSliceTests {
  private let web = ObjectKey(namespace: "default", name: "web")

  /// A service with a pod on each of two nodes.
  private func cluster() -> TestCluster {
    var cluster = TestCluster()
    for at in 1...2 { cluster.addNode("worker-\(at)") }
    cluster.run(.seconds(5))
    var service = Service(name: "web", namespace: "default")
    service.spec.selector = ["app": "web"]
    cluster.create(service)
    cluster.create(makeDeployment("web", replicas: 2))
    #expect(
      cluster.run(until: .seconds(20)) { cluster in
        cluster.api.all(EndpointSlice.self).flatMap(\.endpoints).filter { $0.ready == true }.count
          == 2
      })
    cluster.run(.seconds(5))
    return cluster
  }

  @Test func aDeletedSliceComesBackAfterASecond() throws {
    var cluster = cluster()
    let slice = try #require(cluster.api.all(EndpointSlice.self).first)
    cluster.delete(.endpointSlice, "default", slice.metadata.name)
    cluster.run(.milliseconds(900))
    #expect(cluster.api.all(EndpointSlice.self).isEmpty)
    cluster.run(.milliseconds(200))
    #expect(cluster.api.all(EndpointSlice.self).map(\.endpoints.count) == [2])
  }

  @Test func aServiceThatAFinalizerHoldsFollowsItsPods() {
    var cluster = cluster()
    cluster.change(web) { (service: inout Service) in service.metadata.finalizers = ["a/hold"] }
    cluster.delete(.service, "default", "web")
    for pod in cluster.pods() { cluster.delete(.pod, "default", pod.metadata.name) }
    cluster.run(.seconds(10))
    let listed = cluster.api.all(EndpointSlice.self).flatMap(\.endpoints).flatMap(\.addresses)
    #expect(listed.count == 2)
    #expect(listed.sorted() == cluster.pods().map(\.status.podIP).sorted())
  }

  @Test func aNewServiceReplacesTheOrphanedSlicesOfItsName() throws {
    var cluster = cluster()
    let service: Service = try #require(cluster.api.get(web))
    cluster.delete(.service, "default", "web", policy: "Orphan")
    cluster.run(.seconds(5))
    #expect(cluster.api.list(.endpointSlice).map(\.metadata.ownerReferences.count) == [0])
    cluster.create(service)
    cluster.run(.seconds(5))
    #expect(cluster.api.list(.endpointSlice).map(\.metadata.ownerReferences.count) == [1])
  }

  @Test(arguments: [
    EndpointSliceController.Label.managedBy, EndpointSliceController.Label.serviceName,
  ])
  func aSliceThatIsLabelledForAnotherIsLeftAlone(label: String) throws {
    var cluster = cluster()
    // The process that wrote the slice would take its absence for a stale cache.
    cluster.restartManager()
    cluster.run(.seconds(30))
    let key = try #require(cluster.api.list(.endpointSlice).first).key
    cluster.change(key) { (slice: inout EndpointSlice) in slice.metadata.labels[label] = "other" }
    cluster.run(.seconds(2))
    #expect(cluster.api.all(EndpointSlice.self).map(\.endpoints.count) == [2, 2])
  }

  @Test(arguments: [("tier", false), ("app", true)])
  func aPodsLabelWakesOnlyAServiceThatGainsOrLosesIt(label: String, wakes: Bool) throws {
    var cluster = cluster()
    cluster.passes = []
    let key = try #require(cluster.pods().first).key
    cluster.change(key) { (pod: inout Pod) in pod.metadata.labels[label] = "other" }
    cluster.run(.milliseconds(500))
    #expect(cluster.passes.contains { $0.controller == "endpointslice-controller" } == wakes)
  }

  @Test func anEndpointThatIsNoLongerReadyIsCounted() throws {
    var cluster = cluster()
    #expect(cluster.said("writes the endpoints of web: 2 of 2 ready, "))
    let pod = try #require(cluster.pods().first)
    for (status, told) in [("False", "1 of 2 ready, 1 no longer"), ("True", "1 more than before")] {
      let time = cluster.wall.truncatedToSeconds
      cluster.change(pod.key) { (pod: inout Pod) in
        pod.status.conditions.set(Condition(type: "Ready", status: status), now: time)
      }
      cluster.run(.seconds(2))
      let said = cluster.notes.last { $0.message.contains("writes the endpoints") }?.message ?? ""
      #expect(said.hasSuffix(told), "\(said)")
    }
  }

  @Test func podsOfAnUnknownNodeAreLeftOutAndNamed() throws {
    var cluster = cluster()
    let pod = try #require(cluster.pods().first { $0.spec.nodeName == "worker-2" })
    cluster.alive.remove("worker-2")
    cluster.delete(.node, "", "worker-2")
    cluster.change(web) { (service: inout Service) in service.metadata.labels["tier"] = "front" }
    cluster.run(.seconds(5))
    #expect(cluster.api.all(EndpointSlice.self).map(\.endpoints.count) == [1])
    #expect(
      cluster.events("FailedToUpdateEndpointSlices") == [
        "Error updating Endpoint Slices for Service default/web: skipping Pod "
          + "\(pod.metadata.name) for Service default/web: Node worker-2 Not Found"
      ])
    // With `publishNotReadyAddresses`, the pod on the missing node is included too.
    cluster.change(web) { (service: inout Service) in
      service.spec.publishNotReadyAddresses = true
    }
    cluster.run(.seconds(5))
    #expect(cluster.api.all(EndpointSlice.self).map(\.endpoints.count) == [2])
  }
}
