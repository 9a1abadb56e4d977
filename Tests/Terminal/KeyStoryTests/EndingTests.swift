import Basics
import Engine
import Foundation
import Inspection
import KubeAPI
import StoryPlayback
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import Story

@Suite(.enabled(if: Repository.playsLongTests))
struct EndingTests {
  private func console(_ lines: String...) -> Console {
    var console = Console.atRest(Console.Start())
    for line in lines {
      console.enter(line)
      if console.state.overlays.last is QuestionBox { console.press("y") }
    }
    return console
  }

  @Test func itIsTheSameAtAnyPaceAndAfterARewindOrAResume() throws {
    let begun = console("fail node/worker-2", "goto 2m", "fail node/master-1")
    var stepped = begun
    while let next = stepped.session.storyStatus.forecast.nextStep.entry {
      #expect(stepped.session.storyStatus.ending == nil || !next.matters)
      stepped.press("N")
    }
    stepped.press("N")
    let ending = try #require(stepped.session.storyStatus.ending)
    #expect(ending.marks.filter(\.isAction).map(\.names[0]) == ["worker-2 off", "master-1 off"])
    #expect(ending.bars(in: .pods).count == 1 && ending.bars(in: .selfRepair).count == 1)

    var skipped = begun
    skipped.press("}")
    #expect(skipped.session.storyStatus.ending?.lines == ending.lines)
    #expect(skipped.cost?.contains(/cache requests \(50% fail.*web requests \(17% fail/) == true)
    #expect(!skipped.sentence("LAST").isEmpty)

    var guided = begun
    var fast = begun
    guided.press("space")
    fast.enter("speed 100")
    if !fast.session.isRunning { fast.press("space") }
    guided.watchUntilEnding()
    fast.watchUntilEnding()
    #expect(guided.session.storyStatus.ending?.lines == ending.lines)
    #expect(fast.session.storyStatus.ending?.lines == ending.lines)
    #expect(fast.session.speed.perMille == 100_000)

    stepped.enter("goto 90s")
    #expect(stepped.session.storyStatus.ending == nil)
    #expect(stepped.session.storyStatus.chart?.bars(in: .users).map(\.lasts) == [true])
    stepped.enter("goto 12m")
    #expect(stepped.session.storyStatus.ending?.lines == ending.lines)

    var saved = stepped.session
    var options = ClusterSession.Options()
    options.world = begun.world
    options.isPaused = true
    var resumed = ClusterSession(options)
    try resumed.reopen(saved.savedCluster())
    resumed.lookAhead(isShown: true) { true }
    #expect(resumed.storyStatus.ending?.lines == ending.lines)
  }

