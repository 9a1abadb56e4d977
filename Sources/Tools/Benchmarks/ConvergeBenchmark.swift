import Basics
import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios

extension Benchmark {
  /// The client rate limits of Kubernetes' own scale tests (kubemark and the 5,000-node jobs of
  /// kubernetes/test-infra). With the defaults of 20 and 50 requests per second, throttling
  /// dominates the run time.
  private static let scaleFlags: [ClusterSpec.ComponentFlag] = [
    .init(component: "kube-controller-manager", name: "kube-api-qps", value: "100"),
    .init(component: "kube-controller-manager", name: "kube-api-burst", value: "100"),
    .init(component: "kube-scheduler", name: "kube-api-qps", value: "100"),
    .init(component: "kube-scheduler", name: "kube-api-burst", value: "100"),
  ]

  static let converge100: Benchmark = converge("converge-100", workers: 100, deployments: 30)
  static let converge1000: Benchmark = converge("converge-1000", workers: 1000, deployments: 100)
  static let converge1000Defaults: Benchmark = converge(
    "converge-1000-defaults", workers: 1000, deployments: 100, flags: [])
  static let converge5000: Benchmark = converge(
    "converge-5000", workers: 5000, deployments: 1500, rest: .minutes(5))

  /// The shape of a real cluster: 100 nodes, and 3,000 pods in 300 Deployments with Services and
  /// probes. After it has converged, it idles for five minutes.
  static let convergeServices: Benchmark = Benchmark(name: "converge-services") {
    let stopwatch = Stopwatch()
    var world = World(ClusterSpec(workers: 100, zones: 3, seed: 1))
    world.powerOn()
    world.converge(deadline: world.now + .minutes(30))
    deploy(&world, services: 300)
    let isConverged = world.converge(deadline: world.now + .hours(1))
    var result = figures(
      "converge-services", stopwatch,
      [
        ("converged", .bool(isConverged)), ("events", .integer(Int64(world.events))),
        ("microsecondsPerEvent", per(stopwatch, Int(world.events))),
        ("peakMemoryMiB", .integer(Int64(Stopwatch.peakMemoryMiB))),
        ("virtualSeconds", .integer(Int64((world.now - .zero).wholeSeconds))),
      ])
    result.fields["pods"] = .integer(Int64(world.userObjects(.pod).count))
    let idle = Stopwatch.time { world.advance(to: world.now + .minutes(5)) }
    result.fields["millisecondsPerIdleMinute"] = .number(decimal(idle / 5000))
    return result
  }

  /// Applies Deployments of ten probed replicas, each with a Service.
  static func deploy(_ world: inout World, services: Int) {
    let text = (0..<services).map { application("app-\($0)") }.joined()
    guard let documents = try? ManifestReader.read(text: text, file: "services.yaml") else {
      preconditionFailure("the benchmark's manifest is invalid")
    }
    var apply = KubectlInvocation.apply(documents)
    world.run(&apply, for: .minutes(30))
  }

  private static func application(_ name: String) -> String {
    """
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec:
      replicas: 10
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec:
          containers:
          - name: web
            image: nginx:1.27
            ports: [{containerPort: 80}]
            resources: {requests: {cpu: 50m, memory: 64Mi}}
            readinessProbe: {httpGet: {path: /, port: 80}}
            livenessProbe: {httpGet: {path: /, port: 80}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: \(name)}
    spec: {selector: {app: \(name)}, ports: [{port: 80}]}

    """
  }

  /// Boots a cluster, creates Deployments of 100 replicas through the API, and waits until every pod
  /// is ready. Then it measures the speed of the idle cluster over `rest`.
  private static func converge(
    _ name: String, workers: Int, deployments: Int,
    flags: [ClusterSpec.ComponentFlag] = scaleFlags, rest: Basics.Span? = nil
  ) -> Benchmark {
    Benchmark(name: name) {
      let stopwatch: Stopwatch = Stopwatch()
      var spec: ClusterSpec = ClusterSpec(workers: workers, seed: 1)
      spec.flags = flags
      var world: World = World(spec)
      world.powerOn()
      world.converge(deadline: world.now + .minutes(30))
      deploy(&world, deployments: deployments, replicas: 100)
      let isConverged: Bool = world.converge(deadline: world.now + .hours(2))
      var result: Figures = figures(
        name, stopwatch,
        [
          ("converged", .bool(isConverged)), ("events", .integer(Int64(world.events))),
          ("flags", .array(flags.map { .string("\($0.component) --\($0.name)=\($0.value)") })),
          ("microsecondsPerEvent", per(stopwatch, Int(world.events))),
          ("nodes", .integer(Int64(workers))),
          ("peakMemoryMiB", .integer(Int64(Stopwatch.peakMemoryMiB))),
          ("virtualSeconds", .integer(Int64((world.now - .zero).wholeSeconds))),
        ])
      result.fields["pods"] = .integer(
        Int64(world.objects(.pod).count { $0.metadata.namespace == "default" }))
      if let rest {
        let time: Double = Stopwatch.time { world.advance(to: world.now + rest) }
        result.fields["speedAtRest"] = .number(decimal(Double(rest.microseconds) / time))
      }
      return result
    }
  }
}
