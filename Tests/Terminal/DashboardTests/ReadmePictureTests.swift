import Foundation
import Testing

@testable import Dashboard

struct ReadmePictureTests {
  @Test func thePictureIsTheDashboardsOwnExport() throws {
    var desk = Desk(width: 132, height: 32)
    desk.command("scale deployment web --replicas 8")
    desk.press("esc")
    desk.command("fail node/worker-2")
    for _ in 0..<6 {
      desk.press(">")
      desk.settle()
    }
    desk.watch(seconds: 10)
    #expect(desk.text.contains("NotReady"))
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).svg")
    defer { try? FileManager.default.removeItem(at: file) }
    desk.command("export \(file.path)")
    desk.loop.perform(on: IdleTerminal(from: 0, seconds: 0, size: (132, 32))) { [now = desk.now] in now }
    expectGolden(
      try String(contentsOf: file, encoding: .utf8), path: "../../../Sources/Manual/overview.svg")
  }
}
