import Manifests
import Scenarios

// Reads the texts that keep their lines, and the terms that they introduce.
extension LessonReader {
  /// Text for the learner, with the lines that its YAML block has.
  func passage(_ tree: YAMLTree?) throws(ManifestProblem) -> String {
    guard let tree, !(try prose(tree)).isEmpty else { return "" }
    let lines = try syntax.text(tree).split(separator: "\n").map { line in
      let indent = line.prefix { $0 == " " }
      return indent + line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    return lines.joined(separator: "\n")
  }

  /// Takes the brackets off each `[[term]]`. Brackets around anything else stay, as in a shell test.
  static func unmarking(_ text: String) -> (text: String, terms: [Glossary.Term]) {
    var terms: [Glossary.Term] = []
    let plain = text.replacing(/\[\[([^\[\]\n]+)\]\]/) { match -> Substring in
      guard let term = Glossary.term(written: String(match.1)) else { return match.0 }
      terms.append(term)
      return match.1
    }
    return (plain, terms)
  }
}

extension Lesson {
  /// Tells each scene which terms are introduced only after it has run.
  mutating func findUnknownTerms() {
    let laterLessons = isBuiltIn ? Array(LessonLibrary.ids.drop { $0 != id }.dropFirst()) : []
    var unknown = Glossary.all.filter { term in
      term.lesson.map(laterLessons.contains) == true
        || scenes.contains { ($0.openingTerms + $0.resultTerms).contains(term) }
    }
    // A teacher's lesson is taken to follow the tour.
    let earlier = isBuiltIn ? Array(LessonLibrary.ids.prefix { $0 != id }) : [LessonLibrary.tour]
    var unmet = Glossary.all.filter { term in
      let isMet = term.isKnown || term.lesson.map(earlier.contains) == true
      return level == .beginner && !isMet
    }
    for index in scenes.indices {
      unknown.removeAll(where: scenes[index].openingTerms.contains)
      unmet.removeAll(where: scenes[index].openingTerms.contains)
      scenes[index].unknownTerms = unknown
      scenes[index].unintroducedTerms = unknown + unmet.filter { !unknown.contains($0) }
      unknown.removeAll(where: scenes[index].resultTerms.contains)
      unmet.removeAll(where: scenes[index].resultTerms.contains)
    }
  }
}
