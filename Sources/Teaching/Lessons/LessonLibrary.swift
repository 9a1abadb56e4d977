import LessonFiles
import Manifests
import Scenarios

/// The lessons that are embedded in the binary.
public enum LessonLibrary {
  /// In teaching order.
  public static let ids: [String] = (0..<orrery_lesson_count()).map {
    String(cString: orrery_lesson_id($0))
  }

  /// The built-in ID that matches `name`, ignoring case.
  public static func id(matching name: String) -> String? {
    ids.first { $0.lowercased() == name.lowercased() }
  }

  /// The YAML of a built-in lesson, or else of the file at that path.
  public static func source(_ name: String) throws(ManifestProblem) -> [UInt8] {
    if let index: Int = id(matching: name).flatMap(ids.firstIndex(of:)) {
      return Array(String(cString: orrery_lesson_text(index)).utf8)
    }
    do throws(ManifestProblem) { return try ManifestReader.bytes(path: name) } catch {
      guard error.kind == .missingFile else { throw error }
      throw ManifestProblem(
        SourceLocation(file: name), "no such lesson or file; `orrery lessons` lists the lessons")
    }
  }

  /// A built-in lesson, or else the lesson in the file at that path.
  public static func load(_ name: String, disclose: (([FileUse]) -> Void)? = nil)
    throws(ManifestProblem) -> Lesson
  {
    guard let id: String = id(matching: name) else {
      return try LessonReader.read(bytes: source(name), file: name, disclose: disclose)
    }
    // Built-in lessons use only the snapshots that they keep in memory.
    return try LessonReader.read(bytes: source(id), file: id) { _ in }
  }
}
