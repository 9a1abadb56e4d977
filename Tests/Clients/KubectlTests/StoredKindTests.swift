import Engine
import KubeAPI
import Testing

/// Kinds that are defined by data alone.
struct StoredKindTests {
  static let policy = """
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: dns}
    spec: {podSelector: {matchLabels: {app: web}}, egress: [{ports: [{port: 53}]}]}
    """

  static let ingress = """
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop}
    spec:
      tls: [{secretName: shop}]
      rules:
      - host: example.com
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
    """

  @Test func aStoredOnlyKindWarnsOnce() throws {
    var shell = try Shell.withWeb()
    let one = "---\n{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}}\n"
    #expect(
      try shell.apply(one + one.replacing("gpu", with: "nic")) == """
        Warning: deviceclasses are stored, but nothing acts on them in this simulation
        deviceclass.resource.k8s.io/gpu created
        deviceclass.resource.k8s.io/nic created

        """)
    #expect(try shell.apply(one) == "deviceclass.resource.k8s.io/gpu unchanged\n")
  }

  @Test(arguments: [
    ("pathType: Prefix, ", "", "spec.rules[0].http.paths[0].pathType: Required value"),
    ("Prefix", "Suffix", #"paths[0].pathType: Unsupported value: "Suffix""#),
    ("example.com", "10.0.0.1", "must be a DNS name, not an IP address"),
    ("path: /,", "path: api,", "must be an absolute path"),
    ("number: 80", "", "port name or number is required"),
    ("host:", "hots:", #"unknown field "spec.rules[0].hots""#),
    ("networking.k8s.io/v1", "extensions/v1beta1", "Ingress is in apiVersion networking.k8s.io/v1"),
  ])
  func aBadIngressIsRefused(good: String, bad: String, message: String) throws {
    var shell = try Shell.withWeb()
    #expect(try shell.apply(Self.ingress.replacing(good, with: bad), code: 1).contains(message))
  }

  @Test func aNetworkPolicyGetsItsDefaults() throws {
    var shell = try Shell.withWeb()
    try shell.apply(Self.policy)
    #expect(
      shell.ok("get netpol dns -o jsonpath='{.spec.policyTypes[*]} {.spec..protocol}'")
        == "Ingress Egress TCP")
    #expect(shell.ok("get netpol --no-headers").hasPrefix("dns   app=web   "))
  }

  @Test func theFirstObjectOfAKindIsOrphanedRatherThanCollected() throws {
    var shell = try Shell.withWeb()
    let uid = try #require(shell.deployment("web")).metadata.uid.text
    let owner = "{apiVersion: apps/v1, kind: Deployment, name: web, uid: \(uid)}"
    try shell.apply(
      Self.policy.replacing("name: dns", with: "name: dns, ownerReferences: [\(owner)]"))
    shell.ok("delete deployment web --cascade=orphan")
    shell.wait(.seconds(5))
    #expect(shell.ok("get netpol dns -o jsonpath={.metadata.ownerReferences}") == "")
  }

  @Test func aClusterIPIsAnObject() throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.ok("get ipaddresses 10.96.0.1")
        == "NAME        PARENTREF\n10.96.0.1   services/default/kubernetes\n")
  }

  @Test func aPodTakesItsPriorityAndOverheadFromItsClasses() throws {
    var shell = try Shell.withWeb()
    try shell.apply(
      """
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 7}
      ---
      {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: vm}, handler: vm,
       overhead: {podFixed: {cpu: 50m}}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: a},
       spec: {priorityClassName: high, runtimeClassName: vm, containers: [{name: c, image: nginx}]}}
      """)
    #expect(shell.ok("get pod a -o jsonpath='{.spec.priority} {.spec.overhead.cpu}'") == "7 50m")
  }

  @Test(arguments: ["", "--current-replicas=3"]) func replicasHaveALimit(flag: String) throws {
    var shell = try Shell.withWeb()
    #expect(
      shell.refusal("scale deployment web --replicas=150001 \(flag)").contains(
        "must be at most 150000"))
  }
}
