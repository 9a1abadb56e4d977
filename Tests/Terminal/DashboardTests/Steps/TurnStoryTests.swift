import Basics
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// What the dashboard says of a cluster that takes turns.
@Suite(.enabled(if: Repository.playsLongTests), .looksAhead)
struct TurnStoryTests {
  private func settled() -> Desk { Desk(settledInTurns: (140, 36)) }

  @Test func aStatefulSetDeletesBeforeItWaits() {
    var desk = settled()
    desk.apply(NextStepTests.workload("StatefulSet", spec: "replicas: 2, serviceName: a,"))
    desk.pass(.seconds(30))
    desk.command("scale statefulset --all --replicas=0")
    let caption = desk.step(until: "StatefulSet controller").last ?? ""
    #expect(caption.hasPrefix("The StatefulSet controller deletes"), "\(caption)")
  }

  @Test func aDrainsSecondRoundIsBrief() {
    var desk = settled()
    desk.command("create pdb guard --selector=app=web --max-unavailable=1")
    desk.pass(.seconds(5))
    desk.enter("drain worker-4 --ignore-daemonsets")
    desk.step(until: "kubectl drain evicts")
    let captions = desk.step(until: "kube-proxy on")
    #expect(captions.count <= 3, "\(captions)")
  }

  @Test func aReplicaSetCountsOnlyItsOwnVersion() {
    var desk = settled()
    desk.command("set image deployment/web nginx=nginx:1.28")
    desk.step(until: "ReplicaSet controller creates")
    let step = desk.session.storyStatus.guided?.step
    #expect(step?.reason.contains("v2 wants 3 and counts 0") == true, "\(desk.text)")
  }

  @Test func whatTheKubeletHasFoundIsNotSaidToBeMissing() {
    var desk = settled()
    desk.apply(
      NextStepTests.workload(
        "Deployment", container: "image: nginx, envFrom: [{configMapRef: {name: late}}]"))
    desk.pass(.seconds(10))
    #expect(desk.present.contains("not found"), "\(desk.text)")
    desk.command("create configmap late")
    desk.step(until: "finds the configuration")
    #expect(desk.caption.contains("lacked") && !desk.present.contains("not found"), "\(desk.text)")
  }

  @Test func aClaimThatCannotBindIsNotWell() {
    var desk = settled()
    desk.apply(
      """
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {
       storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      """)
    desk.pass(.seconds(20))
    #expect(
      desk.present.contains("data is not bound: there is no StorageClass fast"), "\(desk.text)")
  }

  @Test func withoutSurgeAnOldPodGoesFirst() {
    var desk = settled()
    desk.command(
      #"patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}'"#)
    desk.pass(.seconds(2))
    desk.command("set image deployment/web nginx=nginx:1.28")
    let round = desk.step(until: "ReplicaSet controller")
    #expect(round.joined().contains(/v1 .* from 6 to 5.* v2 .* from 0 to 1/), "\(round)")
  }

  @Test func whyAboutARouteTestsItsService() {
    var desk = settled()
    desk.command("expose deployment web --name=shop --port=80 --target-port=8080")
    desk.step(until: "kube-proxy")
    desk.press("w")
    #expect(desk.text.contains("Why? kube-proxy"), "\(desk.text)")
    #expect(!desk.text.contains("nothing wrong"), "\(desk.text)")
  }

  @Test func aReleasedPodIsReplacedInTheNextStep() throws {
    var desk = settled()
    let pod = try #require(
      desk.state.observation.pods.userPods.first { $0.key.name.hasPrefix("web") })
    desk.command("label pod \(pod.key.name) app-")
    let captions = desk.step(until: "creates a pod")
    #expect(captions.count == 2 && captions[0].contains("releases"), "\(captions)")
  }

  @Test func anEndlessRetryEndsTheStory() {
    var desk = settled()
    desk.command("run crash --image=busybox -- sh -c 'sleep 5; exit 1'")
    desk.step(until: "exit with code 1")
    #expect(desk.present.contains("has stopped, and its pod is still marked ready"))
    for delay in [10, 20, 40] {
      #expect(desk.step(until: "CrashLoopBackOff").last?.contains("for \(delay)s") == true)
    }
    let before = desk.microseconds
    desk.press("N")
    desk.settle()
    #expect(desk.microseconds == before)
    #expect(desk.next.contains("restart a container in crash again and again"))
  }

  @Test func whyAsksAboutTheStepUntilSomethingIsSelected() {
    var desk = settled()
    desk.command("scale deployment web --replicas=7")
    desk.step(until: "The scheduler")
    desk.press("esc w")
    #expect(desk.text.contains("Why? The scheduler picks"), "\(desk.text)")
    desk.press("esc j w")
    #expect(desk.text.contains("Why? worker-2"))
  }

  @Test func aDrainThatIsPartlyRefusedIsOneStep() {
    var desk = settled()
    desk.command("create pdb web --selector=app=web --min-available=6")
    desk.pass(.seconds(2))
    desk.enter("drain worker-2 --ignore-daemonsets")
    for part in ["You ran kubectl drain worker-2", "a pod is evicted", "one cannot be evicted"] {
      #expect(desk.caption.contains(part), "\(desk.caption)")
    }
  }

  @Test func aServiceWithEndpointsIsNotSaidToHaveNone() {
    var desk = settled()
    desk.command("scale deployment cache --replicas=0")
    desk.pass(.seconds(10))
    desk.command("scale deployment cache --replicas=2")
    desk.step(until: "EndpointSlice controller adds")
    #expect(desk.present.contains("kube-proxy has no route to its pods"), "\(desk.present)")
  }

  @Test func aCordonIsNothingToRecoverFrom() {
    var desk = Desk(settledInTurns: (80, 24))
    desk.command("cordon worker-5")
    desk.press("esc N")
    desk.settle()
    #expect(!desk.text.contains("recover"), "\(desk.text)")
    desk.pass(.seconds(1))
    #expect(desk.present.contains("worker-5 is cordoned"), "\(desk.text)")
  }

  @Test func podsThatHaveLostTheirNodeDoNotKeepRunning() {
    var desk = Desk(picture: (120, 36)) { $0.spec = ClusterSpec(masters: 1, workers: 1) }
    desk.inject("node/master-1")
    desk.pass(.seconds(10))
    #expect(desk.text.contains("Pods keep running"), "\(desk.text)")
    desk.inject("node/worker-1")
    desk.command("heal node/worker-1")
    desk.pass(.seconds(40))
    #expect(!desk.text.contains("Pods keep running"), "\(desk.text)")
  }
}
