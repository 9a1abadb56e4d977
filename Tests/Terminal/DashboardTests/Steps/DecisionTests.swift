import Basics
import Engine
import KubeAPI
import StoryPlayback
import TestSupport
import Testing

@testable import Dashboard
@testable import Inspection

@Suite(.looksAhead) struct DecisionTests {
  private static func pod(_ name: String, requests: String, more: String = "") -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: {\(more)containers: "
      + "[{name: c, image: nginx, resources: {requests: {\(requests)}}}]}}"
  }

  /// Plays to the step, and returns the actions pane with single spaces.
  private func opened(at caption: String, _ desk: inout Desk) -> String {
    desk.press("esc")
    if !desk.caption.contains(caption) { desk.step(until: caption) }
    // A count has a card only while that pane has the focus.
    if desk.last.decision == nil { desk.press("shift-tab shift-tab") }
    return desk.text(in: desk.last.geometry.panes[.actions] ?? .zero).replacing(/[ ]+/, with: " ")
  }

  private func expect(_ pane: String, has parts: String...) {
    for part in parts { #expect(pane.replacing(/\s+/, with: " ").contains(part), "\(pane)") }
  }

  @Test(arguments: Repository.playsLongTests ? [(80, 24), (120, 36), (200, 50)] : [(80, 24)])
  func aReplicaSetCountsItsPods(width: Int, height: Int) {
    var desk = Desk(picture: (width, height))
    desk.command("scale deployment web --replicas=8")
    let pane = opened(at: "creates 2 pods", &desk)
    expect(
      pane, has: width == 80 ? "ReplicaSet, web" : "ReplicaSet controller, for web",
      "wants ■ ■ ■ ■ ■ ■ ■ ■ 8",
      "counts ■ ■ ■ ■ ■ ■ · · 6 pods with app=web")
    #expect(pane.contains("so it creates 2 pods of web"))
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [(80, 24), (200, 50)])
  func theSchedulerShowsEachNodesRoom(width: Int, height: Int) {
    var desk = Desk(picture: (width, height))
    desk.command("label node worker-2 disk=ssd")
    desk.apply(Self.pod("report", requests: "memory: 30Gi", more: "nodeSelector: {disk: ssd}, "))
    let pane = opened(at: "finds no node", &desk)
    expect(
      pane, has: width == 80 ? "✗ needs 30Gi" : "needs 30Gi of memory and disk=ssd", "worker-5",
      "✗ no disk=ssd", width == 80 ? "finds no node" : "Gi free")
    #expect(!pane.contains("master"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aPreemptionRanksThePods() {
    var desk = Desk(picture: (200, 50))
    let node = "nodeSelector: {kubernetes.io/hostname: worker-1}, "
    desk.command("create priorityclass vip --value=1000")
    desk.apply(Self.pod("batch", requests: "cpu: 3", more: node))
    desk.pass(.seconds(20))
    desk.apply(Self.pod("report", requests: "cpu: 3", more: node + "priorityClassName: vip, "))
    expect(
      opened(at: "preempts", &desk), has: "priority 1000",
      "batch priority 0 frees 3 CPUs ✗ must go", "stays")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("set selector service web app=wbe", "out of the Service"),
      ("create service clusterip wbe --tcp=80", "writes no endpoint"),
    ])
  func aSelectorWithATypoFindsOtherLabels(command: String, caption: String) {
    var desk = Desk(picture: (80, 24))
    desk.command(command)
    expect(
      opened(at: caption, &desk), has: "selects app=wbe", "finds app=web on 6 pods"
    )
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theNodeControllerWaitsOutItsGrace() {
    var desk = Desk(picture: (120, 36))
    desk.press("j f")
    expect(opened(at: "NotReady", &desk), has: "Node controller, for worker-2", "waits 50s", "over")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBudgetRefusesAnEviction() {
    var desk = Desk(picture: (120, 36))
    desk.command("create pdb all --selector=app=web --min-available=6")
    desk.pass(.seconds(3))
    desk.command("drain worker-1 --ignore-daemonsets --timeout=2s")
    expect(
      opened(at: "budget refuses", &desk), has: "API server, for", "at least 6", "6 healthy pods")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aQuotaIsRoom() {
    var desk = Desk(picture: (120, 36))
    desk.command("create quota team --hard=pods=8")
    desk.pass(.seconds(3))
    desk.command("scale deployment web --replicas=7")
    expect(
      opened(at: "fails to reconcile", &desk), has: "room for 8 pods in team", "8 taken",
      "✗ too many pods")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aJobGivesUpAtItsLimit() {
    var desk = Desk(picture: (120, 36))
    desk.apply(
      "{apiVersion: batch/v1, kind: Job, metadata: {name: bad}, spec: {backoffLimit: 0, template: {spec: "
        + "{restartPolicy: Never, containers: [{name: c, image: busybox, args: ['false']}]}}}}")
    expect(
      opened(at: "BackoffLimitExceeded", &desk), has: "allows 0 failures (backoffLimit)",
      "counts 1 failed pod")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aJobCountsItsActivePods() {
    var desk = Desk(picture: (120, 36))
    desk.apply(
      "{apiVersion: batch/v1, kind: Job, metadata: {name: sum}, spec: {completions: 3, template: {spec: "
        + "{restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}")
    expect(
      opened(at: "creates a pod", &desk), has: "needs 3 completions, at most 1 at a time",
      "0 active pods")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aStatefulSetGoesInOrder() {
    var desk = Desk(picture: (120, 36))
    desk.apply(
      "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3, "
        + "selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, "
        + "spec: {containers: [{name: c, image: redis}]}}}}")
    expect(opened(at: "StatefulSet controller creates", &desk), has: "goes in order")
  }

  private static func workload(_ kind: String, _ spec: String, pod: String = "") -> String {
    let isJob = kind == "Job"
    let selector = isJob ? "" : "selector: {matchLabels: {app: a}}, "
    return
      "{apiVersion: \(isJob ? "batch" : "apps")/v1, kind: \(kind), metadata: {name: a}, spec: {"
      + "\(spec)\(selector)template: {metadata: {labels: {app: a}}, spec: {\(pod)"
      + "containers: [{name: c, image: 'nginx:1.27'}]}}}}"
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (
        workload("Deployment", "strategy: {type: Recreate}, "), "set image deploy/a c=nginx:1.28",
        "Recreate", "(strategy: Recreate)"
      ),
      (
        workload("StatefulSet", "replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}, "),
        "set image sts/a c=nginx:1.28", "deletes pod a-1", "down to 1 (partition)"
      ),
      (
        workload("DaemonSet", "", pod: "nodeSelector: {disk: ssd}, "), "label node worker-2 disk-",
        "should no longer run", "each node with disk=ssd"
      ),
      (
        workload("Job", "activeDeadlineSeconds: 40, ", pod: "restartPolicy: Never, "),
        "label node worker-1 a=b", "is ending", "40s in all (activeDeadlineSeconds)"
      ),
      (
        workload(
          "Deployment", "replicas: 5, ",
          pod: "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: ["
            + "{labelSelector: {matchLabels: {app: a}}, topologyKey: kubernetes.io/hostname}]}}, "),
        "scale deploy/a --replicas=6", "finds no node", "avoids pods with app=a in the same node"
      ),
    ])
  func aDecisionNamesTheFieldBehindIt(
    manifest: String, command: String, caption: String, field: String
  ) {
    var desk = Desk(picture: (120, 36))
    desk.command("label node worker-2 disk=ssd")
    desk.apply(manifest)
    desk.pass(.seconds(30))
    desk.command(command)
    expect(opened(at: caption, &desk), has: field)
  }

  private static let pinned: String = "nodeName: worker-1, "

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ([pod("a", requests: "", more: pinned)], "a ready", "nodeName: worker-1, from no scheduler"),
      (
        [
          pod("a", requests: "", more: "nodeName: master-1, "), "taint node master-1 x=y:NoExecute",
        ], "evicts a ", "no owner to replace a"
      ),
      (
        [
          pod(
            "a", requests: "",
            more: pinned
              + "tolerations: [{key: x, operator: Exists, effect: NoExecute, tolerationSeconds: 60}], "
          ),
          "taint node worker-1 x=y:NoExecute",
        ], "schedules the eviction", "a toleration for 1m"
      ),
      (
        [
          workload(
            "StatefulSet",
            "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], "
          ),
          "delete pod a-0 --wait=false",
        ], "creates a-0", "the claim data-a-0, and reuses it"
      ),
      (
        [
          pod("a", requests: "", more: "nodeName: master-1, "), "label pod a x=y",
          "create pdb a --selector=x=y --max-unavailable=1",
          "drain master-1 --pod-selector=x=y --force",
        ], "to evict", "expects 0 pods"
      ),
      (["fail node/master-3 cut", "heal node/master-3"], "follows the leader", "entries behind"),
      (
        [
          "create priorityclass vip --value=1000",
          workload("Deployment", "", pod: "nodeSelector: {kubernetes.io/hostname: worker-1}, ")
            .replacing("name: c,", with: "name: c, resources: {requests: {cpu: 3}},"),
          pod(
            "vip", requests: "cpu: 3",
            more: "nodeSelector: {kubernetes.io/hostname: worker-1}, priorityClassName: vip, "),
        ],
        "no node for a pod of a", "3 held"
      ),
      (
        [
          "autoscale deploy/cache --cpu=50% --min=2 --max=20", "goto 2m",
          "load deployment/cache 2000", "load deployment/cache 10",
        ],
        "earlier recommendation", "because of its 5m"
      ),
    ])
  func aDecisionHasTheFigureThatTippedIt(lines: [String], caption: String, figure: String) {
    var desk = Desk(settledInTurns: (120, 36))
    for line in lines {
      desk.pass(.seconds(20))
      if line.hasPrefix("{") { desk.apply(line) } else { desk.command(line) }
    }
    expect(opened(at: caption, &desk).replacing(/\s+/, with: " "), has: figure)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aJobsDeadlineIsTheCauseOfItsEnd() {
    var desk = Desk(picture: (120, 36))
    desk.apply(Self.workload("Job", "activeDeadlineSeconds: 10, ", pod: "restartPolicy: Never, "))
    desk.pass(.minutes(1))
    desk.press("esc")
    #expect(desk.line(with: "NOW").contains("deadline"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aPodWaitsForItsOwnScheduler() {
    var desk = Desk(picture: (120, 36))
    desk.apply(Self.pod("own", requests: "", more: "schedulerName: mine, "))
    desk.pass(.seconds(2))
    #expect(desk.text.contains(#"wants the scheduler "mine""#), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theBalancerCountsFailedChecks() {
    var desk = Desk(picture: (120, 36))
    desk.command("fail node/master-1")
    expect(
      opened(at: "stops sending", &desk), has: "every 2s", "3 failed checks")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aProbeCountsFailures() {
    var desk = Desk(picture: (120, 36))
    desk.apply(
      "{apiVersion: v1, kind: Pod, metadata: {name: slow}, spec: {containers: [{name: c, image: nginx, "
        + "livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 2}}]}}")
    expect(
      opened(at: "stops the container", &desk), has: "probes port 81 every 2s (liveness)",
      "acts at ✗ ✗ ✗ 3 in a row")
    expect(opened(at: "delays the next restart", &desk), has: "from now")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theCloudControllerGoesByTheServicesType() {
    var desk = Desk(settledInTurns: (120, 36))
    desk.command("expose deployment web --name=public --port=80 --type=LoadBalancer")
    expect(opened(at: "asks the cloud", &desk), has: "sees a Service of the type LoadBalancer")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aClaimWithoutAVolumeSaysWhatItWants() {
    var desk = Desk(settledInTurns: (120, 36))
    desk.apply(
      "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: '', "
        + "accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}}}")
    expect(opened(at: "finds no volume", &desk), has: "without a class, with at least 3Gi")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anAdoptionOpensAtItsSurplus() throws {
    var desk = Desk(settledInTurns: (80, 24))
    let pod = try #require(
      desk.state.timeline.world.objects(.pod, in: "default", prefix: "web").first)
    desk.command("label pod \(pod.key.name) app=debug --overwrite")
    desk.pass(.seconds(20))
    desk.command("label pod \(pod.key.name) app=web --overwrite")
    expect(opened(at: "controller deletes", &desk), has: "7 pods", "so it deletes")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theActionsKeepTheirHistory() {
    var desk = Desk(picture: (160, 45))
    desk.press("j f")
    desk.step(until: "NotReady")
    desk.press("f")
    expect(opened(at: "powered on", &desk), has: "cut the power", "marks worker-2 NotReady")
  }
}
