import LessonFiles
import Manifests
import Scenarios

/// The lessons that are embedded in the binary.
public enum LessonLibrary {
  /// The course, in teaching order.
  public static let ids: [String] = embedded.filter {
    EarlierEdition(rawValue: $0) == nil && !oneDay.contains($0)
  }
  /// It stands beside the course, and needs no other lesson.
  public static let lecture: String = "architecture3"
  /// The same for five failures of any application.
  public static let failures: String = "failures"
  /// It follows the lecture.
  public static let lab: String = "lab"
  public static let oneDay: [String] = [lecture, lab, failures]
  public static let listed: [String] = oneDay + ids

  private static let embedded: [String] = (0..<orrery_lesson_count()).map {
    String(cString: orrery_lesson_id($0))
  }

  public static let tour: String = "tour3"

  /// What users type and see. Saved work has the number of the edition too.
  public static func name(ofID id: String) -> String {
    if let earlier = EarlierEdition(rawValue: id) { return earlier.name }
    return EarlierEdition.allCases.first { $0.successor == id }?.rawValue ?? id
  }

  /// The ID of the built-in lesson with this name or ID, ignoring case.
  public static func id(matching name: String) -> String? {
    listed.first { [$0, self.name(ofID: $0)].contains { $0.lowercased() == name.lowercased() } }
  }

  static func text(ofID id: String) -> [UInt8]? {
    embedded.firstIndex(of: id).map { Array(String(cString: orrery_lesson_text($0)).utf8) }
  }

  /// The YAML of a built-in lesson, or else of the file at that path.
  public static func source(_ name: String) throws(ManifestProblem) -> [UInt8] {
    if let text: [UInt8] = id(matching: name).flatMap(text(ofID:)) { return text }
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
