/// A pod's node selector and required node affinity together (`nodeaffinity.RequiredNodeAffinity`).
package struct RequiredNodeAffinity: Sendable {
  private let selector: StringMap
  /// Nil if there is no affinity. At least one term must match.
  private let terms: [ParsedNodeSelectorTerm]?

  package init(_ spec: PodSpec) {
    selector = spec.nodeSelector
    terms = spec.affinity?.nodeAffinity?.required.map { $0.compactMap(ParsedNodeSelectorTerm.init) }
  }

  package var isEmpty: Bool { selector.isEmpty && terms == nil }

  package func matches(_ labels: StringMap, name: String) -> Bool {
    guard selector.isSubset(of: labels) else { return false }
    return terms?.contains { $0.matches(labels, name: name) } ?? true
  }
}

/// A valid node selector term. An invalid term matches nothing.
package struct ParsedNodeSelectorTerm: Sendable {
  private let expressions: [SelectorRequirement]
  private let fields: [SelectorRequirement]

  /// Nil if the term is empty or has an invalid requirement.
  package init?(_ term: NodeSelectorTerm) {
    if term.matchExpressions.isEmpty && term.matchFields.isEmpty { return nil }
    guard term.matchExpressions.allSatisfy(Self.isValid),
      term.matchFields.allSatisfy({
        ($0.operatorName == "In" || $0.operatorName == "NotIn") && $0.values.count == 1
      })
    else { return nil }
    expressions = term.matchExpressions
    fields = term.matchFields
  }

  private static func isValid(_ requirement: SelectorRequirement) -> Bool {
    switch requirement.operatorName {
    case "In", "NotIn": !requirement.values.isEmpty
    case "Exists", "DoesNotExist": requirement.values.isEmpty
    case "Gt", "Lt": requirement.values.count == 1 && Int64(requirement.values[0]) != nil
    default: false
    }
  }

  package func matches(_ labels: StringMap, name: String) -> Bool {
    for expression in expressions where !expression.matches(labels) { return false }
    for field in fields {
      let value = field.key == "metadata.name" ? name : ""
      if (value == field.values[0]) != (field.operatorName == "In") { return false }
    }
    return true
  }
}
