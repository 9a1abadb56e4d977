import Basics
import FileAccess
import KubeAPI

/// Tells a lesson's file that has been edited or moved from another file of the same name.
struct LessonIdentity {
  /// Hashes, so that saved progress gives no answer away.
  private struct SceneMark: Equatable {
    let title: Substring
    let body: Substring
  }

  /// What a line of an earlier release lacks.
  struct Trail {
    /// Stays the same through every move and edit, and names the learner's files.
    var lineage: String
    /// The lesson that was played last has the highest.
    var visit: Int
    let path: String
  }

  let name: Substring
  var trail: Trail?
  private let pathHash: Substring
  private let uid: Substring
  /// In the order in which progress numbers them.
  private let scenes: [SceneMark]

  private static let noUID: Substring = "-"
  private static let hashLength: Int = 8

  init(_ lesson: Lesson) {
    let path = Paths.canonical(lesson.file)
    name =
      String("file \(lesson.id) \(lesson.title)".map { $0.isNewline || $0 == "\t" ? " " : $0 })[...]
    pathHash = Self.hash(path)
    uid = lesson.uid.isEmpty ? Self.noUID : Self.hash(lesson.uid)
    scenes = lesson.scenesByEdition.map { lesson.scenes[$0] }.map {
      SceneMark(
        title: Self.hash($0.title), body: Self.hash($0.steps.isEmpty ? $0.narration : $0.digest))
    }
    trail = Trail(lineage: String(pathHash + Self.hash(key)), visit: 0, path: path)
  }

  /// Nil for the key of a built-in lesson, and for one that has only a name.
  init?(key: String) {
    let fields = key.split(separator: "\t")
    guard fields.count >= 4 else { return nil }
    name = fields[0]
    pathHash = fields[1]
    uid = fields[2]
    scenes = fields[3].split(separator: ",").map {
      SceneMark(title: $0.prefix(Self.hashLength), body: $0.dropFirst(Self.hashLength))
    }
    guard let field = fields.dropFirst(4).first, let json = try? JSONParser.parse(String(field))
    else { return }
    let visit = Int32(clamping: json["visit"]?.integerValue ?? 0)
    trail = Trail(lineage: json.string("lineage"), visit: Int(visit), path: json.string("path"))
  }

  /// As the progress file has it.
  var key: String {
    let marks = scenes.map { "\($0.title)\($0.body)" }.joined(separator: ",")
    let common = "\(name)\t\(pathHash)\t\(uid)\t\(marks)"
    guard let trail else { return common }
    let json = JSONObject([
      ("lineage", .string(trail.lineage)), ("visit", .integer(Int64(trail.visit))),
      ("path", .string(trail.path)),
    ])
    return common + "\t" + JSONValue.object(json).text()
  }

  var visit: Int { trail?.visit ?? 0 }

  /// Whether it is that very file, which may have been edited, moved, or both.
  func succeeds(_ earlier: LessonIdentity) -> Bool {
    guard uid == earlier.uid else { return false }
    let kept = matches(ofScenesOf: earlier).count
    if pathHash == earlier.pathHash {
      return uid != Self.noUID || kept * 2 >= earlier.scenes.count
    }
    let keepsMost = kept * 2 > earlier.scenes.count
    let signs = [id == earlier.id, uid != Self.noUID, keepsMost, hasMostScenes(of: earlier)]
    guard signs.count(where: \.self) >= 2, let path = earlier.trail?.path else { return false }
    return FileStatus(path) == nil
  }

  /// Whether it has the same name, and most of the scenes of both are the same.
  func isCopy(of earlier: LessonIdentity) -> Bool {
    name == earlier.name && uid == earlier.uid && hasMostScenes(of: earlier)
  }

  /// The place after scenes have been inserted, removed or reordered.
  func following(_ place: LessonProgress.Place, in earlier: LessonIdentity) -> LessonProgress.Place
  {
    let matches = matches(ofScenesOf: earlier)
    var moved = place
    moved.solved = Set(place.solved.compactMap { matches[$0] })
    // Whoever is at the start begins with any new first scene.
    guard place.scene > 0, place.scene < earlier.scenes.count else { return moved }
    // A scene that has gone gives way to the one that now stands there.
    let before = matches.filter { $0.key <= place.scene }.max { $0.key < $1.key }
    let shifted = place.scene + (before.map { $0.value - $0.key } ?? 0)
    let next = matches.filter { $0.key >= place.scene }.min { $0.key < $1.key }
    moved.scene = min(shifted, next?.value ?? scenes.count - 1)
    return moved
  }

  private var id: Substring? { name.split(separator: " ").dropFirst().first }

  private func hasMostScenes(of earlier: LessonIdentity) -> Bool {
    earlier.scenes.count(where: scenes.contains) * 2 > max(scenes.count, earlier.scenes.count)
  }

  /// The present index of each earlier scene that is still there in some form.
  private func matches(ofScenesOf earlier: LessonIdentity) -> [Int: Int] {
    let likenesses: [(SceneMark, SceneMark) -> Bool] = [
      { $0 == $1 }, { $0.title == $1.title }, { $0.body == $1.body },
    ]
    var found: [Int: Int] = [:]
    var free = Array(scenes.indices)
    for isLike in likenesses {
      for (old, mark) in earlier.scenes.enumerated() where found[old] == nil {
        found[old] = free.firstIndex { isLike(scenes[$0], mark) }.map { free.remove(at: $0) }
      }
    }
    return found
  }

  private static func hash(_ text: String) -> Substring {
    var digest = Digest()
    digest.combine(text)
    return digest.hexadecimal.suffix(hashLength)
  }
}
