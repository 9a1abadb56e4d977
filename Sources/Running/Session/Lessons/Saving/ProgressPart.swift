import FileAccess
import Lessons

/// Writes the learner's places in lessons to the state folder whenever they have changed.
package struct ProgressPart: SavedPart {
  static let loss: String = "your progress is not saved"

  private let folder: PrivateFolder
  private var saved: LessonProgress

  /// - Parameter progress: what the session begins with.
  package init(_ progress: LessonProgress, in folder: PrivateFolder) {
    self.folder = folder
    saved = progress
  }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    let progress = session.lessonProgress
    guard progress != saved else { return }
    var all = LessonProgress(in: folder)
    all.update(from: saved, to: progress)
    try folder.write(all.text, as: LessonProgress.file)
    saved = progress
  }
}

extension LessonProgress {
  package init(in folder: PrivateFolder) { self.init(text: folder.read(Self.file) ?? "") }
}
