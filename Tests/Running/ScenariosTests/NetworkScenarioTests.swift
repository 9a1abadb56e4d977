import Engine
import Explain
import Inspection
import KubeAPI
import Scenarios
import TestSupport
import Testing
import WorldSupport

struct NetworkScenarioTests {
  @discardableResult
  private func run(_ name: String) throws -> World {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path("Network/\(name).yaml")))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): \($0.text): found \($0.found)" } == [])
    try expectReplay(runner.recordingText, endsIn: runner.world)
    return runner.world
  }

  private func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["endpoints", "virtual-resources"])
  func holds(_ name: String) throws { try run(name) }

  @Test func whyNamesThePolicy() throws {
    let world = try run("policies")
    var probe = TrafficProbe(ObjectReference(.service, key("web")))
    probe.client = key("other")
    #expect(
      world.whyNot(.served(probe)).summary.hasSuffix(
        "pod web is isolated by NetworkPolicy deny, web, and no rule allows 80/TCP from pod other.")
    )
    probe.client = ObjectKey(namespace: "ops", name: "front")
    #expect(
      world.whyNot(.served(probe)).summary.contains("NetworkPolicy out, and no rule allows 53/UDP"))
  }

  @Test func whyNamesTheIngressRule() throws {
    let world = try run("ingress")
    var probe = TrafficProbe(ObjectReference(.ingress, key("shop")))
    for (url, answer) in [
      (
        "a.example/api/old",
        "rule a.example/api/old of Ingress shop fail because there is no service"
      ),
      ("b.example", "service web has no port 81"),
      ("a.example/api", "inside, and no rule allows 80/TCP from the built-in proxy"),
    ] {
      probe.url = url
      #expect(world.whyNot(.served(probe)).summary.contains(answer))
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func whySaysWhatStopsAnAutoscaler() throws {
    let world = try run("autoscaling")
    #expect(world.whyNot(.autoscaled(key("bare"))).summary.contains("missing request for cpu"))
    #expect(
      world.whyNot(.autoscaled(key("old"))).summary.contains(
        "unable to get the target's current scale"))
    var stopped = world
    try stopped.apply(.fail(Fault(.loop("horizontal-pod-autoscaler"))))
    let answer = stopped.whyNot(.autoscaled(key("bare"))).summary
    #expect(answer.contains("is held") && !answer.contains("missing request"), "\(answer)")
  }
}
