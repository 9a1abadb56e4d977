import LessonFiles
import Manifests
import Scenarios

/// The terms that the screen uses, from `glossary.yaml`.
public enum Glossary {
  public struct Term: Sendable, Equatable {
    public let name: String
    /// The ways to write it, the name first.
    let forms: [String]
    public let meaning: String
    /// The built-in lesson that introduces it; nil if none does.
    public let lesson: String?
    /// What must be on a stage whose text is about it.
    public let part: Scene.Stage.Part?
    /// Whether a beginner brings it along.
    let isKnown: Bool
    /// Whether it is the name of a controller, although it does not say so.
    let isController: Bool
  }

  /// A term, and where a text has it.
  public struct Occurrence: Sendable {
    public let term: Term
    public let range: Range<String.Index>
  }

  /// The ways to write some terms, by their first letter in lower case, and the longest first.
  private typealias Forms = [UInt8: [(form: [UInt8], term: Term)]]

  /// The terms of Kubernetes, in the order in which the lessons introduce them.
  public static var all: [Term] { lists.kubernetes }

  /// Orrery's own words. Many are everyday words too, so only `ownTerms(in:)` looks for them.
  public static var ownTerms: [Term] { lists.own }

  private static let lists: (kubernetes: [Term], own: [Term]) = {
    do throws(ManifestProblem) {
      let syntax = ScenarioSyntax(file: "glossary.yaml")
      let text = String(cString: orrery_glossary_text())
      let tree = try syntax.document(Array(text.utf8), kind: "Glossary")
      return (try read("terms", in: tree, syntax), try read("ownTerms", in: tree, syntax))
    } catch {
      preconditionFailure("the built-in glossary is broken: \(error)")
    }
  }()

  /// The term that is written exactly so, but for its first letter's case.
  static func term(written word: String) -> Term? {
    occurrences(in: word).first { $0.range == word.startIndex..<word.endIndex }?.term
  }

  /// The terms that a reader needs to understand a text.
  public static func terms(in text: String, among candidates: [Term]) -> [Term] {
    guard !candidates.isEmpty else { return [] }
    let found = uses(in: text).map(\.term.name)
    return candidates.filter { found.contains($0.name) }
  }

  /// Those of Orrery's own words that a text has, in whatever sense.
  public static func ownTerms(in text: String) -> [Term] {
    let found = occurrences(in: text, of: ownForms).map(\.term.name)
    return ownTerms.filter { found.contains($0.name) }
  }

  /// The text with "a controller" for each controller that is named after one of these terms.
  static func withoutControllers(namedAfter terms: [Term], in text: String) -> String {
    guard !terms.isEmpty else { return text }
    var plain = text
    for use in uses(in: text).reversed() where terms.contains(use.term) {
      let noun = " controller"
      let isFollowed = text[use.range.upperBound...].hasPrefix(noun)
      let before = text[..<use.range.lowerBound]
      guard isFollowed || use.term.isController,
        let article = ["The ": "A", "the ": "a"][String(before.suffix(4))]
      else { continue }
      let kept = before.count - 4
      let replaced = 4 + text[use.range].count + (isFollowed ? noun.count : 0)
      plain = plain.prefix(kept) + article + noun + plain.dropFirst(kept + replaced)
    }
    return plain
  }

  /// The occurrences that are no part of a name, such as worker-1, or of a URL's path.
  public static func uses(in text: String) -> [Occurrence] {
    occurrences(in: text).filter { use in
      let after = text[use.range.upperBound...]
      let isNumbered = after.first == "-" && after.dropFirst().first?.isNumber == true
      let before = text[..<use.range.lowerBound]
      let word = before[(before.lastIndex(where: \.isWhitespace) ?? before.startIndex)...]
      return !isNumbered && !word.contains("/api")
    }
  }

  /// Whole words only. Where forms overlap, as "controller manager" and "controller" do, the longest
  /// counts.
  public static func occurrences(in text: String) -> [Occurrence] {
    occurrences(in: text, of: kubernetesForms)
  }

  private static func occurrences(in text: String, of forms: Forms) -> [Occurrence] {
    let bytes = Array(text.utf8)
    var found: [Occurrence] = []
    var start = 0
    while start < bytes.count {
      let isWordStart = start == 0 || !isLetter(bytes[start - 1])
      let candidates = isWordStart ? forms[lowercased(bytes[start])] ?? [] : []
      guard let (form, term) = candidates.first(where: { matches($0.form, bytes, at: start) })
      else {
        start += 1
        continue
      }
      let first = text.utf8.index(text.startIndex, offsetBy: start)
      found.append(
        Occurrence(term: term, range: first..<text.utf8.index(first, offsetBy: form.count)))
      start += form.count
    }
    return found
  }

  /// A form that starts with a small letter may also start a sentence.
  private static func matches(_ form: [UInt8], _ text: [UInt8], at start: Int) -> Bool {
    let end = start + form.count
    guard end <= text.count, end == text.count || !isLetter(text[end]) else { return false }
    guard form.count == 1 || text[end - 1] == form[form.count - 1] else { return false }
    return (text[start] == form[0] || lowercased(text[start]) == form[0])
      && text[(start + 1)..<end].elementsEqual(form.dropFirst())
  }

  private static let kubernetesForms: Forms = forms(of: all)
  private static let ownForms: Forms = forms(of: ownTerms)

  private static func forms(of terms: [Term]) -> Forms {
    Dictionary(
      grouping: terms.flatMap { term in term.forms.map { (form: Array($0.utf8), term: term) } }
        .sorted { $0.form.count > $1.form.count }
    ) { lowercased($0.form[0]) }
  }

  private static func lowercased(_ byte: UInt8) -> UInt8 {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte + 32 : byte
  }

  private static func isLetter(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(lowercased(byte))
  }

  private static func read(
    _ list: String, in tree: YAMLTree, _ syntax: ScenarioSyntax
  ) throws(ManifestProblem) -> [Term] {
    var terms: [Term] = []
    for item in try syntax.required(list, in: tree).items {
      try syntax.check(item, ["term", "also", "means", "lesson", "part", "known", "controller"])
      let name = try syntax.text(syntax.required("term", in: item))
      var part: Scene.Stage.Part?
      if let field = item["part"] { part = try syntax.choice(field) as Scene.Stage.Part }
      let others = (item["also"]?.items ?? []).compactMap(\.json.stringValue)
      terms.append(
        Term(
          name: name, forms: [name, name + "s"] + others,
          meaning: try syntax.text(syntax.required("means", in: item)),
          lesson: item["lesson"]?.json.stringValue, part: part,
          isKnown: item["known"]?.json == .bool(true),
          isController: item["controller"]?.json == .bool(true)))
    }
    return terms
  }

  /// A page of the manual, in Markdown.
  public static var page: String {
    let introduction =
      "On the dashboard, `K` explains the terms that are on the screen, and a click explains one."
    let blocks = [
      "# Glossary", introduction, entries(of: all), "## Orrery's own words",
      "`K` lists these too. In a lesson, it lists only those on the screen.", entries(of: ownTerms),
    ]
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private static func entries(of terms: [Term]) -> String {
    terms.sorted { $0.name.lowercased() < $1.name.lowercased() }.map { term in
      let source = term.lesson.map { " (Lesson: \(LessonLibrary.name(ofID: $0)).)" } ?? ""
      return "- **\(term.name)**: \(term.meaning)\(source)"
    }.joined(separator: "\n")
  }
}
