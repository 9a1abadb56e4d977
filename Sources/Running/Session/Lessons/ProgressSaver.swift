import FileAccess
import Lessons

/// Writes the learner's places in lessons to the state folder whenever they have changed.
package struct ProgressSaver {
  private let folder: PrivateFolder
  private var saved: LessonProgress
  /// What could not be written. The next change tries again, and so does the end.
  private var unsaved: LessonProgress?

  /// - Parameter progress: what the session begins with.
  package init(_ progress: LessonProgress, in folder: PrivateFolder) {
    self.folder = folder
    saved = progress
  }

  var hasFailed: Bool { unsaved != nil }

  /// Returns a problem only the first time, and at the end.
  mutating func update(_ progress: LessonProgress, isFinal: Bool = false) -> String? {
    guard progress != saved, isFinal || progress != unsaved else { return nil }
    var all = LessonProgress(in: folder)
    all.update(from: saved, to: progress)
    do throws(FileProblem) { try folder.write(all.text, as: LessonProgress.file) } catch {
      defer { unsaved = progress }
      return hasFailed && !isFinal ? nil : "your progress is not saved: " + error.reasonFirst
    }
    saved = progress
    unsaved = nil
    return nil
  }
}

extension LessonProgress {
  package init(in folder: PrivateFolder) { self.init(text: folder.read(Self.file) ?? "") }
}
