import Engine
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// Keys pressed while the simulation is still seeking must have the same effect however far the
/// seek has got.
@Suite struct TypeAheadTests {
  /// A machine so slow that each frame advances only 100 ms of virtual time.
  private func slowDesk() -> Desk {
    var desk = Desk(width: 120, height: 40)
    desk.reading = DashboardLoop.worldBudget
    return desk
  }

  /// Fails a worker, then starts replaying the session with external etcd. The replay has not
  /// caught up yet.
  private func catchingUp() -> Desk {
    var desk = slowDesk()
    desk.command("fail node/worker-2")
    desk.press("B enter")
    #expect(desk.session.isComparing)
    return desk
  }

  @Test(
    "a branch that catches up is compared where it arrives", .enabled(if: Repository.playsLongTests)
  )
  func compared() {
    var (hasty, patient) = (catchingUp(), catchingUp())
    patient.settle()
    hasty.press("B down enter")
    patient.press("B down enter")
    // Measuring the endings takes more slices than a slow desk has frames.
    hasty.reading = 0
    patient.reading = 0
    (hasty.height, patient.height) = (50, 50)
    hasty.settle()
    patient.settle()
    let moment = patient.lines.first { $0.contains("compared at") }
    #expect(moment != nil && hasty.lines.first { $0.contains("compared at") } == moment)
    #expect(hasty.text.contains("faults              1                       1"), "\(hasty.text)")
  }

  @Test("stopped on its way, it compares nothing", .enabled(if: Repository.playsLongTests))
  func stopped() {
    var desk = catchingUp()
    desk.press("B down enter space >")
    desk.settle()
    #expect(desk.state.overlays.isEmpty)
  }

  @Test("the first branch is returned to where it was left")
  func returned() {
    var desk = catchingUp()
    desk.press("B enter")
    #expect(desk.state.timeline.branch.name == "main" && !desk.state.timeline.isInPast)
  }

  @Test(
    "a third branch repeats all that the second was to repeat",
    .enabled(if: Repository.playsLongTests))
  func thereAndBack() {
    var desk = catchingUp()
    desk.command("topology stacked")
    desk.reading = 0
    desk.settle()
    #expect(desk.state.timeline.branch.name == "etcd stacked")
    #expect(desk.state.observation.faults.count == 1)
  }

  @Test("three times on by 10 s is on by 30 s", .enabled(if: Repository.playsLongTests))
  func forward() {
    var desk = slowDesk()
    let before = desk.microseconds
    desk.press("> > >")
    desk.settle()
    #expect(desk.microseconds == before + 30_000_000)
  }
}
