import Engine
import Scenarios
import TestSupport

extension ScenarioRunner {
  private static let booted: Memo<ClusterSpec, World> = Memo()

  /// Like `init(_:)`, but each cluster is booted only once.
  init(sharingBoot scenario: Scenario) {
    guard !scenario.startsAtPowerOn else {
      self.init(scenario)
      return
    }
    let world = Self.booted.value(for: scenario.cluster) { ScenarioRunner(scenario).world }
    self.init(scenario, world: world)
  }
}
