import Basics
import Engine
import KubeAPI
import Manifests
import Scenarios
import Testing

/// Valid scenario files, and the locations and messages of errors in invalid ones.
struct ScenarioReaderTests {
  private func read(_ text: String) throws(ManifestProblem) -> Scenario {
    try ScenarioReader.read(bytes: Array(text.utf8), file: "s.yaml")
  }

  private static let head = "apiVersion: orrery/v1\nkind: Scenario\n"

  @Test(arguments: [
    ("kind: Pod\napiVersion: v1\n", "s.yaml:1:1: expected a scenario: apiVersion: orrery/v1"),
    ("apiVersion: orrery/v1\nkind: Scene\n", "s.yaml:2:7: expected kind: Scenario"),
    (head + "stages: []\n", "s.yaml:3:1: unknown field \"stages\"; expected apiVersion, kind"),
    (head + "timeline: soon\n", "s.yaml:3:11: expected a list of steps"),
    (head + "cluster: {masters: 9}\n", "s.yaml:3:20: expected a number from 1 to 7"),
    (head + "cluster: {workers: many}\n", "s.yaml:3:20: expected a number from 0 to 5000"),
    (head + "cluster: {seed: -1}\n", "s.yaml:3:17: expected a number from 0 to"),
    (head + "cluster: {etcd: zetcd}\n", "s.yaml:3:17: expected stacked or external"),
    (head + "cluster: {nodes: 3}\n", "s.yaml:3:11: unknown field \"nodes\"; expected masters"),
    (
      head + "cluster:\n  machines:\n    - {role: master}\n",
      "s.yaml:5:7: a machine needs a name"
    ),
    (
      head + "cluster:\n  machines:\n    - {name: a, role: worker}\n",
      "s.yaml:5:5: expected at least one machine with role: master"
    ),
    (
      head + "cluster:\n  machines:\n    - {name: a, role: master, cpu: lots}\n",
      "s.yaml:5:36: expected a quantity such as 4, 500m or 16Gi"
    ),
    (
      head + "cluster:\n  machines:\n    - {name: a, role: master, taints: [\"=:NoExecute\"]}\n",
      "s.yaml:5:40: a taint needs a key"
    ),
    (
      head + "timeline:\n  - explode: node/worker-1\n",
      "s.yaml:4:5: unknown step \"explode\"; expected apply, kubectl, ssh, fail, heal"
    ),
    (head + "timeline:\n  - wait\n", "s.yaml:4:5: expected a step: one of apply"),
    (
      head + "timeline:\n  - wait: soon\n",
      "s.yaml:4:11: expected a duration such as 300ms, 60s or 1h30m, not \"soon\""
    ),
    (
      head + "timeline:\n  - fail: worker-2\n",
      "s.yaml:4:11: expected node/HOST, process/HOST/NAME"
    ),
    (
      head + "timeline:\n  - fail: node/worker-2\n    how: badly\n",
      "s.yaml:5:10: \"badly\" is not an effect; expected one of corrupt-log, corrupt-value"
    ),
    (
      head + "timeline:\n  - fail: link/a/b\n    loss: 120\n",
      "s.yaml:5:11: loss needs a number from 0 to 100, such as loss 20"
    ),
    (
      head + "timeline:\n  - kill: node/worker-2\n", "s.yaml:4:11: expected process/HOST/NAME"
    ),
    (
      head + "timeline:\n  - wait: 5s\n    timeout: 1s\n",
      "s.yaml:5:5: unknown field \"timeout\" beside wait"
    ),
    (
      head + "timeline:\n  - kubectl: get pods | wc -l\n",
      "s.yaml:4:14: there is no shell here for `|`"
    ),
    (
      head + "timeline:\n  - kubectl: get pods\n    exitCode: 300\n",
      "s.yaml:5:15: expected a number from 0 to 255"
    ),
    (
      head + "timeline:\n  - expect: {podz: {ready: 1}}\n",
      "s.yaml:4:14: unknown predicate \"podz\"; expected converged, pods, node"
    ),
    (
      head + "timeline:\n  - expect: {pods: {selector: \"a in\"}}\n",
      "s.yaml:4:31: "
    ),
    (
      head + "timeline:\n  - expect: {pods: {redy: 1}}\n",
      "s.yaml:4:21: unknown field \"redy\"; expected selector"
    ),
    (
      head + "timeline:\n  - expect: {node: worker-1}\n",
      "s.yaml:4:13: a node's predicate needs condition and status, or taint"
    ),
    (
      head + "timeline:\n  - expect: {event: {type: Bad}}\n",
      "s.yaml:4:28: expected Normal or Warning"
    ),
    (
      head + "timeline:\n  - expect: {traffic: shop}\n",
      "s.yaml:4:13: a traffic predicate needs atLeast or atMost"
    ),
    (
      head + "timeline:\n  - fail: node/worker-1\n    count: 2\n",
      "s.yaml:5:12: count is of pods chosen by their labels"
    ),
    (
      head + "timeline:\n  - fail: container/default/app==web=1\n",
      "s.yaml:4:11: "
    ),
    (
      head + "timeline:\n  - expect: {leader: kube-proxy}\n",
      "s.yaml:4:22: expected one of etcd, kube-scheduler"
    ),
    (
      head + "timeline:\n  - expect: {object: {kind: Gizmo, name: x}}\n",
      "s.yaml:4:29: unknown kind \"Gizmo\""
    ),
    (
      head + "timeline:\n  - expect: {field: {kind: pod, name: x, path: \"a[\"}}\n",
      "s.yaml:4:48: \"a[\" is no path"
    ),
    (
      head
        + "timeline:\n  - apply: [{apiVersion: v1, kind: Pod, metadata: {name: x}, spec: {cont: 1}}]\n",
      "s.yaml:4:"
    ),
    (head + "timeline:\n  - apply: absent.yaml\n", "absent.yaml: "),
    (head + "timeline: [\n", "s.yaml:"),
  ])
  func refuses(_ text: String, _ expected: String) {
    let problem = #expect(throws: ManifestProblem.self) { _ = try read(text) }
    let said = problem?.description ?? ""
    #expect(said.hasPrefix(expected), "said: \(said)")
  }

