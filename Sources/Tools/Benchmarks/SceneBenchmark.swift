import Application
import Dashboard
import KubeAPI
import Lessons
import TerminalCore

extension Benchmark {
  /// Measures how long each scene of each built-in lesson takes to open. `next` is the time from
  /// PgDn to the frame, after the previous scene was played. `jump` also includes reading the file
  /// and playing the scenes that this one builds on.
  static let sceneOpening: Benchmark = Benchmark(name: "lesson-scene") {
    let stopwatch: Stopwatch = Stopwatch()
    var next: [SceneTime] = []
    var jump: [SceneTime] = []
    do {
      for id in LessonLibrary.ids {
        var loop: DashboardLoop = try openScene(0, of: id)
        for index in try LessonLibrary.load(id).scenes.indices {
          let name: String = "\(id)/\(index + 1)"
          let jumping: Stopwatch = Stopwatch()
          _ = try openScene(index, of: id)
          jump.append((jumping.cpuMicroseconds, name))
          // Press keys to run the scene, skip ahead and page through its text until the next scene
          // opens.
          for _ in 0..<30 where loop.state.lesson?.index != index {
            let key: Key = loop.state.lesson?.isSolving == true ? .ctrl("x") : .pageDown
            let time: Double = Stopwatch.time {
              _ = loop.frame(keys: [key], width: 80, height: 24) { 1 }
            }
            if loop.state.lesson?.index == index { next.append((time, name)) }
          }
        }
      }
    } catch {
      return figures("lesson-scene", stopwatch, [("error", .string("\(error)"))])
    }
    return figures("lesson-scene", stopwatch, summary("next", next) + summary("jump", jump))
  }

  private typealias SceneTime = (microseconds: Double, scene: String)

  private static func openScene(_ index: Int, of id: String) throws -> DashboardLoop {
    var app: App = App(App.Options())
    app.play(try LessonPlayer(LessonLibrary.load(id), scene: index))
    var loop: DashboardLoop = DashboardLoop(app, depth: .trueColor, isAscii: false)
    _ = loop.draw(width: 80, height: 24)
    return loop
  }

  private static func summary(_ name: String, _ times: [SceneTime]) -> [(String, JSONValue)] {
    let sorted: [SceneTime] = times.sorted { $0.microseconds < $1.microseconds }
    guard let worst: SceneTime = sorted.last else { return [] }
    return [
      (name + "Scenes", .integer(Int64(sorted.count))),
      (name + "MedianMilliseconds", .number(decimal(sorted[sorted.count / 2].microseconds / 1000))),
      (name + "WorstMilliseconds", .number(decimal(worst.microseconds / 1000))),
      (name + "WorstScene", .string(worst.scene)),
    ]
  }
}
