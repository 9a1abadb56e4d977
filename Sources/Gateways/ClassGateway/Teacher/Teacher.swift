import Basics
import Inspection
import Dashboard
import FileAccess
import Lessons
import Platform
import Session

/// The teacher's side of a class: the commands, and the teacher's own work.
public final class Teacher {
  /// Each command with its arguments, and what it does.
  static let commands: [(usage: String, summary: String)] = [
    ("board", "show the learners and the votes"),
    ("join", "show the link and the code"),
    ("reveal", "show the votes, and close the question"),
    ("bring", "bring everyone to your scene"),
    ("scene [LESSON] N", "open a scene, and bring everyone to it"),
    ("next", "play your scene, or open the next one"),
    ("handout", "give everyone a copy of your cluster"),
    ("drill ID|FILE", "start a drill for everyone"),
    ("exam WHAT [MINUTES]", "start an exam of N drills, cka, ckad, ID or FILE"),
    ("watch SEAT", "see a learner's screen; the learner is told"),
    ("show SEAT", "show it on the projector, without the name"),
    ("lower SEAT", "lower a raised hand"),
    ("release SEAT", "let the learner join again from another browser"),
    ("remove SEAT", "remove a learner from the class and its marks"),
    ("lock", "admit nobody new"),
    ("unlock", "admit learners again"),
    ("quit", "end the class; --resume continues it"),
  ]

