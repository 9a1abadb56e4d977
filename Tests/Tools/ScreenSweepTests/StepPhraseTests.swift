import Basics
import Branching
import Engine
import Inspection
import Scenarios
import TestSupport
import Testing

@testable import ScreenSweep
@testable import Story

/// States in which a step's usual words would be false.
@Suite(.enabled(if: Repository.playsLongTests))
struct StepPhraseTests {
  /// Manifests are in braces, and a number lets that many seconds pass.
  private func story(_ lines: String...) throws -> String {
    let start = try #require(GeneratedStoryTests.application).world
    return captions(in: try Situation.story(of: lines, in: start).timeline, since: start)
  }

  private func captions(in timeline: Timeline, since start: World) -> String {
    var story = Storyteller(after: TraceID(start.trace.total))
    let steps = (story.read(timeline) + story.finish()).map(\.step)
    #expect(steps.allSatisfy { $0.parts.count == 1 || $0.actor == .user })
    return steps.map(\.caption.text).joined(separator: "\n")
  }

  private func pod(_ name: String, _ spec: String, container: String = "") -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, "
      + "spec: {\(spec), containers: [{name: main, image: nginx, \(container)}]}}"
  }

  @Test func eachTolerationIsAStepOfItsOwn() throws {
    func tolerating(_ seconds: Int) -> String {
      "nodeName: worker-1, tolerations: [{key: repair, operator: Exists, effect: NoExecute, "
        + "tolerationSeconds: \(seconds)}]"
    }
    let story = try story(
      pod("brief", tolerating(30)), pod("patient", tolerating(90)), "3",
      "taint node worker-1 repair=yes:NoExecute", "2")
    #expect(story.contains(/eviction of brief: .*30s/), "\(story)")
    #expect(story.contains(/eviction of patient: .*tolerated for/), "\(story)")
    #expect(story.contains(/controller evicts .* from worker-1:/), "\(story)")
  }

  @Test func aPreemptionFollowsItsFailedSearch() throws {
    let start = try #require(GeneratedStoryTests.application).world
    let timeline = try Situation.story(of: Situation.preemption + ["2"], in: start).timeline
    let story = captions(in: timeline, since: start)
    #expect(story.contains(/no node for vip.*\n.*preempts .*higher priority\./), "\(story)")
  }

  @Test func aGateIsNotAProbe() throws {
    let story = try story(
      pod(
        "gated", "readinessGates: [{conditionType: a.io/open}]",
        container: "readinessProbe: {httpGet: {port: 80}}"), "20",
      #"patch pod gated --subresource=status -p '{"status":{"conditions":[{"type":"a.io/open","status":"True"}]}}'"#,
      "3")
    #expect(story.contains("gated ready: the readiness gates are met"), "\(story)")
  }

  @Test func aReleaseNamesOnlyLabelsThatDoNotMatch() throws {
    let story = try story(
      "label pod -l app=shop pod-template-hash-", "2", "label pod -l app=cart app-", "2")
    func mismatch(_ app: String) -> String { "no longer match app=" + app }
    #expect(story.contains("match its selector"), "\(story)")
    #expect(story.contains(mismatch("cart")) && !story.contains(mismatch("shop")), "\(story)")
  }

  @Test func aLocalServiceIsNotRoutedToAllItsPods() throws {
    let story = try story(
      #"patch service shop -p '{"spec":{"internalTrafficPolicy":"Local","selector":{"app":"cart"}}}'"#,
      "3")
    #expect(story.contains("its rules for service shop") && !story.contains("routes"), "\(story)")
  }

  @Test func aStatefulSetWaitsForAvailabilityAfterItCreates() throws {
    let story = try story(
      #"patch statefulset db -p '{"spec":{"minReadySeconds":5,"replicas":4}}'"#, "3")
    #expect(story.contains(/(?s)creates db-2.*waits for db-2 to be available/), "\(story)")
  }

  @Test func onlyAMachineThatIsOffIsPoweredOn() throws {
    var timeline = try #require(GeneratedStoryTests.application)
    let start = timeline.world
    let node = Fault.Target.host("worker-2")
    for input in [Input.heal(node), .fail(Fault(node)), .heal(node), .heal(node)] {
      try timeline.apply(input)
      timeline.advance(to: timeline.now + .seconds(1))
    }
    let own = captions(in: timeline, since: start).split(separator: "\n").filter {
      $0.hasPrefix("You")
    }
    #expect(own.map { $0.contains("powered on") } == [false, false, true, false], "\(own)")
  }

  @Test func aPodThatWasOnceRestartedStillJoinsAService() throws {
    let story = try story(
      "run a --image=nginx", "9", "set image pod/a a=nginx:1.28", "30", "expose pod a --port=80",
      "3")
    #expect(story.contains("adds a to the Service a"), "\(story)")
    #expect(story.contains("routes requests for a"), "\(story)")
  }

  @Test func readinessIsNoReasonForAServiceThatIgnoresIt() throws {
    let story = try story(
      #"patch service shop -p '{"spec":{"publishNotReadyAddresses":true,"selector":{"app":"cart"}}}'"#,
      "3",
      "scale replicaset cart --replicas=0", "9")
    #expect(story.contains("out of the Service") && !story.contains("no longer ready"), "\(story)")
  }

  @Test(arguments: ["mode", "other"]) func onlyAMountedKeyChangesFiles(key: String) throws {
    let story = try story(
      pod(
        "a", "volumes: [{name: v, configMap: {name: m, items: [{key: mode, path: mode}]}}]",
        container: "volumeMounts: [{name: v, mountPath: /m}]"),
      "create configmap m --from-literal=mode=old", "15",
      #"patch configmap m -p '{"data":{"\#(key)":"new"}}'"#, "100")
    #expect(story.contains("updates the files") == (key == "mode"), "\(story)")
  }

  @Test func namesakesInTwoNamespacesAreTwoWorkloads() throws {
    let story = try story(
      "create deployment twin --image=nginx --replicas=2", "9",
      "create deployment twin --image=nginx --replicas=2 -n lab", "9",
      "delete pod -A -l app=twin --wait=false", "3")
    #expect(story.contains("each has"), "\(story)")
  }

  @Test func decisionsCountForTheirTopmostWorkload() throws {
    let application = try #require(GeneratedStoryTests.application)
    let checks = RecordChecks(
      GeneratedStory(typing: ["rollout restart deployment shop"], in: application))
    #expect(checks.shares.counts.keys.sorted() == ["Deployment", "no workload"])
  }
}
