import TestSupport
import Testing

@testable import Dashboard

/// The stories that every class plays, as its viewers see them at the guided pace.
@Suite(.enabled(if: Repository.playsLongTests))
struct FourStoriesTests {
  private static let names = ["worker-power", "etcd-leader-power", "two-masters", "only-master"]
  /// They fall differently on heartbeats, leases and health checks.
  private static let seconds = [60, 63, 67, 74, 91]
  private static let mostCaptionsOfReturn = 6

  @Test(arguments: names.filter(isChosen))
  func aStoryKeepsToItsScript(name: String) throws {
    let story = try #require(MainStories.story(name, seed: 1))
    for second in Repository.sweep(Self.seconds, takingEvery: 3) {
      for (width, height) in [(80, 24), (120, 36)] {
        var console = Console.atRest(Console.Start(cluster: story.cluster))
        console.size = (width, height)
        console.enter("goto \(second)s")
        let title = "at \(second)s, \(width)x\(height)"
        var lines = ["== " + title]
        for (index, move) in [story.moves[0], story.repair[0]].enumerated() {
          lines += console.make(move)
          let captions = console.watchCaptions { lines += $0 }
          // The first caption is the user's own step.
          if index > 0 { #expect(captions.count - 1 <= Self.mostCaptionsOfReturn, "\(captions)") }
          lines += console.closingLines
        }
        let script = lines.map { $0.withoutGeneratedNames + "\n" }.joined()
        #expect(!script.contains("…"), "a sentence is cut:\n\(script)")
        try ScriptFile(name: "Four/" + name).expect(script, titled: title)
      }
    }
  }
}
