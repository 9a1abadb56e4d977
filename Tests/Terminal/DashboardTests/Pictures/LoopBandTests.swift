import TestSupport
import Testing

@testable import Dashboard
@testable import Session

@Suite(.looksAhead, .enabled(if: Repository.playsLongTests)) struct LoopBandTests {
  @Test func aHeldLoopKeepsItsWordsAndItsGap() {
    var desk = Desk(settledInTurns: (100, 30))
    desk.press("shift-tab down f")
    desk.command("scale deployment web --replicas=8")
    desk.press("esc")
    desk.pass(.seconds(40))
    desk.settle()
    #expect(desk.line(with: "created").contains(/□ ?□ .*held/), "\(desk.text)")
  }

  @Test func afterASkipLastTellsTheLastStep() {
    var desk = Desk(opening: (100, 30))
    desk.watch(seconds: 2)
    desk.press("}")
    desk.watch(seconds: 2)
    #expect(desk.line(with: "LAST").contains(/kube-proxy|rolled out/), "\(desk.text)")
  }

  @Test func aLoopOfEvictionsGetsItsCost() {
    var desk = Desk(picture: (100, 30))
    desk.command(
      #"patch deployment cache -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'"#)
    desk.pass(.seconds(30))
    desk.inject("node/worker-1")
    desk.pass(.minutes(18))
    desk.press("esc")
    desk.settle()
    #expect(desk.session.storyStatus.ending?.barList.contains("cache") == true, "\(desk.text)")
  }

  @Test func noHeartIsGreenWhileTheOnlyMasterBoots() {
    var desk = Desk(picture: (100, 30)) { $0.spec = .init(masters: 1, workers: 3) }
    desk.inject("node/master-1")
    desk.pass(.seconds(1))
    desk.command("heal all")
    desk.pass(.seconds(1))
    #expect(desk.text.contains("♡") && !desk.text.contains("♥"), "\(desk.text)")
  }
}
