import Basics
import FileAccess

/// Tells a lesson's file that has been edited or moved from another file of the same name.
struct LessonIdentity {
  /// Hashes, so that saved progress gives no answer away.
  private struct SceneMark: Equatable {
    let title: Substring
    let body: Substring
  }

  private let name: Substring
  private let path: Substring
  private let uid: Substring
  private let scenes: [SceneMark]

  private static let noUID: Substring = "-"
  private static let hashLength: Int = 8

  init(_ lesson: Lesson) {
    name = "file \(lesson.id) \(lesson.title)"[...]
    path = Self.hash(Paths.canonical(lesson.file))
    uid = lesson.uid.isEmpty ? Self.noUID : Self.hash(lesson.uid)
    scenes = lesson.scenes.map {
      SceneMark(
        title: Self.hash($0.title), body: Self.hash($0.steps.isEmpty ? $0.narration : $0.digest))
    }
  }

  /// Nil for the key of a built-in lesson, and for one that has only a name.
  init?(key: String) {
    let fields = key.split(separator: "\t")
    guard fields.count == 4 else { return nil }
    name = fields[0]
    path = fields[1]
    uid = fields[2]
    scenes = fields[3].split(separator: ",").map {
      SceneMark(title: $0.prefix(Self.hashLength), body: $0.dropFirst(Self.hashLength))
    }
  }

  /// As the progress file has it.
  var key: String {
    let marks = scenes.map { "\($0.title)\($0.body)" }.joined(separator: ",")
    return "\(name)\t\(path)\t\(uid)\t\(marks)"
  }

  /// Whether it is the same file, with at least half of the earlier scenes in some form.
  func isEdit(of earlier: LessonIdentity) -> Bool {
    let kept = earlier.scenes.count { old in
      scenes.contains { $0.title == old.title || $0.body == old.body }
    }
    let isLike = uid != Self.noUID || kept * 2 >= earlier.scenes.count
    return path == earlier.path && uid == earlier.uid && isLike
  }

  /// Whether it has the same name, and most of the scenes of both are the same.
  func isCopy(of earlier: LessonIdentity) -> Bool {
    let same = earlier.scenes.count(where: scenes.contains)
    return name == earlier.name && uid == earlier.uid
      && same * 2 > max(scenes.count, earlier.scenes.count)
  }

  private static func hash(_ text: String) -> Substring {
    var digest = Digest()
    digest.combine(text)
    return digest.hexadecimal.suffix(hashLength)
  }
}
