import Engine

// A step's one phrase, in the tense of an action row, of a caption and of NEXT.
extension Step {
  /// What the actor did, for a list that has the actor in a column: `creates 3 pods of web`.
  package var action: Statement {
    let phrase = phrase(.exact)
    let place = namesItsHost ? host + " " : ""
    // A row is history. Only a write leaves a state that it can be checked against.
    var statement = Statement(
      place + predicate(phrase, actor.grammar) + repeats, revision == nil ? [] : claims)
    statement.revision = revision
    return statement
  }

  /// What made the actor do it. It is empty if that is not known, or differs among like steps.
  package var reason: String {
    guard !isAttempt else { return "" }
    let phrase = phrase(.exact)
    return (phrase.detail ?? phrase.reason) ?? ""
  }

  /// Who does what and why, from the longest form to the shortest.
  package var captions: [Statement] {
    let phrase = phrase(.byWorkload)
    guard !isAttempt, let reason = phrase.reason else { return captionsWithoutReason }
    let whole = subjectForms.map { "\($0) \(predicate(phrase, grammar)): \(reason)" }
    return whole.map { Statement($0.withFullStop, claims) } + captionsWithoutReason
  }

  package var captionsWithoutReason: [Statement] {
    let words = predicate(phrase(.byWorkload), grammar)
    let forms = subjectForms.map { "\($0) \(words)" }
    let brief =
      "\(subjectForms[subjectForms.count - 1]) \(predicate(self.phrase(.byKind), grammar))"
    let isShorter = brief.count < forms[forms.count - 1].count
    return (forms + (isShorter ? [brief] : [])).map { Statement($0.withFullStop, claims) }
  }

  package var caption: Statement { captions[0] }

  /// The step in the future, from the longest form to the shortest, without a full stop.
  package func announcements(isRepeat: Bool) -> [String] {
    let action = futureAction(isRepeat: isRepeat)
    let withoutArticle = subjectForms[subjectForms.count - 1].trimmingPrefix("The ")
    let briefSubject = withoutArticle.prefix(1).uppercased() + withoutArticle.dropFirst()
    let subjects = subjectForms + (actor.isController ? [briefSubject] : [])
    let forms = subjects.map { "\($0) \(action)" }
    let briefAction = futureAction(isRepeat: isRepeat, naming: .byKind)
    guard briefAction.count < action.count, let subject = subjects.last else { return forms }
    return forms + ["\(subject) \(briefAction)"]
  }

  /// `will create a pod of web`.
  package func futureAction(isRepeat: Bool) -> String {
    futureAction(isRepeat: isRepeat, naming: .byWorkload)
  }

  /// The same for a list that has the actor in a column, but not its host.
  package func futureRow(isRepeat: Bool) -> String {
    (namesItsHost ? host + " " : "") + futureAction(isRepeat: isRepeat)
  }

  private func futureAction(isRepeat: Bool, naming: TargetNames.Naming) -> String {
    let phrase = phrase(naming)
    let again = isRepeat && isTrouble ? " again" : ""
    return "will \(isAttempt ? "try to " : "")\(phrase.verb.base) \(phrase.object)\(again)"
  }

  /// `The scheduler would pick worker-1 for web: …`
  package var conditional: String {
    let phrase = phrase(.byWorkload)
    let because = phrase.reason.map { ": " + $0 } ?? ""
    return "\(actor.subject) would \(phrase.verb.base) \(phrase.object)\(because)".withFullStop
  }

  private func phrase(_ naming: TargetNames.Naming) -> Phrase {
    kind.phrase(
      about: TargetNames(targets, count: targetCount, naming: naming, areMore: isRemainder))
  }

  private func predicate(_ phrase: Phrase, _ grammar: Actor.Grammar) -> String {
    guard !isAttempt else {
      return "tries to \(phrase.verb.base) \(phrase.object), but that is not stored"
    }
    let verb =
      switch grammar {
      case .past: phrase.verb.past
      case .plural: phrase.verb.base
      case .singular: phrase.verb.thirdPerson
      }
    return verb + " " + phrase.object
  }

  private var isOther: Bool { if case .other = kind { true } else { false } }

  private var namesItsHost: Bool { kind.namesItsHost || actor.hasReplicasOfItsOwn && isOther }
  private var isBySeveralKubelets: Bool { role == .kubelet && !otherHosts.isEmpty }
  private var grammar: Actor.Grammar { isBySeveralKubelets ? .plural : actor.grammar }

  /// From the longest form to the shortest.
  private var subjectForms: [String] {
    let placed = "\(actor.subject) on \(host)"
    if namesItsHost { return [placed] }
    if isBySeveralKubelets { return [actor.subject + "s"] }
    let isAboutItsNode = targets.first?.reference.kind == .node
    let needsPlace = role == .kubelet && !host.isEmpty && !isAboutItsNode
    return needsPlace ? [placed, actor.subject] : [actor.subject]
  }

  /// What a row adds if its words do not count the steps that it stands for.
  private var repeats: String {
    switch kind {
    case _ where count == 1, .scalesReplicaSet, .runsCommand, .killsProcess: ""
    case .other where targets.count > 1: ", and \(count - 1) more"
    default: targets.count > 1 ? "" : ", \(count) times"
    }
  }
}

extension String {
  /// Some of Kubernetes' own messages end in a full stop and a space.
  fileprivate var withFullStop: String {
    if hasSuffix(". ") { return String(dropLast()) }
    return last == "." ? self : self + "."
  }
}
