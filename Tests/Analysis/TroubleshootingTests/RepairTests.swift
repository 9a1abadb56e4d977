import Basics
import Branching
import Engine
import Explain
import KubeAPI
import Scenarios
import TestSupport
import Testing

@testable import Troubleshooting

/// Sets up each incident and asks why. The repair that is offered must work on the cluster itself.
struct RepairTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(Incident.all, takingEvery: 4))
  func theOfferedRepairEndsTheProblem(_ incident: Incident) throws {
    for var timeline in Clusters.booted(zones: incident.hasZones ? 2 : 1) {
      let diagnosis = try timeline.suffer(incident)
      let finding = try #require(diagnosis.findings.first)
      let isOverSoon =
        if case .ends(let end)? = finding.prognosis { end <= .seconds(30) } else { false }
      // These end only with the loss of a claim, or of a pod that nothing can replace.
      let costly = [
        "claim in use", "no drain", "only cordoned", "pod holds the disk", "drain refused",
      ]
      if costly.contains(incident.testDescription) {
        #expect(finding.harm != nil && finding.cure == nil, "\(diagnosis.text)")
        continue
      }
      let commands = try #require(isOverSoon ? [] : finding.cure?.commands, "\(diagnosis.text)")
      for command in commands { try timeline.perform(command) }
      try timeline.perform(":sleep 70")
      let after = timeline.why(incident.goal)
      #expect(
        !after.findings.contains { $0.symptom == finding.symptom },
        "\(commands) left: \(after.text)")
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(Incident.withoutCommand, takingEvery: 4))
  func theAnswerNamesTheCause(_ incident: Incident) throws {
    var timeline = Clusters.booted()[0]
    #expect(try !timeline.suffer(incident).findings.isEmpty)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (
        "[''], resources: [pods, pods/logs], verbs: [get]", "logs a",
        "says pods/logs, but the resource is pods/log"
      ),
      ("[''], resources: [pods], verbs: [get]", "logs a", "does not include pods/log"),
      ("[''], resources: [pod], verbs: [list]", "get pods", "says pod, but the resource is pods"),
      ("[''], resources: [pods], verbs: [get]", "get pods", "allows get on pods, but not list"),
      ("[''], resources: [deployments], verbs: [list]", "get deploy", #"API group "", not "apps""#),
      (
        "[''], resources: [pods], verbs: [get], resourceNames: [b]", "get pod a",
        "only for b, not for a"
      ),
    ])
  func aRolesNearMissIsNamed(rule: String, request: String, miss: String) throws {
    var timeline = Clusters.booted()[0]
    for line in [
      Incident.pod("a"), Self.role(rule), "create rolebinding r --role=r --user=jane",
      "wait --for=condition=Ready pod/a",
    ] {
      try timeline.perform(line)
    }
    #expect(timeline.exitCode(of: request + " --as=jane") == 1)
    let diagnosis = timeline.why(.answered)
    #expect(diagnosis.text.contains(miss))
    #expect(diagnosis.findings.first?.cure == nil, "a refusal may be intended")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("[''], resources: [pods], verbs: [list]", "get nodes", "says pods"),
      ("[apps], resources: ['*'], verbs: [list]", "get pods", "has pods"),
    ])
  func aRuleAboutSomethingElseIsNoNearMiss(rule: String, request: String, words: String) throws {
    var timeline = Clusters.booted()[0]
    let role = Self.role(rule).replacing("kind: Role", with: "kind: ClusterRole")
    for line in [role, "create clusterrolebinding r --clusterrole=r --user=jane"] {
      try timeline.perform(line)
    }
    #expect(timeline.exitCode(of: request + " --as=jane") == 1)
    let text = timeline.why(.answered).text
    #expect(text.contains("jane") && !text.contains(words), "\(text)")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("--role=r --user=jane", "-n kube-system --as=jane", "applies only in namespace default"),
      ("--role=other --user=jane", "--as=jane", "refers to Role other, which does not exist"),
      (
        "--role=r --serviceaccount=ops:bot", "--as=system:serviceaccount:default:bot",
        "names system:serviceaccount:ops:bot"
      ),
    ])
  func aWrongBindingIsNamed(binding: String, flags: String, miss: String) throws {
    var timeline = Clusters.booted()[0]
    try timeline.perform(Self.role("[''], resources: [pods], verbs: [list]"))
    try timeline.perform("create rolebinding r " + binding)
    #expect(timeline.exitCode(of: "get pods " + flags) == 1)
    #expect(timeline.why(.answered).text.contains(miss))
  }

  private static func role(_ rule: String) -> String {
    "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}, rules: [{apiGroups: \(rule)}]}"
  }
}

extension Timeline {
  /// Sets up an incident, waits until the chain of requirements names its cause, and investigates.
  fileprivate mutating func suffer(_ incident: Incident) throws -> Diagnosis {
    for step in incident.steps { try perform(step) }
    try incident.prepare(&self)
    let deadline = now + .seconds(90)
    func text() -> String {
      WhyNot(incident.goal, in: world).summary + (WhyNot(incident.goal, in: world).advice ?? "")
    }
    while !incident.marks.allSatisfy(text().contains), now < deadline {
      advance(to: now + incident.interval)
    }
    try #require(now < deadline, "seed \(world.spec.seed): \(text())")
    return why(incident.goal)
  }
}
