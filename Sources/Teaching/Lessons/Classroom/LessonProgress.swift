/// How far the user has got in each lesson.
public struct LessonProgress: Sendable, Equatable {
  public struct Place: Sendable, Equatable {
    /// The index of the scene to open next time.
    public var scene: Int = 0
    /// The indexes of the scenes whose task is solved.
    public var solved: Set<Int> = []
    public var isFinished: Bool = false

    fileprivate func renumbered(_ index: (Int) -> Int) -> Place {
      Place(scene: index(scene), solved: Set(solved.map(index)), isFinished: isFinished)
    }
  }

  /// The name of the file in Orrery's state folder.
  public static let file: String = "lessons"

  private var places: [String: Place] = [:]

  /// Lines that could not be read, which are written back as they are.
  private var otherLines: String = ""

  /// Reads lines such as `4 started 2,3 L10`.
  public init(text: String = "") {
    for line in text.split(separator: "\n") {
      let fields: [Substring] = line.split(separator: " ", maxSplits: 3)
      guard fields.count == 4, let scene: Int = Self.index(fields[0]) else {
        otherLines += line + "\n"
        continue
      }
      places[String(fields[3])] = Place(
        scene: scene, solved: Set(fields[2].split(separator: ",").compactMap(Self.index)),
        isFinished: fields[1] == "finished")
    }
  }

  public var text: String {
    places.sorted { $0.key < $1.key }.map { key, place in
      let solved: String = place.solved.sorted().map { String($0 + 1) }.joined(separator: ",")
      let stage: String = place.isFinished ? "finished" : "started"
      return "\(place.scene + 1) \(stage) \(solved.isEmpty ? "-" : solved) \(key)\n"
    }.joined() + otherLines
  }

  public subscript(lesson: Lesson) -> Place? {
    let order = lesson.scenesByEdition
    guard let key = ownKey(of: lesson) ?? keyOfOriginal(of: lesson) else { return nil }
    return places[key]?.renumbered { order.indices.contains($0) ? order[$0] : $0 }
  }

  /// The key under which this very file was last played.
  private func ownKey(of lesson: Lesson) -> String? {
    guard !lesson.isBuiltIn else { return lesson.id }
    let identity = LessonIdentity(lesson)
    if let key = firstKey(where: identity.isEdit) { return key }
    // Earlier releases kept only the name. That progress goes to the first file that has it.
    return places[Self.key(lesson)] == nil ? nil : Self.key(lesson)
  }

  private func keyOfOriginal(of copy: Lesson) -> String? {
    firstKey(where: LessonIdentity(copy).isCopy)
  }

  private func firstKey(where matches: (LessonIdentity) -> Bool) -> String? {
    places.keys.sorted().first { LessonIdentity(key: $0).map(matches) == true }
  }

  public mutating func note(_ player: LessonPlayer) {
    var place: Place = self[player.lesson] ?? Place()
    place.scene = player.phase == .summary ? 0 : player.index
    place.solved.formUnion(player.solved)
    place.isFinished = place.isFinished || player.phase == .summary
    let order = player.lesson.scenesByEdition
    if let earlier = ownKey(of: player.lesson) { places[earlier] = nil }
    let key = player.lesson.isBuiltIn ? player.lesson.id : LessonIdentity(player.lesson).key
    places[key] = place.renumbered { order.firstIndex(of: $0) ?? $0 }
  }

  /// Takes the places that differ between `old` and `new`, and keeps those of other dashboards.
  public mutating func update(from old: LessonProgress, to new: LessonProgress) {
    for key in old.places.keys where new.places[key] == nil { places[key] = nil }
    for (key, place) in new.places where old.places[key] != place { places[key] = place }
  }

  /// `scene 3 of 5, solved 1 of 2`; empty for a lesson that was never opened.
  public func summary(of lesson: Lesson) -> String {
    guard let place: Place = self[lesson] else { return "" }
    let tasks: [Int] = lesson.scenes.indices.filter { lesson.scenes[$0].task != nil }
    let count: Int = lesson.scenes.count
    return (place.isFinished ? "finished" : "scene \(min(place.scene + 1, count)) of \(count)")
      + (tasks.isEmpty
        ? "" : ", solved \(place.solved.intersection(tasks).count) of \(tasks.count)")
  }

  private static func index(_ number: Substring) -> Int? {
    Int(number).flatMap { $0 > 0 ? $0 - 1 : nil }
  }

  /// What the lesson calls itself. A copy of a built-in lesson differs from that lesson.
  package static func key(_ lesson: Lesson) -> String {
    lesson.file == lesson.id ? lesson.id : "file \(lesson.id) \(lesson.title)\(lesson.uid)"
  }
}

extension Lesson {
  package var edition: Int { scenes.map(\.edition).max() ?? 1 }

  /// The present index of a scene of an earlier edition.
  package func index(ofScene index: Int, inEdition edition: Int) -> Int {
    let earlier = scenes.indices.filter { scenes[$0].edition <= edition }
    return earlier.indices.contains(index) ? earlier[index] : index
  }

  /// The scenes' indexes in the order in which the file numbers them. A scene that is inserted later
  /// thus moves nobody's progress.
  fileprivate var scenesByEdition: [Int] {
    scenes.indices.sorted { (scenes[$0].edition, $0) < (scenes[$1].edition, $1) }
  }
}
