import Basics
import Branching
import Engine
import KubeAPI
import Lessons
import Platform
import SessionInterface
import StoryPlayback

/// One person's work in a class: a cluster of their own, and their place in a lesson or a drill.
/// It moves a session between these, and turns them into files and back.
package struct Coursework: Sendable {
  /// The texts of a seat's files.
  package struct Files: Codable, Equatable, Sendable {
    package var work: String = ""
    package var answers: String = ""
    package var results: String = ""

    package init() {}
  }

  private struct Work: Codable, Equatable, Sendable {
    var own: SavedCluster?
    var scene: SavedScene?
    var drills: SavedDrills?
    var home: [String: HomeFolder.File]?
    var progress: String = ""
    var history: [String] = []
    var assignment: Int = 0
    var lastLine: Int?
    var lastHomeFile: Int?
    var visits: SceneVisits?
  }

  /// A request to copy one of the files before it is written again.
  package struct Copy: Codable, Equatable, Sendable {
    package let name: String
    /// The engine revision that wrote it; nil if it could not be opened whole.
    package var revision: Int?

    package init(name: String, revision: Int? = nil) {
      self.name = name
      self.revision = revision
    }
  }

  private var work: Work = Work()
  private(set) var sheets: [AnswerSheet] = []
  private(set) var results: [DrillResult] = []
  /// What a new cluster of one's own starts from.
  private let options: ClusterSession.Options
  /// A lesson's scenes that were opened in advance, for the whole class.
  @Shared package var preparedScenes: SceneLoader? = nil
  private var copies: [Copy] = []
  /// What the learner has not been told yet.
  private var problems: [String] = []

  package init(_ files: Files, options: ClusterSession.Options) {
    self.options = options
    do {
      let bytes = Array(files.answers.utf8)
      sheets = bytes.isEmpty ? [] : try AnswerSheet.all(bytes: bytes, file: Files.answersName)
    } catch { setAside(Files.answersName, "The saved answers could not be read: \(error)") }
    do { results = try [DrillResult](text: files.results) } catch {
      setAside(Files.resultsName, "The saved results could not be read: \(error)")
    }
    guard !files.work.isEmpty else { return }
    do { work = try JSONDecoder().decode(Work.self, from: Data(files.work.utf8)) } catch {
      setAside(Files.workName, "The saved cluster could not be opened: the file is damaged")
    }
    let questions = work.drills?.questions.values.map(\.cluster) ?? []
    if let revision = ([work.own, work.scene?.cluster].compactMap(\.self) + questions).otherRevision
    {
      copies.append(Copy(name: Files.workName, revision: revision))
    }
  }

  private mutating func setAside(_ name: String, _ problem: String) {
    if !copies.contains(Copy(name: name)) { copies.append(Copy(name: name)) }
    problems.append(problem + ". A copy of \(name) is kept in the class's folder")
  }

  /// The copies that must be made before the files of the next `save` are written.
  package mutating func takeCopies() -> [Copy] {
    defer { copies = [] }
    return copies
  }

  /// What could not be opened since the last call, as one notice.
  package mutating func takeProblem(of session: inout ClusterSession) -> String? {
    for loss in session.savedWork.takeLosses() {
      if case .branch = loss {
        setAside(Files.workName, loss.text)
      } else {
        problems.append(loss.text)
      }
    }
    defer { problems = [] }
    return problems.isEmpty ? nil : problems.joined(separator: "\n")
  }

  package var history: [String] { work.history }

  /// The number of the last assignment that was taken.
  package var assignment: Int {
    get { work.assignment }
    set { work.assignment = newValue }
  }

  /// The number of the teacher's last command that was run.
  package var lastLine: Int {
    get { work.lastLine ?? 0 }
    set { work.lastLine = newValue }
  }

  /// Puts the teacher's new files in the home folder, and returns their names there.
  package mutating func take(_ files: [Course.HomeFile], in session: inout ClusterSession)
    -> [String]
  {
    let new = files.filter { $0.number > work.lastHomeFile ?? 0 }
    guard let last = new.last else { return [] }
    work.lastHomeFile = last.number
    return session.receive(new)
  }

  /// Nil if the learner has only been in lessons and drills.
  func savedOwnSession() throws -> ClusterSession? { work.own == nil ? nil : try ownSession() }

  /// The session as it was saved. A part that cannot be opened is set aside, and the rest opens.
  package mutating func resume() -> (session: ClusterSession, problem: String?) {
    var session = ClusterSession(options)
    session.set(.progress(LessonProgress(text: work.progress)))
    do {
      if let saved = work.scene {
        try resume(saved, in: &session)
      } else if let drills = work.drills {
        try session.resume(drills)
      } else {
        session = try ownSession()
      }
    } catch {
      setAside(Files.workName, "The saved cluster could not be opened: \(error)")
      if work.scene == nil, work.drills == nil { work.own = nil }
      if work.scene == nil { work.drills = nil }
      work.scene = nil
      work.assignment = 0
      return resume()
    }
    session.set(.progress(LessonProgress(text: work.progress)))
    session.set(.answers(sheets))
    session.savedWork.visits = work.visits ?? SceneVisits()
    session.files.restore(work.home ?? [:])
    let problem = takeProblem(of: &session)
    return (session, problem)
  }

  /// What was done in an earlier edition's scene does not fit today's, which opens at its start.
  private func resume(_ saved: SavedScene, in session: inout ClusterSession) throws {
    guard EarlierEdition(rawValue: saved.lesson) == nil else {
      let (lesson, scene) = try EarlierEdition.present(saved.lesson, scene: saved.index)
      return session.play(try player(of: lesson, at: scene, in: session))
    }
    let scene = saved.renumbered(for: try Lesson.inClass(saved.lesson))
    try session.resume(scene, with: player(of: scene.lesson, at: scene.index, in: session))
  }

  private func ownSession() throws -> ClusterSession {
    guard let own = work.own else { return ClusterSession(options) }
    var options = options
    options.world = World(options.spec)
    options.isGuided = false
    var session = ClusterSession(options)
    try session.reopen(own)
    session.opening.offer(own.nextStep.map { Guide(steps: options.steps, next: max($0, 0)) })
    return session
  }

  private func player(of name: String, at index: Int, in session: ClusterSession) throws
    -> LessonPlayer
  {
    let lesson = try Lesson.inClass(name, having: index)
    let prepared = preparedScenes?.lesson.nameInClass == name ? preparedScenes : nil
    if var player = session.lesson, player.lesson.nameInClass == name {
      _ = try player.open(index)
      return player
    }
    // The answers alone say what is solved, as they do for `orrery grade`.
    let blank = AnswerSheet(lesson)
    return try LessonPlayer(
      lesson, scene: index, answers: sheets.first(where: blank.isSameLesson) ?? blank,
      prepared: prepared)
  }

  /// Notes the session's state, and returns the files that hold it.
  package mutating func save(_ session: inout ClusterSession, history: [String]) -> Files {
    note(&session)
    work.history = history.suffix(100)
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    var files = Files()
    files.work = String(decoding: (try? encoder.encode(work)) ?? Data(), as: UTF8.self)
    files.answers = sheets.map(\.text).joined(separator: "---\n")
    files.results = results.isEmpty ? "" : DrillResult.text(of: results)
    return files
  }

  private mutating func note(_ session: inout ClusterSession) {
    if session.lesson != nil, work.scene == nil {
      var suspended = session.outsideLesson
      if suspended.lesson == nil { note(&suspended) }
    }
    work.progress = session.lessonProgress.text
    work.scene = session.savedScene()
    work.visits = session.savedWork.visits
    if !session.timeline.isInPast { session.files.collect(from: session.timeline) }
    work.home = session.files.home.files
    sheets.merge(session.answers)
    if let player = session.drill, let drills = session.noteDrills() {
      results = ((try? [DrillResult](text: drills.earlier)) ?? results) + player.finalResults
      work.drills = drills
    } else if !session.isLessonCluster, session.setup == nil {
      work.own = session.savedCluster()
    }
  }

  /// Switches the session to an assignment. What was done until now is kept as a branch.
  package mutating func take(_ assignment: Assignment, in session: inout ClusterSession) throws {
    switch assignment {
    case .scene(let name, let index):
      if let own = session.lesson, own.lesson.nameInClass == name, own.index == index { return }
      _ = try Lesson.inClass(name, having: index)
      leave(&session)
      let player = try player(of: name, at: index, in: session)
      session.play(player)
      session.continueOpenTask()
      session.savedWork.note(player)
    case .drills(let plan):
      let player = try plan.player()
      leave(&session)
      session.play(player, of: plan, after: DrillResult.text(of: results))
    case .cluster(var branch):
      leave(&session, keepsFinished: true)
      var own = work.own ?? SavedCluster()
      own.add(branch)
      (own.isRunning, own.openedAt, branch.id) = (false, nil, own.current)
      defer { session.moveHome(to: session.timeline.world, keepsItsFiles: true) }
      if session.isLessonCluster || session.setup != nil {
        work.own = own
        return returnFromLesson(in: &session)
      }
      session.files.collect(from: session.timeline)
      Playhead.hold(in: &session)
      session.story.stopGuidedPace()
      session.opening.resume(openedAt: nil)
      try session.reopen(branch)
      session.emit(.timelineReplaced)
    }
  }

  private mutating func leave(_ session: inout ClusterSession, keepsFinished: Bool = false) {
    session.shells.close(on: &session.playhead)
    session.handInWork()
    session.commands.dropAll(on: &session.playhead)
    session.keepVisit(endedBy: .toAnotherScene)
    note(&session)
    var name: String?
    if let player = session.lesson, player.phase == .intro || keepsFinished,
      player.hasActed(on: session.timeline)
    {
      name = "my \(player.lesson.id) scene \(player.index + 1)"
    } else if let player = session.drill, session.isOnCall || keepsFinished,
      session.timeline.inputs.dropFirst(player.incident.timeline.inputs.count)
        .contains(where: \.input.isChange)
    {
      name = "my drill"
    }
    if let name {
      var own = work.own ?? SavedCluster()
      own.add(session.present(named: name))
      work.own = own
    }
    (work.scene, work.drills) = (nil, nil)
  }

  private func openOwn(in session: inout ClusterSession) throws {
    session.become(try ownSession())
    session.emit(.timelineReplaced)
  }

  /// Whether `:lesson off` has left the session on a cluster that is nobody's.
  package func hasLeftLesson(_ session: ClusterSession) -> Bool {
    session.isLessonCluster && session.lesson == nil && session.drill == nil
  }

  package mutating func returnFromLesson(in session: inout ClusterSession) {
    work.scene = nil
    do {
      guard let drills = work.drills else { return try openOwn(in: &session) }
      try session.resume(drills)
    } catch {
      setAside(Files.workName, "The saved cluster could not be opened: \(error)")
      work.drills = nil
      session.become(ClusterSession(options))
      session.emit(.timelineReplaced)
    }
  }

  /// `:drill`, `:drill ID` and `:drill off`.
  package mutating func drill(_ words: [String], in session: inout ClusterSession) throws {
    guard words.count <= 1 else { throw ClassProblem("expected drill, drill ID or drill off") }
    guard !session.isInExam else { throw ClassProblem("Finish the exam first") }
    guard words != ["off"] else {
      guard session.drill != nil else { throw ClassProblem("No drill is open") }
      leave(&session)
      return returnFromLesson(in: &session)
    }
    let seed = UInt64.random(in: 1...99_999)
    let plan =
      try words.first.map { try DrillPlan(drill: $0, seed: seed) }
      ?? DrillPlan(after: results, seed: seed)
    try take(.drills(plan), in: &session)
  }
}

extension ClusterSession {
  /// Whether an exam has a question left, also behind a lesson.
  package var isInExam: Bool {
    let own = outsideLesson
    return own.drill.map { $0.isExam && (own.isOnCall || $0.hasNext) } ?? false
  }
}
