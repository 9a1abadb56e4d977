import ArgumentParser
import Basics
import Engine
import FileAccess
import Fuzzing
import Platform
import Scenarios
import ScreenSweep

/// `orrery fuzz`: checks invariants and convergence under random clusters, workloads and faults,
/// and checks that standalone etcd is linearizable.
struct FuzzCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fuzz", abstract: "Random faults against the invariants, over seeds.",
    discussion: """
      Each seed is run twice: as a whole cluster under a load, and as etcd alone under outside \
      clients. A history has one operation a line, in the order of calls: see --history. Exit code \
      3 means that a seed failed. Each failure is shrunk to the faults that matter and written to \
      the working directory as a scenario, fuzz-SEED.yaml, for `orrery run`.
      """)

  @Option(help: "The first seed.") var seed: UInt64 = 1
  @Option(help: "How many seeds.") var seeds = 1
  @Option(name: .customLong("for"), help: "Virtual time of the cluster under faults for each seed.")
  var span = "10m"
  @Flag(help: "Only etcd and its clients.") var etcd = false
  @Flag(
    help: "Instead, play faults, failing workloads and drills on the screen, and check its words.")
  var screens: Bool = false
  @Flag(help: "With --screens, only read the drawn text of random stories.") var text: Bool = false
  @Option(
    help:
      "Instead, make random edits in an application, and check their steps, pictures or lessons.")
  var stories: StoryResult.Aspect?
  @Flag(help: "With --stories, print each story's steps or lesson too.") var verbose: Bool = false
  @Flag(help: "Instead, hinder random workloads, and check that Why gives a reason for each.")
  var reasons: Bool = false
  @Flag(help: "Let each cluster's components take turns.") var turns: Bool = false
  @Flag(help: "Also replay each cluster's run, as a scenario and as a recording.") var replay:
    Bool = false
  @Option(
    help: ArgumentHelp(
      "Write what etcd's clients saw to this file as JSON lines, for checkers of others; implies --etcd.",
      valueName: "file")) var history: String?
  @Flag(help: "Let an output replace any file.") var force: Bool = false
  @OptionGroup var threads: ThreadOptions

  mutating func validate() throws {
    guard !screens || !reasons else {
      throw ValidationError("expected --screens or --reasons, not both")
    }
    guard stories == nil || !screens && !reasons else {
      throw ValidationError("expected --stories without --screens and --reasons")
    }
    guard stories != nil || !verbose else { throw ValidationError("--verbose needs --stories") }
    guard screens || !text else { throw ValidationError("--text needs --screens") }
    guard seeds > 0 else { throw ValidationError("--seeds \(seeds): expected 1 or more") }
    guard !seed.addingReportingOverflow(UInt64(seeds - 1)).overflow else {
      throw ValidationError("--seeds \(seeds): there are not so many from \(seed) on")
    }
  }

  mutating func run() throws {
    guard !screens else { return try sweepScreens() }
    guard !reasons else { return try checkReasons() }
    guard stories == nil else { return try checkStories() }
    do throws(FileProblem) { if try countFailures() == 0 { return } } catch {
      Failure.badInput("--history \(error)")
    }
    throw ExitCode(3)
  }

  private func sweepScreens() throws {
    let failures = (text ? 0 : countFalseClaims()) + countContradictions()
    if failures > 0 { throw ExitCode(3) }
  }

  private func countContradictions() -> Int {
    var breaches: [TextSweep.Breach] = []
    var failures = 0
    Parallel.map(count: seeds, threads: threads.count) { [seed] index in
      Result { try TextSweepResult(seed: seed + UInt64(index)) }
    } deliver: { outcome in
      switch outcome {
      case .failure(let error):
        failures += 1
        say("FAILED to set up a story: \(error)")
      case .success(let result):
        say(result.text)
        for breach in result.breaches { say(breach.screen) }
        breaches += result.breaches
      }
    }
    for rule in TextSweep.Rule.allCases {
      say("\(rule.rawValue): \(breaches.count { $0.rule == rule }) of \(seeds) stories")
    }
    return failures + breaches.count
  }

  private func countFalseClaims() -> Int {
    var failures = 0
    Parallel.map(count: seeds, threads: threads.count) { [seed] in
      SweepResult(seed: seed + UInt64($0))
    } deliver: { result in
      say(result.text)
      guard let first = result.falsehoods.first else { return }
      failures += 1
      say(first.screen)
    }
    return failures
  }

  private func checkStories() throws {
    let variants = (0..<min(seeds, 5)).map { GeneratedStory.variant(ofSeed: seed + UInt64($0)) }
    let applications = Dictionary(
      uniqueKeysWithValues: try Set(variants).map {
        ($0, try GeneratedStory.application(variant: $0))
      })
    var failures = 0
    var shares = DecisionShares()
    Parallel.map(count: seeds, threads: threads.count) { [seed, stories] index in
      let number = seed + UInt64(index)
      let application = applications[GeneratedStory.variant(ofSeed: number)]
      return application.map { StoryResult(seed: number, in: $0, checking: stories ?? .steps) }
    } deliver: { result in
      guard let result else { return }
      if !result.failures.isEmpty { failures += 1 }
      say(result.text)
      if verbose { say(result.details) }
      shares.add(result.shares)
    }
    if !shares.counts.isEmpty { say(shares.text) }
    if failures > 0 { throw ExitCode(3) }
  }

  private func checkReasons() throws {
    var failures = 0
    Parallel.map(count: seeds, threads: threads.count) { [seed] in
      ReasonFuzzer(seed: seed + UInt64($0)).run()
    } deliver: { result in
      say(result.text)
      guard !result.isGood else { return }
      failures += 1
      write(result.scenario.text, as: result.scenario.name)
    }
    if failures > 0 { throw ExitCode(3) }
  }

  private func countFailures() throws(FileProblem) -> Int {
    let length: Span = Span.option("--for", span, allowsZero: false)
    var outputs: OutputPaths = OutputPaths(force: force)
    let lines: AppendingFile? = try outputs.claim("--history", history, as: .history)?.open()
    var failures = 0
    let (first, hasCluster, replays) = (seed, !etcd && lines == nil, replay)
    let takesTurns = turns
    try Parallel.map(count: seeds, threads: threads.count) { index in
      let number = first + UInt64(index)
      let cluster =
        hasCluster ? Fuzzer(seed: number, span: length, takesTurns: takesTurns).run() : nil
      return (
        cluster: cluster,
        difference: cluster.flatMap {
          replays && $0.isGood ? $0.scenario.replayProblem(endingIn: $0.digest) : nil
        },
        etcd: EtcdFuzzer(seed: number).run(), seed: number
      )
    } deliver: { results throws(FileProblem) in
      if let result = results.cluster {
        say(result.text)
        if !result.isGood {
          failures += 1
          save(result.scenario)
        }
      }
      if let difference = results.difference {
        failures += 1
        say("  FAILED to replay: " + difference)
      }
      say(results.etcd.text)
      if !results.etcd.isGood {
        failures += 1
        save(results.etcd.scenario)
      }
      try lines?.append(HistoryLines.text(results.etcd.history, seed: results.seed))
    }
    return failures
  }

  /// Shrinks a failure, prints it, and writes it.
  private func save(_ scenario: FuzzScenario) {
    say("  shrinking \(scenario.inputCount) faults, repairs and commands")
    let shrunk: FuzzScenario? = scenario.shrunk()
    say(shrunk.map { "  \($0.inputCount) left:" } ?? "  not shrunk: the scenario does not fail")
    let text: String = (shrunk ?? scenario).text
    say(text)
    write(text, as: scenario.name)
  }

  /// Writes a scenario to a file that did not exist before.
  private func write(_ text: String, as name: String) {
    var path: String = name + ".yaml"
    var copies: Int = 1
    while FileManager.default.fileExists(atPath: path) {
      copies += 1
      path = "\(name)-\(copies).yaml"
    }
    do {
      try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .withoutOverwriting)
      say("  to repeat it: orrery run \(path)")
    } catch {
      say("  cannot write \(path): \(String(cString: strerror(errno)))")
    }
  }

  /// Unbuffered, so that findings are visible even if the run is interrupted.
  private func say(_ text: String) { StandardStream.output.print(text + "\n") }
}

extension StoryResult.Aspect: ExpressibleByArgument {}
