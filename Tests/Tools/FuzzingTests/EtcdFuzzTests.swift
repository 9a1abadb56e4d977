import Basics
import Engine
import Etcd
import Fuzzing
import Linearizability
import Scenarios
import TestSupport
import Testing

/// The histories that etcd clients observe under faults are consistent, and the checks detect
/// planted bugs.
struct EtcdFuzzTests {
  @Test func historiesArePossibleOnAnySeed() async {
    let results = await overSeeds(Repository.anySeeds(16, cutTo: 1)) { EtcdFuzzer(seed: $0).run() }
    for result in results { #expect(result.isGood, "\(result.text)") }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func `What clients see through faults is possible`() async {
    let results = await overSeeds(Array(1...16)) { EtcdFuzzer(seed: $0).run() }
    for result in results {
      #expect(result.isGood, "\(result.text)")
      #expect(!result.isUndecided, "seed \(result.seed)")
    }
    // Guard against trivial histories.
    #expect(results.reduce(0) { $0 + $1.history.count { $0.isAnswered } } > 12_000)
    #expect(results.reduce(0) { $0 + $1.history.count { $0.outcome == .unknown } } > 300)
    #expect(results.reduce(0) { $0 + $1.pastReads } > 800)
    #expect(results.reduce(0) { $0 + $1.watchEvents } > 9_000)
  }

  @Test(
    arguments: [
      // A member elected while its disk is slow announces it after another already leads a later
      // term.
      5179,
      // A stopping member rejects a watch, which must not count as a watch that misses events.
      9266,
    ] as [UInt64])
  func `A seed that was once wrong is right`(_ seed: UInt64) {
    let result = EtcdFuzzer(seed: seed).run()
    #expect(result.isGood, "\(result.text)")
  }

  /// A bug, and the name of the check that must find it.
  struct Planted: Sendable, CustomTestStringConvertible {
    let bug: PlantedBug
    let check: String
    /// The seed to try first.
    var knownSeed: UInt64 = 1

    var testDescription: String { "\(bug): \(check)" }
  }

  static let planted: [Planted] = [
    Planted(bug: .etcd(.votesNotWritten), check: InvariantMonitor.Rule.votesKept.rawValue),
    Planted(
      bug: .diskForgets(records: 60),
      check: InvariantMonitor.Rule.acknowledgedWritesSurvive.rawValue),
    Planted(
      bug: .etcd(.raft(.readsWithoutQuorum)), check: EtcdWorkload.Check.linearizable.rawValue,
      knownSeed: 134),
    Planted(bug: .etcd(.compactsOneTooFar), check: EtcdWorkload.Check.pastReads.rawValue),
    Planted(bug: .etcd(.watchGap), check: EtcdWorkload.Check.watches.rawValue),
  ]

  @Test(
    .enabled(if: Repository.playsLongTests), .enabled(if: PlantedBug.isCompiled), arguments: planted
  )
  func `A planted bug is found`(_ planted: Planted) {
    for seed in [planted.knownSeed] + Array(1...200) {
      let result = EtcdFuzzer(seed: seed, bug: planted.bug).run()
      guard result.findings.contains(planted.check) else { continue }
      print("\(planted.testDescription), seed \(seed): \(result.text.prefix(700))")
      // The same seed passes without the bug, so the bug caused the finding.
      let clean = EtcdFuzzer(seed: seed).run()
      #expect(clean.isGood, "\(clean.text)")
      return
    }
    Issue.record("\(planted.bug): not found within 200 seeds")
  }

  @Test func `The scenario of a run does the same again`() throws {
    let result = EtcdFuzzer(seed: 5).run()
    let scenario = try ScenarioReader.read(
      bytes: Array(result.scenario.text.utf8), file: "fuzz.yaml")
    var runner = ScenarioRunner(scenario)
    try runner.run()
    #expect(runner.world.digest().hexadecimal == result.digest)
    #expect(runner.outcomes.count == 4)
    #expect(runner.failed.isEmpty, "\(runner.failed)")
  }

  @Test func `A history is a line an operation, in the order of calls`() throws {
    func at(_ seconds: Int) -> Tick { .zero + .seconds(seconds) }
    let history = [
      Operation(
        client: 2, key: "k1", .get, .got(nil), call: at(3), end: at(4) + .microseconds(70),
        revision: 9),
      Operation(client: 1, key: "k1", .put("v1"), .unknown, call: at(2), end: at(2)),
      Operation(
        client: 3, key: "k1", .compareAndSwap(expected: nil, value: "v2"),
        .notSwapped(found: "v1"), call: at(5), end: at(6), revision: 9),
    ]
    #expect(
      HistoryLines.text(history, seed: 7) == """
        {"client":1,"op":"put","key":"k1","value":"v1","call":2.000000,"return":null,"result":"unknown","seed":7}
        {"client":2,"op":"get","key":"k1","value":null,"call":3.000000,"return":4.000070,"result":"ok","revision":9,"seed":7}
        {"client":3,"op":"cas","key":"k1","expected":null,"value":"v2","found":"v1","call":5.000000,"return":6.000000,"result":"mismatch","revision":9,"seed":7}

        """)
  }
}
