import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Manifests
import Scenarios
import SessionSupport
import TestSupport
import Testing

@testable import Session
@testable import Story

/// A class does not keep still: two or three actions, at any moment, on workloads of every kind.
@Suite(.enabled(if: Repository.playsLongTests)) struct SeveralActionTests {
  private static let workloads: String = {
    func workload(_ kind: String, _ name: String, _ fields: String, pod: String = "") -> String {
      "{apiVersion: \(kind == "Job" ? "batch" : "apps")/v1, kind: \(kind), metadata: {name: \(name)}, "
        + "spec: {\(fields) template: {metadata: {labels: {app: \(name)}}, spec: {\(pod) "
        + "containers: [{name: nginx, image: 'nginx:1.27'}]}}}}"
    }
    func service(_ name: String, _ fields: String = "") -> String {
      "{apiVersion: v1, kind: Service, metadata: {name: \(name)}, "
        + "spec: {\(fields) selector: {app: \(name)}, ports: [{port: 80}]}}"
    }
    func selecting(_ name: String) -> String { "selector: {matchLabels: {app: \(name)}}," }
    return [
      workload("Deployment", "web", "replicas: 4, " + selecting("web")), service("web"),
      workload("StatefulSet", "db", "replicas: 2, serviceName: db, " + selecting("db")),
      service("db", "clusterIP: None,"), workload("DaemonSet", "agent", selecting("agent")),
      workload("Job", "batch", "", pod: "restartPolicy: Never,"),
      "{apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}}",
    ].joined(separator: "\n---\n")
  }()

  private struct Play {
    var session: ClusterSession
    private(set) var told: [String] = []

    /// It pauses as the opening begins.
    init(bug: PlantedBug? = nil) throws {
      var options = ClusterSession.Options()
      options.spec = ClusterSpec(masters: 3, workers: 3)
      options.spec.takesTurns = true
      options.manifests = try ManifestReader.read(text: workloads, file: "workloads.yaml")
      options.isGuided = true
      options.isPaused = true
      options.plantedBug = bug
      session = ClusterSession(options)
      session.user = nil
      session.settle()
    }

    mutating func wait(_ span: Span) {
      told.append("wait " + span.humanDuration)
      session.play(.forward(span))
    }

    mutating func act(_ line: String) throws {
      told.append(line)
      let words = line.split(separator: " ").map(String.init)
      switch words[0] {
      case "fail":
        session.play(.apply(.fail(try Fault(words: Array(words.dropFirst()))), notice: ""))
      case "heal" where words.count > 1:
        session.play(.apply(.heal(try Fault(words: [words[1]]).target), notice: ""))
      case "heal": session.play(.apply(.healAll, notice: ""))
      default: session.play(.run(line))
      }
    }

    func anyLine(_ random: inout PRNG) -> String {
      let world = session.timeline.world
      let pods = world.objects(.pod, in: "default").compactMap(\.pod).filter {
        $0.isActive && $0.isReady
      }
      let worker = "worker-\(1 + random.index(below: 3))"
      var lines = [
        "scale deployment web --replicas=\(2 + random.index(below: 5))",
        "set image deployment/web nginx=nginx:1.2\(8 + random.index(below: 2))",
        "scale statefulset db --replicas=3",
        "drain \(worker) --ignore-daemonsets --force --timeout=1m",
      ]
      if !pods.isEmpty {
        let pod = pods[random.index(below: pods.count)].key.name
        lines += ["delete pod \(pod) --wait=false", "fail container/default/\(pod)/nginx"]
      }
      let master = "fail node/master-\(1 + random.index(below: 3))"
      lines +=
        world.activeFaults.isEmpty
        ? ["fail node/" + worker, master, "fail node/" + worker] : ["heal"]
      return lines[random.index(below: lines.count)]
    }

    /// Lets the story end, and tries its ending.
    mutating func falseRows() throws -> [String] {
      wait(session.timeline.world.activeFaults.isEmpty ? .minutes(2) : .minutes(7))
      let timeline = session.timeline
      let first = try #require(StoryStart.input(in: timeline))
      let ending = try #require(
        Ending(of: timeline, fromInput: first, until: timeline.now + .seconds(2)))
      told += ending.lines
      return EndingTrial(ending, on: timeline).falseRows
    }
  }

  private static let opening = Result { try Play() }

  @Test(arguments: Repository.sweep(1...72, cutTo: 3)) func everyFigureHolds(seed: UInt64) throws {
    var random = PRNG(seed: seed)
    var play = try Self.opening.get()
    let pauses: [Span] = [
      .milliseconds(300), .seconds(2), .seconds(6), .seconds(30), .seconds(70), .minutes(6),
    ]
    for _ in 0..<2 + random.index(below: 2) {
      play.wait(pauses[random.index(below: pauses.count)])
      try play.act(play.anyLine(&random))
    }
    let falseRows = try play.falseRows()
    #expect(falseRows == [], "seed \(seed):\n\(play.told.joined(separator: "\n"))")
  }

  /// Plays each line, and waits for as many seconds after it.
  private func ending(of lines: [(String, Int)], after start: Span = .seconds(30)) throws -> String
  {
    var play = try Self.opening.get()
    play.wait(start)
    for (line, seconds) in lines {
      try play.act(line)
      play.wait(.seconds(seconds))
    }
    let timeline = play.session.timeline
    let first = try #require(StoryStart.input(in: timeline))
    let ending = try #require(Ending(of: timeline, fromInput: first, until: timeline.now))
    return ending.lines.joined(separator: "\n")
  }

  @Test func aStoryGoesOnWhileItsRequestsFail() throws {
    let text = try ending(of: [
      ("scale deployment web --replicas=0", 60), ("scale deployment web --replicas=3", 30),
    ])
    #expect(text.contains("up to 100% failed, for 1m") && text.contains("4 removed; 3 started"))
  }

  @Test func aPodThatStaysOnADeadNodeIsNotRemoved() throws {
    let text = try ending(of: [
      ("delete statefulset,daemonset,job --all", 1), ("delete pod alone", 60),
      ("scale deployment web --replicas=3", 60), ("fail node/worker-2", 70),
      ("delete deployment web", 60),
    ])
    #expect(text.contains("2 removed, 1 Terminating"), "\(text)")
  }

  @Test func aRepairThatLeavesAFaultSaysSo() throws {
    let text = try ending(of: [
      ("fail node/master-1", 5), ("fail node/master-2", 30), ("heal node/master-1", 60),
    ])
    #expect(text.hasPrefix("Since master-1 and master-2 lost power and you repaired some"))
  }

  @Test func aStoryGoesOnWhileItsPodsOnlySeemToRun() throws {
    let text = try ending(of: [
      ("fail node/worker-1", 30), ("heal", 6), ("scale deployment web --replicas=2", 60),
    ])
    #expect(text.hasPrefix("Since worker-1 lost power") && text.contains("2 back"), "\(text)")
  }

  @Test func aServiceThatWasStartingDoesNotFailAsBefore() throws {
    let text = try ending(of: [("fail node/worker-2", 420)], after: .milliseconds(300))
    #expect(text.contains("app requests: db: STILL NOT UP"), "\(text)")
  }

  @Test func aStaticPodKeepsRunning() throws {
    var play = try Self.opening.get()
    play.wait(.seconds(30))
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: still}, "
      + "spec: {containers: [{name: c, image: nginx}]}}"
    try play.act(#"ssh worker-1 sh -c "echo '\#(pod)' > /etc/kubernetes/manifests/still.yaml""#)
    play.wait(.minutes(2))
    let mirror = ObjectKey(namespace: "default", name: "still-worker-1")
    try #require(play.session.timeline.world.object(.pod, mirror) != nil)
    try play.act("fail node/master-3")
    #expect(try play.falseRows() == [])
    #expect(play.told.contains("Since master-3 lost power:"), "\(play.told)")
    #expect(play.told.contains("  app pods: all kept running"), "\(play.told)")
  }

  /// One of the pods is ready for a few milliseconds before the rollout deletes it.
  @Test func aPodThatIsUpForAMomentIsCounted() throws {
    var play = try Self.opening.get()
    play.wait(.seconds(70))
    try play.act("fail node/worker-2")
    play.wait(.minutes(6))
    try play.act("set image deployment/web nginx=nginx:1.28")
    play.wait(.milliseconds(300))
    try play.act("drain worker-1 --ignore-daemonsets --force --timeout=1m")
    #expect(try play.falseRows() == [])
  }

  @Test(arguments: [nil, PlantedBug.endingTimesFromStart])
  func aPodIsNotTimedFromAnEarlierFault(bug: PlantedBug?) throws {
    var play = try Play(bug: bug)
    play.wait(.seconds(30))
    try play.act("fail node/master-3")
    play.wait(.minutes(2))
    try play.act("delete pod db-1 --wait=false")
    let falseRows = try play.falseRows()
    #expect(
      falseRows.map { $0.hasPrefix("pods are timed from") } == (bug == nil ? [] : [true]),
      "\(falseRows)")
  }
}
