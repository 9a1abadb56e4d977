/// An English verb, from which every tense is derived.
package struct Verb: Sendable, Equatable, ExpressibleByStringLiteral {
  package let base: String

  private static let irregularPasts: KeyValuePairs<String, String> = [
    "be": "were", "bind": "bound", "break": "broke", "find": "found", "cut": "cut",
    "drop": "dropped", "get": "got",
    "give": "gave",
    "lose": "lost", "make": "made", "put": "put", "reset": "reset", "run": "ran", "send": "sent",
    "set": "set", "shut": "shut", "stop": "stopped", "take": "took", "write": "wrote",
  ]
  /// The verbs that the trace writes in the past tense.
  private static let tracedInPast: [Verb] = [
    "attach", "create", "detach", "expand", "install", "lose", "provision", "raise", "save",
    "scale", "find", "start",
  ]

  package init(stringLiteral base: String) { self.base = base }

  /// From the third person, or from one of the trace's past forms.
  init(conjugated word: String) {
    if let known = Self.tracedInPast.first(where: { $0.past == word }) {
      self = known
    } else if word == "is" {
      base = "be"
    } else if word.hasSuffix("ies") {
      base = word.dropLast(3) + "y"
    } else if word.hasSuffix("es"), Self.takesEs(word.dropLast(2)) {
      base = String(word.dropLast(2))
    } else {
      base = word.hasSuffix("s") ? String(word.dropLast()) : word
    }
  }

  var thirdPerson: String {
    if base == "be" { return "is" }
    if endsInConsonantAndY { return base.dropLast() + "ies" }
    return base + (Self.takesEs(base[...]) ? "es" : "s")
  }

  var past: String {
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
  package let verb: Verb
  /// All that follows the verb.
  package let object: String
  /// A clause that could follow "because".
  package var reason: String?
  /// The component's own message, which the list of actions has, and the three lines do not.
  package var detail: String?
  /// Whether it is a record's summary, which may end in anything, so that no other object can follow it.
  private(set) var isInOwnWords: Bool = false

  package init(
    _ verb: Verb, _ object: String, because reason: String? = nil, detail: String? = nil
  ) {
    self.verb = verb
    self.object = object
    self.reason = reason
    self.detail = detail
  }

  /// From a trace record's summary, such as `deletes pod web-1: its node no longer exists`.
  init(summary: String) {
    let parts = summary.split(separator: ": ", maxSplits: 1)
    let reason = parts.dropFirst().first.map(String.init)
    let words = (parts.first ?? "").split(separator: " ", maxSplits: 1).map(String.init)
    let rest = words.dropFirst().joined()
    switch words.first ?? "" {
    case "will": self.init("plan", "to " + rest, because: reason)
    case "cannot": self.init("fail", "to " + rest, because: reason)
    case let verb: self.init(Verb(conjugated: verb), rest, because: reason)
    }
    isInOwnWords = true
  }

  /// The same action on several objects. Its reason was worded for one of them.
  func applied(toAll objects: String) -> Phrase {
    let words = reason?.split(separator: " ") ?? []
    let isAboutOne = words.contains { ["it", "its", "pod"].contains($0) }
    let shared = reason.map { (isAboutOne ? "for each, " : "") + $0 }
    return Phrase(verb, objects, because: shared, detail: detail)
  }
}
