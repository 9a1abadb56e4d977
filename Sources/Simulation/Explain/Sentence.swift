extension String {
  /// Clauses often begin with a name such as `etcd` or `worker-2`, which must keep its case.
  private static let ordinaryOpenings: [Substring] = [
    "a", "all", "an", "every", "it", "its", "no", "none", "nothing", "only", "some", "the", "there",
    "this",
    "you",
  ]

  /// The clause as a sentence.
  var asSentence: String {
    let isOrdinary: Bool = Self.ordinaryOpenings.contains(prefix { $0 != " " })
    let text: String = isOrdinary ? prefix(1).uppercased() + dropFirst() : self
    return text.last == "." ? text : text + "."
  }
}
