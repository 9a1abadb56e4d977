import NIOCore
import Platform
import Session
import TerminalCore

/// A running class: its learners, their pages and their seats. It lives on one event loop.
final class Room {
  /// A learner who has connected since the server started.
  final class Desk {
    var page: PageSocket?
    /// Where that page is.
    var address: String?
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
    var run: Int?
    /// The version of the teacher's screen that the page has.
    var projected: Int?
  }

  let writer: ClassWriter = ClassWriter()
  var register: Register {
    didSet { writer.write(json: register, as: ClassFolder.registerFile, in: folder.root) }
  }
  var course: Course
  let folder: ClassFolder
  let seats: Int
  let loop: any EventLoop
  var desks: [Int: Desk] = [:]
  /// Nil until the first learner sits down.
  var starter: SeatStarterLink?
  var guesses: Guesses = Guesses()
  /// The seats for which a replaced token has come back from another address.
  var disputed: Set<Int> = []
  var stage: Stage = Stage()
  var scene: QuestionID?
  var question: QuestionID?
  var speech: PageOutput.Speech?
  var isPaused: Bool = false
  var isEnding: Bool = false
  /// Nil unless the teacher's screen is shown to all.
  var projection: Projection?
  var watch: (seat: Int, viewer: Viewer)?
  /// The last file that was set aside, and how long the teacher sees that.
  var damage: (text: String, until: UInt64)?
  var picture: [UInt8]?

  init(
    _ folder: ClassFolder, _ register: Register, _ course: Course, seats: Int,
    on loop: any EventLoop
  ) {
    (self.folder, self.register, self.course) = (folder, register, course)
    (self.seats, self.loop) = (seats, loop)
  }

  // MARK: Learners

  func connect(_ page: PageSocket, to seat: Int, from address: String) {
    guard register[seat: seat]?.key != nil else { return page.close(reason: "Your seat is gone.") }
    guard !isEnding else { return dismiss(page) }
    let desk = desks[seat] ?? Desk()
    desks[seat] = desk
    desk.page?.close(reason: "Your seat is open in another tab.")
    (desk.page, desk.shown, desk.view) = (page, nil, PageInput(type: .view))
    desk.address = address
    desk.projected = nil
    page.onMessage = { self.receive($0, from: seat, desk) }
    page.onChange = {
      if desk.page?.isOpen == false { desk.page = nil }
      self.updateView(of: desk)
      self.project(to: desk)
    }
    updateView(of: desk)
    tell(seat)
  }

  private func receive(_ message: [UInt8], from seat: Int, _ desk: Desk) {
    guard let input = PageInput(json: message) else {
      let reason = "The page sent something that is not understood."
      return desk.page?.close(reason: reason, code: .policyViolation) ?? ()
    }
    guard input.text?.utf8.count ?? 0 <= Limits.text else {
      return desk.page?.send(.notice(text: "That is larger than \(Limits.text >> 10) KiB.")) ?? ()
    }
    switch input.type {
    case .view:
      desk.view = input
      if input.x != nil, desk.process == nil { start(seat, desk) }
      updateView(of: desk, isNew: true)
      project(to: desk)
    case .hand:
      desk.handUpAt = input.number == 1 ? desk.handUpAt ?? Seat.now() : nil
      tell(seat)
    case .vote: vote(input, from: seat, desk)
    case .key where isPaused, .paste where isPaused, .join where isPaused, .next where isPaused,
      .back where isPaused:
      desk.page?.send(.notice(text: "The class is paused, so that was dropped."))
      guard input.type == .key, desk.process?.isBehind == false else { return }
      desk.process?.send(Packet(.input, input.asDropped.json))
    case _ where desk.process?.isBehind == true:
      desk.page?.send(.notice(text: "Your cluster is busy, so that was dropped."))
    case .join: scene.map { desk.process?.send(.join($0)) }
    case .archive: archive(for: seat, desk)
    default: desk.process?.send(Packet(.input, message))
    }
  }

  /// A seat draws only for a page that is visible and keeps up.
  func updateView(of desk: Desk, isNew: Bool = false) {
    let isDrawing = desk.view.x != nil && desk.page?.isKeepingUp == true
    guard isDrawing != desk.isDrawing || isNew && desk.process?.isBehind == false else { return }
    desk.isDrawing = isDrawing
    desk.process?.send(Packet(.input, (isDrawing ? desk.view : PageInput(type: .view)).json))
  }

  private func archive(for seat: Int, _ desk: Desk) {
    guard let learner = register[seat: seat] else { return }
    if desk.process == nil { start(seat, desk) }
    let open = Set(learner.votes.keys.filter { canVote(seat, on: $0) })
    desk.process?.send(.archive(name: learner.name, votes: learner.votes, open: open))
  }

  func dismiss(_ page: PageSocket) {
    page.send(.ended)
    page.close(.goingAway)
  }

  func tell(_ seat: Int) {
    guard let desk = desks[seat], let page = desk.page, let learner = register[seat: seat] else {
      return
    }
    let notice =
      watch?.seat != seat
      ? ""
      : watch?.viewer.isProjector == true
        ? "Your screen is on the projector." : "The teacher is watching your screen."
    // A seat that has not heard of the teacher's move yet may still follow by itself.
    let isElsewhere = desk.status.map { $0.assignment == course.number && $0.scene != scene }
    let output = PageOutput.room(
      state: PageOutput.Room(
        name: learner.name, hasHandUp: desk.handUpAt != nil, notice: notice, stage: stage,
        vote: question.flatMap { learner.votes[$0] }.flatMap(stage.order.firstIndex),
        canVote: question.map { canVote(seat, on: $0) } ?? false, counts: isRevealed ? counts : [],
        canJoin: isElsewhere == true && scene != nil && scene == course.assignment?.scene,
        isInExam: learner.isInExam == true, isPaused: isPaused, isShared: projection != nil,
        speech: speech, run: desk.run))
    if output != desk.shown { page.send(output) }
    desk.shown = output
  }

  func tellAll() { desks.keys.forEach(tell) }
}
