import Basics
import Engine
import Explain
import KubeAPI

/// A symptom that fails, and what is known about it so far.
package struct Finding: Sendable {
  enum Outlook: Sendable {
    case ends(after: Span)
    /// The object is removed.
    case vanishes
    case stays(for: Span)

    var isLasting: Bool { if case .stays = self { true } else { false } }
  }

  enum Remedy: Sendable {
    case cure(Repair, after: Span)
    /// A copy works without this.
    case clue(String)
    case needless, unknown, notChecked
  }

  package let symptom: Symptom
  let problem: String
  let severity: Severity
  /// The bottom of its chain of requirements, and that chain's facts and untried advice.
  var reason: String?
  var details: [String] = []
  var advice: Advice?
  package internal(set) var evidence: String?
  var oddities: [String] = []
  var outlook: Outlook?
  var history: String?
  /// The time of the act that caused it.
  var rewindTo: Tick?
  var repair: Remedy?
  /// The other problems that come and go with it.
  var followers: [String] = []

  package var headline: String {
    (problem + (reason.flatMap { problem.contains($0) ? nil : " because " + $0 } ?? "")).asSentence
  }

  /// The commands that have cured a copy.
  package var cure: Repair? { if case .cure(let repair, _)? = repair { repair } else { nil } }

  /// What follows the headline and the evidence.
  package var lines: [Diagnosis.Line] {
    let also =
      followers.prefix(3).joined(separator: "; ")
      + (followers.count > 3 ? "; and \(followers.count - 3) more" : "")
    let parts: [(Diagnosis.Line.Part, String?)] = [
      (
        .note, oddities.isEmpty ? nil : "Worth a look: " + oddities.prefix(2).joined(separator: " ")
      ),
      (.cause, history), (.outlook, outlookText), (.repair, repairText),
      (.also, followers.isEmpty ? nil : also + "."),
    ]
    return parts.compactMap { part, text in text.map { Diagnosis.Line(part: part, text: $0) } }
  }

  private var outlookText: String? {
    switch outlook {
    case nil: nil
    case .ends(let span) where span <= .seconds(1): "It ends by itself within a second."
    case .ends(let span):
      "It ends by itself \(symptom.isCostly ? "within" : "in about") \(span.rounded), as a copy shows."
    case .vanishes: "Left alone, it is removed."
    case .stays(let span) where span >= .minutes(6):
      "It will not mend itself: a copy that is left alone still fails after \(span.rounded)."
    case .stays(let span):
      "A copy that is left alone still fails after \(span.rounded). Later was not checked."
    }
  }

  private var repairText: String? {
    let rewind =
      rewindTo.map { " `:goto \(($0 - .milliseconds(1)).position)` rewinds to before the cause." }
      ?? ""
    // Advice with a command has been tried, and has failed.
    let untried =
      advice.flatMap { $0.commands.isEmpty ? " Not tested: " + $0.text.asSentence : nil } ?? ""
    switch repair {
    case nil, .needless: return nil
    case .cure(let repair, let span):
      return "A copy works \(max(span, .seconds(1)).rounded) after \(repair.text)."
    case .clue(let what): return "A copy works without \(what), so look there." + untried
    case .unknown: return "Orrery knows no command that repairs it." + untried + rewind
    case .notChecked:
      return "No repair that was tried works; others were not checked." + untried + rewind
    }
  }
}

