import Application
import Basics
import Dashboard
import FileAccess
import Inspection
import Lessons
import Screens
import Session
import SessionInterface

/// The teacher's commands that need no screen.
extension Teacher {
  /// How long a question waits for its command to be repeated, in real microseconds.
  private static let patience: UInt64 = 60_000_000

  func seat(in command: TeacherCommand) throws -> Roster.Row {
    guard let row = roster.rows.first(where: { [String($0.seat)] == command.arguments }) else {
      throw ClassProblem("\(command.name) SEAT: expected a number from the board")
    }
    return row
  }

  /// Returns what to tell the teacher.
  func perform(_ command: TeacherCommand, _ app: inout App) throws -> String {
    let earlier = unconfirmed.take()
    let isConfirmed = earlier.map { $0.command == command && Seat.now() - $0.at < Self.patience }
    /// Lets a command run only the second time that it is given.
    func ask(_ warning: String?) throws {
      guard let warning, isConfirmed != true else { return }
      unconfirmed = (command, Seat.now())
      throw ClassProblem(warning + "; repeat the command to go ahead")
    }
    let done =
      try teach(command, &app, ask) ?? assign(command, &app, ask) ?? act(command, ask)
      ?? manage(command)
    guard let done else {
      throw ClassProblem(
        command.entry.map {
          "expected " + ($0.names.count > 1 ? command.name + " alone" : $0.usage)
        }
          ?? "\(command.name): no such command; help lists them")
    }
    follow(&app)
    return done
  }

  /// Nil if no exam is running.
  private func examWarning(_ verb: String = "ends") -> String? {
    let count = roster.examinees
    return count == 0 ? nil : "this \(verb) the exam of \(counted(count, "learner"))"
  }

  // MARK: The lesson

  private func teach(
    _ command: TeacherCommand, _ app: inout App, _ ask: (String?) throws -> Void
  )
    throws -> String?
  {
    let rest = command.arguments
    switch (command.name, rest.count) {
    case ("reveal", 0), ("reopen", 0):
      guard question != nil else { throw ClassProblem("the class has no question") }
      guard command.name == "reopen" else {
        server.inRoom { $0.reveal() }
        return "the votes are revealed"
      }
      // The projector must not show the answer.
      if app.state.quiz == nil, app.session.lesson?.phase != .intro { app.run([.lesson(.reset)]) }
      server.inRoom { $0.reopen() }
      return "the question is open"
    case ("quiz", 0):
      app.handle(Intent.quiz)
      app.lookAhead { true }
      return app.state.quiz == nil ? "the quiz is over" : "the class is asked who acts next"
    case ("next", 0) where app.state.quiz != nil:
      app.handle(Intent.nextMoment)
      app.lookAhead { true }
      return app.state.quiz?.question?.isRevealed == true
        ? "the answer is shown" : "the class is asked who acts next"
    case ("next", 0):
      guard let player = app.session.lesson else { throw ClassProblem("no lesson is open") }
      let room = roster
      try ask(
        room.isOpen && room.voters > 0 && room.counts.max() == 0 ? "nobody has voted yet" : nil)
      let skips =
        player.isSolving && (player.scene.hasSteps || !player.hasActed(on: app.state.timeline))
      guard !skips || player.index + 1 < player.lesson.scenes.count else {
        throw ClassProblem("this task is the last scene")
      }
      app.run([.lesson(skips ? .openScene(player.index + 1) : .forward)])
      follow(&app)
      return "you are at " + app.state.sceneTitle
    case ("bring", 0): return try bring(to: nil, in: nil, &app, ask)
    case ("scene", 1), ("scene", 2):
      guard let number = Int(rest[rest.count - 1]), number > 0 else { return nil }
      return try bring(to: number - 1, in: rest.count == 2 ? rest[0] : nil, &app, ask)
    default: return nil
    }
  }

  private func bring(
    to index: Int?, in name: String?, _ app: inout App, _ ask: (String?) throws -> Void
  ) throws -> String {
    let named = try name.map { try Lesson.inClass($0) }
    guard let lesson = named ?? app.session.lesson?.lesson else {
      throw ClassProblem("no lesson is open; scene L01 1 opens one")
    }
    let scene = Assignment.scene(
      lesson: lesson.nameInClass, index: index ?? app.session.lesson?.index ?? 0)
    var problem: (any Error)?
    app.change(&work) { work, session in
      do { try work.take(scene, in: &session) } catch { problem = error }
    }
    if let problem { throw problem }
    do { try ask(examWarning()) } catch {
      // The teacher has moved all the same, and those who have finished follow.
      follow(&app)
      throw error
    }
    try publish { try $0.assign(scene, isOffer: false) }
    return "everyone is at " + app.state.sceneTitle
  }

