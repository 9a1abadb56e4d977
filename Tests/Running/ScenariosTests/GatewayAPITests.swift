import Engine
import Explain
import Inspection
import KubeAPI
import Scenarios
import Testing
import WorldSupport

/// The cases follow the Gateway API's guides on routing, traffic splitting and shared Gateways.
struct GatewayAPITests {
  private static func run(_ script: String, shows: String = "") -> String {
    let output = shows.isEmpty ? "" : ", output: " + JSONValue.string(shows).text()
    return "- {ssh: workstation, run: \(JSONValue.string(script).text())\(output)}"
  }

  private static func apply(
    _ kind: String, _ name: String, in namespace: String = "default", _ spec: String
  ) -> String {
    let version = kind == "ReferenceGrant" ? "v1beta1" : "v1"
    return run(
      "echo '{apiVersion: gateway.networking.k8s.io/\(version), kind: \(kind), metadata: {name: \(name)}, "
        + "spec: {\(spec)}}' | kubectl -n \(namespace) apply -f -; sleep 1")
  }

  private static func condition(_ object: String, _ type: String, is reason: String) -> String {
    run(
      "kubectl get \(object) -o jsonpath='{..conditions[?(@.type==\"\(type)\")].reason}'",
      shows: reason)
  }

  @discardableResult
  private func play(_ steps: String...) throws -> World {
    let backends = ["one", "two"].flatMap {
      [
        "- kubectl: create deployment \($0) --image=hashicorp/http-echo --port=5678 -- /http-echo -text=from-\($0)",
        "- kubectl: expose deployment \($0) --port=8080 --target-port=5678",
      ]
    }
    let start = backends + ["- kubectl: apply -f " + Downloads.gatewayAPI, "- until: converged"]
    return try expectPasses((start + steps).joined(separator: "\n")).world
  }

  private static let gateway = apply(
    "Gateway", "edge", "gatewayClassName: any, listeners: [{name: http, protocol: HTTP, port: 80}]")
  private static let curl = "curl -s -H 'Host: a.example' 198.51.100.2"

  @Test func hostsPathsHeadersAndFilters() throws {
    try play(
      Self.gateway, Self.condition("gateway edge", "Programmed", is: "Programmed"),
      Self.apply(
        "HTTPRoute", "a",
        "parentRefs: [{name: edge}], hostnames: [a.example], rules: [{backendRefs: [{name: one, port: 8080}]}, "
          + "{matches: [{headers: [{name: Env, value: canary}]}, {path: {value: /login}}], backendRefs: [{name: two, port: 8080}]}, "
          + "{matches: [{path: {value: /old}}], filters: [{type: RequestRedirect, requestRedirect: {statusCode: 301, "
          + "path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}}]}]"),
      Self.run(Self.curl, shows: "from-one"), Self.run(Self.curl + "/login/x", shows: "from-two"),
      Self.run(Self.curl + "/loginx", shows: "from-one"),
      Self.run(Self.curl + " -H 'env: canary'", shows: "from-two"),
      Self.run(Self.curl + "/old/page -i", shows: "Location: http://a.example/new/page"),
      Self.run("curl -s 198.51.100.2", shows: "404"),
      Self.run("curl -s 198.51.100.2:81; echo code $?", shows: "code 7"))
  }

  @Test func weightsSplitTheRequests() throws {
    func route(_ weights: (Int, Int)) -> String {
      Self.apply(
        "HTTPRoute", "a",
        "parentRefs: [{name: edge}], rules: [{backendRefs: [{name: one, port: 8080, weight: \(weights.0)}, "
          + "{name: two, port: 8080, weight: \(weights.1)}]}]")
    }
    let count = "n=$(for i in $(seq 100); do \(Self.curl); done | grep -c two); "
    try play(
      Self.gateway, route((90, 10)), Self.run(count + "test $n -gt 2 -a $n -lt 22"), route((0, 1)),
      Self.run(count + "test $n = 100"))
  }

  @Test func otherNamespacesNeedPermission() throws {
    func gateway(_ from: String) -> String {
      Self.apply(
        "Gateway", "edge",
        "gatewayClassName: any, listeners: [{name: tls, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: cert}]}, "
          + "allowedRoutes: {namespaces: {\(from)}}}]")
    }
    let curl = "curl -s https://198.51.100.2"
    try play(
      "- kubectl: create namespace shop", gateway("from: Same"),
      Self.condition("gateway edge", "ResolvedRefs", is: "InvalidCertificateRef"),
      "- kubectl: create secret generic cert --from-literal=tls.crt=x --from-literal=tls.key=x",
      Self.apply(
        "HTTPRoute", "a", in: "shop",
        "parentRefs: [{name: edge, namespace: default}], rules: [{backendRefs: [{name: one, namespace: default, port: 8080}]}]"
      ),
      Self.condition("-n shop httproute a", "Accepted", is: "NotAllowedByListeners"),
      gateway("from: Selector, selector: {matchLabels: {shared: allowed}}"),
      "- kubectl: label namespace shop shared=allowed", "- wait: 1s",
      Self.condition("-n shop httproute a", "ResolvedRefs", is: "RefNotPermitted"),
      Self.run(curl + " -k", shows: "500"),
      Self.apply(
        "ReferenceGrant", "shop",
        "from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}], to: [{group: \"\", kind: Service}]"
      ),
      Self.run(curl + " -k", shows: "from-one"),
      Self.run(curl + "; echo code $?", shows: "code 60"), "- until: converged")
  }

  @Test func whyNamesAMissingClass() throws {
    let world = try play(
      Self.apply("GatewayClass", "public", "controllerName: example.com/proxy"), Self.gateway,
      Self.apply(
        "HTTPRoute", "a",
        "parentRefs: [{name: edge}], rules: [{backendRefs: [{name: one, port: 8080}]}]"),
      Self.condition("gateway edge", "Programmed", is: "Pending"),
      "- expect: {traffic: httproute/a, atMost: 0}")
    let answer = world.whyNot(
      .served(TrafficProbe(ObjectReference(.httpRoute, ObjectKey(namespace: "default", name: "a"))))
    )
    #expect(answer.unmet?.words.contains("GatewayClass any, which does not exist") == true)
  }

  @Test func whyTakesNoServiceForAGateway() throws {
    let service = "{name: edge, kind: Service, group: \"\"}"
    let rules = "rules: [{backendRefs: [{name: one, port: 8080}]}]"
    let world = try play(
      Self.gateway,
      Self.apply("HTTPRoute", "both", "parentRefs: [{name: edge}, \(service)], \(rules)"),
      Self.apply("HTTPRoute", "mesh", "parentRefs: [\(service)], \(rules)"), "- wait: 30s")
    func reason(_ name: String) -> String? {
      let route = ObjectReference(.httpRoute, ObjectKey(namespace: "default", name: name))
      return world.whyNot(.served(TrafficProbe(route))).unmet?.words
    }
    #expect(reason("both") == nil)
    #expect(reason("mesh")?.contains("names no Gateway") == true)
  }
}