/// The results of an investigation so far.
package struct Diagnosis: Sendable {
  package struct Line: Sendable, Equatable {
    package enum Part: Sendable { case headline, evidence, cause, outlook, repair, also, note }
    package let part: Part
    package let text: String

    package init(part: Part, text: String) {
      self.part = part
      self.text = text
    }
  }

  /// The one that was asked about first, and then the worst.
  package internal(set) var findings: [Finding] = []
  /// The topics of the tests that passed, and of those that the budget did not allow.
  var passed: [String] = []
  var unchecked: [String] = []
  /// If nothing fails yet, but will: how much later the findings were made.
  var delay: Span?
  var faults: [String] = []
  /// The user's last changes, newest first.
  var latest: [String] = []
  package internal(set) var isComplete: Bool = false
  /// What was asked about; nil for the whole cluster.
  var question: Symptom?

  /// Whether the first finding is about the very thing that was asked about.
  package var isAboutQuestion: Bool { findings.first?.symptom == question && delay == nil }

  static let listLimit: Int = 8

  package init() {}

  /// What to say when no test has failed.
  package var verdict: String {
    guard isComplete else { return "Testing on a copy of the cluster…" }
    let isClear = unchecked.isEmpty && !passed.isEmpty
    let opening =
      faults.last.map { "Nothing fails so far, but a fault is active: \($0)." }
      ?? (isClear ? "Orrery's tests find nothing wrong with it." : nil)
    return [opening, passed.isEmpty ? nil : passedText, uncheckedText].compactMap { $0 }.joined(
      separator: " ")
  }

  private var passedText: String {
    "Tested on a copy and working: \(passed.joined(separator: ", "))."
  }

  package var forecast: String? {
    delay.map { "Nothing fails yet. This is what a copy shows \($0.rounded) from now:" }
  }

  private var uncheckedText: String? {
    unchecked.isEmpty
      ? nil : "Not checked, because the cluster is too large: \(unchecked.joined(separator: ", "))."
  }

  /// The answer to `why cluster`.
  package var report: [Line] {
    func note(_ text: String?) -> [Line] { text.map { [Line(part: .note, text: $0)] } ?? [] }
    guard !findings.isEmpty else {
      guard isComplete else { return note(verdict) }
      let head = "Orrery's tests find nothing wrong."
      let limits =
        "They cannot tell whether data or settings are what you meant, or who ought to have access."
      return [Line(part: .headline, text: head)]
        + note("\(passedText) \(limits)")
        + note(uncheckedText)
        + faults.flatMap { note("A fault is active: \($0).") }
        + (latest.isEmpty ? [] : note("The latest changes:") + latest.flatMap { note("  " + $0) })
    }
    var lines = note(forecast)
    for (index, finding) in findings.prefix(Self.listLimit).enumerated() {
      let number = findings.count > 1 ? "\(index + 1). " : ""
      lines.append(Line(part: .headline, text: number + finding.headline))
      lines += (finding.evidence.map { [Line(part: .evidence, text: $0)] } ?? []) + finding.lines
    }
    if findings.count > Self.listLimit {
      lines += note("There are \(findings.count - Self.listLimit) more.")
    }
    return lines + note(uncheckedText) + note(isComplete ? nil : verdict)
  }
}

extension Cause {
  /// - Parameter changes: what each act changed, where that is known.
  func sentence(by actor: String, changes: [[ObjectChange]]) -> String? {
    let told = acts.enumerated().map { index, act in
      (
        time: act.at.clock,
        deed: act.clause(by: actor, changes: index < changes.count ? changes[index] : [])
      )
    }
    let list = told.map { "at \($0.time) \($0.deed)" }.joined(separator: "; ")
    switch kind {
    case .eachNeeded where acts.count == 1:
      let opening = hasWorked ? "It worked until \(told[0].time), when" : "At \(told[0].time)"
      return "\(opening) \(told[0].deed). A replay without that works."
    case .eachNeeded:
      return "It took \(acts.count) steps: \(list). A replay without any one of them works."
    case .eachEnough:
      return "It has \(acts.count) causes: \(list). Only a replay without all of them works."
    case .creation: return "It goes back to \(told[0].time), when \(told[0].deed)."
    case .unexplained(let time):
      return "It still worked at \(time.clock). No replay has found what broke it."
    case .always: return "No time was found at which it worked."
    case .notChecked: return "When it began was not checked."
    }
  }
}

extension Span {
  /// To the second: `8s`, `5m50s`, `12m`.
  fileprivate var rounded: String {
    let seconds = Int((microseconds + 500_000) / 1_000_000)
    return seconds < 60
      ? "\(seconds)s" : "\(seconds / 60)m" + (seconds % 60 == 0 ? "" : "\(seconds % 60)s")
  }
}

extension Tick {
  /// As `:goto` reads it.
  fileprivate var position: String {
    let milliseconds = microseconds / 1000
    return "\(milliseconds / 1000).\(String(1000 + milliseconds % 1000).dropFirst())s"
  }
}
