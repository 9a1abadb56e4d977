extension String {
  /// Clauses often begin with a name such as `etcd` or `worker-2`, which must keep its case.
  private static let ordinaryOpenings: [Substring] = [
    "a", "all", "an", "every", "it", "its", "no", "none", "nothing", "only", "some", "the", "there",
    "this",
    "you", "requests", "calls", "new", "pods", "pod", "someone", "writes", "scaling", "disruption",
    "claim", "stale",
  ]

  /// The clause as a sentence.
  package var asSentence: String {
    let isOrdinary: Bool = Self.ordinaryOpenings.contains(prefix { $0 != " " })
    var text: String = isOrdinary ? prefix(1).uppercased() + dropFirst() : self
    while text.last == " " { text.removeLast() }
    return text.last == "." ? text : text + "."
  }
}

extension [String] {
  /// `a, b and 3 more`.
  package func listed(limit: Int) -> String {
    let shown = count > limit + 1 ? prefix(limit) + ["\(count - limit) more"] : self[...]
    guard shown.count > 1, let last = shown.last else { return joined() }
    return shown.dropLast().joined(separator: ", ") + " and " + last
  }
}
