import NIOCore
import Platform
import Session
import TerminalCore

/// A running class: its learners, their pages and their seats. It lives on one event loop.
final class Room {
  /// A learner who has connected since the server started.
  private final class Desk {
    var page: PageSocket?
    var process: SeatProcess?
    /// The page's last `view`, and the one that the seat has been told.
    var view: PageInput = PageInput(type: .view)
    var isDrawing: Bool = false
    var shown: PageOutput?
    var status: SeatStatus?
    var progressAt: UInt64 = Seat.now()
    var handUpAt: UInt64?
    /// How often in a row the seat has ended before it had opened its work.
    var failedStarts: Int = 0
    var exits: [UInt64] = []
    var isFinished: Bool = false
    var copies: Int = 0
    /// Its files must stay as they are, because a copy of one could not be made.
    var isReadOnly: Bool = false
  }

  let writer: ClassWriter = ClassWriter()
  private(set) var register: Register {
    didSet { writer.write(json: register, as: ClassFolder.registerFile, in: folder.root) }
  }
  private var course: Course
  private let folder: ClassFolder
  private let seats: Int
  private let loop: any EventLoop
  private var desks: [Int: Desk] = [:]
  private var guesses: Guesses = Guesses()
  private var stage: Stage = Stage()
  private var question: QuestionID?
  private var watch: (seat: Int, viewer: Viewer)?
  /// The last file that was set aside, and how long the teacher sees that.
  private var damage: (text: String, until: UInt64)?
  private var picture: [UInt8]?

  init(
    _ folder: ClassFolder, _ register: Register, _ course: Course, seats: Int,
    on loop: any EventLoop
  ) {
    (self.folder, self.register, self.course) = (folder, register, course)
    (self.seats, self.loop) = (seats, loop)
  }

  // MARK: Learners

  /// Browsers send a host's cookies to all its ports, so each class names its own.
  private var cookiePrefix: String { "orrery-\(register.id)=" }

  func admit(_ name: String, code: String, from address: String) throws(Refusal) -> String {
    try guesses.check(code, against: register.code, from: address)
    var changed = register
    let cookie = try changed.admit(name, seats: seats)
    register = changed
    return cookiePrefix + cookie
  }

  func seat(among cookies: [String]) throws(Refusal) -> Int {
    let prefix = cookiePrefix
    let keys = cookies.filter { $0.hasPrefix(prefix) }
      .map { digest(of: String($0.dropFirst(prefix.count))) }
    guard let learner = register.learners.first(where: { $0.key.map(keys.contains) ?? false })
    else {
      throw Refusal(401, "Join the class first.")
    }
    return learner.seat
  }

  func connect(_ page: PageSocket, to seat: Int) {
    guard register[seat: seat]?.key != nil else { return page.close(reason: "Your seat is gone.") }
    let desk = desks[seat] ?? Desk()
    desks[seat] = desk
    desk.page?.close(reason: "Your seat is open in another tab.")
    (desk.page, desk.shown, desk.view) = (page, nil, PageInput(type: .view))
    page.onMessage = { self.receive($0, from: seat, desk) }
    page.onChange = {
      if desk.page?.isOpen == false { desk.page = nil }
      self.updateView(of: desk)
    }
    updateView(of: desk)
    tell(seat)
  }

  private func receive(_ message: [UInt8], from seat: Int, _ desk: Desk) {
    guard let input = PageInput(json: message) else {
      return desk.page?.close(reason: "The page sent something that is not understood.") ?? ()
    }
    guard input.text?.utf8.count ?? 0 <= Limits.text else {
      return desk.page?.send(.notice(text: "That is larger than \(Limits.text >> 10) KiB.")) ?? ()
    }
    switch input.type {
    case .view:
      desk.view = input
      if input.x != nil, desk.process == nil { start(seat, desk) }
      updateView(of: desk, isNew: true)
    case .hand:
      desk.handUpAt = input.number == 1 ? desk.handUpAt ?? Seat.now() : nil
      tell(seat)
    case .vote:
      guard let question, input.name == stage.key, let option = input.number,
        stage.options.indices.contains(option), canVote(seat, on: question)
      else { return }
      register[seat: seat]?.votes[question] = option
      desk.process?.send(.choose(question, option: option))
      tell(seat)
    case _ where desk.process?.isBehind == true:
      desk.page?.send(.notice(text: "Your cluster is busy, so that was dropped."))
    default: desk.process?.send(Packet(.input, message))
    }
  }

