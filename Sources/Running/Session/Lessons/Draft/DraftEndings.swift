import Basics
import Branching
import Engine
import Lessons
import Story
import StoryPlayback

/// Finds what a drafted scene has cost. One that only waits goes on with the scene before it.
struct DraftEndings {
  private let histories: [Timeline]
  /// For each scene, the changes among the inputs of its run. A setup begins no story.
  private let changes: [[Int]]
  private var lastTold: (start: Tick, cost: String)?

  init(_ run: DraftRun, pulse: () -> Void) {
    var loader = run.loader
    histories = loader?.histories(pulse: pulse) ?? []
    changes = zip(histories, run.played).map { history, played in
      (0..<history.seen).suffix(played.timeline.seen).filter { history.inputs[$0].input.isChange }
    }
  }

  /// Nil if there is nothing new to tell.
  mutating func ending(ofScene index: Int, pulse: () -> Void) -> Chart? {
    guard let first = changes[...index].compactMap(\.first).last,
      let chart = Chart(of: histories[index], fromInput: first, pulse: pulse), chart.isWorthTelling,
      case let told = (chart.start, chart.barList), lastTold.map({ $0 != told }) ?? true
    else { return nil }
    lastTold = told
    return chart
  }
}
