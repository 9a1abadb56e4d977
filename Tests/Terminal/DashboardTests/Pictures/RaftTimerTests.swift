import Basics
import Engine
import Inspection
import TestSupport
import Testing

@testable import Dashboard

/// The timers in the etcd view expire at the time that they show.
@Suite struct RaftTimerTests {
  @Test(
    "the leader's heartbeats leave when its bar has run out",
    .enabled(if: Repository.playsLongTests))
  func heartbeat() throws {
    var desk = Desk()
    desk.press("5")
    let shown = try #require(desk.line(with: "heartbeat").firstMatch(of: /(\d+)ms/))
    let left = Span.milliseconds(try #require(Int(shown.1)))
    var world = desk.state.timeline.world
    let start = world.now
    // A linearizable read may send heartbeats of its own before that.
    world.advance(to: start + left - .milliseconds(5))
    while !world.messagesInFlight().contains(where: { $0.words.contains("MsgHeartbeat") }) {
      let goesOn = world.step(through: start + .seconds(1))
      try #require(goesOn)
    }
    #expect((left...left + .milliseconds(1)).contains(world.now - start))
    desk.press("space")
    #expect(desk.line(with: "heartbeat").contains("every 100ms"))
  }

  @Test("timers and reasons follow etcd's flags")
  func flags() throws {
    var options = Desk.options
    options.spec.flags = ["etcd.heartbeat-interval=200", "etcd.election-timeout=5000"]
      .compactMap { ClusterSpec.ComponentFlag($0) }
    var desk = Desk(cold: options)
    while desk.state.isBooting { desk.frame() }
    desk.press("5")
    let timers = desk.line(with: "timer").matches(of: /([\d.]+)s election/)
    let soonest = try #require(timers.compactMap { Double($0.1) }.min())
    #expect((4.8...10).contains(soonest))
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader })
    var world = desk.state.timeline.world
    let start = world.now
    try world.apply(.fail(Fault(.host(leader.name))))
    world.advance(to: start + .milliseconds(Int(soonest * 1000) + 1))
    let campaigns = world.trace.newest(1, scanning: 1000) {
      $0.at > start && $0.record.note.message.contains("no leader heard")
    }
    let said = try #require(campaigns.first?.record.note.message.firstMatch(of: /(\d+) ms/))
    #expect(abs(try #require(Double(said.1)) - soonest * 1000) <= 201)
  }
}
