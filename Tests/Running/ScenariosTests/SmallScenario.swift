import Scenarios
import Testing

/// Runs `timeline` on a small cluster, and expects every step to pass and every invariant to hold.
@discardableResult
func expectPasses(
  _ timeline: String, cluster: String = "masters: 1, workers: 1",
  _ location: SourceLocation = #_sourceLocation
) throws -> ScenarioRunner {
  let runner = try ReplayTests.play(
    "apiVersion: orrery/v1\nkind: Scenario\ncluster: {\(cluster)}\ntimeline:\n" + timeline)
  #expect(runner.failed.map { "\($0.text): \($0.found)" } == [], sourceLocation: location)
  #expect(runner.world.monitor.violations.map(\.evidence) == [], sourceLocation: location)
  return runner
}
