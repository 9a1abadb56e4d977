import Basics

/// A statement that cannot be made without a claim. LAST and NOW say nothing else about the cluster.
package struct Assertion: Sendable, Hashable {
  package private(set) var statement: Statement

  package var text: String { statement.text }

  package init(_ text: String, _ claim: Claim) { statement = Statement(text, claim.parts) }

  /// A step's caption asserts at least that the step has happened.
  package init(_ caption: Statement, of step: Step) {
    statement = caption
    statement.claims.append(.past(step.at))
  }

  /// All in one line; nil if there are none.
  package init?(joining parts: [Assertion]) {
    guard let first = parts.first else { return nil }
    statement = parts.dropFirst().reduce(first.statement) { $0.followed(by: $1.statement) }
  }

  /// Without as many of its last words as it takes to save these columns.
  package func shortened(by columns: Int) -> Assertion {
    let kept = text.dropLast(columns + 1)
    var short = self
    short.statement.text = kept[..<(kept.lastIndex(of: " ") ?? kept.endIndex)] + "…"
    return short
  }
}

extension Claim {
  /// Never empty.
  fileprivate var parts: [Claim] {
    guard case .all(let claims) = self, !claims.isEmpty else { return [self] }
    return claims.flatMap(\.parts)
  }
}
