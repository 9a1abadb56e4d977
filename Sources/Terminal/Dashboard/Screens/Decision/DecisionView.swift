import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// A decision, opened: who decides about what, what it compares, and what it does.
///
///     ReplicaSet controller, for web v2
///       saw     ReplicaSet web-6d4b  replicas: 3 → 6
///       wants   ■ ■ ■ ■ ■ ■  6
///       counts  ■ ■ ■ · · ·  3 pods with app=web
///       so it   creates 3 pods of web
struct DecisionView {
  let decision: OpenedDecision
  let picture: PictureContext

  private static let mostFacts: Int = 5
  private static let indent: Int = 2

  /// From the longest form to the shortest.
  var headings: [String] {
    let subject = decision.subject.escapingControls
    let isKnown = picture.context.isUnderstood(decision.actor)
    let actor = isKnown ? decision.actor : "A controller"
    let about = subject.isEmpty ? actor : "\(actor), for \(subject)"
    let need = decision.comparison.flatMap(ComparisonRows.need)
    let forms = need.map { need in
      let briefSubject = subject.prefix { $0 != "," }
      return [
        "\(about), \(need)", "\(actor), for \(briefSubject), \(need)",
        "for \(briefSubject), \(need)",
      ]
    }
    return (forms ?? []) + [about, actor]
  }

  /// The fullest form that fits, and whether that has the heading. Nil if none does.
  func box(width: Int, height: Int, needsHeading: Bool) -> (box: Box, hasHeading: Bool)? {
    let heading = Box.text(headings, picture.colour(.title).adding(.bold))
    let columns = width - Self.indent
    for body in (withOthers(columns: columns) + bodies(columns: columns)).map({ Box.column($0) }) {
      let whole = Box.column([heading, .row([.blank(columns: Self.indent), body])])
      if whole.neededHeight <= height { return (whole, true) }
      if !needsHeading, body.neededHeight <= height { return (body, false) }
    }
    return nil
  }

  /// A step with two actions opens both, if there is room.
  private func withOthers(columns: Int) -> [[Box]] {
    guard let other = decision.others.first else { return [] }
    let second = DecisionView(decision: other, picture: picture)
    let title =
      other.subject == decision.subject
      ? [] : [picture.note(["and for " + other.subject.escapingControls], .title, .left)]
    guard let sequel = second.wholeBodies(columns: columns).last,
      let lead = wholeBodies(columns: columns).last
    else { return [] }
    let fullest = wholeBodies(columns: columns)[0]
    return [[saw, fullest, title, sequel], [lead, title, sequel]].map { Array($0.joined()) }
  }

  /// From the fullest to the barest. What woke the actor is the first to go, and its outcome the last.
  private func bodies(columns: Int) -> [[Box]] {
    let whole = wholeBodies(columns: columns)
    var bodies = whole.prefix(1).map { saw + $0 }
    // The row of a changed selector has the new one.
    if case .labels? = decision.comparison,
      decision.step.grounds?.sights.contains(where: \.isSelectorChange) == true
    {
      bodies += whole.suffix(1).map { saw + $0 }
    }
    return bodies + whole + [[outcome.box(picture)]]
  }

  /// Those that end with the outcome.
  private func wholeBodies(columns: Int) -> [[Box]] {
    let core = ComparisonRows(decision: decision, picture: picture).rows(columns: columns)
    let end = [outcome.box(picture)]
    guard core.isEmpty else {
      let limits = decision.limits.map { DecisionLine($0, picture).box(picture) }
      var bodies: [[Box]] = []
      for rows in core {
        bodies.append(Array([notes, rows, limits, end].joined()))
        bodies.append(Array([rows, Array(limits.suffix(1)), end].joined()))
      }
      return bodies + core.suffix(1).map { $0 + end }
    }
    let wrapped = facts.flatMap { $0.wrapped(columns: columns, picture) }
    let fewer = stride(from: notes.count, to: 1, by: -1).map { Array(notes.prefix($0)) + end }
    return [wrapped + end] + fewer + [factsInOneRow + end]
  }

  /// A limit says little without what was found, so the second fact joins the first if it fits.
  private var factsInOneRow: [Box] {
    guard let first = decision.facts.first, let second = decision.facts.dropFirst().first,
      first.verb != "because", second.verb != "because"
    else { return Array(notes.prefix(1)) }
    let forms = ["\(first.text), and \(second.verb) \(second.text)", first.text].map(
      \.escapingControls)
    return [DecisionLine(first.verb, words: forms, picture.colour(.text)).box(picture)]
  }

  private var facts: [DecisionLine] {
    let listed = decision.facts + (decision.comparison == nil ? decision.limits : [])
    return listed.prefix(Self.mostFacts).map { DecisionLine($0, picture) }
  }

  private var notes: [Box] { facts.map { $0.box(picture) } }

  private var saw: [Box] {
    guard let text = decision.saw, picture.context.isUnderstood(text) else { return [] }
    let plain = picture.isAscii ? text.replacing("→", with: "->") : text
    return [
      DecisionLine("saw", words: [plain.escapingControls], picture.colour(.text)).box(picture)
    ]
  }

  private var outcome: DecisionLine {
    let style = picture.colour(decision.step.isTrouble ? .warn : .title).adding(.bold)
    return DecisionLine("so it", words: [decision.outcome.escapingControls], style)
  }
}

/// One row of an opened decision: a verb, and what follows it.
struct DecisionLine {
  let verb: String
  /// From the longest form to the shortest.
  let forms: [[Span]]

  static let verbWidth: Int = 9

  init(_ verb: String, _ forms: [[Span]]) {
    self.verb = verb
    self.forms = forms
  }

  init(_ verb: String, words: [String], _ style: Style) {
    self.init(verb, words.map { [Span($0, style)] })
  }

  init(_ fact: OpenedDecision.Fact, _ picture: PictureContext) {
    self.init(fact.verb, words: [fact.text.escapingControls], picture.colour(.text))
  }

  func box(_ picture: PictureContext) -> Box { Self.box(verb, .text(forms), picture) }

  static func box(_ verb: String, _ content: Box, _ picture: PictureContext) -> Box {
    .row([picture.note([verb], .dim, .left).width(.exactly(verbWidth)), content])
  }

  /// A long text takes up to three rows.
  func wrapped(columns: Int, _ picture: PictureContext) -> [Box] {
    let mostRows = 3
    guard let whole = forms.first?.first, columns > Self.verbWidth else { return [box(picture)] }
    let rows = TextWidth.wrapped(whole.text, columns: columns - Self.verbWidth)
    let kept = rows.prefix(mostRows - 1) + [rows.dropFirst(mostRows - 1).joined(separator: " ")]
    return kept.filter { !$0.isEmpty }.enumerated().map { row, text in
      DecisionLine(row == 0 ? verb : "", words: [text.escapingControls], whole.style).box(
        picture)
    }
  }
}
