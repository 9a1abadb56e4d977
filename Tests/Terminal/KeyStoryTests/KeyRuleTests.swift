import Basics
import Inspection
import StoryPlayback
import TestSupport
import Testing

@testable import Dashboard

/// The rules of the keys and of their stories that no script shows.
@Suite(.enabled(if: Repository.playsLongTests))
struct KeyRuleTests {
  private func atRest() -> Console { Console.atRest(Console.Start()) }

  /// LAST after each `N`.
  private func watch(_ console: inout Console) -> [String] {
    var told: [String] = []
    while console.session.storyStatus.forecast.nextStep.entry != nil, told.count < 30 {
      console.press("N")
      told.append(console.sentence("LAST"))
    }
    return told
  }

  @Test func backUndoesEachPressOfNAndR() {
    var console = atRest()
    console.press(")")
    var stops: [(at: Tick, last: String)] = []
    for key in ["N", "R", "R", "R", "N"] {
      stops.append((console.world.now, console.sentence("LAST")))
      console.press(key)
    }
    for stop in stops.reversed() {
      console.press("[")
      #expect(console.world.now == stop.at)
      #expect(console.sentence("LAST") == stop.last)
    }
  }

  @Test func aMachinesMenuFoldsTheRareFaultsAndKeepsTheirKeys() {
    var console = atRest()
    console.press("F")
    let first = console.screen(width: 80, height: 24)
    #expect(first.contains("Drain") && first.contains("More") && !first.contains("CNI"))
    var folded = console
    folded.press("N")
    console.press("m")
    #expect(console.screen(width: 80, height: 24).contains("CNI"))
    console.press("N")
    #expect(console.world.activeFaults.map(\.effect) == [.removeNetwork])
    #expect(folded.world.activeFaults == console.world.activeFaults)
  }

  @Test func aSystemPodThatTheUserBreaksHasSteps() {
    var console = atRest()
    console.enter("delete pod -n kube-system -l k8s-app=kube-dns --wait=false")
    let told = watch(&console)
    #expect(told.contains { $0.contains("creates") && $0.contains("coredns") }, "\(told)")
  }

  @Test func aWriteThatFollowsAnExecIsTheKubelets() {
    var console = atRest()
    let probe = #""readinessProbe":{"httpGet":{"path":"/index.html","port":80}}"#
    let spec = #"{"spec":{"containers":[{"name":"a","image":"nginx",\#(probe)}]}}"#
    console.enter("run shop --image=nginx --overrides='\(spec)'")
    console.enter("goto 90s")
    console.enter("exec shop -- rm /usr/share/nginx/html/index.html")
    let told = watch(&console)
    #expect(told.contains { $0.contains("reports shop not ready") }, "\(told)")
    #expect(!told.contains { $0.hasPrefix("You") }, "\(told)")
  }

  @Test func anUnansweredCommandLeavesThePausedClockAlone() {
    var console = atRest()
    console.enter("fail process/masters/etcd")
    console.press(")")
    #expect(console.world.now < .zero + .seconds(65))
  }

  @Test func healingNamesACordonAndThenUndoesIt() {
    var console = atRest()
    console.press("F C")
    console.enter("fail clock/worker-3")
    console.press("H")
    #expect(console.state.notice?.text.contains("worker-1 is still cordoned") == true)
    console.press("H")
    #expect(!console.state.observation.nodes.contains { $0.isCordoned })
  }
}
