import Basics
import KubeAPI

// A step has one verb and at most one reason.
extension Step {
  func phrase(_ naming: TargetNames.Naming) -> Phrase {
    guard parts.count == 1 else { return phraseOfLine(naming) }
    var names = TargetNames(targets, count: targetCount, naming: naming)
    names.steps = count
    if naming == .exact, count == 1 { names.container = grounds?.container }
    var phrase = kind.phrase(about: names)
    phrase.reason = phrase.reason ?? because?.text(isPlural: names.isPlural)
    if isByRivalCopies, let reason = because?.tally?.textOfEachCopy { phrase.reason = reason }
    return phrase
  }

  /// One line of the user's that has made unlike requests, or has hit several machines.
  private func phraseOfLine(_ naming: TargetNames.Naming) -> Phrase {
    let lead = parts[0].phrase(naming)
    let others = parts.dropFirst()
    if others.allSatisfy({ $0.isSameFault(as: parts[0]) }) {
      return Phrase(lead.verb, ([lead.object] + others.compactMap(\.machine)).listed)
    }
    guard let command = commandOfLine(naming) else { return Phrase(lead.verb, lead.object) }
    return Phrase("run", command)
  }

  private func commandOfLine(_ naming: TargetNames.Naming) -> String? {
    guard let line, actor == .user else { return nil }
    let isQuoted = naming != .byKind && parts.allSatisfy { $0.line == line }
    return isQuoted ? line : program?.name
  }

  /// The requests of a line that its phrase does not name.
  var unnamedRequests: [Step] {
    guard parts.count > 1 else { return [] }
    return commandOfLine(.exact) == nil ? Array(parts.dropFirst()) : parts
  }
}
