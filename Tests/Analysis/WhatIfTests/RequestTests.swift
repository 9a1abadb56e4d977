import Basics
import KubeAPI
import TestSupport
import Testing

@testable import WhatIf

struct RequestTests {
  private static func report(_ text: String, workers: Int = 2, earlier: Report? = nil) -> Report {
    let baseline = WhatIfTests.baseline(text, masters: 3, workers: workers)
    var report = Analysis().run(baseline, threads: 1, triesRemedies: false)
    report.check = Check(limit: .seconds(60))
    if let earlier { #expect(report.check?.allow(earlier.json) == true) }
    return report
  }

  private static func service(_ name: String, _ spec: String) -> String {
    "---\n{apiVersion: v1, kind: Service, metadata: {name: \(name)}, spec: {\(spec)}}\n"
  }

  @Test func whatFailsFromTheStartIsNotJudgedAndWhatIsMeantToIsListed() {
    let baseline = WhatIfTests.baseline(
      WhatIfTests.deployment("web", replicas: 2) + WhatIfTests.deployment("idle", replicas: 0)
        + Self.service(
          "web", "selector: {app: web}, ports: [{name: a, port: 80}, {name: b, port: 81}]")
        + Self.service("typo", "selector: {app: wbe}, ports: [{port: 80}]")
        + Self.service("idle", "selector: {app: idle}, ports: [{port: 80}]")
        + Self.service("away", "type: ExternalName, externalName: db.example.com"))
    #expect(baseline.unjudged.map(\.workload.name) == ["typo", "web"])
    #expect(baseline.unjudged.last?.reason.hasPrefix("All requests at port 81 fail") == true)
    #expect(baseline.exempt.map(\.reason) == [.scaledToZero, .external])
    #expect(baseline.entrances.first { $0.object.key.name == "web" }?.parts.count == 1)
  }

  @Test func aWorkloadWithASystemsNameIsJudged() {
    let names = ["etcd-backup", "coredns-autoscaler", "kube-proxy-exporter"]
    let text = names.map {
      WhatIfTests.deployment($0, replicas: 1)
        .replacing("{name: \($0)}", with: "{name: \($0), namespace: kube-system}")
    }
    let judged = WhatIfTests.baseline(text.joined()).workloads.filter { $0.strength > 0 }
    #expect(Set(judged.map(\.name.name)) == Set(names + ["coredns"]))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aDeadPodThatStaysAnEndpointIsAnOutage() {
    let report = Self.report(
      WhatIfTests.deployment("web", replicas: 2)
        + Self.service(
          "web", "selector: {app: web}, publishNotReadyAddresses: true, ports: [{port: 80}]"))
    #expect(report.outcomes.count { $0.severity == .partlyDown } == 2 && report.breach != nil)
    #expect(report.verdict?.contains("with requests to 1 port or route. Assumed:") == true)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBaselineAcceptsOnlyAsMuchAsItRecorded() {
    func app(tolerating seconds: Int) -> String {
      WhatIfTests.deployment(
        "web", replicas: 1,
        "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, "
          + "tolerationSeconds: \(seconds)}]")
    }
    let known = Self.report(app(tolerating: 60))
    #expect(known.breach != nil)
    #expect(Self.report(app(tolerating: 70), earlier: known).breach == nil)
    #expect(Self.report(app(tolerating: 200), earlier: known).breach != nil)
  }
}

extension RequestTests {
  @Test func aNodePortThatIsLocalIsJudgedFromInside() {
    let spec = "type: NodePort, externalTrafficPolicy: Local, selector: {app: web}"
    let baseline = WhatIfTests.baseline(
      WhatIfTests.deployment("web", replicas: 1)
        + Self.service("web", spec + ", ports: [{port: 80}]"), masters: 3, workers: 3)
    #expect(
      baseline.unjudged.isEmpty && baseline.entrances.contains { $0.object.key.name == "web" })
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLocalLoadBalancerIsAlsoCalledFromInside() {
    let spec = "type: LoadBalancer, externalTrafficPolicy: Local, publishNotReadyAddresses: true"
    let report = Self.report(
      WhatIfTests.deployment("web", replicas: 2)
        + Self.service("web", spec + ", selector: {app: web}, ports: [{port: 80}]"))
    #expect(report.outcomes.contains { $0.severity == .partlyDown } && report.breach != nil)
  }
}
