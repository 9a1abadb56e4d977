import Basics
import TestSupport
import Testing

struct ReturnedWorkerTests {
  @Test(.enabled(if: Repository.playsLongTests)) func nowSaysThatPodsNeverMoveBack() {
    var desk = Desk(picture: (120, 35))
    desk.inject("node/worker-2")
    desk.pass(.minutes(7))
    desk.command("heal node/worker-2")
    desk.pass(.minutes(2))
    #expect(desk.present.contains("worker-2 is back, but pods never move back"), "\(desk.text)")
  }
}
