import TestSupport

@testable import Dashboard

/// Plays a story as a viewer watches it: after each move, the guided pace runs until the story is over.
struct GuidedPerformance {
  private(set) var captionsOfMoves: [[String]] = []
  private var lines: [String]

  var script: String { lines.map { $0.withoutGeneratedNames + "\n" }.joined() }

  init(_ story: KeyStory, seed: UInt64) throws {
    let start = Console.Start(cluster: story.cluster, seed: seed)
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    var console = story.isOpening ? Console(opening: start) : Console.atRest(start)
    console.keepFiles(in: folder.url)
    lines = ["== " + story.title]
    for move in story.moves + story.repair {
      lines += console.make(move)
      let captions = console.watchCaptions()
      captionsOfMoves.append(captions)
      lines += captions.map { "  " + $0 }
      lines += console.closingLines
    }
  }
}
