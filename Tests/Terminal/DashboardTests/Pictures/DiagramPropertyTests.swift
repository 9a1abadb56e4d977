import Basics
import Engine
import Inspection
import KubeAPI
import Lessons
import TerminalCore
import TestSupport
import Testing
import Widgets

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session
@testable import Story

/// Random clusters with random faults, drawn at random sizes.
struct DiagramPropertyTests {
  private struct Sample {
    var desk: Desk
    var chance: PRNG

    init(seed: UInt64, workers: ClosedRange<Int>) {
      var chance = PRNG(seed: seed)
      func number(_ range: ClosedRange<Int>) -> Int {
        range.lowerBound + Int(chance.below(UInt64(range.count)))
      }
      var spec = ClusterSpec(
        masters: number(1...7), workers: number(workers), zones: [1, 1, 2, 3, 6][number(0...4)],
        etcd: number(0...2) == 0 ? .external : .stacked, etcdMembers: [1, 3, 5][number(0...2)],
        seed: seed)
      if number(0...2) == 0 {
        for index in spec.machines.indices {
          spec.machines[index].name = "production-eu-west-pool-" + spec.machines[index].name
        }
      }
      desk = Desk(picture: (80, 24)) { $0.spec = spec }
      self.chance = chance
    }

    mutating func number(_ range: ClosedRange<Int>) -> Int {
      range.lowerBound + Int(chance.below(UInt64(range.count)))
    }

    mutating func harm() {
      let machines = desk.state.timeline.world.spec.machines
      // The masters come first, and should not be lost among a thousand workers.
      let last = number(0...1) == 0 ? machines.count - 1 : min(machines.count - 1, 7)
      let machine = machines[number(0...last)]
      let process = machine.role == .etcd ? "etcd" : "kubelet"
      let faults = [
        "node/\(machine.name)", "node/\(machine.name) cut", "process/\(machine.name)/\(process)",
        "zone/\(machine.zone)",
      ]
      desk.inject(faults[number(0...3)])
      if machine.name != machines[0].name {
        desk.inject("link/\(machines[0].name)/\(machine.name)")
      }
      desk.pass(.milliseconds([300, 1_500, 8_000, 55_000][number(0...3)]))
    }

    /// What is wrong with the frames at the smallest size, the largest, and some in between.
    mutating func problems() -> [String] {
      let random = (0..<3).map { _ in (number(80...250), number(24...70)) }
      return ([(80, 24), (250, 70)] + random).flatMap { size in
        (desk.width, desk.height) = size
        desk.frame()
        let found = [
          desk.overlaps, desk.overwrittenWords, desk.missingPanes, desk.unreachableSpots,
          desk.coveredWireEnds,
        ]
        return found.joined().prefix(1).map { "\($0) at \(size)\n\(desk.text)" }
      }
    }
  }

  /// The opened decisions of a story, and the application with its objects.
  @Test(.enabled(if: Repository.playsLongTests), arguments: [201, 202] as [UInt64])
  func decisionsAndObjects(seed: UInt64) {
    var sample = Sample(seed: seed, workers: 1...12)
    let commands = [
      "create serviceaccount notes", "create secret generic production-eu-west-database-password",
      "create pdb all --selector=app=web --min-available=2", "create quota team --hard=pods=40",
      "autoscale deployment web --max=9",
    ]
    for command in commands { sample.desk.command(command) }
    sample.desk.apply(ObjectPictureTests.claim + "\n---\n" + ObjectPictureTests.notes)
    sample.desk.command("set image deployment/web nginx=nginx:1.28")
    sample.desk.press("esc")
    for round in 0..<10 {
      sample.desk.press(round % 2 == 0 ? "N" : "p")
      sample.desk.settle()
      for _ in 0..<3 {
        sample.desk.width = sample.number(80...220)
        sample.desk.height = sample.number(24...60)
        sample.desk.frame()
        let found = sample.desk.overwrittenWords + sample.desk.overlappingWords
        #expect(found == [], "seed \(seed)\n\(sample.desk.text)")
      }
    }
  }

