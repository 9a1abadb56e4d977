import Basics
import Branching
import Engine
import Etcdctl
import Explain
import Kubectl
import Manifests
import Scenarios
import TestSupport
import Testing

@testable import Troubleshooting

enum Clusters {
  private static let all = [1, 2].map { zones in
    Repository.sweep(1...2, cutTo: 1).map { seed in
      var spec = ClusterSpec(masters: 1, workers: 2, zones: zones, seed: seed)
      spec.flags = [.init(component: "etcd", name: "quota-backend-bytes", value: "4000000")]
      var world = World(spec)
      world.installSoftware()
      world.powerOn()
      world.converge(deadline: world.now + .minutes(5))
      return Timeline(world)
    }
  }

  /// One for each seed.
  static func booted(zones: Int = 1) -> [Timeline] { all[zones - 1] }

  /// With the Deployment and the Service `web`.
  static func shop() throws -> Timeline {
    var timeline = booted()[0]
    for line in [
      "create deployment web --image=nginx --replicas=3", "expose deployment web --port=80",
      "rollout status deploy/web", ":sleep 3",
    ] {
      try timeline.perform(line)
    }
    return timeline
  }
}

extension Diagnosis {
  var text: String { report.map(\.text).joined(separator: "\n") }
}

extension Timeline {
  func why(_ goal: WhyNotGoal) -> Diagnosis {
    Investigation(self) { Checklist($0).symptoms(of: goal) }.run()
  }
  func whyCluster() -> Diagnosis { Investigation(self).run() }

  mutating func exitCode(of line: String) -> Int32? {
    var invocation = KubectlInvocation(line: line)
    run(&invocation, for: .minutes(2))
    return invocation.exitCode
  }

  /// Applies a manifest in flow style, or runs a command of kubectl, etcdctl, ssh or the dashboard.
  mutating func perform(_ line: String) throws {
    let words = line.split(separator: " ").map(String.init)
    switch words[0] {
    case ":sleep": advance(to: now + .seconds(try #require(Int(words[1]))))
    case ":fail": try apply(.fail(Fault(words: Array(words.dropFirst()))))
    case ":heal": try apply(.heal(try #require(Fault.Target(words[1]))))
    case ":node": try apply(.addMachine(world.withDefaults(.init(name: "", role: .worker))))
    case ":restart":
      for input in world.restartInputs(includesNodes: words[1] == "all") { try apply(input) }
    case "ssh":
      let result = run(
        String(line.split(separator: " ", maxSplits: 2)[2]), on: words[1], for: .minutes(1))
      try #require(result.exitCode == 0, "\(line): \(result.output)")
    case "etcdctl":
      var invocation = EtcdctlInvocation(line: line)
      run(&invocation, for: .seconds(30))
      try #require(invocation.exitCode == 0, "\(line): \(invocation.errorOutput)")
    default:
      var invocation =
        line.hasPrefix("{")
        ? KubectlInvocation.apply(try ManifestReader.read(text: line, file: "incident.yaml"))
        : KubectlInvocation(line: line)
      command = RecordedCommand(invocation)
      run(&invocation, for: .minutes(2))
      command = nil
      try #require(invocation.exitCode == 0, "\(line): \(invocation.errorOutput)")
    }
  }
}
