import Basics
import Branching
import Engine
import Fuzzing
import Inspection
import KubeAPI
import Kubectl
import Lessons
import Manifests
import Scenarios

/// Something that happens to a cluster, to be played on the screen.
package struct Situation: Sendable {
  package let name: String
  package let timeline: Timeline
  /// How long to go on after the last input.
  let tail: Span

  /// One fault, failing workload, story, drill and run of the fuzzer, and some scenes of a lesson.
  /// Consecutive seeds go through each list, so a hundred cover all.
  package static func all(seed: UInt64) throws -> [Situation] {
    let base = try shop(seed: seed)
    let faults = faults(in: base)
    return [
      try fault(faults[Int(seed % UInt64(faults.count))], in: base),
      try workload(Int(seed % UInt64(failingSpecs.count)), in: base), try drill(seed: seed),
      try fuzzed(seed: seed), try story(Int(seed % 1_000), in: base),
    ] + (try scenes(seed: seed))
  }

  /// A converged cluster with one application. Most take turns, as a dashboard's does.
  package static func shop(seed: UInt64, etcd: ClusterSpec.EtcdTopology = .stacked) throws -> World
  {
    var spec = ClusterSpec(
      masters: seed % 5 == 0 ? 1 : 3, workers: 3, zones: 3, etcd: etcd, seed: seed)
    spec.takesTurns = seed % 7 != 4
    var world = World(spec)
    world.installSoftware()
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    let type = ["ClusterIP", "NodePort", "LoadBalancer"][Int(seed % 3)]
    try world.apply(
      manifest: deployment(
        "web",
        "image: nginx, readinessProbe: {httpGet: {port: 80}}, livenessProbe: {httpGet: {port: 80}}")
    )
    world.type("expose deployment web --port=80 --type=\(type)")
    if seed % 6 == 3 { world.type("create ingress web --rule=web.example/*=web:80") }
    world.advance(to: world.now + .seconds(5))
    world.converge(deadline: world.now + .minutes(5))
    return world
  }

  // MARK: Faults

  /// Every effect on every kind of target.
  static func faults(in world: World) -> [Fault] {
    let master =
      world.leaders(of: world.spec.seed % 2 == 0 ? "etcd" : "kube-controller-manager").first
      ?? "master-1"
    let pod = world.userObjects(.pod).first?.key.text ?? ""
    let targets =
      [
        "node/worker-2", "node/" + master, "link/worker-1/worker-2", "link/worker-2->lb-1",
        "link/\(master)/lb-1",
      ]
      + ["kubelet", "containerd", "kube-proxy"].map { "process/worker-2/" + $0 }
      + ["etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"].map {
        "process/\(master)/" + $0
      }
      + ["process/lb-1/load-balancer", "disk/" + master, "clock/worker-2", "clock/" + master]
      + [
        "zone/" + (world.host(named: "worker-2")?.zone ?? ""), "cloud/worker-2", "container/" + pod,
      ]
    return targets.compactMap { Fault.Target($0) }.flatMap { target in
      target.effects.map { Fault(target, $0) }
    }
  }

  package static func fault(_ fault: Fault, in world: World) throws -> Situation {
    var timeline = Timeline(world)
    timeline.advance(to: timeline.now + .seconds(1))
    // A cluster may not support it, as a small one has no second zone.
    if case .success = Result(catching: { try timeline.apply(.fail(fault)) }), !fault.isMomentary {
      timeline.advance(to: timeline.now + .seconds(world.spec.seed % 4 == 0 ? 400 : 75))
      try timeline.apply(.healAll)
    }
    return Situation(
      name: fault.words.joined(separator: " "), timeline: timeline, tail: .minutes(1))
  }

  // MARK: Workloads

  private static func deployment(_ name: String, _ container: String, pod: String = "") -> String {
    """
    {apiVersion: apps/v1, kind: Deployment, metadata: {name: \(name)}, spec: {replicas: 3,
      selector: {matchLabels: {app: \(name)}}, template: {metadata: {labels: {app: \(name)}},
      spec: {containers: [{name: main, \(container)}], \(pod)}}}}
    """
  }

  /// A container, and other fields of its pod, for each way to fail.
  private static let failingSpecs: [(container: String, pod: String)] = [
    ("image: busybox, command: [sh, -c, exit 1]", ""),
    ("image: busybox, command: [sh, -c, sleep 12; exit 2]", ""),
    ("image: busybox", ""), ("image: 'nginx:missing'", ""), ("image: postgres", ""),
    ("image: nginx, readinessProbe: {httpGet: {port: 81}}", ""),
    ("image: nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 40}", ""),
    ("image: nginx, livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 4}", ""),
    ("image: nginx, resources: {requests: {cpu: 64}}", ""),
    ("image: nginx, resources: {limits: {memory: 1Mi}}", ""),
    ("image: nginx, envFrom: [{secretRef: {name: absent}}]", ""),
    ("image: nginx", "serviceAccountName: absent"),
    (
      "image: nginx, volumeMounts: [{name: v, mountPath: /v}]",
      "volumes: [{name: v, configMap: {name: absent}}]"
    ),
    ("image: nginx", "volumes: [{name: v, persistentVolumeClaim: {claimName: absent}}]"),
    ("image: nginx", "initContainers: [{name: init, image: busybox, command: ['false']}]"),
    ("image: nginx", "schedulerName: absent"), ("image: 'nginx:1.28'", ""),
  ]

  /// A new workload, or a rollout of the running one.
  package static func workload(_ index: Int, in world: World) throws -> Situation {
    let (container, pod) = failingSpecs[index]
    var timeline = Timeline(world)
    timeline.advance(to: timeline.now + .seconds(1))
    try timeline.apply(
      manifest: deployment(world.spec.seed % 2 == 0 ? "web" : "other", container, pod: pod))
    return Situation(name: container + " " + pod, timeline: timeline, tail: .seconds(100))
  }

  // MARK: Drills and the fuzzer

  private static func drill(seed: UInt64) throws -> Situation {
    let sources = try DrillLibrary().drills
    let source = sources[Int(seed % UInt64(sources.count))]
    return Situation(
      name: "drill " + source.id,
      timeline: try Lessons.Incident(Drill(source, seed: seed)).timeline, tail: .seconds(45))
  }

  package static func fuzzed(seed: UInt64) throws -> Situation {
    let scenario = Fuzzer(seed: seed, span: .minutes(2), recovery: .seconds(30)).run().scenario
    var runner = ScenarioRunner(
      try ScenarioReader.read(bytes: Array(scenario.text.utf8), file: "fuzz.yaml"))
    var timeline = Timeline(runner.world)
    while !runner.isFinished, try runner.runNext() {}
    timeline.follow(runner)
    return Situation(name: "fuzz", timeline: timeline, tail: .seconds(10))
  }
}

extension OwnAPIAccess {
  mutating func type(_ line: String) {
    var invocation = KubectlInvocation(line: line)
    run(&invocation, for: .seconds(30))
  }

  mutating func apply(manifest: String, registry: ResourceRegistry = ResourceRegistry()) throws {
    var invocation = KubectlInvocation.apply(
      try ManifestReader.read(
        bytes: Array(("---\n" + manifest).utf8), file: "sweep.yaml", registry: registry))
    run(&invocation, for: .seconds(30))
  }
}