  private func checkSlowMotion(of sample: inout Sample, seed: UInt64) {
    for subject in [SlowMotion.Subject.lastWrite, .lastElection, .traffic(nil)] {
      var desk = sample.desk
      desk.loop.edit { $0.state.openSlowMotion(subject) }
      guard desk.state.screen == .slowMotion else { continue }
      for index in desk.hops.indices {
        (desk.width, desk.height) = (sample.number(80...250), sample.number(24...70))
        desk.showHop(index, at: sample.number(0...1) == 0 ? 1000 : sample.number(0...1000))
        if let problem = (desk.overwrittenWords + desk.coveredWireEnds).first {
          Issue.record("seed \(seed): \(problem)\n\(desk.text)")
        }
      }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: 21...23 as ClosedRange<UInt64>)
  func slowMotion(seed: UInt64) {
    var sample = Sample(seed: seed, workers: 1...8)
    sample.desk.command("scale deployment web --replicas=7")
    sample.harm()
    checkSlowMotion(of: &sample, seed: seed)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: 31...33 as ClosedRange<UInt64>)
  func stages(seed: UInt64) throws {
    var chance = PRNG(seed: seed)
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own}
      cluster: {masters: \(seed % 3 * 2 + 1), workers: \(chance.below(5) + 1)}
      scenes:
        - title: All
          say: Look.
          stage: [masters, workers, kubectl, cloud, api-server, etcd, raft, controller-manager,
            cloud-controller-manager, etcd-keys, snapshot]
          setup:
            - kubectl: create deployment web --image=nginx
            - etcdctl: snapshot save backup.db
      """
    let player = try LessonPlayer(
      LessonReader.read(bytes: Array(text.utf8), file: "own.yaml"), scene: 0)
    var desk = Desk(cold: Desk.options, overview: .picture)
    desk.loop.edit { $0.play(player) }
    // As below the lesson's text, but in the screen's own coordinates.
    desk.loop.edit {
      $0.state.modes.lesson.isHidden = true
      $0.state.framing.isAbove = true
    }
    for _ in 0..<12 {
      (desk.width, desk.height) = (80 + Int(chance.below(100)), 28 + Int(chance.below(26)))
      desk.frame()
      #expect(desk.overwrittenWords + desk.overlaps + desk.coveredWireEnds == [], "\(desk.text)")
      #expect(desk.text.contains(/rev \d+/) && desk.text.contains(/snapshot|file/), "\(desk.text)")
    }
  }

  private func check(seed: UInt64, workers: ClosedRange<Int>) {
    var sample = Sample(seed: seed, workers: workers)
    for round in 0..<3 {
      if round > 0 { sample.harm() }
      if let problem = sample.problems().first { Issue.record("seed \(seed): \(problem)") }
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(1...16, cutTo: 4))
  func smallClusters(seed: UInt64) { check(seed: seed, workers: 1...14) }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [(101, 15...60), (102, 15...60), (103, 100...200)])
  func largeClusters(seed: UInt64, workers: ClosedRange<Int>) {
    check(seed: seed, workers: workers)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aThousandWorkers() {
    var sample = Sample(seed: 104, workers: 1000...1000)
    sample.desk.inject("zone/zone-1 power")
    sample.desk.pass(.seconds(2))
    #expect(sample.problems() == [])
  }

  #if PlantedBugs
    @Test(.enabled(if: Repository.playsLongTests)) func wiresThatCrossWordsAreFound() {
      var desk = Desk(picture: (120, 36))
      #expect(desk.overwrittenWords == [])
      desk.loop.edit {
        var world = $0.state.timeline.world
        world.plant(.wiresCrossWords)
        $0.timeline = WorldTimeline(world)
      }
      desk.frame()
      #expect(desk.overwrittenWords != [])
    }
  #endif
}

extension Desk {
  private var pictureSpots: [ScreenGeometry.Spot] {
    let area = last.geometry.panes[.nodes] ?? .zero
    return last.geometry.spots.filter { !$0.rect.intersection(area).isEmpty }
  }

  /// A box may lie inside a machine's card, but may not touch any other.
  fileprivate var overlaps: [String] {
    let spots = pictureSpots
    return spots.indices.flatMap { index in
      spots[..<index].filter { earlier in
        let common = earlier.rect.intersection(spots[index].rect)
        let holdsIt = earlier.isMachine && !spots[index].isMachine && common == spots[index].rect
        return !common.isEmpty && !holdsIt
      }.map { "\($0.rect) overlaps \(spots[index].rect)" }
    }
  }

  fileprivate var overwrittenWords: [String] {
    last.words.compactMap { words in
      let wanted = words.spans.map(\.text).joined()
      let frame = words.frame
      let drawn = (frame.x..<frame.right).map { last.buffer[$0, frame.y].character }.joined()
      return drawn == wanted ? nil : "\"\(wanted)\" has become \"\(drawn)\""
    }
  }

  fileprivate var overlappingWords: [String] {
    let frames = last.words.map(\.frame)
    return frames.indices.filter { index in
      frames[..<index].contains { !$0.intersection(frames[index]).isEmpty }
    }.map { "\(frames[$0]) is written twice" }
  }

  /// Where the load balancer is a line, each upright wire above or below it must end in a junction,
  /// or in the cross of a broken wire.
  fileprivate var coveredWireEnds: [String] {
    let buffer = last.buffer
    let row = lines.firstIndex { $0.contains(/[┷┿]/) }
    guard let y = row else { return [] }
    let cloud = (0..<buffer.width - 5).first { x in
      text(in: Rect(x: x, y: y, width: 5, height: 1)) == "cloud"
    }
    return (0..<buffer.width).filter { x in
      // The cloud's own wire does end in its box.
      let isAtCloud = cloud == x || cloud == x - 1
      let rows: [Int] = isAtCloud ? [y + 1] : [y - 1, y + 1]
      let hasWire = rows.contains { buffer[x, $0].character == "│" }
      return hasWire && !"┷┯┿◀▶▲▼✗".contains(buffer[x, y].character)
    }.map { "the wire in column \($0) ends in a label" }
  }

  fileprivate var missingPanes: [String] {
    let titles = [" Nodes ─", " Pods ─", " etcd ─", " Controller actions ─"]
    let nodes = state.observation.nodes
    let drawn = Set(pictureSpots.filter { $0.pane == .nodes }.map(\.index))
    // Among many workers, a cell may stand for several.
    let lost = nodes.indices.filter {
      !drawn.contains($0) && (!nodes[$0].isWorker || nodes.count < 22)
    }
    return (titles.filter { !text.contains($0) } + lost.map { nodes[$0].name }).map {
      "\($0) is missing"
    }
  }

  /// Follows every arrow from the selection. Each must be undone by its opposite.
  fileprivate var unreachableSpots: [String] {
    let arrows = PictureArrows(pictureSpots)
    let spots = Dictionary(uniqueKeysWithValues: arrows.spots.map { ($0.item, $0) })
    guard let start = arrows.spots.last(where: \.isMachine) else { return ["no machine"] }
    var reached: Set = [start.item]
    var pending = [start]
    while let here = pending.popLast() {
      for direction in [Intent.Direction.up, .down, .left, .right] {
        guard let move = arrows.move(from: here, direction, after: nil), let there = spots[move.to]
        else { continue }
        guard reached.insert(there.item).inserted else { continue }
        pending.append(there)
        if arrows.move(from: there, direction.opposite, after: move)?.to != here.item {
          return ["no way back from \(there.rect)"]
        }
      }
    }
    return arrows.spots.filter { !reached.contains($0.item) }.map { "no arrow reaches \($0.rect)" }
  }
}
