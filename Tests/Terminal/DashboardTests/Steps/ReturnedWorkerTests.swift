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

  @Test(.enabled(if: Repository.playsLongTests), arguments: [true, false])
  func soItDoesAfterADrainButNotAfterACordon(isDrained: Bool) {
    var desk = Desk(picture: (120, 35))
    desk.command(isDrained ? "drain worker-2 --ignore-daemonsets" : "cordon worker-2")
    desk.pass(.minutes(1))
    desk.command("uncordon worker-2")
    desk.pass(.seconds(10))
    #expect(desk.present.contains("pods never move back") == isDrained, "\(desk.text)")
  }
}
