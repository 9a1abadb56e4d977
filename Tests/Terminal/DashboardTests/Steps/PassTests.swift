import Basics
import ControllerRuntime
import KubeAPI
import StoryPlayback
import TestSupport
import Testing

@testable import Dashboard
@testable import Engine
@testable import Inspection
@testable import Session
@testable import Story

/// `R` runs one pass of a control loop, and opens it.
@Suite struct PassTests {
  private static let template: String =
    "template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: nginx}]}}"
  private static let selector: String = "selector: {matchLabels: {app: a}}, "
  private static let claim: String =
    "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
  private static let statefulSet: String =
    "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {\(selector)\(template), "
    + "volumeClaimTemplates: [{metadata: {name: data}, \(claim)}]}}"

  /// Commands or manifests, and who must then both act and rest.
  private static let stories: [(lines: [String], actors: [String])] = [
    (
      [
        "scale deploy/web --replicas=7", "annotate service web a=b",
        "annotate pods -l app=cache a=b",
      ],
      ["deployment", "replicaset", "endpointslice", "kubelet", "kube-proxy"]
    ),
    (
      [
        "run a --image=nginx",
        #"run b --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'"#,
      ],
      ["scheduler"]
    ),
    (
      [statefulSet, "annotate sts a a=b"],
      ["statefulset", "persistentvolume", "CSI provisioner", "attach-detach"]
    ),
    (
      [
        "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {\(selector)\(template)}}"
      ], ["daemonset"]
    ),
    (["create cronjob a --image=busybox --schedule='* * * * *'"], ["cronjob", "job"]),
    (["create pdb a --selector=app=web --min-available=5"], ["disruption"]),
    (["create quota a --hard=pods=20", "goto 345s"], ["resourcequota"]),
    (["autoscale deploy/cache --min=3 --max=3 --cpu=50%"], ["autoscaler"]),
    (
      ["fail node/worker-2", "taint node worker-1 a=b:NoExecute"],
      ["node controller", "taint-eviction"]
    ),
    (
      [
        "expose deploy/web --name=a --port=80 --type=LoadBalancer", "delete service a --wait=false",
      ], ["cloud controller"]
    ),
    (["create namespace a", "delete namespace a --wait=false"], ["namespace", "serviceaccount"]),
    (["delete deploy/cache --cascade=foreground --wait=false"], ["garbage collector"]),
  ]

  private func press(_ key: String, _ desk: inout Desk) throws -> OpenedPass {
    desk.press(key)
    desk.settle()
    let opened = desk.session.storyStatus.stop?.pass
    return try #require(opened, "\(desk.text)")
  }

  private func pane(_ desk: Desk) -> String {
    desk.text(in: desk.last.geometry.panes[.actions] ?? .zero).replacing(/\s+/, with: " ")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: stories.indices)
  func eachLoopActsAndRests(story: Int) throws {
    let (lines, actors) = Self.stories[story]
    var desk = Desk(settledInTurns: (80, 24))
    var missing = Set(actors.flatMap { [$0 + " acts", $0 + " rests"] })
    for line in lines {
      if line.hasPrefix("{") { desk.apply(line) } else { desk.command(line) }
      desk.press("esc")
      let end = desk.state.timeline.now + .seconds(line == lines.last ? 70 : 10)
      var unwatched = desk.state.timeline.world
      while desk.state.timeline.now < end, !missing.isEmpty {
        let opened = try press("R", &desk)
        #expect(
          desk.last.decision?.opened == opened.decision && pane(desk).contains("so it"),
          "\(desk.text)")
        let acts = !opened.pass.actions.isEmpty || opened.step.isWrite
        missing.remove(opened.step.actor.name + (acts ? " acts" : " rests"))
      }
      while unwatched.events < desk.state.timeline.world.events { unwatched.step() }
      unwatched.now = desk.state.timeline.now
      #expect(unwatched.digest() == desk.state.timeline.world.digest())
    }
    #expect(missing.isEmpty)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aControllerCountsAgainAndRests() throws {
    var desk = Desk(settledInTurns: (80, 24))
    desk.command("scale deployment web --replicas=8")
    desk.press("esc")
    var panes: [String] = []
    for _ in 0..<11 {
      _ = try press("R", &desk)
      panes.append(pane(desk))
    }
    #expect(
      panes[0].contains(/replicas: 6 → 8 wants [■ ]+8 counts [■· ]+6 .*queued .*replicaset/),
      "\(panes)")
    #expect(panes.contains { $0.contains("so it creates 2 pods") }, "\(panes)")
    #expect(
      panes.contains { $0.contains(/wants [■ ]+8 counts [■ ]+8 pods.*so it does nothing/) },
      "\(panes)")
  }

  @Test func aCalmClusterChecksItsHeartbeats() throws {
    var desk = Desk(settledInTurns: (80, 24))
    _ = try press("R", &desk)
    #expect(desk.line(with: "LAST").contains("node controller does nothing"), "\(desk.text)")
    #expect(pane(desk).contains("heartbeats") && pane(desk).contains("queued no other work"))
    desk.press(".")
    #expect(!desk.line(with: "LAST").contains("does nothing"))
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func aChangeThatLeadsToNothingIsAnswered() throws {
    var desk = Desk(settledInTurns: (120, 36))
    desk.command("create configmap unused")
    desk.press("esc")
    #expect(desk.next.contains("Your change woke no controller."), "\(desk.text)")
    desk.command("label deployment web team=a")
    desk.press("esc")
    #expect(desk.next.contains("N shows"), "\(desk.text)")
    let opened = try press("N", &desk)
    #expect(
      opened.step.actor.name == "deployment" && pane(desk).contains("does nothing"), "\(desk.text)")
    #expect(!desk.next.contains("your change"), "\(desk.text)")
  }
}