  @Test func fiveActionsAreNamedApartAt80Columns() {
    var console = console(
      "fail node/worker-2", "goto 70s", "scale deployment web --replicas=8", "goto 130s",
      "fail node/master-1", "goto 170s", "heal node/master-1", "goto 185s", "heal all", "goto 5m")
    console.press("}")
    let screen = console.screen(width: 80, height: 24)
    #expect(
      screen.contains(/off(·|  +)scale(·|  +)NotReady(·|  +)off(·|  +)repair(·|  +)repair/),
      "\(screen)")
  }

  @Test(arguments: [(120, 60), (200, 50)])
  func theChartGrowsInRowsOfItsOwn(width: Int, height: Int) {
    var console = console("fail node/worker-2", "goto 90s")
    let early = console.screen(width: width, height: height)
    #expect(early.contains("What it costs so far") && early.contains("30s so far"), "\(early)")
    console.enter("goto 8m")
    let late = console.screen(width: width, height: height)
    #expect(late.contains(/NotReady +evicted/) && late.contains("6 of 8 ready"), "\(late)")
    #expect(late.contains(" Controller actions ─") && late.contains(" Pods ─"), "\(late)")
  }

  @Test(arguments: [(80, 24), (120, 36)], ["esc", "f", "backspace"])
  func elsewhereOnlyAKeyOpensTheChart(size: (Int, Int), closing: String) {
    var console = console("fail node/worker-2", "goto 8m")
    console.size = size
    var screen: String { console.screen(width: size.0, height: size.1) }
    #expect(screen.contains(/Controller actions ─+ \} .*cost/), "\(screen)")
    #expect(!screen.contains("What it cost"), "\(screen)")
    console.press("}")
    #expect(screen.contains(/NotReady +evicted/) && screen.contains(" etcd ─"), "\(screen)")
    console.press(closing)
    #expect(!screen.contains("What it cost") && screen.contains(" Pods ─"), "\(screen)")
  }

  @Test func theManualsChartIsTheScreens() throws {
    let page = try String(
      contentsOfFile: Repository.path("Sources/Manual/overview.md"), encoding: .utf8)
    let chart = try #require(page.firstMatch(of: /(?s)```text\n(.*?)```/)).1
    var console = console("fail node/worker-2", "goto 8m")
    console.press("}")
    let screen = console.screen(width: 80, height: 24)
    for line in chart.split(separator: "\n") { #expect(screen.contains(line), "\(screen)") }
  }

  @Test func theEndNamesWhatIsLeftAndTheWayOn() {
    var console = console("fail node/master-1", "goto 3m")
    #expect(console.sentence("NOW") == "master-1 is off.")
    #expect(console.sentence("NEXT").contains("Press H to power on master-1, or press Backspace"))
    console.select(machine: "master-1")
    console.press("")
    #expect(console.sentence("NEXT").contains("Press f to power on master-1, or press Backspace"))
  }

  @Test(arguments: [
    "create cronjob tick --image=busybox --schedule='* * * * *' -- date",
    "run loop --image=busybox -- false",
  ])
  func aStoryEndsBesideWhatRepeats(line: String) {
    var console = console(line, "goto 5m", "fail node/worker-4 cut")
    console.press("}")
    #expect(console.cost?.contains(/requests \((web: )?\d+% fail/) == true)
    #expect(console.world.now < .zero + .minutes(12))
  }

  @Test func aDeletedPodLeavesTheRulesBeforeItStops() throws {
    var console = console("scale deployment web --replicas=7")
    while console.session.storyStatus.forecast.nextStep.entry != nil { console.press("N") }
    let pod = try #require(console.world.objects(.pod, in: "default", prefix: "web").first)
    console.enter("delete pod \(pod.key.name) --wait=false")
    var world = console.world
    while world.now < console.world.now + .seconds(5), world.step(through: .distantFuture) {
      try #require(ClusterFacts(world).worstRequests?.percent == 100, "at \(world.now.clock)")
    }
  }

  @Test(arguments: [
    "scale deployment web --replicas=6", "uncordon worker-1", "get pods", "heal all",
  ])
  func aLineThatChangesNothingKeepsTheEnding(line: String) throws {
    var console = console("scale deployment cache --replicas=3", "goto 2m")
    let ending = try #require(console.session.storyStatus.ending)
    console.enter(line)
    #expect(console.session.storyStatus.ending?.lines == ending.lines)
  }

  @Test func aLatentFaultCostsNothingUntilItsHarmShows() {
    var console = console("fail process/worker-1/kube-proxy", "goto 2m")
    #expect(console.cost == "nothing.")
    console.press("x")
    console.enter("goto 3m")
    let rows = console.screen(width: 120, height: 36).split(separator: "\n")
    #expect(console.cost?.contains(/web: \d+% fail for \w+ so far/) == true)
    // The cross hangs under the first worker, whose rules are old.
    let bar = rows.first { $0.contains("users ▶") } ?? ""
    #expect(bar.prefix(24).contains("✗") && bar.count { $0 == "✗" } == 1, "\(bar)")
  }

  @Test func theOtherTopologyOpensWithBothCharts() {
    let screen = console("fail node/master-1", "fail node/master-2", "topology external").screen(
      width: 80, height: 24)
    #expect(screen.contains("What stacked etcd and external etcd cost"), "\(screen)")
    #expect(screen.matches(of: /self-repair +[█▇]+ down/).count == 2, "\(screen)")
  }

  @Test func plainModePrintsItOnce() {
    var narrator = Narrator(console().app)
    for line in ["fail node/worker-2", "goto 4m", "goto 9m", "goto 10m"] { narrator.submit(line) }
    for turn in 1...20 { narrator.advance(now: UInt64(turn)) { true } }
    let rows = narrator.takeSentences().filter { $0.contains("app pods") }
    #expect(rows == ["  app pods: 6 of 8 ready for 5m48s from 0:01:00.0, then 8 of 8 ready"])
  }

  @Test func aMachinesNoteStandsInItsTitle() {
    let screen = console("fail link/lb-1/master-2 cut").screen(width: 120, height: 36)
    #expect(
      screen.contains(/master-2 +FAULT.*link cut/) && screen.ranges(of: "standby").count == 4,
      "\(screen)")
  }

  @Test func theProjectorKeepsTheKubelets() {
    var console = console()
    console.press("Z")
    #expect(console.screen(width: 80, height: 24).contains(/(kubelet +){4}kubelet/))
  }

  @Test func oneMasterHasItsLoadBalancerDrawn() {
    var console = Console.atRest(Console.Start(cluster: .oneMaster))
    #expect(console.screen(width: 120, height: 36).contains("load balancer for"))
    console.enter("fail node/lb-1")
    if console.state.overlays.last is QuestionBox { console.press("y") }
    #expect(console.screen(width: 120, height: 36).contains(/kubectl.*load balancer is down/))
  }
}
