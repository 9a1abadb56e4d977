import Session

/// Starts and stops the seats, and keeps what they report.
extension Room {
  func start(_ seat: Int, _ desk: Desk) {
    desk.exits.removeAll { Seat.now() - $0 > 60_000_000 }
    guard desk.exits.count < 5 else {
      return desk.page?.close(reason: "Your cluster keeps stopping. Try again in a minute.") ?? ()
    }
    guard let process = newSeatProcess() else {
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
    desk.run = .random(in: 1..<1 << 40)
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
    if !desk.exits.isEmpty { process.send(.recover) }
    if isPaused { process.send(.hold(true)) }
    if let watch, watch.seat == seat { process.send(.watch(watch.viewer)) }
    tell(seat)
  }

  private func newSeatProcess() -> SeatProcess? {
    if starter == nil { starter = SeatStarterLink(preparesScenes: true) }
    var process = starter.flatMap { SeatProcess(from: $0, on: loop) }
    if starter?.hasEnded == true {
      starter = SeatStarterLink(preparesScenes: false)
      process = starter.flatMap { SeatProcess(from: $0, on: loop) }
    }
    let scene = starter?.preparesScenes == true ? course.assignment?.scene : nil
    let preparation = SeatStarter.Preparation(scene: scene, files: course.files)
    process?.send(Packet(.preparation, preparation.json))
    return process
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
    guard let learner = register[seat: seat] else { return }
    let old = desk.status ?? SeatStatus()
    // The first report since the seat started describes its saved work.
    let isFirst = desk.failedStarts > 0
    let held = [old, status].map { $0.checkpoints.count { $0 == true } }
    if status.place != old.place || status.isWorking != old.isWorking || held[1] > held[0] {
      desk.progressAt = Seat.now()
    }
    (desk.status, desk.failedStarts) = (status, 0)
    if status.assignment == course.number, status.isInExam != (learner.isInExam == true) {
      register[seat: seat]?.isInExam = status.isInExam
    }
    let standing = Register.Standing(place: status.place, checkpoints: status.checkpoints)
    if standing != learner.standing { register[seat: seat]?.standing = standing }
    countVotes(of: seat, in: status, known: isFirst ? status.votes : old.votes)
    if isFirst || status.choice == nil { restoreChoice(of: seat, desk) }
    if !isFirst, (status.scene, status.choice) != (old.scene, old.choice), let scene = status.scene,
      let choice = status.choice, choice != register[seat: seat]?.votes[scene]
    {
      refuseVote(on: scene, desk)
    }
    tell(seat)
  }

  /// Tells the seats to hand in and save their work. Their pages are closed.
  func finishSeats() {
    isEnding = true
    for desk in desks.values {
      desk.page.map(dismiss)
      desk.view = PageInput(type: .view)
      updateView(of: desk)
      desk.process?.send(.finish)
    }
  }

  var haveSeatsFinished: Bool { desks.values.allSatisfy { $0.isFinished || $0.process == nil } }

  func stopSeats() { for desk in desks.values { desk.process?.stop() } }
}
