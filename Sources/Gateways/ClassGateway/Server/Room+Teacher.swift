import Session

/// What the teacher sees of the room, and does to it. No message from a page leads here.
extension Room {
  func roster() -> Roster {
    let now = Seat.now()
    let rows = register.learners.map { learner in
      let desk = desks[learner.seat]
      return Roster.Row(
        seat: learner.seat, name: learner.name, isHere: desk?.page != nil,
        isReleased: learner.key == nil, isDisputed: disputed.contains(learner.seat),
        hasVoted: question.flatMap { learner.votes[$0] } != nil,
        handUpFor: desk?.handUpAt.map { Int((now - $0) / 1_000_000) }, status: desk?.status,
        standing: learner.standing,
        stalledFor: Int((now - (desk?.progressAt ?? now)) / 1_000_000),
        outcome: desk?.status?.outcome.flatMap { $0.number == course.lines.last?.number ? $0 : nil }
      )
    }
    return Roster(
      rows: rows.sorted { $0.rank.lexicographicallyPrecedes($1.rank) }, stage: stage,
      counts: counts,
      isRevealed: isRevealed, isLocked: register.isLocked, isPaused: isPaused,
      isShared: projection != nil, examinees: register.learners.count { $0.isInExam == true },
      line: course.lines.last?.text,
      problem: writer.problem ?? rows.first(where: \.isDisputed)?.dispute
        ?? damage.flatMap { now < $0.until ? $0.text : nil }, picture: picture
    )
  }

  func show(_ stage: Stage, at scene: QuestionID?, asking question: QuestionID?) {
    (self.stage, self.scene, self.question) = (stage, scene, question)
    tellAll()
  }

  func publish(_ new: Course) {
    if new.number != course.number, !new.isOffer {
      // The seats will say so too, but the teacher's next command may come first.
      let isExam =
        if case .drills(let plan)? = new.assignment { plan.examSeconds != nil } else { false }
      var learners = register.learners
      for index in learners.indices {
        learners[index].isInExam = isExam && desks[learners[index].seat]?.process != nil
      }
      register.learners = learners
    }
    course = new
    writer.write(json: course, as: ClassFolder.courseFile, in: folder.root)
    order(.take(course))
  }

  func setPaused(_ isOn: Bool) {
    isPaused = isOn
    order(.hold(isOn))
  }

  func showBeat(_ index: Int, of scene: QuestionID) { order(.showBeat(scene, index: index)) }

  func say(_ text: String) {
    speech = text.isEmpty ? nil : PageOutput.Speech(text: text)
    tellAll()
  }

  private func order(_ order: SeatOrder) {
    let packet = Packet(.order, order.json)
    for desk in desks.values { desk.process?.send(packet) }
    tellAll()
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
    register[seat: seat]?.forgetTokens()
    disputed.remove(seat)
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
}
