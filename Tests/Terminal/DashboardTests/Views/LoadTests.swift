import Engine
import Testing

@testable import Dashboard

struct LoadTests {
  @Test func keysAndTheCommandSetTheLoad() {
    var desk = Desk()
    desk.command("load cache 150")
    desk.press("u u")
    #expect(desk.state.timeline.world.loads.map(\.rate) == [400])
    #expect(desk.text.contains("load on cache: 400 requests/s"))
    desk.press("U U U")
    #expect(desk.state.timeline.world.loads.isEmpty)
  }

  @Test(arguments: [
    ("load cache -1", "0 to 1000000"), ("load nope 5", "there is no service default/nope"),
    ("load node/worker-1 5", "expected a Service or workload"),
  ])
  func aBadLoadIsRefused(line: String, message: String) {
    var desk = Desk(width: 120)
    desk.command(line)
    #expect(desk.text.contains(message))
    #expect(desk.state.timeline.world.loads.isEmpty)
  }
}
