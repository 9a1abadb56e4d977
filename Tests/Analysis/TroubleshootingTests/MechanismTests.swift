import Basics
import Branching
import Engine
import Explain
import KubeAPI
import TestSupport
import Testing

@testable import Troubleshooting

/// Why names what has decided, and judges what exists now.
@Suite(.enabled(if: Repository.playsLongTests)) struct MechanismTests {
  private let web = ObjectKey(namespace: "default", name: "web")
  private let manifests = "/etc/kubernetes/manifests"

  private func shop(after lines: String...) throws -> Timeline {
    var timeline = try Clusters.shop()
    for line in lines { try timeline.perform(line) }
    return timeline
  }

  @Test(arguments: Repository.anySeeds(6, cutTo: 2))
  func machinesThatWereReplacedLeaveNoFinding(seed: UInt64) throws {
    var timeline = try Clusters.shop()
    var draws = Draws(seed, 0)
    var workers = ["worker-1", "worker-2"]
    for round in 0..<3 {
      let index = Int(draws.next() % 2)
      try timeline.perform("drain \(workers[index]) --ignore-daemonsets --delete-emptydir-data")
      try timeline.apply(.removeMachine(name: workers[index]))
      try timeline.perform(":sleep \(15 + draws.next() % 90)")
      let keepsName = round == 0 || draws.next().isMultiple(of: 2)
      if !keepsName { workers[index] = "new-\(round)" }
      let machine = timeline.world.withDefaults(.init(name: workers[index], role: .worker))
      try timeline.apply(.addMachine(machine))
      try timeline.perform(":sleep 90")
    }
    let diagnosis = timeline.whyCluster()
    #expect(diagnosis.findings.isEmpty && diagnosis.troubles.isEmpty, "\(diagnosis.text)")
  }

  @Test func aNodeWithoutAMachineIsAFinding() throws {
    let timeline = try shop(after: "{apiVersion: v1, kind: Node, metadata: {name: ghost}}")
    let diagnosis = timeline.whyCluster()
    #expect(diagnosis.text.contains("ghost is NotReady, and no machine"), "\(diagnosis.text)")
    #expect(diagnosis.troubles.contains { $0.clause.contains("ghost") })
  }

  @Test func aServiceThatPublishesUnreadyPodsIsNamed() throws {
    let timeline = try shop(
      after: #"patch service web -p '{"spec":{"publishNotReadyAddresses":true}}'"#,
      ":fail node/worker-2", ":sleep 70")
    let headline = timeline.why(.reachable(web)).findings.first?.headline
    #expect(headline?.contains("publishNotReadyAddresses") == true, "\(headline ?? "")")
  }

  @Test func anAffinityNamesTheTerminatingPodsThatItFollows() throws {
    let term = "{labelSelector: {matchLabels: {app: pair}}, topologyKey: kubernetes.io/hostname}"
    var timeline = try shop(
      after: """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: pair}, spec: {replicas: 2, \
        selector: {matchLabels: {app: pair}}, template: {metadata: {labels: {app: pair}}, spec: \
        {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [\(term)]}}, \
        containers: [{name: a, image: nginx}]}}}}
        """, ":sleep 20")
    let pods = timeline.world.objects(.pod).compactMap(\.pod)
    let node = try #require(pods.first { $0.key.name.hasPrefix("pair") }?.spec.nodeName)
    for line in [":fail node/" + node, ":sleep 380"] { try timeline.perform(line) }
    let text = timeline.why(.rolledOut(ObjectKey(namespace: "default", name: "pair"))).text
    #expect(text.contains("Terminating on " + node) && !text.contains("there is none"), "\(text)")
  }

  @Test func aScaleIsNoCauseWhileNoPodCouldStart() throws {
    var timeline = try shop(
      after: "ssh master-1 mv \(manifests)/etcd.yaml /root/", ":sleep 300",
      "ssh master-1 mv /root/etcd.yaml \(manifests)/")
    for _ in 0..<600 where !timeline.world.hasDeafScheduler { try timeline.perform(":sleep 1") }
    try #require(timeline.world.hasDeafScheduler)
    for line in ["scale deployment web --replicas=6", ":sleep 3"] { try timeline.perform(line) }
    let text = timeline.why(.rolledOut(web)).text
    #expect(!text.contains("--replicas") && text.contains("etcd.yaml"), "\(text)")
  }

  @Test func anInitContainerHasNoProbe() throws {
    let slow = #"initContainers: [{name: wait, image: busybox, command: [sleep, "30"]}]"#
    let text = try shop(after: Incident.pod("late", slow), ":sleep 12").whyCluster().text
    #expect(text.contains("init container") && !text.contains("probe"), "\(text)")
  }
}

extension World {
  /// Whether a scheduler leads, and its watch of pods has not come back.
  fileprivate var hasDeafScheduler: Bool {
    !leaders(of: "kube-scheduler").isEmpty && !schedulers[0].isWatchingPods
  }
}
