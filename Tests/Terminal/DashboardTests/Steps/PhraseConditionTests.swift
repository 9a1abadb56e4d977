import Basics
import Engine
import KubeAPI
import StoryPlayback
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Explain
@testable import Inspection
@testable import Session
@testable import Story

/// States in which the usual phrase would be false.
@Suite(.looksAhead, .enabled(if: Repository.playsLongTests)) struct PhraseConditionTests {
  private static func statefulSet(_ spec: String) -> String {
    "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {\(spec)"
      + "selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, "
      + "spec: {containers: [{name: c, image: 'nginx:1.27'}]}}}}"
  }

  private static func pod(_ spec: String) -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {\(spec)}}"
  }

  private static func patch(_ kind: ResourceKind, _ key: ObjectKey, spec: JSONValue) -> APIRequest {
    var request = APIRequest(.patch, kind, namespace: key.namespace, name: key.name)
    request.body = .patch(Patch(.strategicMerge, .fields(["spec": spec])))
    return request
  }

  private func desk(after lines: [String]) -> Desk {
    var desk = Desk(settledInTurns: (160, 45))
    for line in lines {
      desk.pass(.seconds(15))
      if line.hasPrefix("{") { desk.apply(line) } else { desk.command(line) }
      desk.press("esc")
    }
    return desk
  }

  private func decision(at caption: String, after lines: [String]) -> String {
    var desk = desk(after: lines)
    desk.step(until: caption)
    return desk.text(in: desk.last.geometry.panes[.actions] ?? .zero).replacing(/\s+/, with: " ")
  }

  @Test func aPartitionCountsFromTheFirstOrdinal() {
    let set = Self.statefulSet(
      "replicas: 2, ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 1}}, ")
    let text = decision(at: "deletes pod a-6", after: [set, "set image sts/a c=nginx:1.28"])
    #expect(text.contains("down to 6"))
  }

  @Test func aSuccessPolicyNeedsFewerCompletions() {
    let job =
      "{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {completions: 3, "
      + "completionMode: Indexed, successPolicy: {rules: [{succeededCount: 1}]}, "
      + "template: {spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}}}}"
    let text = decision(at: "Job controller creates", after: [job])
    #expect(text.contains("active pod") && !text.contains("3 completions"))
  }

  @Test func anEvictionOutlastsItsTaint() {
    let pod = Self.pod(
      "nodeName: master-1, containers: [{name: c, image: nginx}], "
        + "tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 60}]")
    let taints = ["x:NoExecute", "y:NoExecute", "x-"].map { "taint node master-1 " + $0 }
    #expect(decision(at: "evicts a ", after: [pod] + taints).contains("saw the taint x"))
  }

  @Test func aFailedPullHasNoCountdownAndItsUndoNamesTheReplicas() {
    let typo = "set image deployment/web *=nginx:nope"
    var desk = desk(after: [typo])
    desk.pass(.seconds(40))
    #expect(desk.text.contains("nope") && !desk.text.contains("retry"), "\(desk.text)")
    let text = decision(at: "from 5 to 6", after: [typo, "rollout undo deployment/web"])
    #expect(text.contains("wants only 6"))
  }

  @Test func aReasonIsStaleOnceItsControllerHasNews() {
    let set = Self.statefulSet("").replacing("StatefulSet", with: "DaemonSet")
      .replacing("containers:", with: "nodeSelector: {disk: ssd}, containers:")
    var desk = desk(after: [set])
    desk.pass(.seconds(5))
    #expect(desk.line(with: "NOW").contains("no node suits"))
    desk.command("label node worker-1 disk=ssd")
    #expect(desk.next.contains("will create"))
    #expect(!desk.line(with: "NOW").contains("no node suits"))
  }

  @Test func aStepThatHappensDuringAReadIsNotPromised() {
    let spec =
      "nodeSelector: {kubernetes.io/hostname: worker-1}, containers: [{name: c, "
      + "image: nginx, resources: {requests: {cpu: 3}}}]"
    var desk = desk(after: ["create priorityclass high --value=9", Self.pod(spec)])
    desk.pass(.seconds(15))
    desk.apply(Self.pod("priorityClassName: high, " + spec).replacing("name: a", with: "name: b"))
    desk.step(until: "finds no node")
    #expect(desk.next.contains("will preempt"), "\(desk.text)")
    desk.command("get pods")
    desk.press("esc")
    #expect(!desk.next.contains("preempt"), "\(desk.text)")
    #expect(desk.line(with: "LAST").contains("preempts"), "\(desk.text)")
  }

  @Test func aLocalServicesRulesHaveOnlyTheNodesOwnPods() throws {
    var desk = desk(after: [#"patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'"#])
    desk.pass(.seconds(3))
    let world = desk.state.timeline.world
    let host = try #require(world.host(named: "worker-1"))
    let rules = world.proxyRules(on: host.id)?.services[
      ObjectKey(namespace: "default", name: "web")]
    #expect(rules?.pods.count == 6 && rules?.pods(calledFrom: host.name).count == 1)
  }

  @Test func onlyABudgetRefusesAnEviction() {
    #expect(!Complaint.isBudgetsRefusal("Too many requests, please try again later."))
    #expect(
      Complaint.isBudgetsRefusal(
        "Cannot evict pod as it would violate the pod's disruption budget."))
  }

  @Test func oldPodsBehindAWrongPortDoNotServe() {
    var desk = desk(after: [
      "expose deployment web --name=wrong --port=81 --type=NodePort",
      "set image deployment/web *=nginx:nope",
    ])
    desk.pass(.seconds(15))
    #expect(desk.state.snapshot.health.present[0].text.contains("old pods still run"))
  }

  @Test func aSuccessorsRequestsAreNotALostPods() throws {
    var desk = desk(after: [
      "delete deployment --all", "delete service web", Self.statefulSet(""),
      "create service clusterip a --tcp=80",
    ])
    let pod = desk.state.timeline.world.object(.pod, ObjectKey(namespace: "default", name: "a-0"))
    let node = try #require(pod?.pod?.spec.nodeName)
    desk.command("fail process/\(node)/kubelet")
    desk.pass(.seconds(70))
    desk.command("delete pod a-0 --force")
    desk.pass(.seconds(15))
    #expect(desk.state.snapshot.health.present[0].text.contains("Its pod still runs."))
  }

  @Test func workIsQueuedWhileAControllerHasYetToReact() {
    var timeline = Desk(settledInTurns: (80, 24)).state.timeline
    let patch = Self.patch(
      .node, ObjectKey(name: "worker-1"), spec: .fields(["unschedulable": true]))
    _ = try? timeline.apply(.request(patch))
    let end = timeline.now + .seconds(1)
    var queues: [QueuedWork] = []
    while timeline.step(through: end) {
      guard !Triage(timeline.world).dueReactions.isEmpty else { continue }
      let shown = timeline.world.passes.after(0).last?.number ?? 0
      queues.append(QueuedWork(after: shown, in: timeline.world))
    }
    #expect(!queues.isEmpty && queues.allSatisfy { !$0.isEmpty })
  }

  @Test func aTroubleThatEndsByItselfIsNoStep() {
    var desk = desk(after: ["kill process/worker-1/kube-proxy"])
    for _ in 0..<5 where desk.session.storyStatus.forecast.nextStep.entry != nil {
      desk.press("N")
    }
    #expect(desk.next.contains("No step comes"), "\(desk.text)")
    desk.press("N")
    while desk.session.seek != nil { desk.loop.edit { $0.advance(now: 1) { true } } }
    desk.frame()
    #expect(desk.state.snapshot.health.isWell, "\(desk.text)")
  }

  @Test func theTimelineKnowsALeaderOutside() throws {
    var desk = desk(after: (1...3).map { "fail process/master-\($0)/kube-scheduler" })
    desk.pass(.seconds(1))
    var timeline = desk.state.timeline
    #expect(timeline.world.vitalSigns.leaders.last == "")
    var renewal = Self.patch(
      .lease, ObjectKey(namespace: "kube-system", name: "kube-scheduler"),
      spec: .fields(["holderIdentity": "mine", "leaseDurationSeconds": Int32(15)]))
    renewal.options.origin = RequestOrigin(client: "mine", master: "master-1", isBalanced: true)
    _ = try timeline.apply(.request(renewal))
    timeline.advance(to: timeline.now + .seconds(1))
    #expect(timeline.world.vitalSigns.leaders.last == "outside")
  }
}
