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

  /// The keys of the places that somebody else may have reached.
  private var foreignKeys: Set<String> = []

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
    // The latest edition that has a place wins.
    for edition in EarlierEdition.allCases.reversed() {
      guard let place = places.removeValue(forKey: edition.rawValue) else { continue }
      places[edition.successor] =
        places[edition.successor] ?? place.renumbered(edition.successor(ofScene:))
    }
  }

  public var text: String {
    places.sorted { $0.key < $1.key }.map { key, place in
      let solved: String = place.solved.sorted().map { String($0 + 1) }.joined(separator: ",")
      let stage: String = place.isFinished ? "finished" : "started"
      return "\(place.scene + 1) \(stage) \(solved.isEmpty ? "-" : solved) \(key)\n"
    }.joined() + otherLines
  }

  /// For a learner who shares the account. It knows which lesson is which, but has no place in any.
  package var forAnotherLearner: LessonProgress {
    var progress = self
    progress.foreignKeys = Set(places.keys)
    return progress
  }

  public subscript(lesson: Lesson) -> Place? {
    latestKey(of: lesson).map(foreignKeys.contains) == true ? nil : anyonesPlace(in: lesson)
  }

  private func anyonesPlace(in lesson: Lesson) -> Place? {
    guard let key = latestKey(of: lesson), var place = places[key] else { return nil }
    // Earlier releases listed the scenes of several editions in another order.
    if let earlier = LessonIdentity(key: key), earlier.trail != nil || lesson.edition == 1 {
      place = LessonIdentity(lesson).following(place, in: earlier)
    }
    let order = lesson.scenesByEdition
    return place.renumbered { order.indices.contains($0) ? order[$0] : $0 }
  }

  /// A name for the lesson that lasts as long as its place does.
  package func lineage(of lesson: Lesson) -> String {
    guard !lesson.isBuiltIn else { return lesson.id }
    let key = latestKey(of: lesson) ?? LessonIdentity(lesson).key
    guard let known = LessonIdentity(key: key) else { return key }
    return known.trail?.lineage ?? known.name + lesson.uid
  }

  /// Where the lesson's file was when it was last played.
  package func lastPath(of lesson: Lesson) -> String? {
    latestKey(of: lesson).flatMap(LessonIdentity.init(key:))?.trail?.path
  }

  /// A copy begins where its original is.
  private func latestKey(of lesson: Lesson) -> String? {
    ownKeys(of: lesson).last ?? keys(where: LessonIdentity(lesson).isCopy).last
  }

  /// The keys under which this very file has been played, the latest last.
  private func ownKeys(of lesson: Lesson) -> [String] {
    guard !lesson.isBuiltIn else { return [lesson.id] }
    let own = keys(where: LessonIdentity(lesson).succeeds)
    // Earlier releases kept only the name. That progress goes to the first file that has it.
    let name = "file \(lesson.id) \(lesson.title)\(lesson.uid)"
    return own.isEmpty && places[name] != nil ? [name] : own
  }

  /// The latest comes last, or else the one that has got furthest.
  private func keys(where matches: (LessonIdentity) -> Bool) -> [String] {
    let ranked = places.compactMap { key, place -> (visit: Int, scene: Int, key: String)? in
      guard let identity = LessonIdentity(key: key), matches(identity) else { return nil }
      return (identity.visit, place.isFinished ? .max : place.scene, key)
    }
    return ranked.sorted { $0 < $1 }.map(\.key)
  }

  /// Removes the lines of the lesson's file, and returns the key of the one that replaces them.
  private mutating func renewKey(of lesson: Lesson) -> String {
    guard !lesson.isBuiltIn else { return lesson.id }
    var identity = LessonIdentity(lesson)
    identity.trail?.lineage = lineage(of: lesson)
    for key in ownKeys(of: lesson) { places[key] = nil }
    let lastVisit = places.keys.compactMap { LessonIdentity(key: $0)?.visit }.max() ?? 0
    identity.trail?.visit = lastVisit + 1
    return identity.key
  }

  public mutating func note(_ player: LessonPlayer) {
    guard !player.lesson.isPresented else { return }
    // What was solved on this account stays so, whoever plays now.
    var place: Place = anyonesPlace(in: player.lesson) ?? Place()
    place.scene = player.isOver ? 0 : player.index
    place.solved.formUnion(player.solved)
    place.isFinished = place.isFinished || player.isOver
    let order = player.lesson.scenesByEdition
    let key = renewKey(of: player.lesson)
    foreignKeys.remove(key)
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
  var scenesByEdition: [Int] {
    scenes.indices.sorted { (scenes[$0].edition, $0) < (scenes[$1].edition, $1) }
  }
}
