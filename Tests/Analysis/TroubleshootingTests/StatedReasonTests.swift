import Basics
import Branching
import Engine
import Explain
import KubeAPI
import Inspection
import Scenarios
import TestSupport
import Testing

@testable import Troubleshooting

/// Why tells the reason that a component has given, and claims only what it has measured.
struct StatedReasonTests {
  struct Case: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let lines: [String]
    let subject: (kind: ResourceKind, name: String)?
    let says: [String]
    var neverSays: [String] = []
  }

  private static func app(
    _ kind: String, _ spec: String = "", pod: String = "", container: String = ""
  ) -> String {
    "{apiVersion: apps/v1, kind: \(kind), metadata: {name: app}, spec: {\(spec)"
      + "selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}}, "
      + "spec: {\(pod)containers: [{name: c, image: 'nginx:1.27'\(container)}]}}}}"
  }

  private static func affinity(_ kind: String, to label: String) -> String {
    "affinity: {\(kind): {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: "
      + "kubernetes.io/hostname, labelSelector: {matchLabels: {\(label)}}}]}}, "
  }

  private static func job(_ seconds: Int) -> String {
    "template: {metadata: {labels: {app: app}}, spec: {restartPolicy: Never, "
      + "containers: [{name: c, image: busybox, command: [sleep, '\(seconds)']}]}}"
  }

  private static func cronJob(_ settings: String, job jobSettings: String = "") -> String {
    "{apiVersion: batch/v1, kind: CronJob, metadata: {name: app}, spec: {schedule: '* * * * *', "
      + "\(settings), jobTemplate: {spec: {\(jobSettings)\(job(500))}}}}"
  }

  private static let loseWorker = ["uncordon worker-2", ":fail node/worker-1", ":sleep 480"]

  static let cases: [Case] = [
    Case(
      testDescription: "a partition",
      lines: [
        app("StatefulSet", "replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}, "),
        ":sleep 20", "set image statefulset/app c=nginx:1.28", ":sleep 30",
      ], subject: (.statefulSet, "app"),
      says: ["No test fails, but the partition 1 of app keeps 1 pod"]),
    Case(
      testDescription: "OnDelete",
      lines: [
        app("DaemonSet", "updateStrategy: {type: OnDelete}, "), ":sleep 20",
        "set image daemonset/app c=nginx:1.28", ":sleep 10",
      ], subject: nil, says: ["OnDelete of app keeps 2 pods on the old template"],
      neverSays: ["nothing wrong"]),
    Case(
      testDescription: "Forbid behind a pod on a dead node",
      lines: [
        "cordon worker-2", cronJob("concurrencyPolicy: Forbid", job: "activeDeadlineSeconds: 90, "),
        ":sleep 70",
      ] + loseWorker,
      subject: (.cronJob, "app"), says: ["Forbid", "is terminating", "worker-1 is off"]),
    Case(
      testDescription: "a refusal that has passed, and then a dead node",
      lines: [
        "cordon worker-2", "create quota none --hard=pods=0", ":sleep 5",
        app("StatefulSet", "replicas: 1, "), ":sleep 2", "delete quota none", ":sleep 30",
      ] + loseWorker,
      subject: (.statefulSet, "app"), says: ["worker-1 is off"], neverSays: ["exceeded quota"]),
    Case(
      testDescription: "a starting deadline that no run meets",
      lines: [cronJob("startingDeadlineSeconds: 0"), ":sleep 70"], subject: (.cronJob, "app"),
      says: ["startingDeadlineSeconds"]),
    Case(
      testDescription: "a budget that selects a Job's pod",
      lines: [
        "{apiVersion: batch/v1, kind: Job, metadata: {name: tally}, spec: {\(job(1))}}",
        "create pdb app --selector=app=app --max-unavailable=1", ":sleep 20",
      ], subject: nil, says: ["cannot be computed", "scale subresource"],
      neverSays: ["Add a replica"]),
    Case(
      testDescription: "a toleration without an end",
      lines: [
        "cordon worker-2",
        app("Deployment", pod: "tolerations: [{operator: Exists, effect: NoExecute}], "),
        ":sleep 20",
      ] + loseWorker,
      subject: (.deployment, "app"), says: ["without tolerationSeconds"]),
    Case(
      testDescription: "a readiness gate",
      lines: [
        app("Deployment", pod: "readinessGates: [{conditionType: example.com/lb}], "), ":sleep 30",
      ],
      subject: (.deployment, "app"), says: ["readiness gate", "example.com/lb"]),
    Case(
      testDescription: "a server on loopback",
      lines: [
        "run app --image=hashicorp/http-echo --port=5678 --expose -- -listen=127.0.0.1:5678 -text=hi",
        ":sleep 30",
      ],
      subject: (.service, "app"), says: ["127.0.0.1 only"]),
    Case(
      testDescription: "a Service that answers 403",
      lines: [
        app(
          "Deployment", pod: "volumes: [{name: v, emptyDir: {}}], ",
          container: ", volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]"),
        "expose deployment app --port=80", ":sleep 30",
      ], subject: (.service, "app"), says: ["with HTTP 403"], neverSays: ["nothing wrong"]),
    Case(
      testDescription: "a surge onto a host port",
      lines: [
        app(
          "DaemonSet", "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, ",
          container: ", ports: [{containerPort: 80, hostPort: 8080}]"),
        ":sleep 20", "set image daemonset/app c=nginx:1.28", ":sleep 20",
      ], subject: (.daemonSet, "app"), says: ["holds the hostPort 8080", #""maxSurge":0"#]),
    Case(
      testDescription: "a tainted node that counts as a domain",
      lines: [
        app(
          "Deployment", "replicas: 3, ",
          pod:
            "topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app}}}], "
        ),
        ":sleep 20",
      ], subject: (.deployment, "app"), says: ["master-1 counts although", "nodeTaintsPolicy"]),
    Case(
      testDescription: "the host's network, and no lookup",
      lines: [app("Deployment", pod: "hostNetwork: true, "), ":sleep 20"],
      subject: (.deployment, "app"), says: ["Seen working", "what you meant"],
      neverSays: ["dnsPolicy", "cannot look up"]),
    Case(
      testDescription: "the anti-affinity of pods without a controller",
      lines: ["worker-1", "worker-2"].map {
        Incident.pod("on-" + $0, "nodeName: \($0), " + affinity("podAntiAffinity", to: "app: app"))
      } + [":sleep 10", app("Deployment"), ":sleep 20"],
      subject: (.deployment, "app"),
      says: ["anti-affinity of pod on-worker-1 allows no pod with app=app on worker-1"],
      neverSays: ["kubectl delete pod"]),
    Case(
      testDescription: "its own anti-affinity",
      lines: [
        app("Deployment", "replicas: 3, ", pod: affinity("podAntiAffinity", to: "app: app")),
        ":sleep 20",
      ], subject: (.deployment, "app"), says: ["its anti-affinity avoids pods with app=app"]),
    Case(
      testDescription: "an affinity to no pod",
      lines: [app("Deployment", pod: affinity("podAffinity", to: "app: db")), ":sleep 20"],
      subject: (.deployment, "app"),
      says: ["needs a pod with app=db", "none in namespace default"],
      neverSays: ["Not tested"]),
    Case(
      testDescription: "a join that has failed",
      lines: [
        "ssh worker-1 kubeadm reset -f", "delete node worker-1",
        "ssh master-1 ssh worker-1 $(kubeadm token create --print-join-command)0 || true",
      ], subject: nil, says: ["kubeadm join failed in its phase preflight", "are pinned"],
      neverSays: ["Join it"]),
    Case(
      testDescription: "an eviction that does not recur",
      lines: [
        app("Deployment", container: ", resources: {limits: {ephemeral-storage: 1Gi}}"),
        ":sleep 20",
        "exec deploy/app -- dd if=/dev/zero of=/tmp/big bs=1M count=1500", ":sleep 60",
      ], subject: (.deployment, "app"), says: ["was evicted"], neverSays: ["ends by itself"]),
    Case(
      testDescription: "a nodeName and a claim that waits for the scheduler",
      lines: [
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: v}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
        app(
          "Deployment",
          pod: "nodeName: worker-1, volumes: [{name: v, persistentVolumeClaim: {claimName: v}}], ",
          container: ", volumeMounts: [{name: v, mountPath: /v}]"),
        ":sleep 30",
      ], subject: (.deployment, "app"), says: ["sets nodeName"]),
    Case(
      testDescription: "an APIService that holds a namespace",
      lines: [
        "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.com}, spec: {group: example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 100, service: {namespace: shop, name: api}}}",
        "create namespace shop", "delete namespace shop --wait=false", ":sleep 40",
      ], subject: nil, says: ["the APIService v1.example.com is not available"]),
    Case(
      testDescription: "kube-proxy without a toleration",
      lines: [
        #"patch ds kube-proxy -n kube-system --type=merge -p '{"spec":{"template":{"spec":{"tolerations":[]}}}}'"#,
        ":sleep 60",
      ], subject: nil,
      says: ["does not tolerate the node's taint node-role.kubernetes.io/control-plane"]),
    Case(
      testDescription: "slow writes",
      lines: [":fail disk/master-1 slow 3s", ":sleep 30"], subject: nil, says: ["Writes are slow"],
      neverSays: ["cannot write"]),
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: cases) func whySaysIt(_ incident: Case)
    throws
  {
    var timeline = Clusters.booted()[0]
    for line in incident.lines { try timeline.perform(line) }
    let object = incident.subject.map {
      ObjectReference($0.kind, ObjectKey(namespace: "default", name: $0.name))
    }
    let answer = timeline.answer(about: object).joined(separator: "\n")
    for words in incident.says { #expect(answer.contains(words), "\(answer)") }
    for words in incident.neverSays { #expect(!answer.contains(words), "\(answer)") }
  }

  @Test func nowNamesAMachineBeforeItsComponents() throws {
    var world = World(ClusterSpec(masters: 2, workers: 1, seed: 5))
    world.installSoftware()
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    var timeline = Timeline(world)
    for line in ["ssh master-2 kubeadm reset -f", ":sleep 30"] { try timeline.perform(line) }
    var health = ClusterHealth()
    health.update(timeline.world, timeline.world.observe())
    let now = try #require(health.present.first).text
    #expect(now.hasPrefix("master-2 runs none of its control-plane components."), "\(now)")
  }

  @Test func aNewLeaderBeginsTheGracePeriodAnew() throws {
    var world = World(ClusterSpec(masters: 3, workers: 1, seed: 5))
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    let leader = try #require(world.leaders(of: "kube-controller-manager").first)
    try world.apply(.fail(Fault(.host(leader), .cut)))
    world.advance(to: world.now + .seconds(85))
    let node = ObjectReference(.node, ObjectKey(name: leader))
    let chain = Explanation(.field(node, "status.conditions[Ready].status"), in: world)
    #expect(
      chain.lines().contains { $0.words.hasPrefix("takes over as leader") },
      "\(chain.lines().map(\.text))")
  }
}
