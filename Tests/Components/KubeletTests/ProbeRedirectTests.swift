import Basics
import ContainerModel
import KubeAPI
import Testing

@Suite struct ProbeRedirectTests {
  /// An nginx with these locations on port 80, whose readiness probe asks for `/0`.
  private func lab(_ locations: String, host: String? = nil) throws -> Lab {
    let site = """
      server { listen 80; \(locations) location /ok { return 200; } } \
      server { listen 81; return 503; } \
      server { listen 80; server_name shop; absolute_redirect off; \
      location /0 { return 302 /ok; } location /ok { return 403; } }
      """
    let header = host.map { #"{"name": "Host", "value": "\#($0)"}"# } ?? ""
    var probe = Probe()
    probe.initialDelaySeconds = 5
    probe.periodSeconds = 10
    probe.carried["httpGet"] = try JSONParser.parse(
      #"{"path": "/0", "port": 80, "httpHeaders": [\#(header)]}"#)
    let lab = Lab()
    lab.run(.seconds(3))
    lab.add("web") {
      $0.spec.containers[0].command = [
        "sh", "-c", "echo '\(site)' > /etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'",
      ]
      $0.spec.containers[0].readinessProbe = probe
    }
    lab.run(.seconds(40))
    return lab
  }

  private func lastEvent(_ lab: Lab) -> String {
    let address = lab.pod("web")?.status.podIP ?? "none"
    return (lab.events("web").last ?? "").replacing(address, with: "POD")
  }

  @Test(arguments: [
    ("/0", #"Get "http://POD/0": stopped after 10 redirects"#),
    ("/0; absolute_redirect off", #"Get "/0": stopped after 10 redirects"#),
    ("0", #"Get "0": stopped after 10 redirects"#),
    ("/missing", "HTTP probe failed with statuscode: 404"),
    ("http://$host:81/", "HTTP probe failed with statuscode: 503"),
    ("https://$host/", #"Get "https://POD/": dial tcp POD:443: connect: connection refused"#),
  ])
  func aRedirectToItsOwnHostIsFollowed(target: String, problem: String) throws {
    let lab = try lab("location /0 { return 302 \(target); }")
    #expect(!lab.isReady("web"))
    #expect(lastEvent(lab) == "Unhealthy: Readiness probe failed: " + problem)
  }

  @Test(arguments: [(9, true), (10, false)])
  func theTenthRedirectIsOneTooMany(redirects: Int, passes: Bool) throws {
    let chain = (0..<redirects).map { "location = /\($0) { return 301 /\($0 + 1); }" }
    let lab = try lab(chain.joined(separator: " ") + " location / { return 200; }")
    #expect(lab.isReady("web") == passes)
  }

  @Test(arguments: ["302 http://example.com/missing", "304"])
  func aRedirectThatIsNotFollowedPassesWithAWarning(response: String) throws {
    let lab = try lab("location /0 { return \(response); }")
    #expect(lab.isReady("web"))
    #expect(
      lastEvent(lab).hasPrefix("ProbeWarning: Readiness probe warning: Probe terminated redirects"))
  }

  @Test func aRelativeRedirectKeepsTheHostHeader() throws {
    #expect(lastEvent(try lab("", host: "shop")).hasSuffix("statuscode: 403"))
  }

  @Test(arguments: [
    ("/0", "stopped after 10 redirects"), ("http://example.com/", "Probe terminated redirects"),
  ])
  func theRulesHoldForAServerOutsideThePod(target: String, message: String) throws {
    var probe = Probe()
    probe.periodSeconds = 10
    probe.carried["httpGet"] = try JSONParser.parse(#"{"host": "shop", "port": 80}"#)
    let lab = Lab()
    lab.services = [ObjectKey(namespace: "default", name: "shop")]
    lab.page = Page(status: 302)
    lab.page.location = target
    lab.run(.seconds(3))
    lab.add("web") { $0.spec.containers[0].readinessProbe = probe }
    lab.run(.seconds(40))
    #expect(lastEvent(lab).contains(message))
  }
}
