import Basics
import TestSupport
import Testing

@testable import WhatIf

/// Single points of failure that an exemption, a stand-in or an annotation could hide.
@Suite(.enabled(if: Repository.playsLongTests))
struct AssumptionTests {
  static func service(_ name: String, _ spec: String) -> String {
    "---\n{apiVersion: v1, kind: Service, metadata: {name: \(name)}, spec: {\(spec)}}\n"
  }

  static func service(_ name: String, ofMember member: String) -> String {
    service(name, "selector: {statefulset.kubernetes.io/pod-name: \(member)}, ports: [{port: 80}]")
  }

  static func ingress(_ paths: [String]) -> String {
    "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, "
      + "spec: {rules: [{http: {paths: [\(paths.joined(separator: ", "))]}}]}}\n"
  }

  static func autoscaler(_ name: String, kind: String = "Deployment", minimum: Int) -> String {
    "---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: \(name)}, "
      + "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: \(kind), name: \(name)}, "
      + "minReplicas: \(minimum), maxReplicas: 5}}\n"
  }

  private static func path(_ name: String) -> String {
    "{path: /\(name), pathType: Prefix, backend: {service: {name: \(name), port: {number: 80}}}}"
  }

  private static func alias(_ name: String, _ target: String) -> String {
    service(name, "type: ExternalName, externalName: \(target)")
  }

  private static func app(_ name: String, replicas: Int, isAccepted: Bool = false) -> String {
    WhatIfTests.deployment(name, replicas: replicas).replacing(
      "{name: \(name)}",
      with: "{name: \(name), annotations: {orrery/accept: '\(isAccepted ? "known" : "")'}}")
      + service(name, "selector: {app: \(name)}, ports: [{port: 80}]")
  }

  private static func database(headless: String = "", mayLose: String? = "1") -> String {
    let annotations = mayLose.map { "orrery/may-lose: '\($0)'" } ?? ""
    return WhatIfTests.deployment("db", replicas: 2).replacing("Deployment", with: "StatefulSet")
      .replacing("{name: db}", with: "{name: db, annotations: {\(annotations)}}")
      .replacing("  replicas:", with: "  serviceName: db\n  replicas:")
      + service("db", "clusterIP: None, selector: {app: db}, ports: [{port: 80}], \(headless)")
  }

  private static func baseline(_ text: String) -> Baseline {
    WhatIfTests.baseline(text, masters: 3, workers: 2)
  }

  /// The names of what fails the check after the loss of either worker.
  private static func failing(_ text: String) -> Set<String> {
    let baseline = baseline(text)
    #expect(baseline.unjudged == [])
    let minimum = baseline.atMinimum { false }
    let check = Check(limit: .seconds(60))
    let findings = [SingleFailure.node("worker-1"), .node("worker-2")].flatMap { failure in
      let outcome = baseline.outcome(of: failure, lasting: .minutes(4), minimum: minimum) { false }
      return (outcome?.findings ?? []).filter { check.fails($0, in: failure) }
    }
    return Set(findings.map { "\($0.workload.kind) \($0.workload.name)" })
  }