  @Test func theLargestSeedIsRecordedAndReadBack() throws {
    let recording = Recording(ClusterSpec(seed: .max))
    let scenario = try read(recording.header(name: "largest") + "  - heal: all\n")
    #expect(scenario.cluster.seed == .max)
  }

  @Test(arguments: ["within", "timeout"])
  func eitherWordSaysHowLongAStepMayTake(_ word: String) throws {
    let scenario = try read(
      Self.head + """
        timeline:
          - until: converged
            \(word): 7s
          - expect: {leader: etcd}
            \(word): 7s
          - expect: {\(word): 7s, endpoints: shop, ready: 6}
          - kubectl: get pods
            \(word): 7s
        """)
    let limits = scenario.steps.map { step -> Span? in
      switch step.action {
      case .until(_, let span), .expect(_, let span): span
      default: step.timeout
      }
    }
    #expect(limits.count == 4)
    #expect(limits.allSatisfy { $0 == .seconds(7) }, "\(limits)")
  }

  /// A label's key may have a slash in it.
  @Test(arguments: [
    ("container/default/app=web", "app=web", ""),
    ("container/default/app.kubernetes.io/name=web/nginx", "app.kubernetes.io/name=web", "nginx"),
    ("container/default/web-1/nginx", "web-1", "nginx"),
  ])
  func readsWhichPodsAreMeant(_ target: String, _ pod: String, _ container: String) throws {
    let scenario = try read(Self.head + "timeline:\n  - fail: \(target)\n")
    guard case .fail(let fault)? = scenario.steps.first?.action else {
      Issue.record("no fault")
      return
    }
    let key = ObjectKey(namespace: "default", name: pod)
    #expect(fault.target == .container(pod: key, name: container))
  }

