import Basics
import Branching
import Engine
import Lessons

/// Finds the ending of the story that a drafted scene belongs to, which may have begun in an earlier one.
struct DraftEndings {
  private let histories: [Timeline]
  /// The inputs of the scenes' runs. A setup begins no story.
  private let shownInputs: [Int]
  private var lastTold: Ending?

  init(_ run: DraftRun, pulse: () -> Void) {
    var loader = run.loader
    histories = loader?.histories(pulse: pulse) ?? []
    shownInputs = zip(histories, run.played).flatMap { ($0.seen - $1.timeline.seen)..<$0.seen }
  }

  /// Nil if there is nothing new to tell.
  mutating func ending(ofScene index: Int, pulse: () -> Void) -> Ending? {
    let timeline = histories[index]
    guard let start = StoryStart.input(in: timeline),
      let first = shownInputs.first(where: {
        (start..<timeline.seen).contains($0) && timeline.inputs[$0].input.isChange
      })
    else { return nil }
    var meter = EndingMeter(timeline, fromInput: first)
    meter.run(to: timeline.now + .microseconds(1)) {
      pulse()
      return true
    }
    guard meter.ending.isWorthTelling, meter.ending.lines != lastTold?.lines else { return nil }
    lastTold = meter.ending
    return lastTold
  }
}
