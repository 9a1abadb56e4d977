import Basics
import KubeAPI
import MVCC
import Testing

@testable import APIServer

@Suite struct ServiceTests {
  func service(_ name: String, type: String = "", clusterIP: String = "", nodePort: Int32 = 0)
    -> Service
  {
    var service = Service(name: name, namespace: "default")
    service.spec.type = type
    service.spec.clusterIP = clusterIP
    service.spec.selector = ["app": name]
    var port = ServicePort()
    port.port = 80
    port.nodePort = nodePort
    service.spec.ports = [port]
    return service
  }

  @Test func aServiceGetsAnAddressOfItsOwn() throws {
    var harness = Harness.ready(servers: 2)
    var seen: Set<String> = []
    for i in 0..<40 {
      let created = try #require(harness.create(service("s\(i)"), to: i % 2).object?.service)
      #expect(created.spec.clusterIPs == [created.spec.clusterIP])
      let address = try #require(IPv4.parse(created.spec.clusterIP))
      #expect(harness.servers[0].configuration.serviceClusterIPRange.contains(address))
      #expect(seen.insert(created.spec.clusterIP).inserted)
    }
  }

  @Test func anAddressIsGivenOnceAndComesBack() {
    var harness = Harness.ready(servers: 2)
    #expect(harness.create(service("a", clusterIP: "10.96.0.10")).object != nil)
    #expect(
      harness.create(service("b", clusterIP: "10.96.0.10"), to: 1).message
        == "Service \"b\" is invalid: spec.clusterIPs: Invalid value: [\"10.96.0.10\"]: failed to "
        + "allocate IP 10.96.0.10: provided IP is already allocated")
    harness.delete(.service, "default", "a")
    #expect(harness.create(service("b", clusterIP: "10.96.0.10"), to: 1).object != nil)
    #expect(
      harness.create(service("c", clusterIP: "10.1.2.3")).message.hasSuffix(
        "does not match the current range"))
  }

  @Test func aServiceHasTheClustersFamily() throws {
    var harness = Harness.ready()
    func spec(_ response: APIResponse) throws -> ServiceSpec {
      try #require(response.object?.service?.spec, "\(response.message)")
    }
    for (name, ip) in [("a", ""), ("b", "None")] {
      let made = try spec(harness.create(service(name, clusterIP: ip)))
      #expect(made.ipFamilies == ["IPv4"] && made.ipFamilyPolicy == "SingleStack")
    }
    // A headless service without a selector may have endpoints of both IP families.
    var alone = service("alone", clusterIP: "None")
    alone.spec.selector = [:]
    let made = try spec(harness.create(alone))
    #expect(made.ipFamilies == ["IPv4", "IPv6"] && made.ipFamilyPolicy == "RequireDualStack")
    // PreferDualStack falls back to the cluster's only family.
    var either = service("either")
    either.spec.ipFamilyPolicy = "PreferDualStack"
    #expect(try spec(harness.create(either)).ipFamilies == ["IPv4"])
    // A PUT that omits the IP family fields changes nothing.
    let held = try #require(harness.get(.service, "default", "a").object)
    var put = try #require(held.service)
    (put.spec.ipFamilies, put.spec.ipFamilyPolicy) = ([], nil)
    #expect(harness.update(put).object?.resourceVersion == held.resourceVersion)
    // Changing to ExternalName clears them along with the cluster IP.
    put = try #require(harness.get(.service, "default", "a").object?.service)
    (put.spec.type, put.spec.externalName) = ("ExternalName", "example.org")
    let outside = try spec(harness.update(put))
    #expect(outside.ipFamilies.isEmpty && outside.ipFamilyPolicy == nil)
  }

  @Test(arguments: [
    (
      ["IPv6"], nil,
      "spec.ipFamilies[0]: Invalid value: \"IPv6\": not configured on this cluster"
    ),
    (
      [], "RequireDualStack",
      "spec.ipFamilyPolicy: Invalid value: \"RequireDualStack\": this cluster is not configured for "
        + "dual-stack services"
    ),
    (
      ["IPv5"], nil,
      "spec.ipFamilies[0]: Unsupported value: \"IPv5\": supported values: \"IPv4\", \"IPv6\""
    ),
    (["IPv4", "IPv4"], "PreferDualStack", "spec.ipFamilies[1]: Duplicate value: \"IPv4\""),
    (
      [], "Both",
      "spec.ipFamilyPolicy: Unsupported value: \"Both\": supported values: \"PreferDualStack\", "
        + "\"RequireDualStack\", \"SingleStack\""
    ),
  ])
  func familiesThatCannotBe(_ families: [String], _ policy: String?, _ text: String) {
    var harness = Harness.ready()
    var wrong = service("a")
    wrong.spec.ipFamilies = families
    wrong.spec.ipFamilyPolicy = policy
    #expect(harness.create(wrong).message == "Service \"a\" is invalid: " + text)
  }

  @Test func aHeadlessServiceTakesNone() {
    var harness = Harness.ready()
    let before = harness.store.keyCount
    #expect(
      harness.create(service("db", clusterIP: "None")).object?.service?.spec.clusterIP == "None")
    #expect(harness.store.keyCount == before + 1)
  }

  @Test func nodePortsAreTakenKeptAndGivenBack() throws {
    var harness = Harness.ready()
    var web = try #require(harness.create(service("web", type: "NodePort")).object?.service)
    let port = web.spec.ports[0].nodePort
    #expect((30000...32767).contains(port))
    #expect(
      harness.create(service("other", type: "NodePort", nodePort: port)).message
        == "Service \"other\" is invalid: spec.ports[0].nodePort: Invalid value: \(port): provided "
        + "port is already allocated")
    web.spec.ports[0].nodePort = 0
    web.metadata.labels = ["a": "b"]
    web = try #require(harness.update(web).object?.service)
    #expect(web.spec.ports[0].nodePort == port)
    web.spec.type = "ClusterIP"
    web.spec.ports[0].nodePort = 0
    let plain = harness.update(web)
    web = try #require(plain.object?.service, "\(plain.message)")
    #expect(web.spec.ports[0].nodePort == 0)
    #expect(harness.create(service("other", type: "NodePort", nodePort: port)).object != nil)
  }

  /// With `externalTrafficPolicy: Local`, the load balancer checks the nodes on a dedicated port.
  @Test func localTrafficHasAHealthCheckPort() throws {
    var harness = Harness.ready()
    func port(_ service: Service) -> Int32 {
      Int32(service.spec.carried["healthCheckNodePort"]?.integerValue ?? 0)
    }
    var local = service("web", type: "LoadBalancer")
    local.spec.externalTrafficPolicy = "Local"
    let response = harness.create(local)
    var web = try #require(response.object?.service, "\(response.message)")
    let drawn = port(web)
    #expect((30000...32767).contains(drawn) && drawn != web.spec.ports[0].nodePort)
    // An update that omits the port keeps it, and no other service can take it.
    web.spec.carried["healthCheckNodePort"] = nil
    web.metadata.labels = ["a": "b"]
    web = try #require(harness.update(web).object?.service)
    #expect(port(web) == drawn)
    #expect(
      harness.create(service("other", type: "NodePort", nodePort: drawn)).message.hasSuffix(
        "provided port is already allocated"))
    local = service("third", type: "LoadBalancer")
    local.spec.externalTrafficPolicy = "Local"
    local.spec.carried["healthCheckNodePort"] = .integer(Int64(drawn))
    #expect(
      harness.create(local).message
        == "Internal error occurred: failed to allocate requested HealthCheck NodePort \(drawn): "
        + "provided port is already allocated")
    // The port is released once the service no longer needs it.
    web.spec.externalTrafficPolicy = "Cluster"
    web = try #require(harness.update(web).object?.service)
    #expect(port(web) == 0)
    #expect(harness.create(service("other", type: "NodePort", nodePort: drawn)).object != nil)
  }

  /// An update that omits `nodePort` keeps the one allocated to the port of the same name.
  @Test func aNodePortGoesWithTheNameOfItsPort() throws {
    var harness = Harness.ready()
    var web = try #require(harness.create(service("web", type: "NodePort")).object?.service)
    let nodePort = web.spec.ports[0].nodePort
    web.spec.ports[0].port = 8080
    web.spec.ports[0].nodePort = 0
    web = try #require(harness.update(web).object?.service)
    #expect(web.spec.ports.map(\.nodePort) == [nodePort])
  }

  @Test func bothProtocolsOfAPortShareANodePort() throws {
    var harness = Harness.ready()
    let dns = ports(of: service("dns", type: "NodePort"), [(53, "UDP", 0), (53, "TCP", 0)])
    let made = try #require(harness.create(dns).object?.service)
    #expect(made.spec.ports[0].nodePort == made.spec.ports[1].nodePort)
    #expect(made.spec.ports[0].nodePort != 0)
  }

  /// `service` with ports of these numbers, protocols and node ports.
  private func ports(
    of service: Service, _ ports: [(number: Int32, protocolName: String, nodePort: Int32)]
  ) -> Service {
    var copy = service
    copy.spec.ports = ports.enumerated().map { index, wanted in
      var port = ServicePort()
      port.name = "p\(index)"
      port.port = wanted.number
      port.protocolName = wanted.protocolName
      port.nodePort = wanted.nodePort
      return port
    }
    return copy
  }

  /// An allocation failure is the only error reported, even if the service is also invalid.
  @Test func allocationComesBeforeValidation() {
    var harness = Harness.ready()
    var wrong = ports(of: service("web", type: "NodePort"), [(80, "TCP", 80), (443, "TCP", 0)])
    wrong.spec.ports[1].name = ""
    #expect(
      harness.create(wrong).message
        == "Service \"web\" is invalid: spec.ports[0].nodePort: Invalid value: 80: provided port is "
        + "not in the valid range. The range of valid ports is 30000-32767")
    let twice = ports(
      of: service("web", type: "NodePort"), [(80, "TCP", 30_080), (443, "TCP", 30_080)])
    #expect(
      harness.create(twice).message
        == "Service \"web\" is invalid: spec.ports[1].nodePort: Invalid value: 30080: provided port "
        + "is already allocated")
    wrong = service("web", clusterIP: "10.96.0")
    wrong.spec.ports = []
    #expect(
      harness.create(wrong).message
        == "Service \"web\" is invalid: spec.clusterIPs[0]: Invalid value: \"10.96.0\": must be a "
        + "valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
  }

  @Test func whatHasNoBalancerAnyMoreShowsNoAddressOfOne() throws {
    var harness = Harness.ready()
    var web = try #require(harness.create(service("web", type: "LoadBalancer")).object?.service)
    var ingress = LoadBalancerIngress()
    ingress.ip = "203.0.113.1"
    web.status.ingress = [ingress]
    web = try #require(harness.update(web, .status).object?.service)
    #expect(web.status.ingress.map(\.ip) == ["203.0.113.1"])
    web.spec.type = "ClusterIP"
    let plain = harness.update(web)
    web = try #require(plain.object?.service, "\(plain.message)")
    #expect(web.status.ingress.isEmpty && web.spec.ports[0].nodePort == 0)
  }

  @Test func theKubernetesServiceFollowsTheServersThatAreAlive() throws {
    var harness = Harness(servers: 3)
    harness.advance(.seconds(11))
    let kubernetes = harness.get(.service, "default", "kubernetes").object?.service
    #expect(kubernetes?.spec.clusterIP == "10.96.0.1")
    func endpoints() -> [String] {
      let slice = harness.servers[0].cached(
        .endpointSlice, ObjectKey(namespace: "default", name: "kubernetes"))?.endpointSlice
      return slice?.endpoints.flatMap(\.addresses) ?? []
    }
    #expect(endpoints() == ["10.0.0.1", "10.0.0.2", "10.0.0.3"])
    harness.kill(2)
    harness.advance(.seconds(9))
    #expect(endpoints().count == 3)
    harness.advance(.seconds(17))
    #expect(endpoints() == ["10.0.0.1", "10.0.0.2"])
  }
}
