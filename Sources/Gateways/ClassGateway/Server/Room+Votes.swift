import Session

/// A vote counts until the question is closed, or the learner has seen its answer.
extension Room {
  func canVote(_ seat: Int, on question: QuestionID) -> Bool {
    !register.revealed.contains(question)
      && register[seat: seat]?.played.contains(question) == false
  }

  var counts: [Int] {
    let votes = register.learners.compactMap { learner in question.flatMap { learner.votes[$0] } }
    return stage.order.map { option in votes.count { $0 == option } }
  }

  var isRevealed: Bool { question.map(register.revealed.contains) ?? false }

  /// A vote with the page's buttons.
  func vote(_ input: PageInput, from seat: Int, _ desk: Desk) {
    guard let question, input.name == stage.key, let position = input.number,
      stage.order.indices.contains(position)
    else { return refuseVote(on: nil, desk) }
    guard canVote(seat, on: question) else { return refuseVote(on: question, desk) }
    let option = stage.order[position]
    register[seat: seat]?.votes[question] = option
    desk.process?.send(.choose(question, option: option))
    tell(seat)
  }

  /// The votes that were cast on the dashboard.
  ///
  /// - Parameter known: what the seat had chosen before. A later vote with the buttons outranks that.
  func countVotes(of seat: Int, in status: SeatStatus, known: [QuestionID: Int] = [:]) {
    guard var learner = register[seat: seat] else { return }
    let before = (learner.votes, learner.played)
    for (question, option) in status.votes where canVote(seat, on: question) {
      let isNew = known[question] != option || learner.votes[question] == nil
      if isNew { learner.votes[question] = option }
    }
    learner.played.formUnion(status.played)
    if before != (learner.votes, learner.played) { register[seat: seat] = learner }
  }

  /// Shows a vote that was cast while the seat was stopped, or at another scene.
  func restoreChoice(of seat: Int, _ desk: Desk) {
    guard let scene = desk.status?.scene, canVote(seat, on: scene),
      let vote = register[seat: seat]?.votes[scene], vote != desk.status?.choice
    else { return }
    desk.process?.send(.choose(scene, option: vote))
  }

  func refuseVote(on question: QuestionID?, _ desk: Desk) {
    let reason =
      switch question.map(register.revealed.contains) {
      case nil: "the teacher has moved on"
      case true?: "the question is closed"
      case false?: "you have seen the answer"
      }
    desk.page?.send(.notice(text: "That vote does not count: \(reason)."))
  }

  func reveal() {
    if let question, !isRevealed { register.revealed.insert(question) }
    tellAll()
  }

  /// What learners have chosen since the question closed now counts.
  func reopen() {
    if let question { register.revealed.remove(question) }
    for (seat, desk) in desks { desk.status.map { countVotes(of: seat, in: $0) } }
    tellAll()
  }
}