  /// Two pods of nginx with this configuration, one on each worker.
  private static func proxy(_ configuration: String) -> String {
    WhatIfTests.deployment("front", replicas: 2, "volumes: [{name: c, configMap: {name: front}}]")
      .replacing(
        "name: app,", with: "name: app, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}],")
      + service("front", "selector: {app: front}, ports: [{port: 80}]")
      + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: front}, "
      + "data: {default.conf: '\(configuration)'}}\n"
  }

  @Test(arguments: [(nil, true), ("0", true), ("one", true), ("1", false)] as [(String?, Bool)])
  func noMemberMayBeLostUnlessTheUserSaysSo(mayLose: String?, fails: Bool) {
    let budget =
      "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, "
      + "spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}\n"
    #expect(
      Self.failing(Self.database(mayLose: mayLose) + budget) == (fails ? ["StatefulSet db"] : []))
  }

  @Test func twoStatefulSetsBehindOneServiceDoNotStandInEither() {
    let sets = ["primary", "replica"].enumerated().map { place, name in
      WhatIfTests.deployment(name, replicas: 1, "nodeName: worker-\(place + 1)")
        .replacing("Deployment", with: "StatefulSet")
        .replacing("metadata: {labels: {", with: "metadata: {labels: {tier: db, ")
    }
    let text = sets.joined() + Self.service("db", "selector: {tier: db}, ports: [{port: 80}]")
    #expect(Self.failing(text) == ["StatefulSet primary", "StatefulSet replica"])
  }

  @Test func membersThatAreAwayInTurnAreTimedOneByOne() {
    var loss = MemberLoss(members: ["db-0", "db-1"], allowed: 0)
    for serving in ["db-0", "db-1"] {
      loss.note(serving: [serving], wanted: 2)
      loss.add(.seconds(40))
    }
    #expect(loss.streak.longest == .seconds(40))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "location /api/ { PASS }", "location = /api { PASS }",
      #"location ~ ^/(api|v[0-9]+)/.*\.json$ { PASS }"#,
      "location /a/ { location /a/b/ { PASS } }",
      "location /app/ { try_files $uri @app; } location @app { PASS }",
      "} server { listen 80; server_name *.shop.example; location / { PASS }",
    ])
  func eachLocationOfAProxyIsRequested(location: String) {
    let passing = location.replacing("PASS", with: "proxy_pass http://db-0.db;")
    let site = "server { listen 80; location / { root /usr/share/nginx/html; } \(passing) }"
    #expect(Self.failing(Self.database() + Self.proxy(site)) == ["Service front"])
  }

  @Test func aLocationThatNoRequestReachesIsNamed() {
    let site = "server { listen 80; location /in/ { internal; proxy_pass http://10.0.0.9; } }"
    let notes = Self.baseline(Self.proxy(site)).notes
    #expect(notes.contains { $0.contains("the location /in/ of Service default/front") })
  }

  @Test func anInterruptedAnalysisHasNoVerdict() {
    let analysis = Analysis()
    analysis.cancel()
    var report = analysis.run(Self.baseline(Self.app("web", replicas: 2)), threads: 1)
    report.check = Check(limit: .seconds(60))
    #expect(report.summary.first?.hasPrefix("Interrupted") == true && report.verdict == nil)
  }

  @Test func theServicesOfSingleMembersAreJudged() {
    let text =
      Self.database() + Self.service("write", ofMember: "db-0")
      + Self.service("read", ofMember: "db-1")
    #expect(Self.failing(text) == ["Service write", "Service read"])
  }

  @Test func anExternalNameIsFollowedIntoTheCluster() {
    let text =
      Self.database() + Self.alias("full", "db-0.db.default.svc.cluster.local.")
      + Self.alias("chain", "full.default") + Self.alias("short", "chain")
      + Self.alias("all", "db.default.svc") + Self.alias("away", "db.example.com")
      + Self.ingress([Self.path("short"), Self.path("away")])
    #expect(Self.failing(text) == ["Service full", "Service chain", "Service short"])
    #expect(Self.baseline(text).exempt.map(\.name.name) == ["away"])
  }

  @Test func anExternalNameThatLeadsNowhereIsNotJudged() {
    let text =
      Self.alias("a", "b") + Self.alias("b", "a.default.svc.cluster.local")
      + Self.alias("typo", "bd.shop.svc.cluster.local")
    #expect(Self.baseline(text).unjudged.map(\.workload.name) == ["a", "b", "typo"])
  }

  @Test(arguments: [(3, 1, true), (0, 1, true), (4, 2, false)])
  func anAutoscalersMinimumIsTried(replicas: Int, minimum: Int, fails: Bool) {
    let text = Self.app("web", replicas: replicas) + Self.autoscaler("web", minimum: minimum)
    #expect(Self.failing(text) == (fails ? ["Deployment web"] : []))
  }

  @Test func aScaledObjectIsTriedWithOnePod() {
    let scaler =
      "---\n{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web}, "
      + "spec: {scaleTargetRef: {name: web}, minReplicaCount: 0}}\n"
    #expect(Self.failing(Self.app("web", replicas: 2) + scaler) == ["Deployment web"])
  }

  @Test func theRemedyRaisesTheAutoscalersMinimum() throws {
    let text = Self.app("web", replicas: 2) + Self.autoscaler("web", minimum: 1)
    let report = Analysis().run(Self.baseline(text), lasting: .minutes(4), threads: 1)
    let worst = try #require(report.outcomes.first?.findings.first)
    #expect(worst.cause.last?.contains("Deployment default/web with 1 replica") == true)
    #expect(worst.remedy?.commands.first?.contains(#""minReplicas":2"#) == true)
  }

  @Test(arguments: [
    "check localhost && curl -f localhost && curl -f -m 1 store",
    "curl -s localhost | grep UP && curl -f -m 1 store",
    "check localhost && (curl -f -m 1 store || sleep 60)",
  ])
  func aProbeThatAlsoCallsItsOwnPodStillNeedsItsDatabase(script: String) {
    let web = Self.app("web", replicas: 2).replacing(
      "name: app,",
      with:
        "name: app, readinessProbe: {timeoutSeconds: 5, exec: {command: [sh, -c, '\(script)']}},")
    let text =
      web.replacing("nginx:1.27", with: "example.com/web:1")
      + Self.app("store", replicas: 1, isAccepted: true)
    #expect(Self.failing(text) == ["Deployment web"])
  }

  @Test func aWorkloadAcceptsOnlyThePortThatItServes() {
    func workload(_ name: String, port: Int, _ text: String) -> String {
      text.replacing(
        "nginx:1.27\"", with: "example.com/a:1\", ports: [{name: \(name), containerPort: \(port)}]"
      )
      .replacing("metadata: {labels: {", with: "metadata: {labels: {tier: shop, ")
    }
    let ports = "{name: a, port: 80, targetPort: main}, {name: b, port: 81, targetPort: help}"
    let docs = workload("help", port: 81, Self.app("docs", replicas: 1, isAccepted: true))
    let web = workload("main", port: 80, WhatIfTests.deployment("web", replicas: 2))
    for (isSticky, expected) in [(true, ["Service shop"]), (false, [])] {
      let shop = Self.service(
        "shop", "selector: {tier: shop}, publishNotReadyAddresses: \(isSticky), ports: [\(ports)]")
      #expect(Self.failing(docs + web + shop) == Set(expected))
    }
  }

  @Test func aWorkloadAcceptsOnlyThePathThatItServes() {
    let docs = Self.app("docs", replicas: 1, isAccepted: true)
    let sound = docs + Self.app("web", replicas: 2)
    #expect(Self.failing(sound + Self.ingress([Self.path("web"), Self.path("docs")])) == [])
    let typo = Self.baseline(sound + Self.ingress([Self.path("wbe"), Self.path("docs")]))
    #expect(typo.unjudged.map(\.workload.name) == ["shop"] && typo.unjudged[0].accepted == nil)
  }

  @Test func aHeadlessServiceIsForPeersOnlyIfClientsHaveAnother() {
    let alone = Self.database(headless: "publishNotReadyAddresses: true")
    #expect(Self.failing(alone) == ["Service db"])
    let clients = Self.service("clients", "selector: {app: db}, ports: [{port: 80}]")
    #expect(Self.failing(alone + clients) == [])
  }

  @Test func theServiceOfARunningJobIsJudged() {
    let job = """
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: head}
      spec:
        template:
          metadata: {labels: {app: head}}
          spec: {restartPolicy: Never, containers: [{name: a, image: "nginx:1.27"}]}

      """
    let text = job + Self.service("head", "selector: {app: head}, ports: [{port: 80}]")
    #expect(Self.failing(text) == ["Service head"])
  }

  @Test func aSkippedWorkloadIsNotJudged() {
    let rollout = WhatIfTests.deployment("web", replicas: 1)
      .replacing("apps/v1", with: "argoproj.io/v1alpha1").replacing("Deployment", with: "Rollout")
    let baseline = Self.baseline(rollout + Self.app("api", replicas: 2))
    #expect(baseline.unjudged.map(\.workload.text) == ["Rollout default/web"])
  }

  @Test func anOperatorsPodOnEachNodeDoesNotExcuseItsService() {
    let pods = [1, 2].map {
      "---\n{apiVersion: v1, kind: Pod, metadata: {name: db\($0), labels: {app: db\($0)}, "
        + "annotations: {orrery/unknown-controller: Cluster/db\($0)}}, "
        + "spec: {nodeName: worker-\($0), containers: [{name: a, image: \"nginx:1.27\"}]}}\n"
    }
    let text = pods.joined() + Self.service("db1", "selector: {app: db1}, ports: [{port: 80}]")
    #expect(Self.failing(text) == ["Service db1"])
  }
}
