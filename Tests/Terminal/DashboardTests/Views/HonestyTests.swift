import Basics
import Engine
import Scenarios
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// Information that the screen must not omit.
@Suite(.looksAhead) struct HonestyTests {
  @Test(
    "a change is where it was, however fast one went past it",
    .enabled(if: Repository.playsLongTests))
  func changesDoNotDependOnTheFrames() {
    var places: [[UInt64]] = []
    for (speed, frames) in [("+ + + + +", 40), ("+ + + + + + +", 12)] {
      var desk = Desk()
      desk.press("j j j j f")
      desk.press(speed)
      desk.press("space")
      for _ in 0..<frames { desk.frame() }
      desk.press("space")
      let struck = desk.state.timeline.inputs.first { $0.at > .zero + .seconds(30) }?.at ?? .zero
      var seen: [UInt64] = []
      desk.press("[")
      desk.settle()
      seen.append(desk.microseconds)
      desk.press("]")
      desk.settle()
      seen.append(desk.microseconds)
      #expect(seen.contains { $0 + 1 == struck.microseconds || $0 == struck.microseconds })
      places.append(seen)
    }
    #expect(places[0] == places[1])
  }

  @Test(
    "an alarm of etcd's is in the header, in the title, in what to try",
    .enabled(if: Repository.playsLongTests))
  func alarms() {
    var options = Desk.options
    options.spec.flags = [
      ClusterSpec.ComponentFlag(component: "etcd", name: "quota-backend-bytes", value: "1150000")
    ]
    options.isPaused = false
    options.speed = .maximum
    var desk = Desk(cold: options)
    for _ in 0..<600 where desk.state.observation.alarms.isEmpty || desk.state.isBooting {
      desk.frame()
    }
    desk.press("space")
    desk.press("esc")
    #expect(desk.text.contains("etcd alarm NOSPACE"))
    let title = desk.lines.first { $0.contains(" etcd ─") } ?? ""
    #expect(title.contains("3/3 healthy, alarm NOSPACE"))
    desk.press("A")
    #expect(desk.text.contains("no active faults; etcd raised alarm NOSPACE"))
  }

  @Test(
    "a member that ends by itself is broken, though no active faults",
    .enabled(if: Repository.playsLongTests))
  func exits() {
    var desk = Desk(width: 160, height: 40)
    desk.command("fail disk/master-1 lost")
    #expect(desk.state.observation.faults.isEmpty)
    #expect(desk.text.contains("1 down"), "\(desk.text)")
    desk.press("H")
    #expect(desk.text.contains("no active faults; etcd's data on master-1 stays damaged"))
    desk.press("A")
    #expect(desk.text.contains("etcd on master-1 exits with code 1"))
    desk.press("enter w")
    #expect(desk.text.contains("why is etcd@master-1 down?"), "\(desk.text)")
  }

  @Test("every alarm has a line of its own in the view of etcd")
  func alarmLines() {
    var desk = Desk(width: 200, height: 60)
    desk.loop.edit { app in
      guard let client = try? app.timeline.apply(.etcdOpen(member: "master-1")) else { return }
      for id in app.state.timeline.world.etcdMemberIDs {
        let alarm = Input.etcdRequest(
          client: client, .alarmActivate(.init(memberID: id, kind: .noSpace)))
        _ = try? app.timeline.apply(alarm)
      }
      app.timeline.advance(to: app.state.timeline.now + .seconds(1))
      app.state.refresh()
    }
    desk.press("5")
    #expect(desk.lines.count { $0.contains("alarm NOSPACE of master-") } == 3)
  }

  @Test("an API server that has lost its etcd is not ready")
  func readiness() {
    var desk = Desk()
    #expect(desk.text.contains("3 of 3 up"))
    desk.press(":")
    desk.type("fail process/master-3/etcd")
    desk.press("enter N")
    desk.settle()
    #expect(desk.text.contains("2 of 3 ready"))
  }

  @Test(
    "an address without the port that a service names is no endpoint",
    .enabled(if: Repository.playsLongTests))
  func endpointsWithoutPorts() {
    var desk = Desk()
    desk.command("expose deployment web --name=named --port=80 --target-port=web")
    desk.press("esc")
    desk.command("goto 45s")
    desk.press("esc 7")
    let line = desk.line(with: "named")
    #expect(line.contains(" 0/6 ") && line.contains("no endpoint"), "\(desk.text)")
    #expect(desk.text.contains("0 endpoints, up to date"), "\(desk.text)")
    #expect(desk.text.matches(of: /\d+ endpoints, up to date/).allSatisfy { $0.0.first == "0" })
  }

  @Test("a scenario that is through says so", .enabled(if: Repository.playsLongTests))
  func scenarioIsOver() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      metadata: {name: short}
      cluster: {masters: 1, workers: 1}
      timeline:
        - until: converged
        - wait: 5s
        - expect: {etcd: {healthy: 3}}
      """
    var options = Desk.options
    options.session.take(try ScenarioReader.read(bytes: Array(text.utf8), file: "short.yaml"))
    options.isPaused = false
    var desk = Desk(cold: options)
    let start = desk.state.timeline.now
    for _ in 0..<5_000 where desk.state.isBooting || desk.state.isRunning { desk.frame() }
    // The simulation is paused at the failed check.
    #expect(desk.state.timeline.now > start && !desk.state.isRunning)
    #expect(desk.text.contains("check failed: "))
    desk.press("esc x")
    #expect(desk.text.contains("scenario complete: all 3 steps are done"))
  }

  @Test("no digit is cut off a time")
  func times() {
    func short(_ seconds: Double) -> String {
      TraceView.shortClock(Tick(microseconds: UInt64(seconds * 1_000_000)))
    }
    #expect(short(83.456) == "1:23.45")
    #expect(short(2_483.456) == "41:23.4")
    #expect(short(6_083.456) == "1:41:23")
    #expect(short(79_210.3) == "22:00:10")
  }
}
