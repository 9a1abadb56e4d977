import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import Scenarios
import Testing

/// kubectl's waiting verbs, while the cluster changes around them.
struct KubectlWatchTests {
  private static let booted: World = {
    var world = World(ClusterSpec(masters: 1, workers: 1, seed: 7))
    world.powerOn()
    _ = world.converge(deadline: world.now + .minutes(5))
    return world
  }()
  private static let waitForLabel: String =
    "wait cm/flag --for=jsonpath={.metadata.labels.state}=up --timeout=5m"

  private var timeline: Timeline = Timeline(booted)
  private var driver: KubectlDriver = KubectlDriver(KubectlInvocation([]))
  private var transcript: String { driver.invocation.transcript }
  private var exitCode: Int32? { driver.invocation.exitCode }

  /// Runs other commands. The waiting one does not get a turn meanwhile.
  private mutating func run(_ lines: String...) {
    for line in lines {
      var invocation = KubectlInvocation(line: line)
      timeline.run(&invocation, for: .minutes(2))
      #expect(invocation.exitCode == 0, "\(line): \(invocation.transcript)")
    }
  }

  private mutating func start(_ line: String, for span: Span = .seconds(1)) {
    driver = KubectlDriver(KubectlInvocation(line: line))
    wait(span)
  }

  private mutating func wait(_ span: Span) {
    let end = timeline.now + span
    driver.pump(&timeline)
    while exitCode == nil, timeline.now < end {
      timeline.step(through: min(end, driver.nextWake ?? end))
      driver.pump(&timeline)
    }
  }

  private mutating func grant(_ verbs: String, on resource: String, as role: String) {
    run(
      "create clusterrole \(role) --verb=\(verbs) --resource=\(resource)",
      "create clusterrolebinding \(role) --clusterrole=\(role) --user=ann")
  }

  @Test mutating func waitSeesAShortLivedStateWithoutPolling() throws {
    run("create cm flag")
    start(Self.waitForLabel)
    let sent = timeline.inputs.count
    wait(.seconds(5))
    #expect(timeline.inputs.count == sent)
    run("label cm flag state=up", "delete cm flag")
    wait(.seconds(1))
    #expect(transcript == "configmap/flag condition met\n")
    let isConnected = timeline.world.isWaiting(command: try #require(driver.number))
    #expect(!isConnected)
  }

  @Test mutating func waitOutlastsItsObject() {
    run("create cm flag")
    start(Self.waitForLabel)
    run("delete cm flag")
    wait(.seconds(2))
    #expect(exitCode == nil)
    run("create cm flag", "label cm flag state=up")
    wait(.seconds(1))
    #expect(exitCode == 0)
  }

  @Test mutating func waitOutlastsTheAPIServer() throws {
    run("create cm flag")
    start(Self.waitForLabel)
    try timeline.apply(.kill(host: "master-1", process: "kube-apiserver"))
    wait(.seconds(45))
    run("label cm flag state=up")
    wait(.seconds(90))
    #expect(transcript == "configmap/flag condition met\n")
  }

  @Test mutating func waitListsIfItMayNotWatch() {
    grant("get,list", on: "configmaps", as: "read")
    run("create cm flag")
    start(Self.waitForLabel + " --as=ann")
    #expect(transcript.contains("Failed to watch") && exitCode == nil)
    run("label cm flag state=up")
    wait(.seconds(5))
    #expect(exitCode == 0)
  }

  @Test mutating func rolloutStatusRepeatsNothingAfterARewind() {
    let before = timeline.now
    run("create deployment web --image=nginx:no-such-tag")
    start("rollout status deploy/web", for: .seconds(3))
    let printed = transcript
    let end = timeline.now
    timeline.rewind(to: before)
    timeline.advance(to: end)
    wait(.seconds(1))
    #expect(transcript == printed)
    run("delete deploy web")
    wait(.seconds(1))
    #expect(transcript == printed + "error: object has been deleted\n")
  }

  @Test mutating func logsWaitsForAWorkloadsFirstPod() {
    run("create deployment web --image=nginx:1.27 --replicas=0")
    start("logs deploy/web", for: .seconds(21))
    #expect(transcript == "error: timed out waiting for the condition\n")
    start("logs deploy/web")
    run("scale deploy web --replicas=1", "rollout status deploy/web")
    wait(.seconds(1))
    #expect(exitCode == 0)
  }

  @Test(arguments: [("", "eviction"), ("--disable-eviction", "deletion")])
  mutating func drainFailsIfItMayNotReadAPod(flag: String, action: String) {
    grant("get,list,patch", on: "nodes,daemonsets.apps", as: "cordon")
    grant("list,create,delete", on: "pods,pods/eviction", as: "evict")
    run("run one --image=nginx:1.27", "wait pod/one --for=condition=Ready")
    start("drain worker-1 --ignore-daemonsets --force --as=ann " + flag)
    #expect(exitCode == 1)
    #expect(transcript.contains("pod/one \(action) failed\n"))
    #expect(transcript.contains("cannot get resource \"pods\""))
  }

  @Test(arguments: ["", "--disable-eviction"])
  mutating func drainKeepsItsTimeout(flag: String) {
    run("run one --image=busybox:1.36 -- sleep 600", "wait pod/one --for=condition=Ready")
    start("drain worker-1 --force --timeout=2200ms " + flag, for: .milliseconds(2600))
    #expect(exitCode == 1 && transcript.contains("context deadline exceeded"))
  }

  @Test(arguments: [("false", "orphan", 1), ("True", "background", 0)])
  mutating func booleanCascadeWarnsAndActs(value: String, meaning: String, setsLeft: Int) {
    run("create deployment web --image=nginx:1.27", "rollout status deploy/web")
    start("delete deploy web --cascade=" + value, for: .seconds(10))
    #expect(exitCode == 0 && transcript.contains("can be replaced with --cascade=\(meaning).\n"))
    timeline.advance(to: timeline.now + .seconds(2))
    let sets = timeline.world.objects(.replicaSet, in: "default").count
    #expect(sets == setsLeft)
  }
}
