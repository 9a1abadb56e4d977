import Application
import Basics
import Dashboard
import FileAccess
import Inspection
import Lessons
import Platform
import Session
import TerminalCore

/// The teacher's side of a class. It keeps the room in step with the teacher's own work.
public final class Teacher {
  let server: ClassServer
  private let folder: ClassFolder
  private let lock: FileLock
  var work: Coursework
  private var saved: Coursework.Files
  private var savedAt: UInt64 = 0
  private var shape: [Int] = []
  /// Why the teacher's files must stay as they are.
  private var unsaved: String?
  /// What could not be opened of the teacher's own work.
  private(set) var openingProblem: String?
  private var course: Course
  private(set) var stage: Stage = Stage()
  /// The teacher's scene when it was last looked at, and the question that the room sees.
  private var scene: QuestionID?
  private(set) var question: QuestionID?
  private var wasPlayed: Bool = false
  /// The beat that the learners have been taken to.
  private var beatIndex: Int?
  /// Keeps the quiz's questions apart from those of an earlier meeting.
  private let firstQuizNumber: Int = .random(in: 0..<1 << 40)
  private var projector: (encoder: FrameEncoder, at: UInt64)?
  /// A command that runs if it is given again, and since when.
  var unconfirmed: (command: TeacherCommand, at: UInt64)?
  /// The scene that a new lesson starts the class at.
  private var opening: Assignment?

  public var path: String { folder.root.path }

  /// Opens the port.
  ///
  /// - Parameters:
  ///   - course: what the seats start from, if the class is new.
  ///   - lesson: a lesson to bring everyone to.
  package init(
    _ folder: ClassFolder, lock: FileLock, course: Course, lesson: String?,
    options: ClusterSession.Options, address: ClassAddress, seats: Int
  ) throws {
    var register = folder.exists ? try folder.register() : Register(code: Register.newCode())
    guard address.isFitForExam || !register.learners.contains(where: { $0.isInExam == true }) else {
      throw ClassProblem(ClassAddress.examAdvice)
    }
    if let lesson, lesson != register.lesson { opening = .scene(lesson: lesson, index: 0) }
    register.lesson = lesson ?? register.lesson
    (self.folder, self.lock, self.course) = (folder, lock, course)
    saved = folder.files(ofSeat: ClassFolder.teacher)
    work = Coursework(saved, options: options)
    server = try ClassServer(folder, register, course, at: address, seats: seats)
  }

  /// The dashboard where the teacher left it.
  public func app(_ options: App.Options) -> App {
    let (session, problem) = work.resume()
    var app = App(options, session: session)
    app.enterClass()
    openingProblem = folder.problem(ofSeat: ClassFolder.teacher) ?? problem
    if let opening, app.change(&work, { try $0.take(opening, in: &$1) }) {
      do { try publish { try $0.assign(opening, isOffer: false) } } catch {
        app.state.announce("\(error)", isProblem: true)
      }
    }
    scene = app.session.scene
    follow(&app)
    if let openingProblem { app.state.show(lostWork: openingProblem) }
    return app
  }

  /// Saves everything. Returns why that failed, if it did.
  public func close(_ app: App) -> String? {
    var app = app
    save(&app)
    return server.close() ?? unsaved
  }

  var roster: Roster { server.inRoom { $0.roster() } ?? Roster() }

  /// Keeps the learners and the class's folder in step with the teacher's dashboard.
  func follow(_ app: inout App) {
    if work.hasLeftLesson(app.session) {
      app.change(&work) { $0.returnFromLesson(in: &$1) }
    }
    guard app.session.shape != shape || Seat.now() - savedAt > 1_000_000 else { return }
    if app.session.scene != scene {
      scene = app.session.scene
      beatIndex = nil
      offerScene(&app)
    }
    save(&app)
    // This comes last, since a learner who has seen a beat can no longer vote.
    defer { leadToBeat(of: app.session) }
    var (new, asked) = (Stage(app), app.session.question)
    if case .drills(let plan)? = course.assignment { (new, asked) = (Stage(plan), nil) }
    var isPlayed = app.session.lesson?.phase != .intro
    if let quiz = app.state.quiz?.question {
      let number = firstQuizNumber + quiz.number
      new = Stage(quiz, number: number)
      asked = QuestionID(lesson: QuestionID.quiz, scene: number)
      isPlayed = quiz.isRevealed
    }
    guard new != stage || asked != question || isPlayed != wasPlayed else { return }
    (stage, question, wasPlayed) = (new, asked, isPlayed)
    let isUnanswered = server.inRoom { [new, scene, asked, isPlayed] room in
      room.show(new, at: scene, asking: asked)
      guard isPlayed, asked != nil, !room.isRevealed else { return false }
      room.reveal()
      return !room.desks.isEmpty && room.counts.allSatisfy { $0 == 0 }
    }
    guard isUnanswered == true, app.state.quiz == nil else { return }
    app.state.announce("The question closed without votes; :class reopen opens it", isProblem: true)
  }

