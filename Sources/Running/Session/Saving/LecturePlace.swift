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
  private let beatsVersion: Int?

  static let file: String = "lecture.json"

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
    beatsVersion = LectureBeats.version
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
    guard let beat, beat >= 0 else { return }
    session.show(beat: LectureBeats.index(of: beat, inScene: scene, savedBy: beatsVersion))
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
