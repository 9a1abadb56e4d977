/// An English verb, from which every tense is derived.
package struct Verb: Sendable, Equatable, ExpressibleByStringLiteral {
  package let base: String

  private static let irregularPasts: KeyValuePairs<String, String> = [
    "admit": "admitted", "be": "was", "begin": "began", "bind": "bound", "break": "broke",
    "bring": "brought", "cancel": "cancelled", "cut": "cut", "do": "did", "drop": "dropped",
    "find": "found", "get": "got",
    "give": "gave", "have": "had", "hold": "held", "lead": "led", "let": "let", "lose": "lost",
    "make": "made", "put": "put", "reset": "reset", "rewrite": "rewrote", "run": "ran",
    "see": "saw", "send": "sent", "set": "set", "shut": "shut", "step": "stepped",
    "stop": "stopped", "swap": "swapped", "take": "took", "transfer": "transferred",
    "write": "wrote",
  ]

  package init(stringLiteral base: String) { self.base = base }

  package var thirdPerson: String {
    if base == "be" { return "is" }
    if base == "have" { return "has" }
    if endsInConsonantAndY { return base.dropLast() + "ies" }
    return base + (Self.takesEs(base[...]) ? "es" : "s")
  }

  package var past: String {
    if let irregular = Self.irregularPasts.first(where: { $0.key == base }) {
      return irregular.value
    }
    if endsInConsonantAndY { return base.dropLast() + "ied" }
    return base + (base.last == "e" ? "d" : "ed")
  }

  private var endsInConsonantAndY: Bool {
    base.last == "y" && !"aeiou".contains(base.dropLast().last ?? "a")
  }

  private static func takesEs(_ stem: Substring) -> Bool {
    ["ss", "sh", "ch", "x", "o"].contains { stem.hasSuffix($0) }
  }
}

/// What somebody does and why, without its subject and its tense.
package struct Phrase: Sendable, Equatable {
  /// The place of a step's objects, which are known only once like steps have been merged.
  package struct Slot: Sendable, Equatable {
    let before: String
    /// Nil for the name of their kind.
    package let noun: String?
    let after: String

    package init(_ before: String = "", noun: String? = nil, after: String = "") {
      self.before = before
      self.noun = noun
      self.after = after
    }
  }

  package let verb: Verb
  /// All that follows the verb.
  package let object: String
  /// A clause that could follow "because".
  package var reason: String?
  /// The component's own message, which the list of actions has, and the three lines do not.
  package var detail: String?
  package private(set) var slot: Slot?

  package init(
    _ verb: Verb, _ object: String, because reason: String? = nil, detail: String? = nil
  ) {
    self.verb = verb
    self.object = object
    self.reason = reason
    self.detail = detail
  }

  package init(_ verb: Verb, slot: Slot) {
    self.init(verb, slot.before + (slot.noun ?? "objects") + slot.after)
    self.slot = slot
  }

  /// The same, with these objects in its slot.
  package func about(_ objects: String) -> Phrase {
    guard let slot else { return self }
    return Phrase(verb, slot.before + objects + slot.after, because: reason, detail: detail)
  }
}