  private func leadToBeat(of session: ClusterSession) {
    guard let scene, !session.isOnDetour, session.beatIndex != beatIndex else { return }
    beatIndex = session.beatIndex
    let opening = -1
    server.inRoom { [beatIndex] in $0.showBeat(beatIndex ?? opening, of: scene) }
  }

  private func offerScene(_ app: inout App) {
    guard let scene, scene != course.assignment?.scene else { return }
    do {
      try publish { try $0.assign(.scene(lesson: scene.lesson, index: scene.scene), isOffer: true) }
    } catch {
      app.state.announce("the learners cannot follow: \(error)", isProblem: true)
    }
  }

  private func save(_ app: inout App) {
    let files = app.save(&work)
    for copy in work.takeCopies() {
      let text = server.writer.read(copy.name, in: folder.folder(ofSeat: ClassFolder.teacher))
      do { try folder.make(copy, of: text, forSeat: ClassFolder.teacher) } catch {
        unsaved = "your own work is not being saved: \(error)"
        app.state.announce(unsaved ?? "", isProblem: true)
      }
    }
    for (name, part) in Coursework.Files.names
    where unsaved == nil && files[keyPath: part] != saved[keyPath: part] {
      server.writer.write(
        files[keyPath: part], as: name, in: folder.folder(ofSeat: ClassFolder.teacher))
    }
    (saved, savedAt, shape) = (files, Seat.now(), app.session.shape)
  }

  /// `:drill` on the teacher's own dashboard.
  func drillAlone(_ words: [String], _ app: inout App) {
    app.change(&work) { try $0.drill(words, in: &$1) }
  }

  /// Changes what the seats are given.
  func publish(_ change: (inout Course) throws -> Void) rethrows {
    var new = course
    try change(&new)
    (course, shape) = (new, [])
    server.inRoom { [new] in $0.publish(new) }
  }

  func setShared(_ isOn: Bool) {
    projector = isOn ? (FrameEncoder(), 0) : nil
    server.inRoom { $0.setShared(isOn) }
  }

  /// Sends the teacher's screen to the browsers, if it is shared and its next frame is due.
  func project(_ screen: () -> (buffer: CellBuffer, base: Style)) {
    guard let last = projector?.at, Seat.now() - last >= Projection.interval else { return }
    projector?.at = Seat.now()
    let (buffer, base) = screen()
    guard let change = projector?.encoder.encode(buffer, cursor: nil, base: base) else { return }
    let message = change.json(as: "projector")
    server.inRoom { $0.project(change, as: message) }
  }
}

extension Stage {
  fileprivate init(_ plan: DrillPlan) {
    self.init()
    title =
      plan.examSeconds == nil
      ? "Drill: " + plan.ids.joined(separator: ", ")
      : "Exam: " + counted(plan.ids.count, "question")
    paragraphs = ["Everyone works in their own cluster."]
  }

  fileprivate init(_ quiz: Quiz.Question, number: Int) {
    self.init()
    title = "Look at the teacher's screen"
    key = "quiz \(number)"
    question = Quiz.text
    options = quiz.labels()
    order = Array(options.indices)
  }

  fileprivate init(_ app: App) {
    self.init()
    guard let player = app.session.lesson else { return }
    let (lesson, figures) = (player.lesson, player.start.state.figures)
    title = app.state.sceneTitle
    paragraphs = app.state.paragraphs
    guard app.session.question != nil, let prediction = player.scene.prediction else { return }
    (key, question) = ("\(lesson.id) \(player.index)", figures.fill(prediction.question))
    order = prediction.order
    options = order.map { figures.fill(prediction.label($0)) }
    guard player.phase == .result, prediction.answer != nil else { return }
    feedback = order.map { option in
      let reason = figures.fill(prediction.feedback[option] ?? "")
      return prediction.isRight(option) ? "You were right." : "That was not it. " + reason
    }
  }
}

extension AppState {
  var sceneTitle: String {
    lesson.map { "\($0.lesson.name) \($0.index + 1)/\($0.lesson.scenes.count): \($0.scene.title)" }
      ?? ""
  }
}
