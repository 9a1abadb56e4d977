import Basics
import Engine
import Foundation
import Scenarios
import TestSupport
import Testing

@testable import Dashboard
@testable import Screens
@testable import Session

struct GuidedPaceTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func aPlainStartShowsTheDemoBeingDeployed() {
    var desk = Desk(opening: (80, 24))
    #expect(desk.state.observation.pods.readyCount == 0 && desk.text.contains("GUIDED"))
    desk.watch(seconds: 2)
    #expect(desk.text.contains("The Deployment controller creates"))
    var captions: [String] = []
    while captions.count < 20, !desk.caption.contains("The scheduler picks") {
      desk.watch(seconds: 1)
      captions.append(desk.caption)
    }
    #expect(captions.count < 20, "\(captions)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLostWorkerIsToldInOrderWithoutHousekeeping()
  {
    var desk = Desk(picture: (80, 24))
    desk.press("j f")
    #expect(
      desk.text.contains("marked Ready") && !desk.text.contains("requests 100%"), "\(desk.text)")
    let captions = desk.step(until: "ready: all containers run")
    let order = [
      "no heartbeat came", "out of their Services", "is tolerated for 5m",
      "evicts a pod", "creates a pod", "picks worker-",
    ].map { part in captions.firstIndex { $0.contains(part) } ?? -1 }
    #expect(order == order.sorted() && !order.contains(-1), "\(captions)")
    #expect(!captions.contains { $0.contains(/routes|kube-system|Endpoints |synced/) })
    #expect(captions.allSatisfy { $0.count <= 150 })
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func backReturnsToTheStepBefore() {
    var desk = Desk(picture: (80, 24))
    desk.press("j f")
    let captions = desk.step(until: "picks worker-")
    desk.press("[")
    #expect(desk.caption == captions[captions.count - 2] && desk.state.timeline.isInPast)
    desk.press("[")
    #expect(desk.caption == captions[captions.count - 3])
    #expect(desk.step(until: "picks worker-") == Array(captions.suffix(2)))
  }

  @Test func anElectionHasACandidateAndThenALeader() throws {
    var desk = Desk(picture: (80, 24))
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader }).name
    desk.command("fail process/\(leader)/etcd")
    desk.press("esc")
    #expect(desk.state[OverviewScreen.self].rows?.picture.waits.count { $0.kind == .election } == 2)
    let captions = desk.step(until: "2 votes, a majority")
    #expect(
      captions.suffix(3).map { $0.contains(/who would vote|asks for votes|leads term/) } == [
        true, true, true,
      ], "\(captions)")
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests), arguments: ["", "+ +", "-"])
  func theRunDoesNotDependOnThePace(keys: String) throws {
    var desk = Desk(picture: (80, 24))
    desk.press("j f space " + keys)
    desk.watch(seconds: 20)
    #expect(
      desk.state.timeline.now > .zero + .seconds(70), "the wait for the heartbeat runs quickly")
    let text = Recording.text(of: desk.state.timeline, name: "paced")
    var runner = ScenarioRunner(try ScenarioReader.read(bytes: Array(text.utf8), file: "paced"))
    try runner.run()
    #expect(runner.failed.isEmpty && runner.world.digest() == desk.state.timeline.world.digest())
  }
}
