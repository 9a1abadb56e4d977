import Basics
import Engine
import Explain
import KubeAPI
import Scenarios
import SimulationKernel
import Testing
import WorldSupport

struct StorageTests {
  private func play(_ name: String) throws -> World {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path("Storage/\(name).yaml")))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(runner.isFinished)
    #expect(runner.world.monitor.violations == [])
    return runner.world
  }

  /// The writes to objects of these kinds, oldest first, such as `pv/status`.
  private func writes(_ world: World, _ kinds: [ResourceKind], named name: String? = nil)
    -> [String]
  {
    world.trace.newest(10_000, scanning: .max) { $0.record.note.kind == .write }
      .map(\.record.note).sorted { $0.revision < $1.revision }.compactMap { note in
        guard let subject = note.subject, kinds.contains(subject.kind),
          name ?? subject.key.name == subject.key.name
        else { return nil }
        return (subject.kind.shortNames.first ?? "") + (note.subresource.map { "/\($0)" } ?? "")
      }
  }

  private func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

  @Test func bindsAndReclaimsAsTheRealControllerDoes() throws {
    let world = try play("binding")
    #expect(
      writes(world, [.persistentVolume, .persistentVolumeClaim], named: "small") == [
        "pv", "pv/status", "pvc", "pv", "pv/status", "pvc", "pvc/status", "pvc", "pvc", "pv/status",
      ])
    #expect(
      world.whyNot(.reconciled(ObjectReference(.persistentVolumeClaim, key("classless")))).summary
        == "No volume matches claim classless, and there is no StorageClass nope.")
    #expect(
      world.whyNot(.gone(ObjectReference(.persistentVolumeClaim, key("late")))).summary
        == "The claim is still used by pod late.")
  }

  @Test func provisionsExpandsAndDeletes() throws {
    #expect(try play("provisioning").objects(.persistentVolume).isEmpty)
  }

  @Test func movesAVolumeOnlyWhenThatIsSafe() throws {
    let answer = try play("attachment").whyNot(.running(key("five")))
    #expect(
      answer.summary == "The ReadWriteOnce volume of claim data is still attached to worker-2.")
    #expect(answer.advice?.contains("Delete pod four") == true)
  }

  @Test func preemptionSparesAPodUnderABudget() throws {
    #expect(try play("preemption").object(.pod, key("guarded")) != nil)
  }

  @Test func evictsWithinTheBudget() throws {
    let world = try play("budget")
    let order = writes(world, [.pod, .podDisruptionBudget])
    #expect(order.prefix { $0 != "po/eviction" }.last == "pdb/status")
    #expect(world.whyNot(.drained("worker-2")).summary.contains("needs 2 healthy pods and has 2"))
  }
}
