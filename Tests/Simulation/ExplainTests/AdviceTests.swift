import Basics
import Engine
import Etcd
import Explain
import Inspection
import KubeAPI
import TestSupport
import Testing
import WorldSupport

/// Answers must be true: following the advice fixes the problem, and predicted times hold.
struct AdviceTests {
  private let web = ObjectKey(namespace: "default", name: "web")

  @Test func adviceKeepsTheCommandsThatItShows() {
    let pod = ObjectReference(.pod, ObjectKey(namespace: "shop", name: "a"))
    let commands = [pod.kubectl("label", with: ["note=it's"]), .restart(includesNodes: true)]
    let advice: Advice = "Ask \("`someone`"), or run \(commands)"
    #expect(advice.commands == commands)
    #expect(
      advice.text
        == #"Ask `someone`, or run `kubectl label pod/a 'note=it'\''s' -n shop`, `:restart all`"#)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [false, true])
  func restartsReviveAServiceAfterARestore(isBumped: Bool) throws {
    var world = try Booted.shop()
    let snapshot = BackendFile.snapshot(of: try #require(world.etcdState(on: "master-1")))
    _ = try world.ask(APIRequest(.delete, .deployment, namespace: "default", name: "web"))
    world.advance(to: world.now + .seconds(10))
    let cluster = world.etcdInitialCluster
    for (host, _) in cluster {
      try world.apply(
        .etcdRestore(
          EtcdRestore(
            host: host, cluster: cluster, snapshot: snapshot, bump: isBumped ? 1_000_000_000 : 0)))
    }
    world.advance(to: world.now + .seconds(60))
    let answer = world.whyNot(.reachable(web))
    #expect(answer.summary.hasPrefix("All requests to web fail"))
    if isBumped {
      let leader = try #require(world.leaders(of: "kube-controller-manager").first)
      #expect(answer.summary.contains("informer cache is out of date"))
      #expect((answer.advice ?? "").hasPrefix("Restart kube-controller-manager@\(leader)"))
      try world.apply(.kill(host: leader, process: "kube-controller-manager"))
    } else {
      #expect(answer.summary.contains("from before the etcd restore"))
      #expect(
        (answer.advice ?? "").hasPrefix("Restart the control plane, the kubelets and kube-proxy"))
      for process in world.processes
      where [.apiServer, .controllerManager, .scheduler, .kubelet, .kubeProxy].contains(
        process.role)
      {
        try world.apply(.kill(host: world.hosts[process.host].name, process: process.role.name))
      }
    }
    world.advance(to: world.now + .seconds(60))
    #expect(world.whyNot(.reachable(web)).summary == "No requests to the service are failing.")
  }

  @Test func podsOfADeletedNodeGoWhenPredicted() throws {
    var world = try Booted.shop()
    let pod = try #require(WhyTests.pods(world).first { $0.spec.nodeName == "worker-2" })
    try world.apply(.fail(Fault(.cloud("worker-2"))))
    world.advance(to: world.now + .minutes(2), every: .seconds(1)) {
      $0.object(.node, ObjectKey(name: "worker-2")) == nil
    }
    world.advance(to: world.now + .seconds(1))
    let due = try #require(world.evictionDue(of: pod.key))
    world.advance(to: due - .seconds(1))
    #expect(world.whyNot(.evicted(pod.key)).waiter?.earliest == due)
    world.advance(to: due + .seconds(1))
    #expect(world.object(.pod, pod.key) == nil)
  }

  @Test func controllersReportWhatTheyComparedAndAwait() throws {
    var world = Booted.plain
    try world.create(yaml: World.web(replicas: 2, cpu: "64"))
    world.advance(to: world.now + .seconds(3))
    let decision = try #require(
      world.actions(1) { $0.controller == "replicaset-controller" && $0.kind == .decision }.first
    ).note
    #expect(decision.summary.wholeMatch(of: /creates pod web-\S+: it wants 2 and counts 0/) != nil)
    let set = try #require(world.objects(.replicaSet).first)
    let wait = "\(set.reference.text): it waits for 2 pods to become ready"
    #expect(
      world.whyNot(.acting("replicaset-controller")).summary == "It has not finished with \(wait).")
    #expect(
      world.whyNot(.reconciled(set.reference)).summary
        == "2 of 2 pods are not ready because no node fits the pod: Insufficient cpu.")
  }
}
