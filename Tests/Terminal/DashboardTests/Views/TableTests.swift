import Inspection
import KubeAPI
import Testing

@testable import Dashboard

/// What matters stays on screen in the tables.
@Suite struct TableTests {
  @Test func systemPodsAreFoldedUntilAskedFor() {
    var desk = Desk()
    desk.press("4")
    #expect(desk.state.rowCount(.pods) == 8)
    desk.press("o")
    #expect(desk.state.rowCount(.pods) == 33)
  }

  @Test func thePodCursorLeavesTheSystemPodsForTheUsersFirstPod() {
    var options = Desk.options
    options.manifests = []
    var desk = Desk(cold: options)
    for _ in 0..<5000 where desk.state.isBooting { desk.frame() }
    desk.command("run first --image=nginx")
    #expect(desk.state.selectedRow(in: .pods) == .pod(desk.state.observation.pods[0].uid))
    #expect(desk.state.observation.pods[0].key.name == "first")
  }

  @Test func aDeadNodeIsNamedWhenItsRowIsOffScreen() {
    var desk = Desk(width: 70, height: 17)
    desk.press("g")
    desk.command("fail node/worker-5")
    #expect(desk.text.contains("worker-5 OFF"), "\(desk.text)")
  }

  @Test func theCommandLogLeavesOnceTimeMoves() {
    var desk = Desk()
    desk.command("scale deploy web --replicas=7")
    desk.sleep(microseconds: 9_000_000)
    desk.frame()
    #expect(desk.text.contains("Command log"))
    desk.press("space")
    desk.frame()
    #expect(!desk.text.contains("Command log"))
  }

  @Test func theTablesListTheSameStepsAsThePicture() {
    var desk = Desk()
    desk.command("scale deploy web --replicas=7")
    desk.pass(.seconds(10))
    #expect(
      desk.text.contains(/endpointslice: adds web-\S+ to the Service web/),
      "\(desk.text)")
    #expect(desk.state.rowCount(.actions) == desk.state.snapshot.log.rows.count)
  }
}
