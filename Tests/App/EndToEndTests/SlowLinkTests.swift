import Foundation
import TestSupport
import Testing

/// The bytes that ncurses writes to a 200x60 terminal in 24-bit colour.
@Suite struct SlowLinkTests {
  @Test(
    "every view of a steady cluster keeps within 10 kB/s at 4 pictures a second",
    .enabled(if: Repository.playsLongTests),
    arguments: ["link-200x60", "link-200x60-1000-nodes"])
  func steady(benchmark: String) throws {
    let output = try OrreryCommand(["bench", benchmark]).output
    let figures = try #require(
      JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any])
    let views = figures.filter { $0.key.hasSuffix("SteadyBytesPerFrame") }
    #expect(views.count == 10)
    for (view, bytes) in views {
      #expect((1...2500).contains(try #require(bytes as? Int)), "\(view): \(bytes)")
    }
  }
}
