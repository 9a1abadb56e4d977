import KubeAPI
import Story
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

  private static let kindsForControllers: [String] = [
    "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "EndpointSlice",
  ]
  private static let mostFacts: Int = 5
  private static let mostRowsOfFact: Int = 3
  private static let rowsOfBothSides: Int = 2
  private static let rowsForWrapping: Int = 4

  /// From the longest form to the shortest.
  var headings: [String] {
    let subject = decision.subject.escapingControls
    let isKnown = picture.context.isUnderstood(decision.actor)
    let actor = isKnown ? decision.actor : "A controller"
    let about = subject.isEmpty ? actor : "\(actor), for \(subject)"
    // "Node, worker-2" would read as the node itself.
    let kind = String(actor.prefix { !$0.isWhitespace })
    let briefActor = Self.kindsForControllers.contains(kind) ? kind : actor
    let briefSubject = subject.prefix { $0 != "," }
    guard isKnown, !subject.isEmpty else { return [about, actor] }
    let noun = briefSubject.trimmingPrefix("the Service ")
    return [about, "\(actor), for \(briefSubject)", "\(briefActor), \(noun)", actor, kind]
  }

  /// The fullest form that fits; nil if none does.
  func box(width: Int, height: Int) -> Box? {
    body(columns: width, rows: height).map { Box.column($0) }
  }

  /// The outcome gets its rows first. Then come the comparison, the facts, and what woke the actor.
  private func body(columns: Int, rows: Int) -> [Box]? {
    guard rows > 0 else { return nil }
    let isRoomy = rows >= Self.rowsForWrapping
    let outcome = outcome.wrapped(columns: columns, mostRows: isRoomy ? 2 : 1, picture)
    let reservesQueue = isRoomy && decision.queued?.isEmpty == false
    var spare = rows - outcome.count - (reservesQueue ? 1 : 0)
    func take(_ facts: [Fact], keeping reserved: Int = 0) -> [Box] {
      var taken: [Box] = []
      let shown = facts.prefix(max(min(spare - reserved, Self.mostFacts), 0))
      for (index, fact) in shown.enumerated() {
        let room = spare - reserved - (shown.count - index - 1)
        let lines = DecisionLine(fact, picture).wrapped(
          columns: columns, mostRows: min(room, Self.mostRowsOfFact), picture)
        taken += lines
        spare -= lines.count
      }
      return taken
    }
    let forms = ComparisonRows(decision: decision, picture: picture).rows(columns: columns)
    let limits = take(decision.limits, keeping: min(forms.first?.count ?? 0, Self.rowsOfBothSides))
    let core = forms.first { $0.count <= spare } ?? []
    spare -= core.count
    let facts = take(
      decision.facts.filter { picture.context.isUnderstood($0.verb + " " + $0.text) })
    let saw = spare > 0 ? saw : []
    let queued = reservesQueue || spare > saw.count ? queued : []
    return Array([saw, facts, core, limits, outcome, queued].joined())
  }

  private var saw: [Box] {
    guard let whole = decision.saw.first, picture.context.isUnderstood(whole) else { return [] }
    let forms = decision.saw.map { picture.plain($0) }
    return [DecisionLine("saw", words: forms, picture.colour(.text)).box(picture)]
  }

  private var outcome: DecisionLine {
    let style = picture.colour(decision.step.isTrouble ? .warn : .title).adding(.bold)
    return DecisionLine("so it", words: [picture.plain(decision.outcome)], style)
  }

  private var queued: [Box] {
    guard let work = decision.queued else { return [] }
    return [DecisionLine("queued", words: work.forms, picture.colour(.info)).box(picture)]
  }
}

extension PictureContext {
  fileprivate func plain(_ text: String) -> String {
    (isAscii ? text.replacing("→", with: "->") : text).escapingControls
  }
}

/// One row of an opened decision: a verb, and what follows it.
struct DecisionLine {
  let verb: String
  /// From the longest form to the shortest.
  let forms: [[Span]]

  static let verbWidth: Int = 8

  init(_ verb: String, _ forms: [[Span]]) {
    self.verb = verb
    self.forms = forms
  }

  init(_ verb: String, words: [String], _ style: Style) {
    self.init(verb, words.map { [Span($0, style)] })
  }

  init(_ fact: Fact, _ picture: PictureContext) {
    self.init(fact.verb, words: [picture.plain(fact.text)], picture.colour(.text))
  }

  func box(_ picture: PictureContext) -> Box { Self.box(verb, .text(forms), picture) }

  static func box(_ verb: String, _ content: Box, _ picture: PictureContext) -> Box {
    .row([picture.note([verb], .dim, .left).width(.exactly(verbWidth)), content])
  }

  func wrapped(columns: Int, mostRows: Int, _ picture: PictureContext) -> [Box] {
    guard let whole = forms.first?.first, columns > Self.verbWidth else { return [box(picture)] }
    let rows = TextWidth.wrapped(whole.text, columns: columns - Self.verbWidth)
    let kept = rows.prefix(mostRows - 1) + [rows.dropFirst(mostRows - 1).joined(separator: " ")]
    return kept.filter { !$0.isEmpty }.enumerated().map { row, text in
      DecisionLine(row == 0 ? verb : "", words: [text.escapingControls], whole.style).box(
        picture)
    }
  }
}
