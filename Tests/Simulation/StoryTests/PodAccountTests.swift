import Basics
import Engine
import KubeAPI
import Testing

@testable import Story

struct PodAccountTests {
  private func at(_ seconds: Int) -> Tick { .zero + .seconds(seconds) }

  private func life(_ name: String, _ arrival: PodLife.Arrival, seen: Int, up: Int) -> PodLife {
    var life = PodLife(
      key: ObjectKey(name: name), workload: ObjectReference(.deployment, ObjectKey(name: "web")),
      arrival: arrival, seenAt: at(seen))
    life.rise(at: at(up))
    return life
  }

  private func pods(_ lives: [PodLife], isRollingOut: Bool = false) -> Ending.Pods {
    var pods = Ending.Pods()
    PodAccount(lives) { _ in isRollingOut }.fill(&pods)
    return pods
  }

  @Test func aReplacementIsTimedFromTheLossOfItsPod() {
    var old = life("old", .original, seen: 0, up: 0)
    old.departure = (.lost(since: at(240)), at(240))
    let pods = pods([old, life("new", .unasked(since: at(0)), seen: 240, up: 242)])
    #expect(pods.replaced == 1 && pods.added == 0 && pods.longestWait == at(240)...at(242))
  }

  @Test func aPodThatWasAskedForReplacesNothing() {
    var old = life("old", .original, seen: 0, up: 0)
    old.departure = (.lost(since: at(10)), at(10))
    let pods = pods([old, life("new", .asked(at: at(20)), seen: 20, up: 23)])
    #expect([pods.replaced, pods.added, pods.removed] == [0, 1, 1])
  }

  @Test func aRolloutThatWasUnderWayIsNoCost() {
    let successor = life("new", .unasked(since: at(0)), seen: 1, up: 3)
    #expect(pods([successor], isRollingOut: true).isUntouched)
    #expect(pods([successor]).added == 1)
  }
}
