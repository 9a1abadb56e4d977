import FileAccess
import Lessons
import Platform

/// Where the lecture stood when Orrery was left in it, so that `--resume` can go on from there.
public struct LecturePlace: Codable, Equatable, Sendable {
  private let lesson: String
  private let scene: Int
  /// Nil at the scene's opening, and beyond the last beat at its result.
  private let beat: Int?
  private let choice: Int?
  /// Nil up to engine revision 13, when five scenes had other beats.
  private let version: Int?

  static let file: String = "lecture.json"
  private static let presentVersion: Int = 2
  /// For those scenes, the beat that shows what each of the former ones did.
  private static let formerBeats: [Int: [Int]] = [
    0: [1, 2, 3, 4, 5], 1: [0, 5, 6, 2, 3, 4], 4: [0, 3, 4], 5: [0, 1, 4, 5, 6], 7: [0, 1, 2, 4],
  ]

  /// Nil unless the last dashboard was left in this edition of the lecture.
  public init?(in state: PrivateFolder) {
    guard let text = state.read(Self.file),
      let place = try? JSONDecoder().decode(Self.self, from: Data(text.utf8)),
      place.lesson == LessonLibrary.lecture
    else { return nil }
    self = place
  }

  fileprivate init?(_ session: ClusterSession) {
    guard let player = session.lesson, player.lesson.isBuiltIn,
      player.lesson.id == LessonLibrary.lecture, player.phase != .summary
    else { return nil }
    lesson = player.lesson.id
    scene = player.index
    beat = player.phase == .result ? Int(Int32.max) : session.activity.lesson?.beats.shown
    choice = player.choice
    version = Self.presentVersion
  }

  private var presentBeat: Int? {
    guard let beat, version == nil, let moved = Self.formerBeats[scene],
      moved.indices.contains(beat)
    else { return beat }
    return moved[beat]
  }

  fileprivate var text: String {
    String(decoding: (try? JSONEncoder().encode(self)) ?? Data(), as: UTF8.self) + "\n"
  }

  /// Opens the lecture over the session's own cluster.
  package func open(in session: inout ClusterSession) {
    guard let name = try? LessonLibrary.load(lesson).name else { return }
    session.perform(lesson: .start(name))
    if session.lesson?.index != scene { session.perform(lesson: .openScene(scene)) }
    guard session.lesson?.index == scene else { return }
    if let choice { session.perform(lesson: .choose(choice)) }
    if let beat = presentBeat, beat >= 0 { session.show(beat: beat) }
  }
}

/// Writes the place whenever it changes, and clears it once the user works on something else.
public struct LecturePart: SavedPart {
  static let loss: String = "your place in the lecture is not saved"

  var hasSavedRun: Bool = false
  private let state: PrivateFolder
  private var saved: LecturePlace?
  /// Whether the file may still have the place of an earlier session.
  private var isInherited: Bool = true

  public init(in state: PrivateFolder) { self.state = state }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    let place = LecturePlace(session)
    let isOutdated = isInherited && hasSavedRun
    guard place != saved || isOutdated else { return }
    if place != nil || state.has(LecturePlace.file) {
      try state.write(place?.text ?? "", as: LecturePlace.file)
    }
    saved = place
    isInherited = false
  }
}
