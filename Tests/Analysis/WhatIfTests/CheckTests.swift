import Basics
import Foundation
import KubeAPI
import Manifests
import Scenarios
import TestSupport
import Testing

@testable import WhatIf

struct CheckTests {
  private static func report(_ text: String, triesRemedies: Bool = false) -> Report {
    var report = Analysis().run(
      WhatIfTests.baseline(text, masters: 3, workers: 3), threads: 1, triesRemedies: triesRemedies)
    report.check = Check(limit: .seconds(60))
    return report
  }

  private static func service(_ name: String, _ selector: String) -> String {
    "---\n{apiVersion: v1, kind: Service, metadata: {name: \(name)}, spec: {selector: {\(selector)}, ports: [{port: 80}]}}\n"
  }

  private static let single = report(
    WhatIfTests.deployment("api", replicas: 1), triesRemedies: true)

  @Test(.enabled(if: Repository.playsLongTests))
  func whatAChartExpectsIsStoodInAndWhatDoesNotStartFails() {
    let report = Self.report(
      WhatIfTests.deployment(
        "api", replicas: 3,
        "serviceAccountName: bot, priorityClassName: high, volumes: [{name: v, secret: {secretName: tls}}]"
      )
        + WhatIfTests.deployment("lost", replicas: 1, "nodeSelector: {disk: ssd}"))
    #expect(report.unjudged.map(\.workload.name) == ["lost"] && report.workloadCount == 1)
    #expect(report.unjudged.first?.reason.contains("disk=ssd") == true)
    #expect(report.breach == "Deployment default/lost did not start, and could not be judged")
  }

  @Test func standInsFollowTheirNamespaceAndSkippedKindsAreNamed() throws {
    let text =
      WhatIfTests.deployment(
        "api", replicas: 1,
        "volumes: [{name: v, secret: {secretName: s}}, {name: w, csi: {driver: a.example}}]"
      )
      .replacing("{name: api}", with: "{name: api, namespace: shop}")
      .replacing(
        "name: app,",
        with: "name: app, volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}],")
      + "---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
      + "\n---\n{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: old}}"
    let documents = try ManifestReader.read(
      bytes: Array(text.utf8), file: "chart", keepsUnknown: true)
    let prepared = StandIns(
      Scenario(name: "chart", steps: [ScenarioStep(.apply(documents, exitCode: 0))]),
      manifestSteps: 1)
    #expect(prepared.notes.joined().contains("PodDisruptionBudget (policy/v1beta1)"))
    var runner = ScenarioRunner(prepared.scenario)
    try runner.run()
    runner.comeToRest()
    #expect(Baseline(runner.world).unjudged.isEmpty)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aServiceOverTwoWorkloadsKeepsServing() {
    let pair = [1, 2].map {
      WhatIfTests.deployment(
        "web-\($0)", replicas: 1,
        WhatIfTests.prefersFirstWorker.replacing("worker-1", with: "worker-\($0)")
      )
      .replacing("metadata: {labels: {", with: "metadata: {labels: {tier: web, ")
    }
    #expect(Self.report(pair.joined() + Self.service("web", "tier: web")).breach == nil)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aServiceOfOnePodAndAMajorityAreJudged() throws {
    let report = Self.report(
      WhatIfTests.deployment("db", replicas: 3).replacing("Deployment", with: "StatefulSet")
        + Self.service("write", "statefulset.kubernetes.io/pod-name: db-0"))
    let worst = try #require(report.outcomes.first?.findings.first)
    #expect(worst.workload.text == "Service default/write" && worst.severity == .staysDown)
    let crowded = Self.report(
      WhatIfTests.deployment("db", replicas: 4).replacing("Deployment", with: "StatefulSet"))
    #expect(crowded.outcomes.first?.severity == .losesMajority && crowded.breach != nil)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func anUpgradeOutrunsSlowPodsUnlessTheyHaveABudget() throws {
    let slow = WhatIfTests.deployment("api", replicas: 2).replacing(
      "name: app,",
      with: "name: app, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 120},")
    let worst = try #require(Self.report(slow, triesRemedies: true).outcomes.first)
    #expect(worst.failure == .upgrade && worst.severity == .down)
    #expect(
      worst.findings.first?.remedy?.commands == [
        "kubectl create pdb api --selector=app=api --max-unavailable=1"
      ])
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aLargeClusterSkipsTheTolerationOnlyIfNothingIsDown() throws {
    let text =
      WhatIfTests.deployment("wide", replicas: 22)
      + WhatIfTests.deployment("one", replicas: 1, WhatIfTests.prefersFirstWorker)
    let baseline = WhatIfTests.baseline(text, workers: 22)
    for (node, names) in [("worker-1", ["one", "wide"]), ("worker-2", ["wide"])] {
      var trial = Trial(.node(node), from: baseline, lasting: .minutes(30))
      let outcome = trial.run { false }
      let findings = try #require(outcome).findings
      #expect(findings.map(\.workload.name) == names && findings.allSatisfy(\.recovers))
      #expect((trial.world.now - baseline.world.now > .minutes(5)) == (names.count == 2))
    }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aBaselineAndAnAnnotationAcceptAFinding() {
    var report = Self.single
    #expect(report.breach != nil)
    let json = report.json
    #expect(report.check?.allow(json) == true && report.breach == nil)
    #expect(report.check?.allow(.array([])) == false)
    let accepted = Self.report(
      WhatIfTests.deployment("api", replicas: 1).replacing(
        "{name: api}", with: "{name: api, annotations: {orrery/accept: '<b>*batch* & @only'}}"))
    #expect(accepted.breach == nil && accepted.text { $0.target }.contains("accepted <b>*batch*"))
    #expect(!accepted.markdown.contains(/<b>|\*batch|@only/) && !accepted.junit.contains("<b>"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aChangeIsComparedAndTheSummaryFitsAScreen() {
    var report = Self.report(
      WhatIfTests.deployment("api", replicas: 3) + WhatIfTests.deployment("new", replicas: 1))
    report.compare(with: Self.single)
    let changes = Set(
      (report.changes ?? []).filter { $0.kind == "node" }.map {
        "\($0.workload.name) \($0.isWorse)"
      })
    #expect(changes == ["api false", "new true"])
    #expect(report.summary.count <= 22 && report.summary.dropLast().allSatisfy { $0.count <= 80 })
    #expect(Self.single.junit.contains(#"failures="1""#))
  }
}
