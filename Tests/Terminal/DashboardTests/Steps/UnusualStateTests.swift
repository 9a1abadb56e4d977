import Basics
import TestSupport
import Testing

@testable import Dashboard

/// Less common workloads, and what the cards and the decisions may say about them.
@Suite(.looksAhead, .enabled(if: Repository.playsLongTests)) struct UnusualStateTests {
  struct Case: Sendable, CustomTestStringConvertible {
    /// Manifests are in braces, and a number lets that many seconds pass.
    let lines: [String]
    /// The caption to step to afterwards.
    var step: String?
    let shows: String
    var neverShows: String?

    var testDescription: String { shows }
  }

  private static func pod(_ name: String, _ spec: String = "", container: String = "") -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: \(name), labels: {app: \(name)}}, "
      + "spec: {containers: [{name: main, image: nginx, \(container)}], \(spec)}}"
  }

  private static func workload(_ kind: String, _ name: String, _ spec: String, app: String? = nil)
    -> String
  {
    "{apiVersion: apps/v1, kind: \(kind), metadata: {name: \(name)}, spec: {\(spec), "
      + "selector: {matchLabels: {app: \(app ?? name)}}, template: {metadata: {labels: {app: \(app ?? name)}}, "
      + "spec: {containers: [{name: main, image: nginx}]}}}}"
  }

  private static func requesting(_ name: String, _ requests: String, _ spec: String = "") -> String
  {
    pod(
      name, "nodeSelector: {kubernetes.io/hostname: worker-1}, " + spec,
      container: "resources: {requests: {\(requests)}}")
  }

  private static let twoDeployments =
    workload("Deployment", "aa", "replicas: 2") + "\n---\n"
    + workload("Deployment", "bb", "replicas: 3")
  private static let quota = ["create quota team --hard=pods=10", "2"]

  static let cards = [
    Case(
      lines: [
        "ssh worker-1 \"echo '{apiVersion: v1, kind: Pod, metadata: {name: st}, spec: {containers: "
          + "[{name: c, image: nginx}]}}' | sed '1i---' >/etc/kubernetes/manifests/st.yaml\"", "30",
      ], shows: "■ st-worker-1", neverShows: "[st"),
    Case(
      lines: ["run once --image=busybox --restart=Never -- true", "15"], shows: "✓ once",
      neverShows: "once 0/1"),
    Case(lines: ["create deployment bb --image=busybox", "25"], shows: "! bb", neverShows: "✓ bb"),
    Case(
      lines: [
        pod(
          "site", "volumes: [{name: v, emptyDir: {}}]",
          container: "volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]"),
        "expose pod site --port=80", "15",
      ], shows: "answers HTTP 403", neverShows: "closed"),
    Case(
      lines: ["expose deployment cache --name=a --port=80 --target-port=http", "130"],
      shows: "lack the port", neverShows: "no ready endpoint"),
    Case(
      lines: [
        workload("StatefulSet", "db", "replicas: 2, ordinals: {start: 1}"),
        "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: two}, spec: "
          + "{podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: db-2}}, ingress: [{}]}}",
        "20",
      ], shows: "says who may call", neverShows: "·0"),
    Case(
      lines: [
        pod(
          "slow", "nodeName: worker-1",
          container:
            "command: [sh, -c, 'sleep 5; touch /ok; sleep 999'], readinessProbe: {exec: {command: [cat, /ok]}, periodSeconds: 2}"
        ),
        "20", "fail process/worker-1/kubelet", "70",
      ], shows: "slow worker-1 not ready", neverShows: "fails its probe"),
    Case(
      lines: [
        pod(
          "late",
          "nodeName: worker-1, initContainers: [{name: i, image: busybox, command: [sleep, '999']}]"
        ),
        "15", "fail process/worker-1/kubelet", "2",
      ], shows: "late worker-1 Init:0/1", neverShows: "worker-1 placed"),
    Case(
      lines: quota + ["scale deployment web --replicas=8", "5", "run x --image=nginx"],
      shows: "the quota team forbids it"),
  ]

  static let decisions = [
    Case(
      lines: [twoDeployments], step: "creates ReplicaSets",
      shows: "so it creates a ReplicaSet for aa"),
    Case(
      lines: [twoDeployments], step: "creates 2 pods", shows: "so it creates 2 pods of aa",
      neverShows: "so it creates 2 pods of aa and"),
    Case(
      lines: [workload("Deployment", "canary", "replicas: 2", app: "web")], step: "creates 2 pods",
      shows: "· · 0 pods", neverShows: "0 pods with app=web"),
    Case(
      lines: quota + ["scale deployment web --replicas=9"], step: "creates 2 pods",
      shows: "creates 2 of the 3 missing pods"),
    Case(
      lines: quota + ["scale deployment web --replicas=9"], step: "fails to reconcile",
      shows: "pods ready: the quota team refuses new pods"),
    Case(lines: ["run bad --image=busybox -- false"], step: "delays", shows: "waits at least 10s"),
    Case(
      lines: [
        "create priorityclass high --value=9", requesting("c", "cpu: 2"),
        requesting("m", "memory: 12Gi"), "10",
        requesting("vip", "cpu: 3, memory: 8Gi", "priorityClassName: high"),
      ], step: "preempts", shows: "needs a place", neverShows: "frees 0"),
    Case(
      lines: ["create deployment a --image=nginx", "20", "autoscale deployment a --max=3"],
      step: "fails to scale",
      shows: "NEXT No step comes", neverShows: "has not read any metrics"),
  ]

  @Test(arguments: cards + decisions) func theScreenSaysWhatIsSo(_ example: Case) {
    var desk = Desk(settledInTurns: (150, 50))
    for line in example.lines {
      if let seconds = Int(line) {
        desk.pass(.seconds(seconds))
        continue
      }
      if line.hasPrefix("{") { desk.apply(line) } else { desk.command(line) }
      desk.press("esc")
    }
    if let step = example.step { desk.step(until: step) }
    let overview = desk.text
    desk.press("p")
    let text = (overview + desk.text).replacing(/[ ]+/, with: " ")
    #expect(text.contains(example.shows), "\(text)")
    if let words = example.neverShows { #expect(!text.contains(words), "\(text)") }
  }
}