  // MARK: Other work

  private func assign(
    _ command: TeacherCommand, _ app: inout App, _ ask: (String?) throws -> Void
  )
    throws -> String?
  {
    let (rest, seed) = (command.arguments, UInt64.random(in: 1...99_999))
    let (assignment, done): (Assignment, String)
    switch (command.name, rest.count) {
    case ("handout", 0):
      guard !app.session.isBooting else { throw ClassProblem(SessionEvent.bootingNotice) }
      assignment = .cluster(app.session.handout(named: "handed out"))
      done = "everyone has a copy of your cluster"
    case ("drill", 1):
      let plan = try DrillPlan(drill: rest[0], seed: seed)
      assignment = .drills(plan)
      done = "everyone starts \(plan.ids.joined(separator: ", ")), seed \(plan.seed)"
    case ("exam", 1), ("exam", 2):
      guard server.address.isFitForExam else { throw ClassProblem(ClassAddress.examAdvice) }
      let minutes = rest.count == 2 ? Int(rest[1]) ?? 0 : nil
      guard (1...600).contains(minutes ?? 1) else {
        throw ClassProblem("expected 1 to 600 minutes")
      }
      let plan = try DrillPlan(exam: rest[0], minutes: minutes, seed: seed)
      assignment = .drills(plan)
      done =
        "the exam has started: \(counted(plan.ids.count, "question")) in "
        + counted((plan.examSeconds ?? 0) / 60, "minute")
    default: return nil
    }
    try ask(examWarning())
    try publish { try $0.assign(assignment, isOffer: false) }
    return done
  }

  // MARK: Acting on the room

  private func act(_ command: TeacherCommand, _ ask: (String?) throws -> Void) throws -> String? {
    let (name, text) = (command.name, command.text)
    switch (name, text.isEmpty) {
    case ("everyone", _) where text.count > Limits.lineLength,
      ("say", _) where text.count > Limits.lineLength:
      throw ClassProblem("\(name): expected at most \(Limits.lineLength) characters")
    case ("everyone", false):
      let line = String(text.trimmingPrefix(":"))
      if let problem = AppState.problem(inTeachersLine: line) { throw ClassProblem(problem) }
      try ask(examWarning("runs in"))
      publish { $0.add(line: line) }
      return "every cluster runs: " + line
    case ("give", false): return try give(command.arguments.map(Paths.expanded))
    case ("say", _):
      server.inRoom { $0.say(text) }
      return text.isEmpty ? "your line is removed" : "everyone sees your line"
    case ("pause", true), ("resume", true):
      server.inRoom { $0.setPaused(name == "pause") }
      return name == "pause" ? "the class is paused" : "the class goes on"
    case ("share", true), ("unshare", true):
      setShared(name == "share")
      return name == "share" ? "every browser shows your dashboard" : "your dashboard is your own"
    default: return nil
    }
  }

  /// Hands out all of the files, or none.
  private func give(_ paths: [String]) throws -> String {
    var names: [String] = []
    try publish { course in
      for path in paths {
        let isFolder = FileStatus(path)?.isFolder == true
        let inside = isFolder ? Paths.names(in: path).filter { $0.first != "." }.sorted() : []
        let files = inside.map { Paths.join(path, $0) }.filter {
          FileStatus($0)?.isRegular == true && !Course.isTeachersOwn($0)
        }
        guard !isFolder || !files.isEmpty else {
          throw ClassProblem("\(path): the folder has no files")
        }
        for file in isFolder ? files : [path] {
          try course.handOut(file, from: [".", Paths.folder(of: Paths.canonical(path))])
          names += course.homeFiles.suffix(1).map(\.name)
        }
      }
    }
    return "every home folder has " + names.joined(separator: ", ")
  }

  // MARK: Seats

  private func manage(_ command: TeacherCommand) throws -> String? {
    switch command.name {
    case "lock" where command.text.isEmpty, "unlock" where command.text.isEmpty:
      let isLocked = command.name == "lock"
      server.inRoom { $0.change { $0.isLocked = isLocked } }
      return "the class is \(command.name)ed"
    case "lower":
      let seat = try seat(in: command).seat
      server.inRoom { $0.lowerHand(of: seat) }
      return "the hand of seat \(seat) is down"
    case "release":
      let seat = try seat(in: command).seat
      server.inRoom { $0.release(seat) }
      return "seat \(seat) goes to whoever joins next with its name"
    case "remove":
      let seat = try seat(in: command).seat
      server.inRoom { $0.remove(seat) }
      return "seat \(seat) is removed"
    default: return nil
    }
  }
}
