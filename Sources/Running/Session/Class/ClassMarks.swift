import FileAccess
import Lessons
import Manifests

extension ClassFolder {
  /// What one learner has done, for `orrery grade`.
  package struct Marks {
    fileprivate let learner: Register.Learner
    fileprivate let lesson: String?
    fileprivate let folder: PrivateFolder

    package var name: String { learner.name }

    private func read<Value>(
      _ name: String, _ parse: ([UInt8], String) throws(ManifestProblem) -> [Value]
    ) throws(ManifestProblem) -> [Value] {
      let path = Paths.join(folder.path, name)
      return FileStatus(path)?.size ?? 0 == 0
        ? [] : try parse(ManifestReader.bytes(path: path), path)
    }

    package func results() throws(ManifestProblem) -> [DrillResult] {
      try read("drills.yaml", DrillResult.all)
    }

    /// The class's own lesson, and those that the learner has answered or voted in.
    package func lessons() throws(ManifestProblem) -> [String] {
      let answered = try read("answers.yaml", AnswerSheet.all).map(\.lessonFile)
      let voted = learner.votes.keys.map(\.lesson).filter { $0 != QuestionID.quiz }
      return Set(answered + voted + [lesson].compactMap { $0 }).sorted()
    }

    package func sheet(for lesson: Lesson, named name: String) throws(ManifestProblem)
      -> AnswerSheet
    {
      let sheets = try read("answers.yaml", AnswerSheet.all)
      var sheet = sheets.first { $0.lessonFile == name } ?? AnswerSheet(lesson)
      let votes = learner.votes.filter { $0.key.lesson == name }.map { ($0.key.scene, $0.value) }
      sheet.replacePredictions(by: Dictionary(votes) { $1 }, in: lesson)
      return sheet
    }
  }

  package func marks() throws -> [Marks] {
    let register = try register()
    return register.learners.map {
      Marks(learner: $0, lesson: register.lesson, folder: folder(ofSeat: $0.seat))
    }
  }
}
