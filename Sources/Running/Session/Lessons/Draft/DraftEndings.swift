import Basics
import Branching
import Engine
import Lessons
import Story

/// Finds the ending of the story that a drafted scene belongs to, which may have begun in an earlier one.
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
    guard let first = firstInput(ofScene: index),
      let chart = Chart(of: histories[index], fromInput: first, pulse: pulse), chart.isWorthTelling,
      case let told = (chart.start, Cost(of: chart).text), lastTold.map({ $0 != told }) ?? true
    else { return nil }
    lastTold = told
    return chart
  }

  /// Only the story of a fault or a restore spans acts. Any other is timed as its own table is.
  private func firstInput(ofScene index: Int) -> Int? {
    let timeline = histories[index]
    guard let start = StoryStart.input(in: timeline) else { return nil }
    let harm = changes[...index].joined().filter { $0 >= start }.first { change in
      switch timeline.inputs[change].input {
      case .fail, .etcdRestore: true
      default: false
      }
    }
    return harm ?? changes[...index].compactMap(\.first).last
  }
}
