import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios

/// Sets up random workloads, hinders them, and applies `ReasonCheck` whenever the cluster is quiet.
public struct ReasonFuzzer {
  public struct Result: Sendable {
    public let seed: UInt64
    /// How often an object was found to lack something.
    public let checked: Int
    public let violations: [String]
    /// A scenario that leads to the first violation.
    public let scenario: FuzzScenario

    public var isGood: Bool { violations.isEmpty }

    public var text: String {
      let verdict = "seed \(seed): \(isGood ? "ok" : "FAILED"), \(checked) reasons checked"
      return ([verdict] + violations).joined(separator: "\n  ")
    }
  }

  /// Longer than a Job's controller collects changes.
  private static let quietSpan: Span = .seconds(3)
  private static let commandTimeout: Span = .seconds(12)
  /// The waits before the checks that follow the changes. The last outlasts a lost node's evictions.
  private static let waits: [Span] = [.seconds(100), .minutes(6)]

  private var timeline: Timeline
  private var scenario: FuzzScenario
  private var checked: Int = 0
  private var violations: [String] = []

  public init(seed: UInt64) { self.init(World(Self.cluster(seed: seed))) }

  /// - Parameter world: one that has not been powered on, and may have a planted bug.
  public init(_ world: World) {
    var world = world
    world.installSoftware()
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    timeline = Timeline(world)
    scenario = FuzzScenario(name: "fuzz-reasons-\(world.spec.seed)", world.spec)
    scenario.require("until: converged")
  }

  public static func cluster(seed: UInt64) -> ClusterSpec {
    ClusterSpec(masters: 1, workers: 3, seed: seed)
  }

  public func run() -> Result {
    var copy = self
    var workloads = HinderedWorkloads(timeline.world.spec)
    for action in workloads.setUp() { copy.perform(action) }
    copy.check(after: .seconds(45))
    for action in workloads.changes() where copy.violations.isEmpty { copy.perform(action) }
    for span in Self.waits where copy.violations.isEmpty { copy.check(after: span) }
    return Result(
      seed: timeline.world.spec.seed, checked: copy.checked, violations: copy.violations,
      scenario: copy.scenario)
  }

  /// A cluster that does not come to rest within a minute is not checked.
  private mutating func check(after span: Span) {
    let start = timeline.now
    timeline.advance(to: start + span)
    var isQuiet: Bool { timeline.now - timeline.world.lastWorkAt >= Self.quietSpan }
    while !isQuiet, timeline.now - start < span + .minutes(1) {
      timeline.advance(to: timeline.now + .seconds(1))
    }
    scenario.wait(timeline.now - start)
    guard isQuiet else { return }
    // This also keeps the wait at the scenario's end.
    perform(.kubectl("get pods"))
    let check = ReasonCheck(timeline)
    checked += check.lacking
    violations += check.violations
  }

  private mutating func perform(_ action: HinderedWorkloads.Action) {
    switch action {
    case .kubectl(let line):
      scenario.kubectl(line, timeout: Self.commandTimeout)
      run(KubectlInvocation(line: line), line)
    case .apply(let object):
      scenario.apply(object, timeout: Self.commandTimeout)
      let documents = try? ManifestReader.read(text: "---\n" + object, file: scenario.name)
      run(.apply(documents ?? []), object)
    case .input(let input):
      scenario.add(input)
      _ = try? timeline.apply(input)
    case .etcdctl, .ssh: preconditionFailure("only kubectl and faults hinder workloads")
    }
  }

  /// A command that is refused would leave its part of the check undone.
  private mutating func run(_ command: KubectlInvocation, _ text: String) {
    var invocation = command
    timeline.run(&invocation, for: Self.commandTimeout)
    if invocation.exitCode != 0 { violations.append("refused: \(text): \(invocation.errorOutput)") }
  }
}
