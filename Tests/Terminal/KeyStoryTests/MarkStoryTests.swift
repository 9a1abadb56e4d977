import Basics
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Session

/// Random entries of the fault menus, with a second action in half of them.
@Suite(.enabled(if: Repository.playsLongTests)) struct MarkStoryTests {
  private static let mostSteps = 10
  private static let secondActions = [
    "set image deployment/web nginx=nginx:1.28", "scale deployment web --replicas=3",
    "delete pod -l app=cache --wait=false", "delete pod -l app=web --force --grace-period=0",
    "fail node/worker-3", "heal all",
  ]

  private func play(_ moves: [KeyStory.Move], bug: PlantedBug? = nil) -> [MarkTrial] {
    var console = Console.atRest(Console.Start(), bug: bug)
    var trials: [MarkTrial] = []
    for (index, move) in moves.enumerated() {
      console.make(move)
      trials.append(MarkTrial(console))
      for _ in 0..<(index == moves.count - 1 ? Self.mostSteps : 2)
      where console.session.storyStatus.forecast.nextStep.entry != nil {
        console.press("N")
        trials.append(MarkTrial(console))
      }
    }
    return trials
  }

  @Test(arguments: Repository.sweep(1...60, cutTo: 6)) func everyMarkAndFigureIsTrue(seed: UInt64) {
    var random = PRNG(seed: seed)
    let entries = MenuStories(seed: 1).all.map(\.story)
    let story = entries[random.index(below: entries.count)]
    let second = Self.secondActions[random.index(below: Self.secondActions.count)]
    let moves = story.moves + (seed.isMultiple(of: 2) ? [.line(second)] : [])
    let trials = play(moves)
    #expect(trials.allSatisfy { $0.comparedMarks > 0 })
    #expect(trials.flatMap(\.falseMarks) == [], "\(moves)")
    #expect(trials.flatMap(\.falseFigures) == [], "\(moves)")
  }

  @Test func aMarkThatTrustsTheStatusIsFound() {
    let trials = play([.line("fail node/worker-2")], bug: .marksTrustStatus)
    #expect(trials[0].falseMarks.contains { $0.contains("is drawn ready") })
  }

  @Test func aChartThatTrustsTheStatusIsFound() {
    let trials = play([.line("fail node/worker-2")], bug: .chartTrustsStatus)
    #expect(trials.flatMap(\.falseFigures).contains { $0.contains("chart 100") })
  }

  @Test(arguments: [nil, PlantedBug.networkViewTriesOnePort])
  func aSecondFigureIsFound(bug: PlantedBug?) {
    let ports = #"[{"name":"http","port":80},{"name":"admin","port":81}]"#
    let line = #"patch service web --type=merge -p '{"spec":{"ports":\#(ports)}}'"#
    let trials = play([.line(line)], bug: bug)
    #expect(trials.flatMap(\.falseFigures).isEmpty == (bug == nil))
  }

  @Test func aPodWhoseRuntimeIsFrozenNeverStops() {
    var console = Console.atRest(Console.Start())
    console.enter("fail process/worker-5/containerd pause")
    console.enter("goto 8m")
    let screen = console.screen(width: 120, height: 36)
    #expect(screen.contains("[web") && !screen.contains("↓"), "\(screen)")
  }

  @Test func noWaitHidesANodesStatus() {
    var console = Console.atRest(Console.Start())
    console.enter("fail node/worker-3 cut")
    for (time, status) in [("80s", "Ready"), ("3m", "NotReady")] {
      console.enter("goto " + time)
      let cards = console.screen(width: 80, height: 24).split(separator: "\n").dropFirst(12).prefix(
        4)
      #expect(cards.contains { $0.contains(status) }, "\(cards)")
    }
  }

  @Test func aPodWhoseSidecarCrashesHasCrashed() {
    var console = Console.atRest(Console.Start())
    let sidecar = #"{"name":"log","image":"busybox","restartPolicy":"Always","command":["false"]}"#
    console.enter(
      #"run side --image=nginx --overrides='{"spec":{"initContainers":[\#(sidecar)]}}'"#)
    console.enter("goto 4m")
    let pod = console.world.objects(.pod).compactMap(\.pod).first { $0.key.name == "side" }
    let facts = pod.map { ClusterFacts(console.world).facts(of: $0, PodSummary($0)) }
    #expect(facts?.stored == .crashed)
    #expect(facts?.isWorking == false)
  }
}