  @Test func readsEverything() throws {
    let scenario = try read(
      Self.head + """
        metadata: {name: all, title: All of it}
        cluster:
          etcd: external
          etcdMembers: 5
          masters: 2
          workers: 4
          zones: 2
          seed: 7
          flags: {kube-controller-manager: {node-monitor-grace-period: 20s}}
        timeline:
          - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
          - kubectl: get pods -l 'app in (a, b)'
            exitCode: 1
            output: No resources
          - fail: link/master-1->worker-1
            delay: 30ms
          - fail: process/master-1/kube-scheduler
            how: pause
          - fail: clock/worker-1
            offset: -5s
          - heal: link/master-1->worker-1
          - heal: all
          - kill: process/master-1/etcd
          - wait: 1m30s
          - until: {etcd: {quorum: true, healthy: 5, revisionAtLeast: 3}}
            timeout: 1m
          - expect: {within: 10m, pods: {selector: app=shop, ready: 6}}
          - expect: {field: {kind: deployment, name: web, path: spec.replicas, equals: 3}}
        """)
    #expect(scenario.name == "all" && scenario.title == "All of it")
    #expect(scenario.cluster.etcd == .external && scenario.cluster.seed == 7)
    #expect(scenario.cluster.machines.map(\.role).filter { $0 == .etcd }.count == 5)
    #expect(scenario.cluster.masters.count == 2 && scenario.cluster.workers.count == 4)
    #expect(Set(scenario.cluster.machines.map(\.zone)) == ["zone-1", "zone-2"])
    #expect(
      scenario.cluster.duration("kube-controller-manager", "node-monitor-grace-period")
        == .seconds(20))
    #expect(scenario.steps.count == 12)
    #expect(scenario.steps[0].source == "s.yaml:13")
    guard case .kubectl(let words, exitCode: 1) = scenario.steps[1].action else {
      Issue.record("\(scenario.steps[1])")
      return
    }
    #expect(scenario.steps[1].expectedOutput == "No resources")
    #expect(words == ["get", "pods", "-l", "app in (a, b)"])
    guard case .fail(let delay) = scenario.steps[2].action,
      case .fail(let pause) = scenario.steps[3].action,
      case .fail(let clock) = scenario.steps[4].action
    else {
      Issue.record("three faults")
      return
    }
    #expect(
      delay
        == Fault(
          .link(from: "master-1", to: "worker-1", isOneWay: true), .delay(.milliseconds(30))))
    #expect(pause == Fault(.process(host: "master-1", name: "kube-scheduler"), .pause))
    #expect(clock == Fault(.clock("worker-1"), .offset(.seconds(-5))))
    guard case .expect(.pods(let pods), within: let within) = scenario.steps[10].action else {
      Issue.record("\(scenario.steps[10])")
      return
    }
    #expect(pods.ready == 6 && within == .minutes(10))
  }

  @Test func unquotedScalarsMeanWhatTheySay() throws {
    try expectPasses(
      """
      - expect: {node: worker-1, condition: Ready, status: True}
      - expect: {node: worker-1, condition: DiskPressure, status: false}
      - expect:
          object:
            {kind: node, name: worker-1, path: "status.conditions[?(@.type=='Ready')].status",
             equals: True}
      - {kubectl: auth can-i list pods, output: yes}
      - etcdctl: put 010 1.0
      - {etcdctl: get 010, output: 010}
      - {etcdctl: get 010, output: 1.0}
      """)
  }
}

/// Parsing and printing fault targets.
struct FaultTargetTests {
  @Test(arguments: [
    "node/worker-2", "process/master-1/kube-scheduler", "link/master-1/master-2",
    "link/master-1->master-2", "disk/master-1", "clock/worker-1", "zone/zone-1", "cloud/worker-1",
  ])
  func roundTrips(_ text: String) throws {
    #expect(try #require(Fault.Target(text)).text == text)
  }

  @Test(arguments: [("etcd/master-1", "process/master-1/etcd"), ("host/a", "node/a")])
  func synonyms(_ text: String, _ full: String) {
    #expect(Fault.Target(text)?.text == full)
  }

  @Test(arguments: [
    "", "worker-2", "node/", "/worker-2", "node/a/b", "process/a", "link/a", "link/a->", "link/->b",
    "rack/a", "node//a",
  ])
  func refuses(_ text: String) {
    #expect(Fault.Target(text) == nil)
  }

  @Test(arguments: [
    (Fault(.host("worker-9")), "no host \"worker-9\"; there are lb-1, master-1"),
    (Fault(.process(host: "worker-1", name: "etcd")), "no process \"etcd\" on worker-1; it runs"),
    (Fault(.disk("worker-1")), "worker-1 has no etcd member"),
    (Fault(.zone("zone-9")), "no zone \"zone-9\""),
    (Fault(.link(from: "worker-1", to: "worker-1", isOneWay: false)), "a link needs two hosts"),
    (
      Fault(.host("worker-1"), .loss(percent: 3)),
      "node/worker-1 does not support that fault; expected power, shutdown, cut, "
        + "memory-pressure, disk-pressure"
    ),
    (Fault(.clock("worker-1"), .rate(perMillion: 0)), "a clock's rate must be above 0"),
  ])
  func worldRefuses(_ fault: Fault, _ words: String) {
    var world = World(ClusterSpec(workers: 1))
    let problem = #expect(throws: FaultProblem.self) { try world.apply(.fail(fault)) }
    #expect(problem?.message.hasPrefix(words) ?? false, "\(problem?.message ?? "")")
    #expect(world.activeFaults.isEmpty)
  }
}
