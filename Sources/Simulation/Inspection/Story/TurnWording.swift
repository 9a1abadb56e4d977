import Basics
import KubeAPI

// One sentence for the unlike decisions of a turn.
extension Step {
  /// For each of its parts. A later one does not name again what the first has named.
  func phrases(_ naming: TargetNames.Naming) -> [Phrase] {
    let parts = parts
    let lead = parts[0]
    let phrases = [lead.phrase(naming)] + parts.dropFirst().map { $0.phrase(naming, after: lead) }
    guard parts.contains(where: \.kind.isTrouble) else { return phrases }
    // The reason why one thing goes well would read as the reason why another does not.
    return zip(parts, phrases).map { part, phrase in
      part.kind.isTrouble ? phrase : Phrase(phrase.verb, phrase.object)
    }
  }

  func phrase(_ naming: TargetNames.Naming) -> Phrase {
    phrase(about: TargetNames(targets, count: targetCount, naming: naming, areMore: isRemainder))
  }

  /// Whether a controller's own words only name their object, as in `deletes pod web-1`.
  var hasOwnWordsForEachTarget: Bool {
    guard case .other(let phrase, _, _) = kind, let first = targets.first?.reference else {
      return false
    }
    return phrase.object == "\(first.kind.singular) \(first.key.name)"
  }

  private func phrase(about objects: TargetNames) -> Phrase {
    var names = objects
    names.steps = count
    var phrase = kind.phrase(about: names)
    if names.isPlural, hasOwnWordsForEachTarget {
      phrase = phrase.applied(toAll: names.kindsAndNames)
    }
    phrase.reason = phrase.reason ?? because?.text(isPlural: names.isPlural)
    return phrase
  }

  private func phrase(_ naming: TargetNames.Naming, after lead: Step) -> Phrase {
    if isSameFault(as: lead), let machine { return Phrase(phrase(naming).verb, machine) }
    guard workloads == lead.workloads else { return phrase(naming) }
    guard case .scalesReplicaSet(let scaling) = kind else {
      let hasSameTargets = targets == lead.targets && !targets.isEmpty
      let names = TargetNames(targets, count: targetCount, naming: .byKind)
      return phrase(about: hasSameTargets ? names.asPronoun : names)
    }
    let isNamedByLead = !lead.kind.isScaling && scaling.to > scaling.from && !needsRoom
    var set = isNamedByLead ? "it" : scaling.setName.replacing("ReplicaSet", with: "one")
    // After an undo, the outdated ReplicaSet is the younger one.
    if case .returnsToVersion(let version, _) = lead.kind, !isNamedByLead {
      set = needsRoom ? "that of v\(version)" : "the other ReplicaSet"
    }
    return Phrase("scale", "\(set) to \(scaling.to)", because: phrase(naming).reason)
  }
}

extension [Phrase] {
  /// `creates 3 pods and deletes one`. A verb that follows itself is said once.
  func predicate(_ conjugate: (Verb) -> String) -> String {
    var groups: [[Phrase]] = []
    for phrase in self {
      if let previous = groups.last?.last, previous.verb == phrase.verb, !previous.isInOwnWords {
        groups[groups.count - 1].append(phrase)
      } else {
        groups.append([phrase])
      }
    }
    let clauses = groups.map { conjugate($0[0].verb) + " " + $0.map(\.object).listed }
    guard let last = clauses.last, clauses.count > 1 else { return clauses.joined() }
    return clauses.dropLast().joined(separator: ", ") + ", and " + last
  }

  /// All reasons, and then ever fewer of the last ones.
  var reasonForms: [String] {
    let reasons = compactMap(\.reason).unique
    return reasons.indices.map { start in
      let kept = reasons[start...]
      let head = kept.dropLast().map { $0 + ", " }.joined()
      return head + (kept.count > 1 ? "and " : "") + (kept.last ?? "")
    }
  }
}
