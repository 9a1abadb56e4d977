import Branching
import Lessons

/// What a learner did in a scene between its opening and their leaving it.
struct SceneVisit: Codable, Equatable, Sendable {
  enum State: String, Codable, Sendable {
    /// The lesson was left there, and opens there again.
    case last
    /// Its task goes on when the learner comes back to the scene.
    case unfinished
    /// The scene was started again, or its solution was played. Undo brings it back.
    case setAside
  }

  /// `Lesson.keyOfWork`.
  var lesson: String
  /// A later visit has a higher one.
  var number: Int
  var state: State
  /// Whether the learner has begun its task, and has not solved it.
  var hasOpenTask: Bool
  /// Whether it is at the lesson's end.
  var isOver: Bool
  /// Its branches have no recordings.
  var outline: SavedScene
  var journalName: String = SceneVisit.newJournalName()
  var journal: String = ""

  static func newJournalName() -> String {
    Journal.file + "-" + String(UInt64.random(in: 0...(.max)), radix: 16)
  }

  var scene: SavedScene {
    let journal = Journal(Array(journal.utf8))
    var scene = outline
    for (place, branch) in scene.cluster.branches.enumerated() {
      let bytes = journal.recording(of: branch.id) ?? []
      scene.cluster.branches[place].recording = String(decoding: bytes, as: UTF8.self)
    }
    return scene
  }

  func isOf(_ player: LessonPlayer) -> Bool {
    outline.index == player.index && lesson == player.lesson.keyOfWork
  }

  /// Whether one of its branches has these steps. The answers may count their inputs in another way.
  func has(_ marks: [StepProgress.Mark]) -> Bool {
    outline.steps?.values.contains { $0.starts(with: marks) { $0.isSameStep(as: $1) } } == true
  }
}

/// The visits that are not on the screen.
struct SceneVisits: Codable, Equatable, Sendable {
  private(set) var kept: [SceneVisit] = []
  /// The number of the visit that is on the screen.
  private(set) var current: Int = 0

  /// How many undo can go back through in one scene.
  static let mostSetAside: Int = 20

  /// Gives the next number to the visit that begins now.
  mutating func begin() { current = kept.map(\.number).reduce(current, max) + 1 }

  mutating func keep(_ visit: SceneVisit) {
    kept.append(visit)
    let numbers = kept.filter {
      $0.state == .setAside && $0.lesson == visit.lesson && $0.outline.index == visit.outline.index
    }.map(\.number)
    let oldest = numbers.sorted().dropLast(Self.mostSetAside)
    kept.removeAll { $0.lesson == visit.lesson && oldest.contains($0.number) }
  }

  /// Adds saved visits as the latest ones. Only the newest of a lesson is where it was left.
  mutating func add(_ saved: [SceneVisit]) {
    for var visit in saved.sorted(by: { $0.number < $1.number }) {
      if visit.state == .last { forgetPlace(in: visit.lesson) }
      visit.number = kept.map(\.number).reduce(current, max) + 1
      keep(visit)
    }
  }

  func last(in lesson: Lesson) -> SceneVisit? {
    let key = lesson.keyOfWork
    return kept.last { $0.lesson == key && $0.state == .last }
  }

  /// Those of the player's scene, oldest first.
  func all(of player: LessonPlayer) -> [SceneVisit] {
    kept.filter { $0.isOf(player) }.sorted { $0.number < $1.number }
  }

  /// The visit is on the screen again.
  mutating func take(_ visit: SceneVisit) {
    kept.removeAll { $0.journalName == visit.journalName }
    current = visit.number
  }

  /// The lesson goes on somewhere else than where it was left.
  mutating func forgetPlace(in lesson: String) {
    kept.removeAll { $0.lesson == lesson && $0.state == .last && !$0.hasOpenTask }
    for index in kept.indices where kept[index].lesson == lesson && kept[index].state == .last {
      kept[index].state = .unfinished
    }
  }

  /// None of the scene's visits goes on by itself any more.
  mutating func setAside(allOf player: LessonPlayer) {
    for index in kept.indices where kept[index].isOf(player) { kept[index].state = .setAside }
  }

  mutating func forget(allOf player: LessonPlayer) { kept.removeAll { $0.isOf(player) } }
}

extension Lesson {
  /// What makes another lesson of the same file, as far as saved work goes.
  var variant: String { (seed.map { " seed \($0)" } ?? "") + (isPresented ? " presented" : "") }

  var keyOfWork: String { nameInClass + variant }
}
