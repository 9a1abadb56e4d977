import Engine

@testable import Application
@testable import Dashboard

extension Desk {
  /// The demo application on one master and three workers.
  static var smallShop: Desk {
    var desk = Desk(cold: options)
    desk.loop = DashboardLoop(bootedSmallShop, depth: .trueColor, isAscii: false)
    return desk
  }

  private static let bootedSmallShop: App = {
    var small = options
    small.spec = ClusterSpec(masters: 1, workers: 3)
    var desk = Desk(cold: small)
    while desk.state.isBooting { desk.frame() }
    return desk.loop.app
  }()

  mutating func skip(seconds: Int) {
    command("goto \(Int(microseconds / 1_000_000) + seconds)s")
  }

  /// The lines of the whole answer.
  func why(_ question: String) -> [String] {
    var desk = self
    desk.command("why " + question)
    let lines = (desk.state.overlays.last as? WhySheet)?.wholeLines ?? []
    return lines.map { $0.runs.map(\.text).joined() }
  }
}
