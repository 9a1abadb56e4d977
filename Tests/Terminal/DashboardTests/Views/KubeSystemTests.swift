import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard

@Suite struct KubeSystemTests {
  @Test func theUsersPodsComeFirstWhateverTheirNamespace() {
    var desk = Desk()
    desk.command("create namespace zoo")
    desk.command("create deployment yak --image=nginx -n zoo")
    desk.command("goto 50s")
    #expect(desk.state.observation.pods[8].key.namespace == "zoo")
    #expect(desk.text.contains("9 of 9 ready +25 system"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anEvictionIsAnnouncedListedAndExplained() {
    var desk = Desk(width: 200, height: 60)
    desk.command("fail node/worker-1 memory-pressure")
    desk.press("9 . . . .")
    #expect(desk.text.contains("checks memory, and evicts a pod"))
    desk.command("goto 55s")
    desk.press("1")
    #expect(desk.text.contains("worker-1 is low on memory"))
    #expect(desk.text.contains("Evicted"))
    desk.command("why node/worker-1")
    desk.press("w")
    #expect(desk.text.contains("you made worker-1 run out of memory"))
  }

  @Test func aBlindSceneHidesItsFault() {
    var desk = Desk()
    desk.command("lesson L20")
    desk.press("ctrl-]")
    for key in ["1", "6", "A", "w", "H"] {
      desk.press(key)
      #expect(desk.text.contains("the views are hidden") && !desk.text.contains("kube-scheduler"))
    }
    desk.command("heal all")
    #expect(desk.state.observation.faults.count == 1)
    desk.command("get pods")
    #expect(desk.text.contains("Pending"))
  }
}
