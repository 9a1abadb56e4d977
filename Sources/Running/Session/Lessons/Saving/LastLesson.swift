import FileAccess
import Lessons
import Manifests
import Scenarios

/// The lesson that Orrery was left in, so that `--resume` can go on from there.
public struct LastLesson: Codable, Equatable, Sendable {
  private let lesson: String
  private var seed: UInt64?
  private var isPresented: Bool?
  /// The full path of its answers file.
  public private(set) var answers: String?

  // Up to 0.15.0, only the lecture was noted, in a file of another name, and with its place.
  private var scene: Int?
  /// Nil at the scene's opening, and beyond the last beat at its result.
  private var beat: Int?
  private var choice: Int?
  private var beatsVersion: Int?

  fileprivate static let file: String = "last-lesson.json"
  fileprivate static let earlierFile: String = "lecture.json"

  /// Nil unless the last dashboard was left in a lesson.
  public init?(in state: PrivateFolder) {
    let earlier = state.decode(Self.self, from: Self.earlierFile)
    let lecture = earlier?.lesson == LessonLibrary.lecture ? earlier : nil
    guard let last = state.decode(Self.self, from: Self.file) ?? lecture else { return nil }
    self = last
  }

  fileprivate init?(_ session: ClusterSession) {
    guard let player = session.lesson, let lessons = session.savedWork.lessons,
      player.phase != .summary
    else { return nil }
    lesson = player.lesson.nameInClass
    seed = player.lesson.seed
    isPresented = player.lesson.isPresented
    answers = lessons.answersPath
  }

  /// - Parameter disclose: is told of the files outside its folder that the lesson uses.
  public func load(disclose: @escaping ([FileUse]) -> Void) throws(ManifestProblem) -> Lesson {
    var loaded = try LessonLibrary.load(lesson, disclose: disclose)
    loaded.seed = seed
    return isPresented == true ? loaded.presented : loaded
  }

  public var place: LessonStart.Place { scene.map { .scene(max($0, 0)) } ?? .whereLeft }

  /// Opens the lesson over the session's own cluster.
  package func open(_ start: LessonStart, in session: inout ClusterSession) {
    session.playOverOwnCluster(start)
    if let choice { session.perform(lesson: .choose(choice)) }
    guard let scene, let beat, beat >= 0 else { return }
    session.show(beat: LectureBeats.index(of: beat, inScene: scene, savedBy: beatsVersion))
  }
}

/// Notes the lesson that is open, and clears that once the user works on something else.
public struct LastLessonPart: SavedPart {
  static let loss: String = "--resume will not find this lesson"

  var hasSavedRun: Bool = false
  private let state: PrivateFolder
  private var saved: LastLesson?
  /// Whether the file may still name the lesson of an earlier session.
  private var isInherited: Bool = true

  public init(in state: PrivateFolder) { self.state = state }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    let last = LastLesson(session)
    let isOutdated = isInherited && hasSavedRun
    // Of two dashboards, the one that is left last counts.
    let isLeftNow = isFinal && (last != nil || hasSavedRun)
    guard last != saved || isOutdated || isLeftNow else { return }
    if let last {
      try state.write(json: last, as: LastLesson.file)
    } else {
      state.remove(LastLesson.file)
    }
    state.remove(LastLesson.earlierFile)
    saved = last
    isInherited = false
  }
}
