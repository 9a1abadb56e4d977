import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// A decision, opened: who decides about what, what it compares, and what it does.
///
///     ReplicaSet controller, for web v2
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
    for body in bodies(columns: width - Self.indent) {
      let whole = Box.column([heading, .row([.blank(columns: Self.indent), body])])
      if whole.neededHeight <= height { return (whole, true) }
      if !needsHeading, body.neededHeight <= height { return (body, false) }
    }
    return nil
  }

  /// From the fullest to the barest. LAST says what the actor does, so the outcome is the first to go.
  private func bodies(columns: Int) -> [Box] {
    let facts = decision.facts.prefix(Self.mostFacts).map { DecisionLine($0, picture) }
    let lines = ComparisonRows(decision: decision, picture: picture)
    let core = lines.rows(columns: columns)
    let notes = facts.map { $0.box(picture) }
    let end = [outcome.box(picture)]
    guard let fullest = core.first else {
      let wrapped = facts.flatMap { $0.wrapped(columns: columns, picture) }
      let fewer = (1...max(notes.count, 1)).reversed().map { Array(notes.prefix($0)) }
      let options =
        [wrapped + end] + fewer.dropLast().map { $0 + end } + [notes + end, Array(notes.prefix(2))]
      return (options + [Array(notes.prefix(1))]).map { .column($0) }
    }
    let options =
      [notes + fullest + end] + core.flatMap { [notes + $0 + end, notes + $0, $0 + end, $0] }
    return options.map { .column($0) }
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
