import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard
@testable import Session
@testable import Story
@testable import StoryPlayback

/// A class does not keep still: several actions, at any moment, on workloads of every kind.
@Suite(.enabled(if: Repository.playsLongTests)) struct SeveralActionTests {
  private struct Play {
    var console: Console
    private(set) var told: [String] = []
    private(set) var falsehoods: [String] = []
    private let folder: TemporaryFolder

    private static let openings = Memo<Int, Console>()

    /// It pauses as the opening begins.
    init(bug: PlantedBug? = nil) throws {
      let start = Console.Start(cluster: .mixed)
      console =
        bug == nil
        ? Self.openings.value(for: 0) { Console(opening: start) }
        : Console(opening: start, bug: bug)
      folder = try TemporaryFolder()
      console.keepFiles(in: folder.url)
      console.looksAhead = false
    }

    var chart: Chart? { console.session.story.chartKeeper?.chart }
    var cost: String { chart.map { Cost(of: $0).text } ?? "" }

    mutating func wait(_ span: TimeSpan) {
      told.append("wait " + span.humanDuration)
      console.edit { $0.run([.forward(span)]) }
      console.press("")
      compareWithScreen()
    }

    mutating func act(_ lines: String...) {
      told += lines
      for line in lines { console.make(.line(line)) }
    }

    func anyLines(_ random: inout PRNG) -> [String] {
      let world = console.world
      let pods = world.objects(.pod, in: "default").compactMap(\.pod).filter(\.isUp)
      let worker = "worker-\(1 + random.index(below: 3))"
      let master = "master-\(1 + random.index(below: 3))"
      var choices = [
        ["scale deployment web --replicas=\(2 + random.index(below: 5))"],
        ["set image deployment/web nginx=nginx:1.2\(8 + random.index(below: 2))"],
        ["scale statefulset db --replicas=3"], ["rollout restart daemonset/agent"],
        ["label pod alone app=foster --overwrite", "scale replicaset foster --replicas=2"],
        ["drain \(worker) --ignore-daemonsets --force --timeout=1m"],
      ]
      if !pods.isEmpty {
        let pod = pods[random.index(below: pods.count)].key.name
        choices += [["delete pod \(pod) --wait=false"], ["fail container/default/\(pod)/nginx"]]
      }
      if world.activeFaults.isEmpty {
        choices += [
          ["fail node/" + worker], ["fail node/" + master], ["fail node/\(worker) cut"],
          ["fail process/\(worker)/kube-proxy"], Self.restore,
        ]
      } else {
        choices += [["heal all"], ["heal all"]]
      }
      return choices[random.index(below: choices.count)]
    }

    static let restore = [
      "etcdctl --endpoints=127.0.0.1:2379 snapshot save backup.db",
      "create deployment late --image=nginx:1.27",
      "etcdutl snapshot restore backup.db --bump-revision 1000000000 --mark-compacted",
      "restart all",
    ]

    /// Holds the right edge of the lanes against the header and the Pods pane.
    private mutating func compareWithScreen() {
      guard let chart,
        console.session.story.chartKeeper?.holds(in: console.state.timeline) == true
      else { return }
      func present(_ lane: Chart.Lane) -> String? {
        chart.bars(in: lane).first(where: \.lasts)?.labels[0]
      }
      let screen = console.screen(width: 200, height: 50)
      let header = screen.prefix { $0 != "\n" }.firstMatch(of: /(\S+) (?:test )?requests (\d+)%/)
      let failing = header.flatMap {
        $0.2 == "100" ? nil : "\($0.1): \(100 - (Int($0.2) ?? 0))% fail"
      }
      if failing != present(.users) {
        falsehoods.append(
          "the header has \(failing ?? "ok"), and the lane \(present(.users) ?? "ok")")
      }
      let rows = screen.split(separator: "\n").drop { !$0.hasPrefix(" Pods ─") }
      let headings = rows.dropFirst().first?.prefix(66) ?? ""
      let counted = /[a-z]+ (\d+)\/(\d+)/
      // A rollout counts only its new version, and a crowded pane leaves figures out.
      guard headings.replacing(counted, with: "").allSatisfy(\.isWhitespace) else { return }
      let missing = headings.matches(of: counted).map {
        max((Int($0.2) ?? 0) - (Int($0.1) ?? 0), 0)
      }.reduce(0, +)
      let lane = present(.pods)?.firstMatch(of: /(\d+) of (\d+)/)
      if missing != lane.map({ (Int($0.2) ?? 0) - (Int($0.1) ?? 0) }) ?? 0 {
        falsehoods.append("the pane lacks \(missing), and the lane has \(present(.pods) ?? "all")")
      }
    }

    /// Lets the story go on for a while, and tries its chart at a few moments.
    mutating func tryChart(_ random: inout PRNG) throws {
      wait(console.world.activeFaults.isEmpty ? .minutes(2) : .minutes(7))
      let chart = try #require(chart, "\(told)")
      let timeline = console.state.timeline
      let seconds = (timeline.now - chart.start).wholeSeconds
      let moments = (0..<3).map { _ in chart.start + .seconds(random.index(below: seconds)) }
      told += [cost] + chart.lines
      falsehoods += ChartTrial(chart, on: timeline, alsoAt: moments).falsehoods
    }
  }

  @Test(arguments: Repository.sweep(1...48, cutTo: 3)) func everyLaneHolds(seed: UInt64) throws {
    var random = PRNG(seed: seed)
    var play = try Play()
    let pauses: [TimeSpan] = [
      .milliseconds(300), .seconds(2), .seconds(6), .seconds(30), .seconds(70), .minutes(6),
    ]
    for _ in 0..<2 + random.index(below: 3) {
      play.wait(pauses[random.index(below: pauses.count)])
      for line in play.anyLines(&random) { play.act(line) }
    }
    try play.tryChart(&random)
    #expect(play.falsehoods == [], "seed \(seed):\n\(play.told.joined(separator: "\n"))")
  }

  @Test(arguments: [nil, PlantedBug.chartTrustsStatus, .chartIgnoresLeases])
  func aPlantedBugFailsTheTrial(bug: PlantedBug?) throws {
    var random = PRNG(seed: 1)
    var play = try Play(bug: bug)
    play.wait(.seconds(30))
    let leader = Cast(play.console).active
    play.act("fail node/worker-2", "fail node/" + leader)
    try play.tryChart(&random)
    let lanes = Set(play.falsehoods.compactMap { $0.firstMatch(of: /^(.*) at \d/)?.1 })
    let wanted: Set<Substring> =
      bug == nil ? [] : [bug == .chartTrustsStatus ? "app pods" : "self-repair"]
    #expect(lanes == wanted, "\(play.falsehoods)")
  }

  /// Plays each line, and waits for as many seconds after it.
  private func play(_ lines: [(String, Int)], after start: TimeSpan = .seconds(30)) throws -> Play {
    var play = try Play()
    play.wait(start)
    for (line, seconds) in lines {
      play.act(line)
      if seconds > 0 { play.wait(.seconds(seconds)) }
    }
    #expect(play.falsehoods == [])
    return play
  }

  @Test func anAdoptedPodIsNeitherMissingNorGone() throws {
    let played = try play([
      ("scale replicaset foster --replicas=2", 0), ("label pod alone app=foster", 30),
    ])
    #expect(!played.cost.contains("gone") && played.chart?.isHarmed == false, "\(played.cost)")
  }

  @Test func whatIsGoneIsNamed() throws {
    let cost = try play([("delete pod/alone service/web", 60)]).cost
    #expect(cost == "The pod alone and the Service web are gone.")
  }

  @Test func aRestoreNamesWhatItHasErased() throws {
    let lines = Play.restore
    let cost = try play([(lines[0], 60), (lines[1], 60), (lines[2], 0), (lines[3], 90)]).cost
    #expect(cost.contains("The Deployment late is gone."), "\(cost)")
  }

  @Test func aBarFromBeforeBeginsAtTheLeftEdge() throws {
    let played = try play([
      ("scale deployment web --replicas=0", 60), ("scale deployment web --replicas=3", 30),
    ])
    #expect(played.chart?.marks.filter(\.isAction).count == 1)
    #expect(played.cost.hasPrefix("All requests to web failed at the start"), "\(played.cost)")
  }

  @Test func aStoryHasNoLimitOnItsActions() throws {
    let scaling = (1...20).map { ("scale deployment web --replicas=\(2 + $0 % 2)", 4) }
    let chart = try play([("fail node/master-3", 4)] + scaling).chart
    #expect(chart?.marks.filter(\.isAction).count == 21)
  }

  @Test func aClusterWithoutDNSHasThatCost() throws {
    let cost = try play([("scale deployment coredns -n kube-system --replicas=0", 60)]).cost
    #expect(cost.hasPrefix("All DNS lookups have failed for"), "\(cost)")
  }

  @Test func aStaticPodKeepsRunning() throws {
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: still}, "
      + "spec: {containers: [{name: c, image: nginx}]}}"
    let played = try play([
      (#"ssh worker-1 sh -c "echo '\#(pod)' > /etc/kubernetes/manifests/still.yaml""#, 120),
      ("fail node/master-3", 120),
    ])
    let mirror = ObjectKey(namespace: "default", name: "still-worker-1")
    try #require(played.console.world.object(.pod, mirror) != nil)
    #expect(played.chart?.bars(in: .pods) == [], "\(played.cost)")
  }
}
