import Basics
import ControllerRuntime
import KubeAPI
import KubeScheduler
import Testing

/// The scheduler's externally visible behaviour.
@Suite struct SchedulerProcessTests {
  private func cluster(nodes: Int = 2, cores: Int64 = 4) -> FakeCluster {
    var cluster = FakeCluster()
    for number in 1...max(nodes, 1) where nodes > 0 {
      cluster.put(makeNode("worker-\(number)", cores: cores))
    }
    cluster.start()
    return cluster
  }

  @Test func becomesLeaderThenBinds() {
    var cluster = cluster()
    #expect(cluster.messages(.leadership) == ["master-1_a became leader"])
    cluster.put(makePod("web-1"))
    #expect(cluster.bindings.count == 1)
    #expect(cluster.pod("web-1")?.spec.nodeName == cluster.bindings[0].node)
    let decision = cluster.messages(.decision)[0]
    #expect(decision.hasPrefix("chose \(cluster.bindings[0].node) for pod default/web-1: "))
    #expect(decision.contains("2 of 2 nodes feasible, score "))
    let event = cluster.events.first { $0.reason == "Scheduled" }
    #expect(
      event?.message == "Successfully assigned default/web-1 to \(cluster.bindings[0].node)")
    #expect(event?.component == "default-scheduler" && event?.action == "Binding")
    #expect(event?.reportingInstance == "default-scheduler-master-1")
    #expect(event?.eventTime != nil && event?.firstTimestamp == nil && event?.count == 0)
  }

  @Test func spreadsByFreeCapacity() {
    var cluster = cluster(nodes: 4)
    for number in 1...8 {
      cluster.put(makePod("web-\(number)", milliCPU: 500))
      cluster.run(for: .milliseconds(5))
    }
    for number in 1...4 {
      #expect(cluster.bindings.filter { $0.node == "worker-\(number)" }.count == 2)
    }
  }

  @Test func failureSaysWhyAndAFreedNodeHelps() {
    var cluster = cluster(nodes: 1, cores: 1)
    cluster.put(makePod("big", milliCPU: 900))
    cluster.put(makePod("late", milliCPU: 500))
    cluster.run(for: .milliseconds(5))
    let condition = cluster.pod("late")?.status.conditions["PodScheduled"]
    #expect(condition?.status == "False")
    #expect(condition?.reason == "Unschedulable")
    #expect(
      condition?.message
        == "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: "
        + "0/1 nodes are available: 1 No preemption victims found for incoming pod.")
    #expect(cluster.events.contains { $0.reason == "FailedScheduling" && $0.type == "Warning" })
    #expect(cluster.scheduler.observe().unschedulableCount == 1)
    #expect(cluster.scheduler.observe().unschedulable[0].rejectors == [.nodeResourcesFit])

    cluster.delete(.pod, ObjectKey(namespace: "default", name: "big"))
    cluster.run(for: .seconds(3))
    #expect(cluster.pod("late")?.spec.nodeName == "worker-1")
  }

  @Test func onlyEventsThatMatterRetry() {
    var cluster = cluster(nodes: 1, cores: 1)
    cluster.put(makePod("big", milliCPU: 2000))
    cluster.run(for: .seconds(1))
    let tries = cluster.scheduler.observe().failedCount
    var node = makeNode("worker-1", cores: 1)
    node.metadata.labels["colour"] = "blue"
    cluster.put(node)
    cluster.run(for: .seconds(20))
    #expect(cluster.scheduler.observe().failedCount == tries)
    cluster.put(makeNode("worker-2", cores: 4))
    cluster.run(for: .seconds(2))
    #expect(cluster.pod("big")?.spec.nodeName == "worker-2")
  }

  @Test func unschedulablePodIsTriedAgainAfterFiveMinutes() {
    var cluster = cluster(nodes: 1, cores: 1)
    cluster.put(makePod("big", milliCPU: 2000))
    cluster.run(for: .minutes(5))
    #expect(cluster.scheduler.observe().failedCount == 1)
    cluster.run(for: .seconds(31))
    #expect(cluster.scheduler.observe().failedCount == 2)
  }

  @Test func unschedulablePodsAreLookedThroughAtEvenTimes() {
    var cluster = cluster(nodes: 1, cores: 1)
    cluster.run(for: .seconds(10))
    cluster.put(makePod("big", milliCPU: 2000))
    // The pod's five minutes end at 310 s. The flush runs every 30 s from startup, so next at 330
    // s.
    let due = Tick.zero + .seconds(330)
    #expect(cluster.scheduler.deadlines().contains { $0.due == due && $0.topic == .scheduling })
    cluster.run(for: .seconds(319))
    #expect(cluster.scheduler.observe().failedCount == 1)
    cluster.run(for: .seconds(1))
    #expect(cluster.scheduler.observe().failedCount == 2)
  }

  @Test func anyChangeOfTaintsRetriesThoseRefusedForOtherReasons() {
    var cluster = cluster(nodes: 2, cores: 1)
    cluster.put(makePod("big", milliCPU: 2000))
    cluster.run(for: .seconds(5))
    #expect(cluster.scheduler.observe().failedCount == 1)
    var node = makeNode("worker-1", cores: 1)
    node.spec.taints = [Taint(key: "node.kubernetes.io/not-ready", effect: "NoSchedule")]
    cluster.put(node)
    cluster.run(for: .seconds(1))
    #expect(cluster.scheduler.observe().failedCount == 2)
    #expect(
      cluster.pod("big")?.status.conditions["PodScheduled"]?.message.hasPrefix(
        "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s).") == true)
  }

  /// The main obstacle is the workers' capacity, not the single master's taint.
  @Test func whatRefusedMostNodesIsNamedFirst() {
    var cluster = cluster(nodes: 3, cores: 1)
    var master = makeNode("master-1")
    master.spec.taints = [Taint(key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule")]
    cluster.put(master)
    cluster.put(makePod("big", milliCPU: 2000))
    cluster.run(for: .seconds(5))
    let waiting = cluster.scheduler.observe().unschedulable
    #expect(waiting.map(\.rejectors) == [[.nodeResourcesFit, .taintToleration]])
  }

  @Test func gatedPodWaitsForItsGates() {
    var cluster = cluster()
    var pod = makePod("gated")
    pod.spec.schedulingGates = ["example.com/wait"]
    cluster.put(pod)
    cluster.run(for: .minutes(6))
    #expect(cluster.bindings.isEmpty)
    #expect(cluster.scheduler.observe().unschedulable[0].gate == .schedulingGates)
    pod = cluster.pod("gated") ?? pod
    pod.spec.schedulingGates = []
    cluster.put(pod)
    #expect(cluster.bindings.count == 1)
  }

  @Test func refusedBindingIsTriedAgainAfterBackoff() {
    var cluster = cluster()
    cluster.refusesBindings = true
    cluster.put(makePod("web-1"))
    #expect(cluster.scheduler.observe().podCount == 0)
    #expect(cluster.scheduler.observe().backoffCount == 1)
    #expect(cluster.pod("web-1")?.status.conditions["PodScheduled"]?.reason == "SchedulerError")
    cluster.refusesBindings = false
    cluster.run(for: .milliseconds(500))
    #expect(cluster.bindings.isEmpty)
    cluster.run(for: .seconds(3))
    #expect(cluster.bindings.count == 1)
    #expect(cluster.scheduler.observe().podCount == 1)
  }

  @Test func aStatusThatWasRefusedIsWrittenAgain() {
    var cluster = cluster(nodes: 1, cores: 1)
    cluster.refusedPatches = 3
    cluster.put(makePod("big", milliCPU: 2000))
    // Retries come after 10, 50 and 250 ms, each with up to 10% jitter.
    cluster.run(for: .milliseconds(300))
    #expect(cluster.pod("big")?.status.conditions["PodScheduled"] == nil)
    cluster.run(for: .milliseconds(50))
    #expect(cluster.pod("big")?.status.conditions["PodScheduled"]?.status == "False")
    #expect(cluster.scheduler.observe().failedCount == 1)
  }

  @Test func aRefusedBindingMakesRoomForOthers() {
    var config = SchedulerProcess.Config(identity: "master-1_a")
    // Schedule both pods at once, so that the second finds the node full while the first is being
    // bound.
    config.cycleTime = .zero
    var cluster = FakeCluster(config)
    cluster.refusesBindings = true
    cluster.put(makeNode("worker-1", cores: 1))
    for name in ["first", "second"] { cluster.put(makePod(name, milliCPU: 900)) }
    cluster.start()
    #expect(cluster.events.contains { $0.message.contains("1 Insufficient cpu") })
    #expect(cluster.scheduler.observe().unschedulableCount == 0)
    #expect(cluster.scheduler.observe().backoffCount == 2)
  }

  @Test func nominationsStayWhereNobodyIsRemoved() {
    var cluster = cluster(nodes: 1, cores: 1)
    var going = makePod("going", milliCPU: 900)
    going.spec.nodeName = "worker-1"
    going.metadata.deletionTimestamp = Timestamp.powerOn
    cluster.put(going)
    for (name, priority) in [("middle", Int32(5)), ("high", 10)] {
      cluster.put(makePod(name, milliCPU: 900, priority: priority))
      cluster.run(for: .milliseconds(5))
    }
    #expect(cluster.deletions.isEmpty)
    #expect(cluster.pod("middle")?.status.nominatedNodeName == "worker-1")
    #expect(cluster.pod("high")?.status.nominatedNodeName == "worker-1")
  }

  @Test func preemptsTheLessImportant() {
    var cluster = cluster(nodes: 1, cores: 1)
    var low = makePod("low", milliCPU: 900)
    low.metadata.generation = 3
    cluster.put(low)
    cluster.run(for: .milliseconds(5))
    cluster.put(makePod("high", milliCPU: 900, priority: 1000))
    cluster.run(for: .milliseconds(5))
    #expect(cluster.deletions == ["low"])
    let condition = cluster.pod("low")?.status.conditions["DisruptionTarget"]
    #expect(condition?.reason == "PreemptionByScheduler")
    #expect(condition?.observedGeneration == 3)
    #expect(cluster.pod("high")?.status.nominatedNodeName == "worker-1")
    #expect(
      cluster.pod("high")?.status.conditions["PodScheduled"]?.message
        == "0/1 nodes are available: 1 Insufficient cpu.")
    #expect(cluster.events.contains { $0.reason == "Preempted" })
    // The freed capacity is reserved for the nominated pod: a pod without higher priority cannot
    // take it.
    cluster.delete(.pod, ObjectKey(namespace: "default", name: "low"))
    cluster.run(for: .seconds(3))
    #expect(cluster.pod("high")?.spec.nodeName == "worker-1")
  }

  @Test func withoutNodesItSaysSo() {
    var cluster = cluster(nodes: 0)
    cluster.put(makePod("web-1"))
    #expect(
      cluster.pod("web-1")?.status.conditions["PodScheduled"]?.message
        == "no nodes available to schedule pods")
    cluster.put(makeNode("worker-1"))
    cluster.run(for: .seconds(12))
    #expect(cluster.bindings.count == 1)
  }

  @Test func podsWithClaimsFindNoNode() {
    var cluster = cluster()
    func volume(_ source: String, _ fields: [(String, JSONValue)]) -> Volume {
      var volume = Volume()
      volume.name = "data"
      volume.carried = Carried(JSONObject([(source, .object(JSONObject(fields)))]))
      return volume
    }
    var claiming = makePod("claiming")
    claiming.spec.volumes = [volume("persistentVolumeClaim", [("claimName", .string("nope"))])]
    var ephemeral = makePod("ephemeral")
    ephemeral.spec.volumes = [volume("ephemeral", [])]
    var empty = makePod("empty")
    empty.spec.volumes = [volume("emptyDir", [])]
    for pod in [claiming, ephemeral, empty] {
      cluster.put(pod)
      cluster.run(for: .milliseconds(5))
    }
    #expect(cluster.bindings.map(\.pod) == ["empty"])
    func message(_ name: String) -> String? {
      cluster.pod(name)?.status.conditions["PodScheduled"]?.message
    }
    let text = "0/2 nodes are available: persistentvolumeclaim \"nope\" not found. not found"
    #expect(message("claiming") == text)
    #expect(cluster.events.contains { $0.reason == "FailedScheduling" && $0.message == text })
    #expect(
      message("ephemeral")
        == "0/2 nodes are available: waiting for ephemeral volume controller to create the "
        + "persistentvolumeclaim \"ephemeral-data\". not found")
    let verdicts = cluster.scheduler.verdicts(for: claiming.key)?.nodes ?? []
    #expect(
      verdicts.map(\.reasons)
        == Array(repeating: ["persistentvolumeclaim \"nope\" not found"], count: 2))
    let rejectors = cluster.scheduler.observe().unschedulable.flatMap(\.rejectors).sorted()
    #expect(rejectors == [.volumeRestrictions, .volumeBinding])
  }

  @Test func losingTheLeaseEndsTheProcess() {
    var cluster = cluster()
    cluster.run(for: .seconds(20))
    #expect(cluster.exits.isEmpty)
    cluster.ignoresLease = true
    cluster.run(for: .seconds(13))
    #expect(cluster.exits == ["leaderelection lost"])
  }

  @Test func terminationReleasesTheLease() {
    var cluster = cluster()
    cluster.terminate()
    #expect(cluster.exits == ["terminated"])
    let lease = cluster.objects[.lease]?.first?.value.lease
    #expect(lease?.spec.holderIdentity == "")
    #expect(lease?.spec.leaseDurationSeconds == 1)
  }

  @Test func survivesADroppedConnection() {
    var cluster = cluster()
    cluster.disconnect()
    cluster.run(for: .seconds(5))
    cluster.put(makePod("web-1"))
    cluster.run(for: .seconds(5))
    #expect(cluster.bindings.count == 1)
  }

  @Test func otherSchedulersPodsAreLeftAlone() {
    var cluster = cluster()
    var pod = makePod("theirs")
    pod.spec.schedulerName = "somebody-else"
    cluster.put(pod)
    cluster.run(for: .seconds(5))
    #expect(cluster.bindings.isEmpty)
  }

  @Test func sameSeedSameChoices() {
    func play(_ seed: UInt64) -> (nodes: [String], digest: UInt64) {
      var cluster = FakeCluster(seed: seed)
      for number in 1...10 { cluster.put(makeNode("worker-\(number)")) }
      cluster.start()
      for number in 1...20 {
        cluster.put(makePod("web-\(number)", milliCPU: 0))
        cluster.run(for: .milliseconds(3))
      }
      var digest = Digest()
      cluster.scheduler.digest(into: &digest)
      return (cluster.bindings.map(\.node), digest.value)
    }
    let (first, again, other) = (play(1), play(1), play(2))
    #expect(first.nodes == again.nodes)
    #expect(first.digest == again.digest)
    #expect(first.nodes != other.nodes)
  }

  @Test func lastDecisionCanBeSeen() {
    var cluster = cluster(nodes: 3)
    var cordoned = makeNode("worker-3")
    cordoned.spec.unschedulable = true
    cluster.put(cordoned)
    cluster.put(makePod("web-1"))
    let decision = cluster.scheduler.observe().lastDecision
    #expect(decision?.pod.name == "web-1")
    #expect(decision?.feasibleCount == 2)
    #expect(decision?[node: "worker-3"]?.plugin == .nodeUnschedulable)
    #expect(decision?[node: "worker-3"]?.reasons == ["node(s) were unschedulable"])
    let scores = decision?[node: "worker-1"]?.scores ?? []
    #expect(
      scores.reduce(0) { $0 + $1.weighted } == decision?[node: "worker-1"]?.total)
  }
}
