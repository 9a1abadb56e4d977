import Session

/// Who gets into which seat.
extension Room {
  /// A browser's request for a seat.
  struct Claim: Sendable {
    let cookies: [String]
    let address: String
  }

  private var cookiePrefix: String { cookiePrefix(after: register.returnsToHTTP ?? 0) }

  /// Browsers send a host's cookies to all its ports, so each class names its own. Over HTTP they
  /// refuse to replace a cookie that they got over HTTPS, so each return to HTTP needs a new name.
  private func cookiePrefix(after returns: Int) -> String {
    "orrery-\(register.id)" + (returns == 0 ? "" : "-\(returns)") + "="
  }

  /// Those under the latest name come first.
  private func tokens(in claim: Claim) -> [SeatToken] {
    (0...max(register.returnsToHTTP ?? 0, 0)).reversed().map(cookiePrefix).flatMap { prefix in
      claim.cookies.filter { $0.hasPrefix(prefix) }
        .map { SeatToken(String($0.dropFirst(prefix.count))) }
    }
  }

  func admit(_ name: String, code: String, from visitor: Visitor, isSecure: Bool) throws(Refusal)
    -> String
  {
    try guesses.check(code, against: register.code, from: visitor)
    var changed = register
    let index = try changed.admit(name, seats: seats)
    let token = changed.learners[index].issueToken(to: visitor.address, isSecure: isSecure)
    register = changed
    return cookiePrefix + token.text
  }

  /// The seat that the claim is good for. Its token then replaces the others.
  func seat(for claim: Claim) throws(Refusal) -> (number: Int, token: SeatToken) {
    let tokens = tokens(in: claim)
    for token in tokens {
      let owner = register.learners.first { $0.standing(of: token, at: claim.address) == .valid }
      guard let learner = owner else { continue }
      try requireFree(learner.seat, for: claim.address)
      var changed = learner
      changed.use(token, at: claim.address)
      if changed != learner { register[seat: learner.seat] = changed }
      return (learner.seat, token)
    }
    let former = register.learners.first { learner in
      tokens.contains { learner.standing(of: $0, at: claim.address) == .replaced }
    }
    guard let former else { throw Refusal(401, "Join the class first.") }
    disputed.insert(former.seat)
    throw Refusal(403, "Another browser has used your seat since. Ask the teacher to release it.")
  }

  /// Nil if the claim's token has only travelled over HTTPS.
  func newCookie(for claim: Claim, isSecure: Bool) throws(Refusal) -> String? {
    let (number, token) = try seat(for: claim)
    guard !isSecure || !token.isSecure else { return nil }
    let new = register[seat: number]?.issueToken(to: claim.address, isSecure: isSecure)
    return new.map { cookiePrefix + $0.text }
  }

  /// A learner whose address has changed gets in once the old connection has proved dead.
  func requireFree(_ seat: Int, for address: String) throws(Refusal) {
    guard let desk = desks[seat], let page = desk.page, page.isOpen, desk.address != address else {
      return
    }
    page.closeUnlessItAnswers()
    throw Refusal(409, "Your seat is in use at another address.")
  }
}
