import Lessons
import TestSupport

extension LessonPlayer {
  private struct Place: Equatable {
    let lesson: String
    let scene: Int
  }

  private static let loaders: Memo<Place, SceneLoader> = Memo()

  /// A player at a scene of a built-in lesson. The way to each scene is played only once.
  init(builtIn id: String, scene: Int) throws {
    let loader = try Self.loader(at: Place(lesson: id, scene: scene))
    try self.init(loader.lesson, scene: scene, prepared: loader)
  }

  private static func loader(at place: Place) throws -> SceneLoader {
    try loaders.value(for: place) {
      var loader = try startingLoader(for: place)
      _ = try loader.open(place.scene)
      return loader
    }
  }

  private static func startingLoader(for place: Place) throws -> SceneLoader {
    guard place.scene > 0 else { return SceneLoader(try LessonLibrary.load(place.lesson)) }
    let first = try loader(at: Place(lesson: place.lesson, scene: 0))
    let startsAfresh = first.lesson.scenes[place.scene].cluster != nil
    return startsAfresh
      ? first : try loader(at: Place(lesson: place.lesson, scene: place.scene - 1))
  }
}
