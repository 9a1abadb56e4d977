import Basics
import Branching
import Engine
import Story
import StoryPlayback
import TestSupport
import Testing
import WorldSupport

/// A timeline and a player, with no session between them.
private struct Narration {
  var timeline: Timeline
  var player = StoryPlayer()

  var status: StoryStatus { player.status(on: timeline, in: Surroundings()) }

  /// Two pods behind a Service, on two workers.
  init() throws {
    var world = try World.booted(masters: 1, workers: 2)
    try world.create(yaml: World.web(replicas: 2))
    try world.create(
      yaml: "{apiVersion: v1, kind: Service, metadata: {name: web}, "
        + "spec: {selector: {app: web}, ports: [{port: 80}]}}")
    world.advance(to: world.now + .seconds(30))
    timeline = Timeline(world)
    player.startGuidedPace(at: timeline)
  }

  mutating func give(_ input: Input) throws {
    try timeline.apply(input)
    player.observe(timeline, after: .toldMove)
    lookAhead()
  }

  mutating func lookAhead() {
    player.lookAhead(of: timeline, in: Surroundings(), with: Attention(horizon: NextStep.horizon)) {
      true
    }
  }

  /// Moves the clock as the player asks.
  mutating func play(to wanted: StoryGoal) -> StoryOutcome {
    var goal = wanted
    var surroundings = Surroundings()
    surroundings.isSeeking = true
    while true {
      switch player.work(toward: &goal, on: timeline, in: surroundings, while: { true }) {
      case .deliver(let end):
        let hasDelivered = timeline.step(through: end)
        if !hasDelivered { timeline.advance(to: end) }
        player.observe(timeline, after: .toldMove)
        goal.note(hasDelivered: hasDelivered)
      case .run(let end):
        timeline.advance(to: end)
        player.observe(timeline, after: .toldMove)
        goal.note(hasDelivered: false)
      case .deliverUntold: goal.note(hasDelivered: timeline.step())
      case .rewind(let time): timeline.rewind(to: time)
      case .hold: continue
      case .done(let outcome): return outcome
      }
    }
  }

  /// Returns its caption. Nil if no step comes.
  mutating func step() -> String? {
    guard case .arrived(let entry, _) = play(to: .nextStep(skipsSideEffects: false)) else {
      return nil
    }
    _ = play(to: .telling(entry))
    return status.guided?.step?.caption.text
  }
}

struct StoryPlayerTests {
  private static let powerCut = Input.fail(Fault(.host("worker-2")))

  @Test(.enabled(if: Repository.playsLongTests)) func aPowerCutIsNarratedUpToItsChart() throws {
    var narration = try Narration()
    try narration.give(Self.powerCut)
    var captions: [String] = []
    while captions.count < 40, let caption = narration.step() { captions.append(caption) }
    let places = ["NotReady", "evicts", "start a pod"].map { word in
      captions.firstIndex { $0.contains(word) }
    }
    #expect(places == places.compactMap(\.self).sorted(), "\(captions)")
    _ = narration.play(to: .ending(from: narration.timeline.now))
    let chart = try #require(narration.status.ending)
    #expect(chart.isClosed && chart.bars(in: .users).map(\.labels[0]) == ["web: 50% fail"])
  }

  @Test func theNextStepIsKnownBeforeTheClockMovesAndGoesWithItsCause() throws {
    var narration = try Narration()
    let start = narration.timeline.now
    try narration.give(Self.powerCut)
    let next = try #require(narration.status.forecast.nextStep.entry)
    #expect(next.step.caption.text.contains("NotReady") && narration.timeline.now == start)
    try narration.give(.healAll)
    #expect(narration.status.forecast.nextStep.entry?.step != next.step)
  }
}
