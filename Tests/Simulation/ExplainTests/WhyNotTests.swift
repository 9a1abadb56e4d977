import Basics
import Engine
import Etcd
import Explain
import Inspection
import KubeAPI
import Testing
import WorldSupport

/// "Why not" questions. Each answer names the unmet condition, the component that would act, its
/// trigger and the time.
struct WhyNotTests {
  @Test func aPodThatFitsNowhereNamesEveryNodeAndPlugin() throws {
    var world = try World.booted(seed: 31)
    try world.create(yaml: World.web(replicas: 1, cpu: "64"))
    world.advance(to: world.now + .seconds(20))
    let pod = try #require(WhyTests.pods(world).first)
    let answer = world.whyNot(.running(pod.key))
    let unmet = try #require(answer.unmet)
    #expect(unmet.words == "no node fits the pod: Insufficient cpu")
    // Each reason appears once, ordered by the number of nodes that it affects.
    #expect(
      unmet.details == [
        "master-1, master-2, master-3: TaintToleration: "
          + "node(s) had untolerated taint(s) (node-role.kubernetes.io/control-plane:NoSchedule)",
        "worker-1, worker-2: NodeResourcesFit: Insufficient cpu",
      ])
    let waiter = try #require(answer.waiter)
    #expect(waiter.who == "kube-scheduler@\(world.leaders(of: "kube-scheduler")[0])")
    #expect(waiter.evidence.contains("a node is added or changed"))
    #expect(answer.lines().count <= 6)
    let due = try #require(waiter.earliest)
    #expect(due > world.now && due < world.now + .minutes(6))
  }

  @Test func aPendingPodWithoutASchedulerWaitsForTheElection() throws {
    var world = try World.booted(masters: 1, seed: 31)
    try world.apply(.fail(Fault(.process(host: "master-1", name: "kube-scheduler"))))
    try world.create(yaml: World.web(replicas: 1))
    world.advance(to: world.now + .seconds(5))
    let pod = try #require(WhyTests.pods(world).first)
    let answer = world.whyNot(.running(pod.key))
    #expect(
      answer.summary == "The pod cannot be scheduled because kube-scheduler on master-1 is stopped."
    )
    let waiter = try #require(answer.waiter)
    #expect(waiter.who == nil)
    let action = try #require(waiter.suppressor)
    #expect(action.text(in: world) == "FAULT kube-scheduler on master-1 is stopped")
    #expect(answer.lines().count <= 6)
  }

  @Test func anEvictionIsToldStepByStep() throws {
    var world = try WhyTests.killed(after: .seconds(20))
    let pod = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-2" })
    // The eviction waits for the grace period, then for the toleration. The deletion then waits for
    // the dead kubelet.
    let early = world.whyNot(.evicted(pod.key))
    #expect(early.unmet?.words == "worker-2 still counts as Ready")
    #expect(early.waiter?.item?.topic == .grace)
    #expect(early.waiter?.who?.hasPrefix("kube-controller-manager@") == true)
    world.advance(to: world.now + .seconds(50))
    let late = world.whyNot(.evicted(pod.key))
    #expect(
      late.unmet?.words == "the pod tolerates the taint on worker-2 for now (tolerationSeconds 300)"
    )
    let due = try #require(late.waiter?.earliest)
    #expect(late.waiter?.item?.topic == .toleration)
    #expect(world.whyNot(.running(pod.key)).waiter?.suppressor != nil)
    world.advance(to: due + .seconds(2))
    let dying = world.whyNot(.gone(pod.reference))
    #expect(dying.summary == "worker-2 is off, so its kubelet cannot confirm the deletion.")
    #expect(dying.advice == "Bring worker-2 back, delete the node, or force-delete the pod.")
    #expect(dying.waiter?.who == nil)
    #expect(dying.waiter?.suppressor?.text(in: world) == "FAULT worker-2 loses power")
    for answer in [early, late, dying] { #expect(answer.lines().count <= 6) }
  }

  @Test func withoutAQuorumNobodyLeadsAndNothingIsWritten() throws {
    var world = try World.booted(seed: 31)
    try world.apply(.fail(Fault(.host("master-1"))))
    try world.apply(.fail(Fault(.host("master-2"))))
    world.advance(to: world.now + .seconds(10))
    let leader = world.whyNot(.leader("etcd"))
    #expect(leader.unmet?.words == "etcd has no quorum (1 of 3 members available, 2 needed)")
    #expect(leader.unmet?.details.contains("etcd@master-1: FAULT master-1 loses power") == true)
    #expect(leader.waiter?.who == nil)
    // The second failure is blamed, because writes still worked after the first.
    let blamed = leader.waiter?.suppressor?.text(in: world)
    #expect(blamed == "FAULT master-2 loses power")
    let ready = world.whyNot(.markedNotReady("master-2"))
    #expect(ready.unmet?.words == "the node's status cannot be updated")
    #expect(ready.waiter?.suppressor?.text(in: world) == blamed)
    let write = world.whyNot(.committed)
    #expect(write.unmet?.words == leader.unmet?.words)
    try world.apply(.heal(.host("master-1")))
    let healing = world.whyNot(.leader("etcd"))
    #expect(healing.waiter?.who == "etcd@master-1")
    #expect(healing.waiter?.item?.topic == .start)
    world.advance(to: world.now + .minutes(1))
    #expect(world.whyNot(.leader("etcd")).unmet == nil)
    #expect(world.whyNot(.committed).unmet == nil)
  }

  /// Slow disks delay writes only if the healthy members are not a majority. No other fault is
  /// blamed.
  @Test func slowDisksHoldUpWritesOnceTheyAreNeeded() throws {
    var world = try World.booted(seed: 31)
    try world.apply(.fail(Fault(.disk("master-1"))))
    let writes = world.whyNot(.committed)
    #expect(writes.unmet == nil)
    #expect(writes.requirements.contains { $0.words.hasSuffix("disk on master-1") })
    let etcd = try #require(
      world.host(named: "master-1").flatMap { world.process(.etcd, on: $0.id) })
    #expect(
      ActiveFaults(world).faultImpacts(to: etcd.id).map(\.fault) == [Fault(.disk("master-1"))])
    #expect(
      ActiveFaults(world).faultImpacts(to: etcd.id)[0].effect.contains(
        "the other 2 of 3 members are a majority"))
    try world.apply(.fail(Fault(.disk("master-2"))))
    try world.apply(.fail(Fault(.host("worker-2"))))
    let answer = world.whyNot(.committed)
    let disks = "every commit needs a slow or full disk (master-1, master-2)"
    #expect(answer.lines().contains("blocked: " + disks))
    #expect(
      answer.waiter?.suppressor?.text(in: world)
        == "FAULT the disk of master-2: fsync takes 500ms more")
    #expect(ActiveFaults(world).faultImpacts(to: etcd.id)[0].effect.contains("not a majority"))
  }

  /// The load balancer's last view of its backends is stale once it is down. Components on masters
  /// bypass it and keep their leadership.
  @Test(arguments: [
    Fault(.host("lb-1")), Fault(.process(host: "lb-1", name: "load-balancer")),
  ])
  func withoutTheLoadBalancerOnlyMastersWrite(_ fault: Fault) throws {
    var world = try World.booted(seed: 31)
    try world.apply(.fail(fault))
    let action = try #require(world.recordedInputs.last).record
    let writes = world.whyNot(.committed)
    #expect(
      writes.unmet?.words == "the load balancer is down, so clients cannot reach an API server")
    #expect(writes.waiter?.suppressor?.record == action)
    #expect(world.whyNot(.leader("kube-controller-manager")).unmet == nil)
  }

  @Test func ofManyMembersTheMissingOnesComeFirst() throws {
    var world = try World.booted(masters: 5, workers: 1, seed: 31)
    let lost = ["master-2", "master-4", "master-5"]
    for host in lost { try world.apply(.fail(Fault(.host(host)))) }
    let answer = world.whyNot(.leader("etcd"))
    let told = try #require(answer.unmet).details.prefix(lost.count)
    #expect(Array(told) == lost.map { "etcd@\($0): FAULT \($0) loses power" })
    #expect(answer.waiter?.suppressor?.text(in: world) == "FAULT master-5 loses power")
  }

  /// The grace period runs whether heartbeats are blocked or arrive but are ignored.
  @Test(arguments: [
    Fault(.process(host: "lb-1", name: "load-balancer")),
    Fault(.clock("worker-1"), .offset(.minutes(-10))),
  ])
  func aNodeIsSilentWhereverTheCauseIs(_ fault: Fault) throws {
    var world = try World.booted(seed: 31)
    try world.apply(.fail(fault))
    let action = try #require(world.recordedInputs.last).text(in: world)
    let isSilent = world.advance(to: world.now + .seconds(45), every: .seconds(1)) {
      EvictionDiagnosis($0).silentProcess(ofNode: "worker-1") != nil
    }
    #expect(isSilent)
    let answer = world.whyNot(.markedNotReady("worker-1"))
    #expect(
      answer.unmet?.words
        == "worker-1 is missing heartbeats, but the node stays Ready until its grace period ends",
      "\(answer.lines())")
    #expect(answer.requirements.first?.words.hasSuffix(": " + action) == true)
    #expect(answer.waiter?.item?.topic == .grace)
  }

  /// A master's kubelet uses the local API server.
  @Test func aMasterDoesWithoutTheLoadBalancer() throws {
    var world = try World.booted(seed: 31)
    try world.apply(.fail(Fault(.link(from: "lb-1", to: "master-1", isOneWay: false))))
    for _ in 0..<2 {
      #expect(EvictionDiagnosis(world).silentProcess(ofNode: "master-1") == nil)
      let answer = world.whyNot(.markedNotReady("master-1"))
      #expect(answer.summary == "master-1 is healthy.", "\(answer.lines())")
      world.advance(to: world.now + .seconds(30))
    }
  }

  /// Probes come from the pod's own node, so only clients on other nodes time out.
  @Test func aCutBetweenWorkersIsNoticedByNobody() throws {
    var world = try Booted.shop()
    try world.apply(
      .fail(Fault(.link(from: "worker-1", to: "worker-2", isOneWay: true))))
    world.advance(to: world.now + .seconds(20))
    let pod = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-2" })
    let service = ObjectKey(namespace: "default", name: "web")
    let answer = world.whyNot(.unrouted(service: service, address: pod.status.podIP))
    #expect(
      answer.unmet?.details.last
        == "worker-1 can't reach worker-2: FAULT link worker-1 -> worker-2 is cut")
    #expect(answer.waiter?.who == nil && answer.waiter?.earliest == nil)
    #expect(answer.summary.contains("the web pod on worker-2, which stays ready"))
    #expect(answer.lines().count <= 6)
  }

  /// An etcd alarm blocks lease renewals, so no controller manager leads and the dead node is never
  /// marked. The alarm must be cleared in etcd.
  @Test func anAlarmOfEtcdKeepsADeadNodeReady() throws {
    var world = try World.booted(seed: 31)
    let client = try #require(try world.apply(.etcdOpen(member: "master-1")))
    let full = Alarm(memberID: try #require(world.etcdMemberIDs.first), kind: .noSpace)
    try world.apply(.etcdRequest(client: client, .alarmActivate(full)))
    world.advance(to: world.now + .seconds(60))
    try world.apply(.fail(Fault(.host("worker-2"))))
    world.advance(to: world.now + .seconds(90))
    let alarm = "etcd has raised alarm NOSPACE on \(world.etcdMemberName(full.memberID))"
    let writes = world.whyNot(.committed)
    #expect(writes.unmet?.words == alarm)
    let answer = world.whyNot(.markedNotReady("worker-2"))
    #expect(answer.unmet?.words == "no controller manager is active")
    #expect(answer.unmet?.details.contains(alarm) == true, "\(answer.lines(20))")
    #expect(answer.waiter?.evidence == writes.waiter?.evidence)
    #expect(
      answer.waiter?.evidence.hasSuffix("defrag --cluster` and `etcdctl alarm disarm`") == true)
    #expect(answer.lines().count <= 6)
  }

  /// The kubelet runs but cannot start or stop pods, and reports that itself.
  @Test(arguments: [Fault.Effect.stop, .pause])
  func withoutAContainerRuntimeNothingStartsOrEnds(_ effect: Fault.Effect) throws {
    var world = try Booted.shop()
    let old = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-2" })
    try world.apply(.fail(Fault(.process(host: "worker-2", name: "containerd"), effect)))
    let struck = try #require(world.recordedInputs.last).record
    world.advance(to: world.now + .seconds(3))
    #expect(world.whyNot(.running(old.key)).unmet == nil, "containers run on")
    let node = world.whyNot(.markedNotReady("worker-2"))
    #expect(node.waiter?.who == "kubelet@worker-2")
    let due = try #require(node.waiter?.earliest)
    #expect(due > world.now + .seconds(20) && due < world.now + .seconds(45))
    try world.create(
      yaml: """
        apiVersion: v1
        kind: Pod
        metadata: {name: fresh}
        spec: {nodeName: worker-2, containers: [{name: c, image: "nginx:1.27"}]}
        """)
    try world.apply(
      .request(APIRequest(.delete, .pod, namespace: "default", name: old.metadata.name)))
    world.advance(to: world.now + .seconds(8))
    let fresh = ObjectKey(namespace: "default", name: "fresh")
    for answer in [world.whyNot(.running(fresh)), world.whyNot(.gone(old.reference))] {
      #expect(answer.summary.hasPrefix("containerd on worker-2 is "))
      #expect(answer.waiter?.suppressor?.record == struck)
    }
  }

  @Test func noNewLeaderBeforeTheLeaseRunsOut() throws {
    var world = try World.booted(seed: 31)
    let old = try #require(world.leaders(of: "kube-controller-manager").first)
    try world.apply(.fail(Fault(.process(host: old, name: "kube-controller-manager"))))
    world.advance(to: world.now + .seconds(4))
    let answer = world.whyNot(.leader("kube-controller-manager"))
    #expect(answer.unmet?.words == "no replica has taken over the leader lease yet")
    let waiter = try #require(answer.waiter)
    #expect(waiter.evidence.contains("may take the lease from \(old)"))
    let due = try #require(waiter.earliest)
    world.advance(to: due - .milliseconds(1))
    #expect(world.leaders(of: "kube-controller-manager").isEmpty)
    world.advance(to: due + .seconds(6))
    #expect(!world.leaders(of: "kube-controller-manager").isEmpty)
  }

  @Test func podsAreNotMovedBackAndSomeAskWhyNothingHappens() throws {
    var world = try WhyTests.killed(after: .seconds(400))
    try world.apply(.heal(.host("worker-2")))
    world.advance(to: world.now + .seconds(60))
    let pod = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-1" })
    let answer = world.whyNot(.rescheduled(pod.key))
    #expect(answer.unmet?.isMet == false)
    #expect(answer.waiter?.who == nil)
    #expect(answer.summary.contains("no component moves a running pod"))
    let quiet = world.whyNot(.anything)
    #expect(quiet.waiter?.item != nil)
    #expect(world.whyNot(.running(pod.key)).unmet == nil)
  }

  @Test func trafficGoesOnUntilTheChainHasToldEveryProxy() throws {
    var world = try WhyTests.killed(after: .seconds(10))
    let pod = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-2" })
    let service = ObjectKey(namespace: "default", name: "web")
    let early = world.whyNot(.unrouted(service: service, address: pod.status.podIP))
    #expect(early.unmet?.words == "worker-2 is off, but its pod is still a ready endpoint")
    #expect(early.waiter?.item?.topic == .grace)
    world.advance(to: world.now + .seconds(60))
    let late = world.whyNot(.unrouted(service: service, address: pod.status.podIP))
    // The dead node's own proxy rules are stale, but affect no traffic.
    #expect(late.requirements.count >= 3)
    for requirement in late.requirements.prefix(2) { #expect(requirement.isMet) }
  }

  /// For a selector with a typo or in the wrong namespace, the answer lists the closest matches
  /// first.
  @Test func aSelectorThatFindsNothingIsToldTheNearestLabels() throws {
    var world = try Booted.shop()
    func service(_ namespace: String, _ app: String) -> String {
      """
      apiVersion: v1
      kind: Service
      metadata: {name: lost, namespace: \(namespace)}
      spec: {selector: {app: \(app)}, ports: [{port: 80}]}
      """
    }
    try world.create(
      yaml: """
        apiVersion: v1
        kind: Pod
        metadata: {name: alone, labels: {app: alone}}
        spec: {containers: [{name: c, image: "nginx:1.27"}]}
        """)
    try world.create(yaml: service("default", "wbe"))
    try world.create(yaml: service("kube-system", "web"))
    func details(_ namespace: String) throws -> [String] {
      let key = ObjectKey(namespace: namespace, name: "lost")
      return try #require(world.whyNot(.endpoints(key)).unmet).details
    }
    let near = try details("default")
    #expect(near.count == 2 && near.last == "app=alone: alone")
    #expect(near.first?.hasPrefix("app=web: web-") == true)
    #expect(near.first?.hasSuffix(" and 3 more") == true)
    let far = try details("kube-system")
    #expect(far.first == "matching pods in other namespaces: default (4)")
  }

  @Test func beliefsDifferWhereAWatchIsCut() throws {
    var world = try WhyTests.killed(after: .zero)
    try world.apply(.heal(.host("worker-2")))
    world.advance(to: world.now + .seconds(60))
    let node = WhyTests.node("worker-1")
    let before = world.beliefs(about: node)
    #expect(before.differing.isEmpty)
    #expect(before.rows.filter { $0.holder == .etcd }.count == 3)
    #expect(before.rows.filter { $0.holder == .watchCache }.count == 3)
    #expect(before.rows.contains { $0.who == "kubelet@worker-1" && $0.holder == .informer })
    try world.apply(.fail(Fault(.host("worker-1"), .cut)))
    var request = APIRequest(.patch, .node, name: "worker-1")
    request.body = .patch(
      Patch(
        .merge,
        .object(JSONObject([("spec", .object(JSONObject([("unschedulable", .bool(true))])))]))))
    _ = try world.ask(request)
    world.advance(to: world.now + .seconds(3))
    let after = world.beliefs(about: node)
    #expect(after.differing.map(\.who) == ["kubelet@worker-1"])
    let stale = try #require(after.differing.first)
    #expect(stale.differences.contains { $0.path == "spec.unschedulable" && $0.old == "true" })
    #expect(stale.revision < after.truth.revision)
    let silence = try #require(stale.silence)
    #expect(silence > .seconds(2))
  }
}