  /// A seat draws only for a page that is visible and keeps up.
  private func updateView(of desk: Desk, isNew: Bool = false) {
    let isDrawing = desk.view.x != nil && desk.page?.isKeepingUp == true
    guard isDrawing != desk.isDrawing || isNew && desk.process?.isBehind == false else { return }
    desk.isDrawing = isDrawing
    desk.process?.send(Packet(.input, (isDrawing ? desk.view : PageInput(type: .view)).json))
  }

  private func canVote(_ seat: Int, on question: QuestionID) -> Bool {
    !register.revealed.contains(question)
      && register[seat: seat]?.played.contains(question) == false
  }

  private var counts: [Int] {
    let votes = register.learners.compactMap { learner in question.flatMap { learner.votes[$0] } }
    return stage.options.indices.map { option in votes.count { $0 == option } }
  }

  private var isRevealed: Bool { question.map(register.revealed.contains) ?? false }

  private func tell(_ seat: Int) {
    guard let desk = desks[seat], let page = desk.page, let learner = register[seat: seat] else {
      return
    }
    let notice =
      watch?.seat != seat
      ? ""
      : watch?.viewer.isProjector == true
        ? "Your screen is on the projector." : "The teacher is watching your screen."
    let output = PageOutput.room(
      state: PageOutput.Room(
        name: learner.name, hasHandUp: desk.handUpAt != nil, notice: notice, stage: stage,
        vote: question.flatMap { learner.votes[$0] },
        canVote: question.map { canVote(seat, on: $0) } ?? false, counts: isRevealed ? counts : []))
    if output != desk.shown { page.send(output) }
    desk.shown = output
  }

  private func tellAll() { desks.keys.forEach(tell) }

  // MARK: Seats

  private func start(_ seat: Int, _ desk: Desk) {
    desk.exits.removeAll { Seat.now() - $0 > 60_000_000 }
    guard desk.exits.count < 5 else {
      return desk.page?.close(reason: "Your cluster keeps stopping. Try again in a minute.") ?? ()
    }
    guard let process = SeatProcess(on: loop) else {
      return desk.page?.close(reason: "The server cannot start another cluster.") ?? ()
    }
    var files = Coursework.Files()
    for (name, part) in Coursework.Files.names {
      files[keyPath: part] = writer.read(name, in: folder.folder(ofSeat: seat))
    }
    // Work that stops the seat each time it is opened is set aside. The marks are in other files.
    if desk.failedStarts >= 3, !files.work.isEmpty {
      make(Coursework.Copy(name: Coursework.Files.workName), forSeat: seat, desk)
      files.work = ""
      desk.page?.send(.notice(text: "Your saved cluster cannot be opened, so this is a new one."))
    }
    if let problem = folder.problem(ofSeat: seat) { desk.page?.send(.notice(text: problem + ".")) }
    desk.failedStarts += 1
    (desk.process, desk.isDrawing) = (process, false)
    process.onPacket = { self.receive($0, fromSeat: seat, desk) }
    process.onExit = {
      desk.process = nil
      desk.exits.append(Seat.now())
      guard desk.page != nil, desk.view.x != nil else { return }
      desk.page?.send(.notice(text: "Your cluster stopped. This is your saved work, paused."))
      self.start(seat, desk)
      self.updateView(of: desk)
    }
    process.send(.start(course, files))
    if !desk.exits.isEmpty { process.send(.pause) }
    if let watch, watch.seat == seat { process.send(.watch(watch.viewer)) }
  }

  private func receive(_ packet: Packet, fromSeat seat: Int, _ desk: Desk) {
    switch packet.kind {
    case .page: desk.page?.send(packet.body)
    case .picture where watch?.seat == seat: picture = packet.body
    case .status: SeatStatus(json: packet.body).map { note($0, of: seat, desk) }
    case .finished: desk.isFinished = true
    case .copy: Coursework.Copy(json: packet.body).map { make($0, forSeat: seat, desk) }
    case .file where !desk.isReadOnly:
      guard let index = packet.body.first, index < Coursework.Files.names.count else { return }
      writer.write(
        String(decoding: packet.body.dropFirst(), as: UTF8.self),
        as: Coursework.Files.names[Int(index)].name, in: folder.folder(ofSeat: seat))
    default: break
    }
  }