  let server: ClassServer
  private let folder: ClassFolder
  private let lock: FileLock
  private var work: Coursework
  private var saved: Coursework.Files
  private var savedAt: UInt64 = 0
  private var shape: [Int] = []
  /// Why the teacher's files must stay as they are.
  private var unsaved: String?
  /// What could not be opened of the teacher's own work.
  private(set) var openingProblem: String?
  private var stage: Stage = Stage()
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
    if let lesson, lesson != register.lesson { opening = .scene(lesson: lesson, index: 0) }
    register.lesson = lesson ?? register.lesson
    (self.folder, self.lock) = (folder, lock)
    saved = folder.files(ofSeat: ClassFolder.teacher)
    work = Coursework(saved, options: options)
    server = try ClassServer(folder, register, course, at: address, seats: seats)
  }

  /// The dashboard where the teacher left it.
  public func state(_ options: AppState.Options) -> AppState {
    let (session, problem) = work.resume()
    var state = AppState(options, session: session)
    state.enterClass()
    openingProblem = folder.problem(ofSeat: ClassFolder.teacher) ?? problem
    if let opening, state.change(&work, { try $0.take(opening, in: &$1) }) {
      do { try assign(opening) } catch { state.announce("\(error)", isProblem: true) }
    }
    follow(&state)
    if let openingProblem { state.show(lostWork: openingProblem) }
    return state
  }

  /// Saves everything. Returns why that failed, if it did.
  public func close(_ state: AppState) -> String? {
    var state = state
    save(&state)
    return server.close() ?? unsaved
  }

  var roster: Roster { server.inRoom { $0.roster() } ?? Roster() }

  /// Keeps the phones and the class's folder in step with the teacher's dashboard.
  func follow(_ state: inout AppState) {
    if work.hasLeftLesson(state.session) {
      state.change(&work) { $0.returnFromLesson(in: &$1) }
    }
    guard state.session.shape != shape || Seat.now() - savedAt > 1_000_000 else { return }
    save(&state)
    let (new, question) = (Stage(state), state.session.question)
    let isPlayed = state.lesson?.phase != .intro
    guard new != stage else { return }
    stage = new
    server.inRoom {
      $0.show(new, asking: question)
      if isPlayed { $0.reveal() }
    }
  }

  private func save(_ state: inout AppState) {
    let files = state.save(&work)
    for copy in work.takeCopies() {
      let text = server.writer.read(copy.name, in: folder.folder(ofSeat: ClassFolder.teacher))
      do { try folder.make(copy, of: text, forSeat: ClassFolder.teacher) } catch {
        unsaved = "your own work is not being saved: \(error)"
        state.announce(unsaved ?? "", isProblem: true)
      }
    }
    for (name, part) in Coursework.Files.names
    where unsaved == nil && files[keyPath: part] != saved[keyPath: part] {
      server.writer.write(
        files[keyPath: part], as: name, in: folder.folder(ofSeat: ClassFolder.teacher))
    }
    (saved, savedAt, shape) = (files, Seat.now(), state.session.shape)
  }

  /// `:drill` on the teacher's own dashboard.
  func drillAlone(_ words: [String], _ state: inout AppState) {
    state.change(&work) { try $0.drill(words, in: &$1) }
  }

  func seat(in words: [String]) throws -> Roster.Row {
    guard words.count == 2, let row = roster.rows.first(where: { String($0.seat) == words[1] })
    else {
      throw ClassProblem("\(words[0]) SEAT: expected a number from the board")
    }
    return row
  }

  /// Runs a command that needs no screen, and returns what to tell the teacher.
  func perform(_ words: [String], _ state: inout AppState) throws -> String {
    let rest = Array(words.dropFirst())
    switch (words[0], rest.count) {
    case ("reveal", 0):
      guard state.session.question != nil else { throw ClassProblem("your scene has no question") }
      server.inRoom { $0.reveal() }
      return "the votes are revealed"
    case ("bring", 0): return try bring(to: nil, in: nil, &state)
    case ("scene", 1), ("scene", 2):
      guard let number = Int(rest[rest.count - 1]), number > 0 else { break }
      return try bring(to: number - 1, in: rest.count == 2 ? rest[0] : nil, &state)
    case ("next", 0):
      guard state.lesson != nil else { throw ClassProblem("no lesson is open") }
      state.run([.lesson(.forward)])
      follow(&state)
      return "you are at " + stage.title
    case ("handout", 0):
      guard !state.session.isBooting else { throw ClassProblem(ClusterSession.bootingNotice) }
      try assign(.cluster(state.session.present(named: "handed out")))
      return "everyone has a copy of your cluster"
    case ("drill", 1):
      let plan = try DrillPlan(drill: rest[0], seed: .random(in: 1...99_999))
      try assign(.drills(plan))
      return "everyone starts \(plan.ids.joined(separator: ", ")), seed \(plan.seed)"
    case ("exam", 1), ("exam", 2):
      let minutes = rest.count == 2 ? Int(rest[1]) ?? 0 : nil
      guard (1...600).contains(minutes ?? 1) else {
        throw ClassProblem("expected 1 to 600 minutes")
      }
      let plan = try DrillPlan(exam: rest[0], minutes: minutes, seed: .random(in: 1...99_999))
      try assign(.drills(plan))
      return "the exam has started: \(counted(plan.ids.count, "question")) in "
        + counted((plan.examSeconds ?? 0) / 60, "minute")
    case ("lock", 0), ("unlock", 0):
      server.inRoom { $0.change { $0.isLocked = words[0] == "lock" } }
      return "the class is \(words[0])ed"
    case ("lower", _):
      let seat = try seat(in: words).seat
      server.inRoom { $0.lowerHand(of: seat) }
      return "the hand of seat \(seat) is down"
    case ("release", _):
      let seat = try seat(in: words).seat
      server.inRoom { $0.release(seat) }
      return "seat \(seat) goes to whoever joins next with its name"
    case ("remove", _):
      let seat = try seat(in: words).seat
      server.inRoom { $0.remove(seat) }
      return "seat \(seat) is removed"
    default: break
    }
    throw ClassProblem(
      Self.usage(of: words[0]).map { "expected " + $0.usage }
        ?? "\(words[0]): no such command; help lists them")
  }

  static func usage(of word: some StringProtocol) -> (usage: String, summary: String)? {
    commands.first { $0.usage.prefix { $0 != " " } == word }
  }

  private func bring(to index: Int?, in name: String?, _ state: inout AppState) throws -> String {
    guard let lesson = try name.map({ try Lesson.inClass($0) }) ?? state.lesson?.lesson else {
      throw ClassProblem("no lesson is open; scene L01 1 opens one")
    }
    let scene = Assignment.scene(
      lesson: lesson.nameInClass, index: index ?? state.lesson?.index ?? 0)
    var problem: (any Error)?
    state.change(&work) { work, session in
      do { try work.take(scene, in: &session) } catch { problem = error }
    }
    if let problem { throw problem }
    try assign(scene)
    follow(&state)
    return "everyone is at " + stage.title
  }

  private func assign(_ assignment: Assignment) throws {
    let files = try Course.files(for: assignment)
    server.inRoom { $0.assign(assignment, with: files) }
  }
}

extension Stage {
  fileprivate init(_ state: AppState) {
    self.init()
    guard let player = state.lesson else { return }
    let (lesson, figures) = (player.lesson, player.start.state.figures)
    title = "\(lesson.id) \(player.index + 1)/\(lesson.scenes.count): \(player.scene.title)"
    paragraphs = state.paragraphs
    guard state.session.question != nil, let prediction = player.scene.prediction else { return }
    (key, question) = ("\(lesson.id) \(player.index)", figures.fill(prediction.question))
    options = prediction.options.indices.map { figures.fill(prediction.label($0)) }
  }
}
