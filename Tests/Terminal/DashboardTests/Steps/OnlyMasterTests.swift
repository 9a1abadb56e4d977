import Engine
import TestSupport
import Testing

struct OnlyMasterTests {
  @Test(.enabled(if: Repository.playsLongTests)) func nowNamesEachDeadMachineOnce() {
    var desk = Desk(picture: (120, 35)) { $0.spec = ClusterSpec(masters: 1, workers: 3) }
    desk.inject("node/master-1")
    desk.inject("node/worker-2")
    #expect(
      desk.present.contains("worker-2 is off. master-1, the only master, is off"), "\(desk.text)")
  }
}
