import Basics
import Engine
import Inspection
import KubeAPI
import Testing
import WorldSupport

struct TrafficTests {
  /// `hostNetwork` pods use the node's address and listen on its ports.
  @Test func aServiceReachesPodsOfTheHostsNetwork() throws {
    var world = try World.booted(seed: 31)
    try world.create(
      yaml: """
        apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: web}}
        spec: {hostNetwork: true, containers: [{name: web, image: "nginx:1.27"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec: {selector: {app: web}, ports: [{port: 80}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: wrong}
        spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
        """)
    world.advance(to: world.now + .seconds(30))
    let services = ["web", "wrong"].map { ObjectKey(namespace: "default", name: $0) }
    let samples = world.traffic(to: services, requests: 20)
    #expect(samples.map(\.succeeded) == [20, 0])
    #expect(samples.last?.mainFailure == .refused)
  }
}
