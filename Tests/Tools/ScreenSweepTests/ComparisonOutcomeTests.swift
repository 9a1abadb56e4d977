import Basics
import KubeAPI
import Testing

@testable import Inspection
@testable import ScreenSweep
@testable import Story

/// Each test moves one figure across its threshold, and leaves the outcome and every verdict as they are.
@Suite struct ComparisonOutcomeTests {
  private let own: Step.Kind = .other(Phrase("decide", "something"), topic: "", isTrouble: false)
  private let first: ObjectKey = ObjectKey(name: "first")

  private func expect(
    _ kind: Step.Kind, pods: [ObjectKey] = [], number: Int? = nil, at good: Int, notAt bad: Int,
    sourceLocation: SourceLocation = #_sourceLocation,
    _ comparison: (Int) -> Basis.Comparison
  ) {
    #expect(
      comparison(good).gives(kind, pods: pods, number: number), sourceLocation: sourceLocation)
    #expect(
      !comparison(bad).gives(kind, pods: pods, number: number), sourceLocation: sourceLocation)
  }

  @Test func count() {
    expect(.createsPod, at: 7, notAt: 8) { .count(.init($0, .pods, wanted: 8)) }
    expect(.deletesPod, at: 9, notAt: 8) { .count(.init($0, .pods, wanted: 8)) }
    expect(.stopsContainer("c"), at: 3, notAt: 2) {
      .count(.init($0, .failures, wanted: 3))
    }
    expect(.evictionRefused, at: 5, notAt: 6) {
      .count(.init($0, .healthyPods, wanted: 5))
    }
    expect(.evictionRefused, at: 0, notAt: 1) {
      .count(.init($0, .expectedPods, wanted: 1))
    }
    expect(own, number: 1, at: 6, notAt: 5) {
      .count(.init($0, .healthyPods, wanted: 5))
    }
  }

  @Test func time() {
    func wait(_ seconds: Int) -> Basis.Comparison {
      .time(.init(.taint(key: "a"), limit: .seconds(60), elapsed: .seconds(seconds)))
    }
    expect(.evicts(node: "a"), at: 60, notAt: 59, wait)
    expect(.schedulesEviction(node: "a"), at: 59, notAt: 60, wait)
  }

  @Test func labels() {
    func selection(ready: Int) -> Basis.Comparison {
      .labels(.init(StringMap(), matching: ready, ready: ready, listed: 2, kept: min(ready, 2)))
    }
    expect(.addsEndpoint(service: "a"), at: 3, notAt: 2, selection)
    expect(.removesEndpoint(service: "a"), at: 1, notAt: 2, selection)
    expect(.findsNoPod(service: "a"), at: 0, notAt: 1, selection)
  }

  @Test func room() {
    func place(_ name: String, used: Int = 0, held: Int = 0, _ verdict: Basis.Room.Verdict)
      -> Basis.Room.Place
    {
      .init(
        name, capacity: .count(4), used: .count(used), held: .init(.count(held), for: []), verdict)
    }
    func room(_ places: Basis.Room.Place...) -> Basis.Comparison {
      .room(.init("cpu", needed: .count(2), in: places))
    }
    let picks = Step.Kind.picksNode(nodes: ["a"])
    let short = Basis.Room.Verdict.refused(.tooLittle(resource: "cpu"))
    expect(picks, at: 2, notAt: 3) { room(place("a", used: $0, .chosen(score: nil))) }
    expect(picks, at: 3, notAt: 2) {
      room(place("a", .chosen(score: nil)), place("b", used: $0, short))
    }
    expect(picks, at: 50, notAt: 51) {
      room(place("a", .chosen(score: 50)), place("b", .fits(score: Int64($0))))
    }
    expect(.findsNoNode(message: ""), at: 3, notAt: 2) {
      room(place("a", held: $0, short))
    }
  }

  @Test func ranking() {
    func preemption(priority: Int = 0, frees: Int = 2) -> Basis.Comparison {
      let victim = Basis.Ranking.Entry(
        first, priority: priority, request: .count(frees), isChosen: true)
      return .ranking(
        .init(
          "cpu", for: .init(priority: 10, needed: .count(3), free: .count(1)), entries: [victim]))
    }
    let preempts = Step.Kind.preempts(node: "a")
    expect(preempts, pods: [first], at: 9, notAt: 10) { preemption(priority: $0) }
    expect(preempts, pods: [first], at: 2, notAt: 1) { preemption(frees: $0) }
    let rival = Basis.Ranking.Entry(
      ObjectKey(name: "b"), priority: 5, request: .count(1), usage: .count(9), isChosen: false)
    expect(own, pods: [first], at: 3, notAt: 2) {
      let victim = Basis.Ranking.Entry(
        first, priority: 0, request: .count(2), usage: .count($0), isChosen: true)
      return .ranking(.init("memory", entries: [victim, rival]))
    }
  }

  @Test func scaling() {
    func sums(usage: Int = 60, earlier: Int? = nil, maximum: Int = 8, rate: Int? = nil)
      -> Basis.Comparison
    {
      var scaling = Basis.Scaling(current: 4, minimum: 1, maximum: maximum)
      scaling.reading = .init(
        "cpu", usage: .percent(usage), target: .percent(50), measuredPods: 4, assumedPods: 0,
        tolerance: 0.1, neededPods: 5)
      scaling.window = earlier.map { .init(pods: $0, length: .minutes(5)) }
      scaling.rateLimit = rate
      return .scaling(scaling)
    }
    expect(own, number: 5, at: 56, notAt: 55) { sums(usage: $0) }
    expect(own, number: 5, at: 62, notAt: 63) { sums(usage: $0) }
    expect(own, number: 8, at: 8, notAt: 7) { sums(earlier: $0) }
    expect(own, number: 8, at: 8, notAt: 9) { sums(earlier: 18, maximum: $0) }
    expect(own, number: 6, at: 6, notAt: 7) { sums(earlier: 18, rate: $0) }
  }

  @Test func template() {
    expect(.createsReplicaSet(nil), at: 2, notAt: 1) { version in
      var wanted = PodTemplateSpec()
      wanted.metadata.labels["version"] = String(version)
      var newest = wanted
      newest.metadata.labels["version"] = "1"
      newest.metadata.labels["pod-template-hash"] = "6d4b"
      return .template(.init(wanted: wanted, newest: newest))
    }
  }
}
