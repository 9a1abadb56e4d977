import Basics
import Branching
import Engine
import Explain
import KubeAPI
import Kubectl
import Scenarios
import Troubleshooting

extension Benchmark {
  /// `:why cluster` in the default cluster, two minutes after each of four mistakes.
  static let why: Benchmark = Benchmark(name: "why") {
    var world = ScenarioRunner(Scenario(name: "why", cluster: ClusterSpec(seed: 1))).world
    deploy(&world, deployments: 1, replicas: 5)
    world.converge(deadline: world.now + .minutes(5))
    let mistakes: [(inout Timeline) -> Void] = [
      { _ = try? $0.apply(.fail(Fault(.host("worker-2")))) },
      { $0.type("set image deployment/app-0 nginx=nginx:missing") },
      { $0.type("create deployment db --image=postgres") },
      {
        _ = $0.run(
          "sed -i s/:6443/:6444/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet",
          on: "worker-1", for: .seconds(5))
      },
    ]
    let timelines = mistakes.map { mistake in
      var timeline = Timeline(world)
      mistake(&timeline)
      timeline.advance(to: timeline.now + .minutes(2))
      return timeline
    }
    let stopwatch = Stopwatch()
    let times = timelines.map { timeline in
      let own = Stopwatch()
      Investigation(timeline).run()
      return own.wallSeconds
    }
    return figures(
      "why", stopwatch,
      [
        ("answers", .integer(Int64(times.count))),
        ("slowestSeconds", .number(decimal(times.max() ?? 0))),
      ])
  }

  /// `w` on a node that has lost power, among 1,000.
  static let why1000: Benchmark = Benchmark(name: "why-1000") {
    var timeline = Timeline(BigCluster(workers: 1_000, pods: 30_000).world())
    _ = try? timeline.apply(.fail(Fault(.host("worker-2"))))
    timeline.advance(to: timeline.now + .seconds(5))
    let stopwatch = Stopwatch()
    _ = WhyNot(.markedNotReady("worker-2"), in: timeline.world)
    let first = stopwatch.wallSeconds
    let lines =
      Investigation(timeline) { Checklist($0).symptoms(aboutMachine: "worker-2") }.run().report
    return figures(
      "why-1000", stopwatch,
      [
        ("firstPartSeconds", .number(decimal(first))),
        ("answer", .string(lines.map(\.text).joined(separator: " "))),
      ])
  }
}

extension Timeline {
  fileprivate mutating func type(_ line: String) {
    var invocation = KubectlInvocation(line: line)
    run(&invocation, for: .minutes(1))
  }
}
