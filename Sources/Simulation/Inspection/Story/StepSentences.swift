import Engine

// A step's one phrase, in the tense of an action row, of a caption and of NEXT.
extension Step {
  /// What the actor did, for a list that has the actor in a column: `creates 3 pods of web`.
  package var action: Statement {
    let place = namesItsHost ? host + " " : ""
    // A row is history. Only a write leaves a state that it can be checked against.
    var statement = Statement(
      place + predicate(.exact, actor.grammar) + repeats, revision == nil ? [] : claims)
    statement.revision = revision
    return statement
  }

  /// The same after "so it", without its host and its retries.
  var outcome: String { predicate(.exact, .singular) }

  /// What made the actor do it. It is empty if that is not known.
  package var reason: String {
    guard !isAttempt else { return "" }
    let phrases = phrases(.exact)
    return (phrases.compactMap(\.detail).first ?? phrases.reasonForms.first) ?? ""
  }

  /// Who does what and why, from the longest form to the shortest.
  package var captions: [Statement] {
    let own = ownCaptions
    guard !sequels.isEmpty else { return own }
    let leads = [own[0], captionsWithoutReason[0]].map(\.text).unique
    return leads.flatMap { lead in sequelsSentences.map { Statement("\(lead) \($0)", claims) } }
      + own
  }

  private var ownCaptions: [Statement] {
    let words = predicate(.byWorkload, grammar)
    let reasons = isAttempt ? [] : phrases(.byWorkload).reasonForms
    let whole = reasons.flatMap { reason in subjectForms.map { "\($0) \(words): \(reason)" } }
    return whole.map { Statement($0.withFullStop, claims) } + captionsWithoutReason
  }

  package var captionsWithoutReason: [Statement] {
    let words = predicate(.byWorkload, grammar)
    let forms = subjectForms.map { "\($0) \(words)" }
    let brief = "\(subjectForms[subjectForms.count - 1]) \(predicate(.byKind, grammar))"
    let isShorter = brief.count < forms[forms.count - 1].count
    let own = (forms + (isShorter ? [brief] : [])).map { Statement($0.withFullStop, claims) }
    // Where not even that fits, the actions have the rest.
    let lead = phrases(.byKind).count > 1 ? parts[0].captionsWithoutReason : []
    return own + lead.map { Statement($0.text, claims) }
  }

  package var caption: Statement { captions[0] }

  /// The caption with the objects' own names, and with the component's message.
  package var wholeSentence: String {
    let words = "\(subjectForms[0]) \(predicate(.exact, grammar))"
    return (reason.isEmpty ? words : "\(words): \(reason)").withFullStop
  }

  /// What the user sets out to do, before it is known whether that works: `We drain worker-1.`
  package var intentions: [String] {
    let forms = [TargetNames.Naming.byWorkload, .byKind].map { naming in
      parts.map { part in
        var tried = part
        if part.kind == .evictionRefused { tried.kind = .writes(.evict) }
        return tried
      }.uniqueByKind.map { $0.phrase(naming) }.predicate(\.base)
    }
    if case .requestRefused = kind { return ["We try the command."] }
    return forms.map { "We \($0)".withFullStop }
  }

  /// After "until": `the node controller marks worker-2 NotReady`.
  package var presentForms: [String] {
    let subject = actor.inSentence
    return [TargetNames.Naming.byWorkload, .byKind].map {
      "\(subject) \(predicate($0, actor.grammar))"
    }
  }

  /// What the actor does and why, for a table that has the actor in a column.
  package var summary: String {
    let reason = phrases(.byWorkload).reasonForms.first.map { ": " + $0 } ?? ""
    return predicate(.byWorkload, actor.grammar) + reason
  }

  /// The step in the future, from the longest form to the shortest, without a full stop.
  package func announcements(isRepeat: Bool) -> [String] {
    let action = futureAction(isRepeat: isRepeat)
    let withoutArticle = subjectForms[subjectForms.count - 1].trimmingPrefix("The ")
    let briefSubject = withoutArticle.prefix(1).uppercased() + withoutArticle.dropFirst()
    let subjects = subjectForms + (actor.isController ? [briefSubject] : [])
    let forms = subjects.map { "\($0) \(action)" }
    let briefAction = futureAction(isRepeat: isRepeat, naming: .byKind)
    let brief = briefAction.count < action.count ? subjects.suffix(1) : []
    let lead = phrases(.byKind).count > 1 ? parts[0].announcements(isRepeat: isRepeat) : []
    return forms + brief.map { "\($0) \(briefAction)" } + lead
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
    let again = isRepeat && isTrouble ? " again" : ""
    return "will \(isAttempt ? "try to " : "")\(phrases(naming).predicate(\.base))\(again)"
  }

  /// `The scheduler would pick worker-1 for web: …`
  package var conditional: String {
    let phrase = phrase(.byWorkload)
    let because = phrase.reason.map { ": " + $0 } ?? ""
    return "\(actor.subject) would \(phrase.verb.base) \(phrase.object)\(because)".withFullStop
  }

  private func predicate(_ naming: TargetNames.Naming, _ grammar: Actor.Grammar) -> String {
    let phrases = phrases(naming)
    guard !isAttempt else { return "tries to \(phrases.predicate(\.base)), but that is not stored" }
    return switch grammar {
    case .past: phrases.predicate(\.past)
    case .plural: phrases.predicate(\.base)
    case .singular: phrases.predicate(\.thirdPerson)
    }
  }

  var isOther: Bool { if case .other = kind { true } else { false } }

  private var namesItsHost: Bool { kind.namesItsHost || actor.hasReplicasOfItsOwn && isOther }
  private var isBySeveralKubelets: Bool {
    role == .kubelet && parts.contains { !$0.otherHosts.isEmpty || $0.host != host }
  }
  private var grammar: Actor.Grammar { isBySeveralKubelets ? .plural : actor.grammar }

  /// From the longest form to the shortest.
  private var subjectForms: [String] {
    let placed = "\(actor.subject) on \(host)"
    if namesItsHost { return [placed] }
    if isBySeveralKubelets { return [actor.subject + "s"] }
    if role == .kubeProxy {
      let nodes = otherHosts.isEmpty ? host : "\(otherHosts.count + 1) nodes"
      return ["\(actor.subject) on \(nodes)", actor.subject]
    }
    let isAboutItsNode = targets.first?.reference.kind == .node
    let needsPlace = role == .kubelet && !host.isEmpty && !isAboutItsNode
    return needsPlace ? [placed, actor.subject] : [actor.subject]
  }

  /// What a row adds if its words do not count the steps that it stands for.
  private var repeats: String {
    switch kind {
    case _ where count == 1 || parts.count > 1, .scalesReplicaSet, .runsCommand, .killsProcess,
      .repairs,
      .updatesRules:
      ""
    // A pod is written to twice before it is gone.
    case .writes(.delete), .writes(.evict): ""
    case .other where targets.count > 1 && !hasOwnWordsForEachTarget: ", and \(count - 1) more"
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

extension [Step] {
  fileprivate var uniqueByKind: [Step] {
    indices.filter { index in !self[..<index].contains { $0.kind == self[index].kind } }.map {
      self[$0]
    }
  }
}
