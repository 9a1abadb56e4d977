import Basics
import TestSupport
import Testing

struct RestartStepTests {
  @Test(.enabled(if: Repository.playsLongTests)) func aRestartIsNotToldAsKilling() {
    var desk = Desk(picture: (120, 35))
    desk.command("restart all")
    desk.pass(.seconds(1))
    let told = desk.actions.filter { $0.hasSuffix(" processes") }
    #expect(told.contains { $0.contains("restart") }, "\(desk.actions)")
    #expect(!told.contains { $0.contains("kill") }, "\(desk.actions)")
  }
}
