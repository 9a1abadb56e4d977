import Basics
import ControllerRuntime
import Controllers
import Engine
import Explain
import KubeAPI
import Scenarios
import TestSupport
import Testing
import WorldSupport

struct WorkloadScenarioTests {
  private func play(_ name: String) throws -> World {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path(name + ".yaml")))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(runner.world.monitor.violations == [])
    return runner.world
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "cron-job", "daemon-set", "job", "replication-controller", "stateful-set",
      "stateful-set-policies",
    ])
  func matchesTheRealController(name: String) throws {
    let plans = try play("Workloads/" + name).controllerManagers[0].deadlines(folding: false)
      .filter { $0.subject?.kind == .cronJob }
    #expect(plans.count == (name == "cron-job" ? 4 : 0))
  }

  @Test func recoversFromCrashesAndThenRests() throws {
    var world = try play("WorkloadFaults/controller-crashes")
    #expect(world.convergence().isConverged)
    func reconciles(_ name: String) -> UInt64? {
      world.controllerManagers[0].view.controllers.first { $0.name == name }?.reconciles
    }
    #expect(reconciles("statefulset-controller") == nil)
    // Neither node heartbeats nor other workloads' pods wake the DaemonSet controller.
    let before = try #require(reconciles("daemonset-controller"))
    // Without a propagation policy, a Job leaves its pods behind.
    try world.apply(.request(APIRequest(.delete, .job, namespace: "default", name: "many")))
    world.advance(to: world.now + .minutes(8))
    #expect(reconciles("daemonset-controller") == before)
    #expect(world.objects(.pod).count { $0.metadata.controller == nil } == 6)
  }

  @Test func explainsWhatALostNodeHoldsUp() throws {
    let world = try play("WorkloadFaults/lost-node")
    func why(_ kind: ResourceKind, _ name: String) -> String {
      world.whyNot(.reconciled(ObjectReference(kind, ObjectKey(namespace: "default", name: name))))
        .summary
    }
    #expect(world.convergence().missing == ["statefulset default/db is 0/1 available"])
    #expect(why(.statefulSet, "db").hasPrefix("Its pod db-0 is still terminating because worker-2"))
    #expect(why(.job, "slow").contains("worker-2"))
    #expect(why(.cronJob, "nightly") == "No run is due (schedule \"@daily\").")
  }
}
