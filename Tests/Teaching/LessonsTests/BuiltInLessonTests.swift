import Foundation
import Lessons
import TestSupport
import Testing

/// `LessonPlayerTests` checks that every lesson passes with its model solution.
@Suite struct BuiltInLessonTests {
  private static let lessons = Repository.sweep(LessonLibrary.ids, takingEvery: 15)

  @Test func everyFileIsEmbeddedUnderItsOwnName() throws {
    let folder = Repository.path("Sources/Teaching/LessonFiles/data")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder)
    #expect(
      files.sorted()
        == (LessonLibrary.listed + ["answer_key", "glossary", "tour", "tour2"]).map {
          $0 + ".yaml"
        }
        .sorted()
    )
    for id in LessonLibrary.ids { #expect(try LessonLibrary.load(id.uppercased()).id == id) }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: lessons)
  func failsWithoutTheFaultsOfAnyOneScene(id: String) throws {
    let whole = try LessonLibrary.load(id)
    let faulty = whole.scenes.indices.filter {
      (whole.scenes[$0].setup + whole.scenes[$0].steps).contains(where: \.isFault)
    }
    // These build something, and break nothing.
    #expect(faulty.isEmpty == ["L23", "L24", "L26", "L27", "L28"].contains(id))
    for index in faulty {
      var lesson = whole
      lesson.scenes[index].setup.removeAll(where: \.isFault)
      lesson.scenes[index].steps.removeAll(where: \.isFault)
      // Without its fault, a scene must fail its check, or throw if its setup waits for the fault's
      // effect.
      #expect((try? LessonCheck(lesson))?.passed != true, "scene \(index + 1)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: lessons)
  func eachTaskFailsWithoutItsSolution(id: String) throws {
    let lesson = try LessonLibrary.load(id)
    for index in lesson.scenes.indices where lesson.scenes[index].task != nil {
      var unsolved = lesson
      unsolved.scenes[index].solution = []
      var loader = SceneLoader(unsolved)
      #expect(try !loader.playModel(index).run.passed, "scene \(index + 1)")
    }
  }

  /// With this seed, etcd-2 leads, and tries to hand over to etcd-1, which has just stopped.
  @Test func theQuorumTaskWaitsForALeaderThatIsSlowToStop() throws {
    var lesson = try LessonLibrary.load("L06")
    lesson.seed = 2
    let index = try #require(lesson.scenes.firstIndex { $0.title == "Five members" })
    var loader = SceneLoader(lesson)
    #expect(try loader.playModel(index).run.passed)
  }
}
