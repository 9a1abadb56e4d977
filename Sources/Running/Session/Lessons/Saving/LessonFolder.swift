import FileAccess
import Lessons
import Manifests
import Platform

/// What a saved lesson holds beside its journals: the file `lesson.json`.
struct LessonIndex: Codable, Equatable, Sendable {
  /// Whose work it is.
  struct Owner: Codable, Equatable, Sendable {
    /// A built-in lesson's ID, or the full path of a file.
    let lesson: String
    let variant: String
    /// The full path of the answers file, if there is one.
    let answers: String?
  }

  static let file: String = "lesson.json"
  private static let latestVersion: Int = 1

  private var version: Int = LessonIndex.latestVersion
  let owner: Owner
  /// Without the texts of their journals.
  let visits: [SceneVisit]

  init(owner: Owner, visits: [SceneVisit]) {
    self.owner = owner
    self.visits = visits.map { visit in
      var outline = visit
      outline.journal = ""
      return outline
    }
  }

  /// Nil if it is missing, damaged, or from a newer Orrery.
  init?(in folder: PrivateFolder) {
    guard let index = folder.decode(Self.self, from: Self.file), index.version == Self.latestVersion
    else { return nil }
    self = index
  }
}

/// The locked folder of one learner's work in one lesson.
///
/// It holds the index, a journal for each visit to a scene, the workstation's files, and the answers
/// unless those have a file of their own.
struct LessonFolder: Sendable {
  static let homeFile: String = "home.json"
  static let answersFile: String = "answers.yaml"

  let folder: PrivateFolder
  let owner: LessonIndex.Owner
  /// Answers to this lesson with nothing in them.
  let blank: AnswerSheet
  /// The journals that were read whole. No other is ever deleted.
  private(set) var journals: Set<String> = []
  /// Work without a file that has joined this. It is deleted once it is saved here.
  var joined: [LessonFolder] = []
  /// Nil if the folder could not be made, which the first save reports.
  private let lock: FileLock?

  init(_ folder: PrivateFolder, for lesson: Lesson, owner: LessonIndex.Owner) throws(FileProblem) {
    self.folder = folder
    self.owner = owner
    blank = AnswerSheet(lesson)
    try? folder.create()
    do { lock = try FileLock(folder.path) } catch {
      guard error.kind != .inUse else {
        throw FileProblem(lesson.name, "the lesson is open in another Orrery", kind: .inUse)
      }
      lock = nil
    }
  }

  var keyOfWork: String { owner.lesson + owner.variant }

  /// Deletes the work, for a new learner.
  func empty() {
    for name in Paths.names(in: folder.path) { folder.remove(name) }
  }

  // MARK: Reading

  /// The visits, in the lesson as it is now. What cannot be read whole stays on the disk.
  mutating func readVisits(of lesson: Lesson, notices: inout [String]) -> [SceneVisit] {
    guard let index = LessonIndex(in: folder) else {
      setAside(LessonIndex.file, "Your place in this lesson", &notices)
      return []
    }
    let isOfThisEngine = index.visits.allSatisfy { $0.outline.identity?.isOfThisEngine == true }
    if !isOfThisEngine, let text = folder.read(LessonIndex.file) {
      _ = try? folder.keep(Array(text.utf8), as: LessonIndex.file + ".earlier")
    }
    return index.visits.compactMap { saved in
      var visit = saved
      let name = Paths.name(of: visit.journalName)
      let path = Paths.join(folder.path, name)
      let bytes = (try? InputFile.read(path)) ?? []
      let journal = Journal(bytes)
      let isWhole =
        journal.damagedLine == nil
        && visit.outline.cluster.branches.map(\.id).allSatisfy(journal.has)
      if !isWhole { notices.append("Some of your work is missing, because \(path) is damaged") }
      if isWhole, isOfThisEngine { journals.insert(name) }
      let scene = visit.outline.identity?.index(in: lesson, formerly: visit.outline.index)
      guard let scene else { return nil }
      visit.lesson = keyOfWork
      visit.outline.index = scene
      visit.journal = String(decoding: bytes, as: UTF8.self)
      // A file that has to stay as it is gets a successor.
      if !journals.contains(name) { visit.journalName = SceneVisit.newJournalName() }
      return visit
    }
  }

  func readAnswers(to lesson: Lesson, notices: inout [String]) -> AnswerSheet? {
    let bytes = Array((folder.read(Self.answersFile) ?? "").utf8)
    guard let sheet = try? AnswerSheet(bytes: bytes, file: Self.answersFile) else {
      setAside(Self.answersFile, "Your answers", &notices)
      return nil
    }
    return sheet.aligned(to: lesson).sheet.moved(to: lesson)
  }

  func readHome(notices: inout [String]) -> SavedHome? {
    let home = folder.decode(SavedHome.self, from: Self.homeFile)
    if home == nil { setAside(Self.homeFile, "Your files", &notices) }
    return home
  }

  private func setAside(_ name: String, _ subject: String, _ notices: inout [String]) {
    guard folder.has(name), let path = try? folder.setAside(name) else { return }
    notices.append("\(subject) could not be read. The file is kept as \(path)")
  }
}

extension PrivateFolder {
  /// Nil if the file is missing, or is no such JSON.
  func decode<Value: Decodable>(_ type: Value.Type, from name: String) -> Value? {
    read(name).flatMap { try? JSONDecoder().decode(type, from: Data($0.utf8)) }
  }

  func write(json value: some Encodable, as name: String) throws(FileProblem) {
    let json = (try? JSONEncoder().encode(value)) ?? Data()
    try write(String(decoding: json, as: UTF8.self) + "\n", as: name)
  }
}
