import Engine
import Inspection
import KubeAPI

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
    let phrase = phrase(.exact)
    if let detail = phrase.detail { return detail }
    return phrase.reason ?? ""
  }

  /// Who does what and why, from the longest form to the shortest. A chain has no reason.
  package var captions: [Statement] {
    let bare = captionsWithoutReason
    let sums = ChainSummary(unnamedRequests + sequels).sentences
    guard sums.isEmpty else {
      return sums.map { Statement("\(bare[0].text) \($0)", claims) } + bare
    }
    guard !isAttempt, let reason = phrase(.byWorkload).reason else { return bare }
    let words = predicate(.byWorkload, grammar)
    return subjectForms.map { Statement("\($0) \(words): \(reason)".withFullStop, claims) } + bare
  }

  package var captionsWithoutReason: [Statement] {
    let words = predicate(.byWorkload, grammar)
    let forms = subjectForms.map { "\($0) \(words)" }
    let brief = "\(subjectForms[subjectForms.count - 1]) \(predicate(.byKind, grammar))"
    let isShorter = brief.count < forms[forms.count - 1].count
    return (forms + (isShorter ? [brief] : [])).map { Statement($0.withFullStop, claims) }
  }

  package var caption: Statement { captions[0] }

  /// The caption with the objects' own names, and with the component's message.
  package var wholeSentence: String {
    let words = "\(subjectForms[0]) \(predicate(.exact, grammar))"
    let sentence = (reason.isEmpty ? words : "\(words): \(reason)").withFullStop
    return ([sentence] + ChainSummary(unnamedRequests).sentences.prefix(1)).joined(separator: " ")
  }

  /// What the user sets out to do, before it is known whether that works: `We drain worker-1.`
  package var intentions: [String] {
    var tried = self
    if kind == .evictionRefused { tried.kind = .writes(.evict) }
    let forms = [TargetNames.Naming.byWorkload, .byKind].map { tried.phrase($0).predicate(\.base) }
    if case .requestRefused = kind { return ["We try the command."] }
    return forms.map { "We \($0)".withFullStop }
  }

  /// After "until": `the node controller marks worker-2 NotReady`.
  package var presentForms: [String] {
    [TargetNames.Naming.byWorkload, .byKind].map {
      "\(actor.inSentence) \(predicate($0, actor.grammar))"
    }
  }

  /// What the actor does and why, for a table that has the actor in a column.
  package var summary: String {
    let reason = phrase(.byWorkload).reason.map { ": " + $0 } ?? ""
    return predicate(.byWorkload, actor.grammar) + reason
  }

  /// What was done, for a row that names the actor. From the longest form to the shortest.
  package var rowForms: [String] {
    let phrases = [phrase(.byWorkload), phrase(.byKind)] + [tersePhrase].compactMap(\.self)
    if isAttempt { return phrases.map { "tried to " + $0.predicate(\.base) } }
    // "Waited" would say that the wait is over.
    guard phrases[0].verb != "wait" else {
      return phrases.map { "began to " + $0.predicate(\.base) } + ["began to wait"]
    }
    return phrases.map { $0.predicate(\.past) }
  }

  /// The same for a step that is yet to come.
  package var futureRowForms: [String] {
    [TargetNames.Naming.byWorkload, .byKind].map { futureAction(isRepeat: false, naming: $0) }
      + [tersePhrase].compactMap { $0.map { "will " + $0.predicate(\.base) } }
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
    return forms + brief.map { "\($0) \(briefAction)" }
  }

  /// `will create a pod of web`.
  package func futureAction(isRepeat: Bool) -> String {
    futureAction(isRepeat: isRepeat, naming: .byWorkload)
  }

  private func futureAction(isRepeat: Bool, naming: TargetNames.Naming) -> String {
    let again = isRepeat && isTrouble ? " again" : ""
    return "will \(isAttempt ? "try to " : "")\(phrase(naming).predicate(\.base))\(again)"
  }

  /// `The scheduler would pick worker-1 for web: …`
  package var conditional: String {
    let phrase = phrase(.byWorkload)
    let because = phrase.reason.map { ": " + $0 } ?? ""
    return "\(actor.subject) would \(phrase.verb.base) \(phrase.object)\(because)".withFullStop
  }

  private func predicate(_ naming: TargetNames.Naming, _ grammar: Actor.Grammar) -> String {
    let phrase = phrase(naming)
    let tries = grammar == .plural ? "try" : "tries"
    guard !isAttempt else {
      return "\(tries) to \(phrase.predicate(\.base)), but that is not stored"
    }
    return switch grammar {
    case .past: phrase.predicate(\.past)
    case .plural: phrase.predicate(\.base)
    case .singular: phrase.predicate(\.thirdPerson)
    }
  }

  var isOther: Bool { if case .other = kind { true } else { false } }

  private var namesItsHost: Bool { kind.namesItsHost || actor.hasReplicasOfItsOwn && isOther }
  private var isBySeveralKubelets: Bool {
    role == .kubelet && !otherHosts.isEmpty
  }
  /// Without leader election, every master's copy acts.
  var isByRivalCopies: Bool {
    (role == .controllerManager || role == .scheduler) && !otherHosts.isEmpty && !namesItsHost
  }
  private var grammar: Actor.Grammar {
    isBySeveralKubelets || isByRivalCopies ? .plural : actor.grammar
  }

  /// From the longest form to the shortest.
  private var subjectForms: [String] {
    let placed = "\(actor.subject) on \(host)"
    if namesItsHost { return [placed] }
    if isByRivalCopies { return ["\(otherHosts.count + 1) copies of \(actor.inSentence)"] }
    if isBySeveralKubelets { return [actor.subject + "s"] }
    if role == .kubeProxy {
      guard !otherHosts.isEmpty else { return [placed] }
      return ["\(actor.subject) on \(otherHosts.count + 1) nodes", actor.subject]
    }
    let isAboutItsNode = targets.first?.reference.kind == .node || !kind.startedComponents.isEmpty
    let needsPlace = role == .kubelet && !host.isEmpty && !isAboutItsNode
    return needsPlace ? [placed, actor.subject] : [actor.subject]
  }

  /// What a row adds if its words do not count the steps that it stands for.
  private var repeats: String {
    switch kind {
    case _ where count == 1 || parts.count > 1, .scalesReplicaSet, .runsCommand, .killsProcess,
      .repairs, .updatesRules, .startsComponents, .startsContainers:
      ""
    // A pod is written to twice before it is gone.
    case .writes(.delete), .writes(.evict): ""
    case .other(let phrase, _, _) where targets.count > 1 && phrase.slot == nil:
      ", and \(count - 1) more"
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

extension Phrase {
  fileprivate func predicate(_ conjugate: (Verb) -> String) -> String {
    conjugate(verb) + " " + object
  }
}
