import Basics
import Engine
import TestSupport
import Testing

@testable import ScreenSweep

/// Each bug is planted in the drawn text, so it is found however the dashboard came to draw it.
@Suite(.enabled(if: Repository.playsLongTests)) struct TextSweepTests {
  private typealias Action = RandomStory.Action

  private static let shop = try? Situation.shop(seed: 1)

  private func story(_ actions: Action.Kind...) throws -> RandomStory {
    RandomStory(actions.map { Action($0) }, in: try #require(Self.shop))
  }

  private func fault(_ target: String) throws -> Action.Kind {
    .fault(Fault(try #require(Fault.Target(target))))
  }

  private func rules(broken sweep: TextSweep) -> Set<TextSweep.Rule> {
    Set(sweep.breaches.map(\.rule))
  }

  @Test func aScaleBreaksNoRule() throws {
    let sweep = TextSweep(try story(.kubectl("scale deployment web --replicas=4")))
    #expect(sweep.frames > 12)
    #expect(sweep.breaches.map(\.text) == [])
  }

  /// The pod loses its IP before its endpoint goes.
  @Test func aRebootBreaksNoRule() throws {
    let sweep = TextSweep(try story(.shell("reboot", host: "worker-2")))
    #expect(sweep.breaches.map(\.text) == [])
  }

  @Test func aMissingTitleAndALostSquareAreFound() throws {
    var frames = 0
    let sweep = TextSweep(try story(.kubectl("scale deployment web --replicas=4"))) { screen in
      frames += 1
      guard frames > FrameChecks.sizes.count else { return }
      screen.rows = screen.rows.map { $0.replacing(" etcd ─", with: " ──────") }
      screen.rows = screen.rows.map { $0.replacing("■", with: " ") }
    }
    #expect(rules(broken: sweep) == [.titles, .squares])
  }

  @Test func aRowThatFillsBeforeItsLoopActsIsFound() throws {
    var world = try #require(Self.shop)
    world.plant(.gridTrustsSlices)
    let story = RandomStory([Action(.kubectl("scale deployment web --replicas=5"))], in: world)
    #expect(rules(broken: TextSweep(story)) == [.squares])
  }

  @Test func anAgeThatStandsIsFound() throws {
    let sweep = TextSweep(try story(.kubectl("scale deployment web --replicas=4"))) { screen in
      screen.actionRows = screen.actionRows.map { $0.replacing(/\d+s $/, with: "0s ") }
    }
    #expect(rules(broken: sweep) == [.durations])
  }

  @Test func aSecondStateAndALateNextAreFound() throws {
    let stopped = try story(fault("process/master-1/etcd"))
    #expect(rules(broken: TextSweep(stopped)).isDisjoint(with: [.states, .next]))
    let sweep = TextSweep(stopped) { screen in
      screen.etcdRows = screen.etcdRows.map { $0.replacing("stopped", with: "starting") }
      screen.next = "etcd on master-1 will exit."
    }
    #expect(rules(broken: sweep).isSuperset(of: [.states, .next]))
  }

  @Test func aDurationThatStandsIsFound() throws {
    let lost = try story(fault("node/worker-2"))
    #expect(!rules(broken: TextSweep(lost)).contains(.durations))
    let sweep = TextSweep(lost) { screen in
      screen.rows = screen.rows.map { $0.replacing(/✗ ([a-z]+ )*\d[\dms]*/, with: "✗ 3s") }
    }
    #expect(rules(broken: sweep).contains(.durations))
  }

  @Test(arguments: [("worker-2", false), ("master-1", true)])
  func aFaultThatIsNotTheCauseIsFound(machine: String, isWrong: Bool) throws {
    let both = try story(fault("clock/master-1"), fault("node/worker-2"))
    let timeline = both.timeline(ofFirst: 2)
    let now = "33% of requests to web fail: \(machine) is broken"
    var rule = BlameRule(both, afterFirst: 2)
    #expect(rule.breaches(in: now, at: timeline.now + .seconds(5)).isEmpty != isWrong)
  }

  @Test func aSeedGivesTheSameStory() throws {
    let story = try RandomStory(seed: 3)
    #expect((1...3).contains(story.actions.count))
    #expect(try story.name == RandomStory(seed: 3).name)
  }
}
