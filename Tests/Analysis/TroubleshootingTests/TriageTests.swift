import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Kubectl
import TestSupport
import Testing

@testable import Troubleshooting

/// The one list of what is unwell, and the words of NOW.
struct TriageTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let lines: [String]
    let says: String
    var neverSays: String?

    var testDescription: String { says }
  }

  private static func pod(_ name: String, _ spec: String = "", container: String = "") -> String {
    """
    {apiVersion: v1, kind: Pod, metadata: {name: \(name), labels: {app: \(name)}},
      spec: {containers: [{name: main, image: nginx, \(container)}], \(spec)}}
    """
  }

  private static let slowProbe = "readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 90}"
  private static let lostPod: [String] = [
    pod("ledger", "nodeName: worker-1"), ":sleep 5", "taint node worker-1 a=b:NoExecute",
    ":sleep 20",
  ]

  static let cases: [Case] = [
    Case(
      lines: [":fail node/master-1", ":fail node/worker-1", ":sleep 5"],
      says: "worker-1 is off. master-1, the only master, is off", neverSays: "Pods keep running"),
    Case(lines: [":fail node/master-1", ":sleep 5"], says: "Pods keep running"),
    Case(lines: lostPod, says: "ledger is gone"),
    Case(
      lines: [":fail process/master-1/kube-controller-manager"],
      says: "No controller manager leads.", neverSays: "repaired"),
    Case(
      lines: [":fail link/worker-1->worker-2 delay 200ms"],
      says: "The link from worker-1 to worker-2 is slow"),
    Case(
      lines: [":fail clock/worker-1", "run bad --image=nginx:missing", ":sleep 9"],
      says: "cannot be pulled", neverSays: "clock"),
    Case(
      lines: [
        "expose deployment web --name=pay-db --port=80", ":sleep 5",
        pod("pay", container: slowProbe), "expose pod pay --port=80", ":sleep 5",
      ], says: "pay is not available", neverSays: "fail"),
    Case(
      lines: ["expose deployment web --name=two --port=80,81", ":sleep 5"],
      says: "All requests to port 81 of two fail"),
    Case(
      lines: ["delete service web", "scale deployment web --replicas=0", ":sleep 9"],
      says: "all that was asked for", neverSays: "no application"),
    Case(
      lines: [
        pod(
          "side", "initContainers: [{name: s, image: redis, restartPolicy: Always, \(slowProbe)}]"),
        ":sleep 20",
      ], says: "s is not ready yet"),
    Case(
      lines: [
        pod(
          "live",
          container: slowProbe + ", livenessProbe: {httpGet: {port: 81}, failureThreshold: 20}"),
        ":sleep 25",
      ], says: "main is not ready yet"),
    Case(
      lines: [
        pod("a", "nodeName: worker-1", container: "resources: {requests: {cpu: 3}}"),
        pod("b", "nodeName: worker-2", container: "resources: {requests: {memory: 14Gi}}"),
        ":sleep 9", pod("c", container: "resources: {requests: {cpu: 2, memory: 4Gi}}"), ":sleep 5",
      ], says: "enough room"),
    Case(
      lines: [
        "run a --image=nginx:missing", "run b --image=nginx:missing",
        "run c --image=nginx:missing\(String(repeating: "x", count: 110))", ":sleep 9",
      ], says: "nginx:missing"),
    Case(
      lines: [
        "expose deployment web --name=front --port=80 --type=NodePort",
        "set selector service web app=wbe", ":sleep 5",
      ], says: "All requests to web fail"),
    Case(lines: [":fail link/master-1/lb-1", ":sleep 9"], says: "through the load balancer"),
    Case(
      lines: [pod("up", "nodeName: master-1"), ":sleep 15", ":fail node/master-1", ":sleep 5"],
      says: "master-1", neverSays: "Pods keep running"),
    Case(
      lines: [
        "{apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {schedule: '0 9 * * *', "
          + "jobTemplate: {spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, "
          + "containers: [{name: c, image: busybox, command: ['false']}]}}}}}}",
        "create job trial --from=cronjob/backup", ":sleep 20",
      ], says: "trial has failed"),
    Case(
      lines: [
        "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {updateStrategy: {type: OnDelete}, "
          + "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, "
          + "spec: {containers: [{name: c, image: nginx}]}}}}", ":sleep 9",
        "set image sts/db c=redis", ":sleep 5",
      ], says: "on the old template", neverSays: "all that was asked for"),
    Case(
      lines: [
        pod("a", "nodeName: worker-1", container: "resources: {requests: {cpu: 2}}"),
        pod("b", "nodeName: worker-1", container: "resources: {requests: {cpu: 1}}"), ":sleep 9",
        #"patch pod b --subresource=resize -p '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":3}}}]}}'"#,
        ":sleep 5",
      ], says: "The resize of b is pending"),
    Case(
      lines: [
        ":fail process/worker-1/kubelet", ":sleep 45", ":fail link/worker-1/worker-2 delay 20ms",
      ],
      says: "kubelet", neverSays: "slow"),
    Case(
      lines: [
        pod(
          "side",
          "initContainers: [{name: log, image: busybox, restartPolicy: Always, command: [echo]}]"),
        ":sleep 40",
      ], says: "the container log"),
    Case(
      lines: [
        pod(
          "both",
          container: "readinessProbe: {httpGet: {port: 80}}, livenessProbe: {httpGet: {port: 80}}"),
        ":sleep 9", ":fail container/default/both/main probes liveness", ":sleep 36",
        ":heal container/default/both/main", ":sleep 60",
        ":fail container/default/both/main probes readiness", ":sleep 40",
      ], says: "fails its readiness probe", neverSays: "liveness"),
    Case(
      lines: [
        "scale deployment web --replicas=0", ":sleep 5", "delete service web",
        "expose deployment web --port=80", ":sleep 5",
      ],
      says: "no ready endpoint", neverSays: "not up yet"),
  ]

  private func play(_ lines: [String]) throws -> Timeline {
    var timeline = try Clusters.shop()
    for line in lines { try timeline.perform(line) }
    return timeline
  }

  private func now(in world: World) -> [Statement] {
    var health = ClusterHealth()
    health.update(world, world.observe())
    return health.present
  }

  @Test(arguments: Repository.playsLongTests ? cases : Array(cases.prefix(3)))
  func nowSaysWhatIsSo(_ example: Case) throws {
    let world = try play(example.lines).world
    let forms = now(in: world)
    let longest = try #require(forms.first)
    #expect(longest.text.contains(example.says))
    if let words = example.neverSays { #expect(!longest.text.contains(words)) }
    #expect(try #require(forms.last).text.count <= 2 * 73)
    #expect(longest.claims.filter { !world.bearsOut($0) } == [])
    // Claims that hold anywhere would check nothing.
    let starting = ["run ledger --image=redis"]
    let well = starting + ["expose deployment web --name=two --port=80", ":sleep 20"]
    let other = try play(Triage(world).list.isEmpty ? starting : well).world
    #expect(longest.claims.contains { !other.bearsOut($0) })
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLostPodStaysUntilTheUserActs() throws {
    var timeline = try play(Self.lostPod + ["get pods"])
    #expect(timeline.whyCluster().text.contains("No test fails, but the pod ledger is gone"))
    try timeline.perform("taint node worker-1 a-")
    #expect(!now(in: timeline.world)[0].text.contains("ledger"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func whyAndTheListAgreeOnCoreDNS() throws {
    var world = try Clusters.shop().world
    let dns = ObjectReference(.deployment, ObjectKey(namespace: "kube-system", name: "coredns"))
    let pod = try #require(world.pods(of: dns).first)
    try world.apply(.fail(Fault(.container(pod: pod.key, name: ""), .probes(.readiness))))
    world.advance(to: world.now + .seconds(50))
    #expect(Readings(world).reading(of: .workload(dns)).isFailure)
    #expect(Triage(world).list.all == [.workload(dns, .pods(ready: 1, desired: 2))])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aForcedDrainIsNotAskedForForce() throws {
    var world = try play([
      Self.pod("solo", "nodeName: worker-1"),
      "create pdb solo --selector=app=solo --min-available=1", ":sleep 9",
    ]).world
    let drain = ["drain", "worker-1", "--ignore-daemonsets", "--force"]
    _ = KubectlInvocation.run(drain, on: &world, for: .seconds(20))
    #expect(now(in: world)[0].text.contains("the disruption budget solo allows no eviction"))
  }

  @Test func wordsWithoutAClaimAreFalse() {
    let claims = Statement("Nothing is repaired.", .all([])).claims
    #expect(claims.contains { !Clusters.booted()[0].world.bearsOut($0) })
  }
}