  private func make(_ copy: Coursework.Copy, forSeat seat: Int, _ desk: Desk) {
    guard Coursework.Files.names.contains(where: { $0.name == copy.name }) else { return }
    desk.copies += 1
    do {
      guard desk.copies <= Limits.copies else { throw ClassProblem("too many files are damaged") }
      let text = writer.read(copy.name, in: folder.folder(ofSeat: seat))
      try folder.make(copy, of: text, forSeat: seat)
      guard copy.revision == nil else { return }
      let notice = "seat \(seat)'s \(copy.name) could not be opened whole; a copy is kept"
      damage = (notice, Seat.now() + 60_000_000)
    } catch {
      desk.isReadOnly = true
      desk.page?.send(.notice(text: "Your work is no longer saved: \(error)."))
    }
  }

  private func note(_ status: SeatStatus, of seat: Int, _ desk: Desk) {
    guard var learner = register[seat: seat] else { return }
    let old = desk.status ?? SeatStatus()
    let held = [old, status].map { $0.checkpoints.count { $0 == true } }
    if status.place != old.place || status.isWorking != old.isWorking || held[1] > held[0] {
      desk.progressAt = Seat.now()
    }
    (desk.status, desk.failedStarts) = (status, 0)
    let before = (learner.votes, learner.played)
    for (question, option) in status.votes where canVote(seat, on: question) {
      learner.votes[question] = option
    }
    learner.played.formUnion(status.played)
    guard before != (learner.votes, learner.played) else { return }
    register[seat: seat] = learner
    tell(seat)
  }

  // MARK: The teacher

  func roster() -> Roster {
    let now = Seat.now()
    let rows = register.learners.map { learner in
      let desk = desks[learner.seat]
      return Roster.Row(
        seat: learner.seat, name: learner.name, isHere: desk?.page != nil,
        isReleased: learner.key == nil, hasVoted: question.flatMap { learner.votes[$0] } != nil,
        handUpFor: desk?.handUpAt.map { Int((now - $0) / 1_000_000) }, status: desk?.status,
        stalledFor: Int((now - (desk?.progressAt ?? now)) / 1_000_000))
    }
    return Roster(
      rows: rows.sorted { $0.rank.lexicographicallyPrecedes($1.rank) }, stage: stage,
      counts: counts,
      isRevealed: isRevealed, isLocked: register.isLocked,
      problem: writer.problem ?? damage.flatMap { now < $0.until ? $0.text : nil }, picture: picture
    )
  }

  func show(_ stage: Stage, asking question: QuestionID?) {
    (self.stage, self.question) = (stage, question)
    tellAll()
  }

  func reveal() {
    if let question, !isRevealed { register.revealed.insert(question) }
    tellAll()
  }

  func assign(_ assignment: Assignment, with files: [String: Data]) {
    (course.assignment, course.number) = (assignment, course.number + 1)
    course.files.merge(files) { $1 }
    writer.write(json: course, as: ClassFolder.courseFile, in: folder.root)
    let order = Packet(.order, SeatOrder.take(course).json)
    for desk in desks.values { desk.process?.send(order) }
  }

  /// Watching a learner answers their raised hand.
  func watch(_ seat: Int?, on viewer: Viewer) {
    if let old = watch?.seat, old != seat { desks[old]?.process?.send(.watch(nil)) }
    (watch, picture) = (seat.map { ($0, viewer) }, nil)
    if let seat {
      desks[seat]?.process?.send(.watch(viewer))
      desks[seat]?.handUpAt = nil
    }
    tellAll()
  }

  func lowerHand(of seat: Int) {
    desks[seat]?.handUpAt = nil
    tell(seat)
  }

  func change(_ body: (inout Register) -> Void) { body(&register) }

  func release(_ seat: Int) {
    register[seat: seat]?.key = nil
    desks[seat]?.page?.close(reason: "The teacher has released your seat for another browser.")
    desks[seat]?.page = nil
    desks[seat].map { updateView(of: $0) }
  }

  func remove(_ seat: Int) {
    register[seat: seat] = nil
    let desk = desks.removeValue(forKey: seat)
    desk?.page?.close(reason: "The teacher has removed you from the class.")
    desk?.process?.stop()
  }

  /// Tells the seats to hand in and save their work. They draw no more.
  func finishSeats() {
    for desk in desks.values {
      desk.view = PageInput(type: .view)
      updateView(of: desk)
      desk.process?.send(.finish)
    }
  }

  var haveSeatsFinished: Bool { desks.values.allSatisfy { $0.isFinished || $0.process == nil } }

  func stopSeats() { for desk in desks.values { desk.process?.stop() } }
}
