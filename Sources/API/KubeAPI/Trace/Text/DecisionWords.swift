import Basics

/// One line of an opened decision, such as `sees  exit code 1`.
package struct Fact: Sendable, Equatable {
  package let verb: String
  package let text: String

  package init(_ verb: String, _ text: String) {
    self.verb = verb
    self.text = text
  }
}

/// What a decision does and why. The trace, LAST, the opened decision and Why all say this.
package struct DecisionWords {
  package let phrase: Phrase
  package let because: Clause?
  /// What the opened decision lists, if no comparison and no reason says it.
  package var facts: [Fact] = []
  /// A name or a figure for which only a log line has room.
  var aside: String?

  init(_ phrase: Phrase, because: Clause? = nil) {
    self.phrase = phrase
    self.because = because
  }

  init(_ verb: Verb, _ object: String, because: Clause? = nil) {
    self.init(Phrase(verb, object), because: because)
  }

  /// For an action that one step may do to several objects.
  init(_ verb: Verb, _ slot: Phrase.Slot, because: Clause? = nil) {
    self.init(Phrase(verb, slot: slot), because: because)
  }

  func opening(_ facts: Fact...) -> DecisionWords {
    var words = self
    words.facts = facts
    return words
  }

  func logging(_ aside: String?) -> DecisionWords {
    var words = self
    words.aside = aside
    return words
  }

  /// `deletes pod web-2: it wants 2 and counts 3`
  func logLine(about subject: ObjectReference?) -> String {
    let noun = phrase.slot?.noun ?? subject?.kind.singular ?? "object"
    let action = phrase.about("\(noun) \(subject?.key.name ?? "")")
    let reason = because?.text(isPlural: false).map { ": " + $0 } ?? ""
    let end = aside.map { " (\($0))" } ?? ""
    return "\(action.verb.thirdPerson) \(action.object)\(reason)\(end)"
  }
}

// The actions that are also kinds of step. A step fills in its own objects.
extension Phrase {
  package static let creation: Phrase = Phrase("create", slot: Slot())
  package static let deletion: Phrase = Phrase("delete", slot: Slot())
  package static let adoption: Phrase = Phrase("adopt", slot: Slot())
  package static let release: Phrase = Phrase("release", slot: Slot())
  package static let failedReconcile: Phrase = Phrase("fail", slot: Slot("to reconcile "))
  package static let notReadyMark: Phrase = Phrase("mark", slot: Slot(after: " NotReady"))
  package static let plannedEviction: Phrase = Phrase("schedule", slot: Slot("the eviction of "))
  package static let canceledEviction: Phrase = Phrase("cancel", slot: Slot("the eviction of "))

  package static func eviction(from node: String) -> Phrase {
    Phrase("evict", slot: Slot(after: " from " + node))
  }

  package static func creation(ofReplicaSet name: String, for owner: String, replicas: Int)
    -> Phrase
  {
    Phrase("create", "\(name) for \(owner), with \(counted(replicas, "replica"))")
  }

  /// - Parameter old: nil if it goes on from where an earlier step has left off.
  package static func scaling(_ name: String, from old: Int?, to new: Int) -> Phrase {
    Phrase("scale", "\(name) \(old.map { "from \($0)" } ?? "further,") to \(new)")
  }
}
