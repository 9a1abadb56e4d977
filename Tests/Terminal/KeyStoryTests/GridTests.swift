import Basics
import Engine
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

struct GridTests {
  /// The lines of each case follow each other after a random time.
  static let cases: [String: [String]] = [
    "scale": ["scale deployment web --replicas=9", "scale deployment web --replicas=2"],
    "rollout": ["set image deployment/web nginx=nginx:1.28", "rollout undo deployment/web"],
    "dead worker": ["fail node/worker-2", "goto 7m", "heal all"],
    "stale rules": ["fail process/worker-1/kube-proxy", "delete pod -l app=web"],
    "held loop": ["fail loop/replicaset", "scale deployment web --replicas=8", "heal all"],
    "held endpoints": ["fail loop/endpointslice", "delete pod -l app=web", "heal all"],
    "no quorum": ["fail node/master-1", "fail node/master-2", "fail node/worker-2", "heal all"],
    "strays": [
      "fail process/worker-2/kubelet", "delete pod -l app=web --force --grace-period=0",
    ],
    "no place": [#"run db --image=redis:7.4 --overrides={"spec":{"nodeSelector":{"a":"b"}}}"#],
    "quota": ["create quota few --hard=pods=9", "scale deployment web --replicas=12"],
    "two Services": ["expose deployment web --name=second --port=80", "delete pod -l app=web"],
    "no Service": ["delete service web", "delete deployment cache"],
    "many pods": ["scale deployment web --replicas=90"],
    "mixed": ["fail node/worker-1", "heal all", "delete pod --all"],
  ]

  private func play(_ name: String, seed: UInt64, bug: PlantedBug? = nil) throws -> [String] {
    var console = Console.atRest(
      Console.Start(cluster: name == "mixed" ? .mixed : .usual), bug: bug)
    console.looksAhead = false
    var chance = PRNG(seed: seed)
    var last = GridTrial(console.world)
    var falsehoods = last.falsehoods
    for line in try #require(Self.cases[name]) {
      console.make(.line(line))
      // The loops act within milliseconds, and the node controller after a minute.
      for longest: UInt64 in [4, 8, 16, 30, 60, 120, 250, 500, 1_000, 2_000, 5_000, 70_000] {
        console.edit { $0.updateSession { $0.pass(.milliseconds(Int(1 + chance.below(longest)))) } }
        let trial = GridTrial(console.world)
        falsehoods += trial.falsehoods
        for (workload, pods) in trial.order {
          let before = last.order[workload] ?? []
          guard pods.filter(before.contains) != before.filter(pods.contains) else { continue }
          falsehoods.append("the pods of \(workload) have changed places after \(line)")
        }
        last = trial
      }
    }
    #expect(last.comparedPods > 0)
    return falsehoods
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: cases.keys.sorted())
  func eachCellIsTrue(name: String) throws {
    for seed: UInt64 in 1...2 {
      let falsehoods = try play(name, seed: seed)
      #expect(falsehoods == [], "seed \(seed)")
    }
  }

  @Test func aRowThatTrustsTheSlicesIsFound() throws {
    #expect(
      try play("stale rules", seed: 1, bug: .gridTrustsSlices).contains { $0.contains("proxy") })
  }
}
