import Basics
import TestSupport
import Testing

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
    while stepped.state.session.outlook.entry != nil {
      #expect(stepped.state.session.ending == nil)
      stepped.press("N")
    }
    stepped.press("N")
    let ending = try #require(stepped.state.session.ending)
    #expect(ending.headings[0] == "Since worker-2 and master-1 lost power")
    #expect(ending.pods.replaced == 2 && !ending.selfRepair.down.isEmpty)

    var guided = begun
    var fast = begun
    guided.press("space")
    fast.enter("speed 100")
    if !fast.state.isRunning { fast.press("space") }
    guided.watchUntilEnding()
    fast.watchUntilEnding()
    #expect(guided.state.session.ending == ending)
    #expect(fast.state.session.ending == ending && fast.state.speed.perMille == 100_000)

    stepped.enter("goto 90s")
    #expect(stepped.state.session.ending == nil)
    stepped.enter("goto 12m")
    #expect(stepped.state.session.ending == ending)

    var saved = stepped.state.session
    var options = ClusterSession.Options()
    options.world = begun.world
    options.isPaused = true
    var resumed = ClusterSession(options)
    try resumed.reopen(saved.savedCluster())
    resumed.lookAhead(isShown: true) { true }
    #expect(resumed.ending == ending)
  }

  @Test func aPlantedBugFailsTheTrial() throws {
    let timeline = console("fail node/master-1", "goto 2m").state.timeline
    var meter = EndingMeter(timeline, fromInput: try #require(timeline.lastChange))
    var buggy = meter
    buggy.ignoresLeases = true
    meter.run(to: timeline.now) { true }
    buggy.run(to: timeline.now) { true }
    #expect(EndingTrial(meter.ending, on: timeline).falseRows == [])
    #expect(
      EndingTrial(buggy.ending, on: timeline).falseRows.contains {
        $0.hasPrefix("self-repair fails")
      })
  }

  @Test(arguments: [
    "scale deployment web --replicas=6", "uncordon worker-1", "get pods", "heal all",
  ])
  func aLineThatChangesNothingKeepsTheEnding(line: String) throws {
    var console = console("scale deployment cache --replicas=3", "goto 2m")
    let ending = try #require(console.state.session.ending)
    console.enter(line)
    #expect(console.state.session.ending?.lines == ending.lines)
  }

  @Test func aLatentFaultHasNoneUntilItsHarmShows() {
    var console = console("fail process/worker-1/kube-proxy", "goto 2m")
    #expect(console.state.session.isAtRest && console.state.session.ending == nil)
    console.press("x")
    console.enter("goto 3m")
    let screen = console.screen(width: 120, height: 36)
    #expect(screen.contains("STILL FAIL") && screen.contains("old rules"), "\(screen)")
  }

  @Test func theOtherTopologyOpensWithBothEndings() {
    let screen = console("fail node/master-1", "fail node/master-2", "topology external").screen(
      width: 80, height: 24)
    #expect(screen.contains(/stacked etcd +external etcd/), "\(screen)")
    #expect(screen.contains(/self-repair +STILL DOWN +was down for [12]\ds/), "\(screen)")
  }

  @Test func plainModePrintsItOnce() {
    var narrator = Narrator(console().state)
    for line in ["fail node/worker-2", "goto 4m", "goto 9m", "goto 10m"] { narrator.submit(line) }
    for turn in 1...20 { narrator.advance(now: UInt64(turn)) { true } }
    let rows = narrator.takeSentences().filter { $0.contains("app pods") }
    #expect(rows == ["  app pods: 2 replaced, after 5m48s"])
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

  @Test func oneMasterHasNoLoadBalancerUntilItIsBroken() {
    var console = Console.atRest(Console.Start(cluster: .oneMaster))
    #expect(!console.screen(width: 120, height: 36).contains("balancer"))
    console.enter("fail node/lb-1")
    if console.state.overlays.last is QuestionBox { console.press("y") }
    #expect(console.screen(width: 120, height: 36).contains(/kubectl.*load balancer is down/))
  }
}
