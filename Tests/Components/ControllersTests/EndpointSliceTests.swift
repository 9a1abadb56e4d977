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
