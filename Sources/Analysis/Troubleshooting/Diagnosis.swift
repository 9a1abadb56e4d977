import Basics
import Engine
import Explain
import KubeAPI

/// A symptom that fails, and what is known about it so far.
package struct Finding: Sendable {
  enum Prognosis: Sendable {
    case ends(after: Span)
    /// The object is removed.
    case vanishes
    case stays(for: Span)

    var isLasting: Bool { if case .stays = self { true } else { false } }
  }

  /// Commands that have cured a copy, and done it no harm.
  struct Cure: Sendable {
    let repair: Repair
    let time: Span
    /// What the copy's reading then rests on. It is a failure if another problem remains.
    var ground: Reading
    /// The edited field and the lines of the edit, if the repair is one.
    var edit: (end: LooseEnd, diff: [String])?
  }

  package internal(set) var symptom: Symptom
  let problem: String
  let urgency: Urgency
  /// The bottom of its chain of requirements, that chain's facts, and advice whose commands are tried.
  var reason: String?
  package internal(set) var obstacle: Obstacle?
  package internal(set) var culprit: Culprit?
  var details: [String] = []
  var advice: Advice?
  package internal(set) var evidence: String?
  /// The fields that refer to nothing, or the one that the repair edits.
  var facts: [String] = []
  var prognosis: Prognosis?
  var history: String?
  /// The acts that caused it, without the replays that show this.
  var origin: String?
  /// The time of the act that caused it.
  var rewindTo: Tick?
  var repair: Cure?
  /// What a repair that was not offered would have done.
  var harm: String?
  /// The other problems that come and go with it.
  var followers: [String] = []

  package var headline: String {
    (problem + (reason.flatMap { problem.contains($0) ? nil : " because " + $0 } ?? "")).asSentence
  }

  /// The commands that have cured a copy.
  package var cure: Repair? { repair?.repair }

  var isUnexplained: Bool { reason == nil && history == nil && repair == nil && facts.isEmpty }

  /// What follows the headline.
  var lines: [Diagnosis.Line] {
    let also =
      followers.prefix(3).joined(separator: "; ")
      + (followers.count > 3 ? "; and \(followers.count - 3) more" : "")
    let rewind = rewindTo.flatMap {
      repair == nil ? " `:goto \(($0 - .milliseconds(1)).goToArgument)` rewinds to before it." : nil
    }
    let isOpen = repair == nil && prognosis?.isLasting == true
    let parts: [(Diagnosis.Line.Part, [String?])] = [
      (.evidence, [evidence]), (.detail, Array(details.filter(isNews).prefix(3))),
      (.note, Array(facts.prefix(3))), (.cause, [history.map { $0 + (rewind ?? "") }]),
      (.prognosis, [prognosisText]), (.repair, [repairText]), (.diff, repair?.edit?.diff ?? []),
      (
        .note,
        [harm.flatMap { isOpen ? "A change that ends it is not offered, because it \($0)." : nil }]
      ),
      (.also, [followers.isEmpty ? nil : also + "."]),
    ]
    return parts.flatMap { part, texts in
      texts.compactMap { $0.map { Diagnosis.Line(part: part, text: $0) } }
    }
  }

  /// A pod's line often gives the same reason as the headline.
  func isNews(_ detail: String) -> Bool {
    !headline.contains(detail) && reason.map(detail.hasSuffix) != true
  }

  private var prognosisText: String? {
    switch prognosis {
    case nil: nil
    case .ends(let span) where span <= .seconds(1): "It ends by itself within a second."
    case .ends(let span):
      "It ends by itself \(symptom.isCostly ? "within" : "in about") \(span.inRoundSeconds), as a copy shows."
    case .vanishes: "Left alone, it is removed."
    case .stays(let span): "A copy that is left alone still fails after \(span.inRoundSeconds)."
    }
  }

  private var repairText: String? {
    guard let cure = repair else { return nil }
    let time = max(cure.time, .seconds(1)).inRoundSeconds
    if case .fails(let rest, _) = cure.ground {
      return
        "On a copy, \(cure.repair.text) ends this within \(time). Another problem remains: \(rest)."
    }
    let opening = "A copy \(cure.ground == .works ? "works" : "stops failing") \(time) after"
    let caveat =
      switch cure.ground {
      case .assumed(let what): " Assumed: \(what)."
      case .unobserved(let what): " Not tried: \(what)."
      default: ""
      }
    guard let edit = cure.edit else {
      return
        "\(opening) \(cure.repair.text)\(cure.repair.isUndo ? ", which takes back the cause" : "").\(caveat)"
    }
    let further = cure.repair.commands?.dropFirst().map { ", then `\($0)`" }.joined()
    let how = further ?? ", made by \(cure.repair.text)"
    return "\(opening) this edit of \(edit.end.object.reference.phrase)\(how).\(caveat)"
  }
}

/// The results of an investigation so far.
package struct Diagnosis: Sendable {
  package struct Line: Sendable, Equatable {
    package enum Part: Sendable {
      case headline, evidence, detail, cause, prognosis, repair, diff, also, note
    }
    package let part: Part
    package let text: String

    package var label: String? {
      [Part.cause: "Cause", .prognosis: "Outlook", .repair: "Repair", .also: "Also failing"][part]
    }
  }

  /// The one that was asked about first, and then the worst.
  package internal(set) var findings: [Finding] = []
  /// For the whole cluster: the list that the header counts.
  package internal(set) var troubles: [Trouble] = []
  /// Where the pod comes from, if the question or the first finding is about a static pod.
  package internal(set) var staticPod: StaticPodSource?
  /// The tests that were seen to pass.
  var passed: [Symptom] = []
  /// What the other tests that did not fail rest on, and what was left out.
  var assumed: [String] = []
  var untried: [String] = []
  /// What is no failure, but may be a surprise: a wait that was asked for, or an HTTP error.
  var remarks: [String] = []
  /// If nothing fails yet, but will: how much later the findings were made.
  package internal(set) var delay: Span?
  var faults: [String] = []
  /// The user's last changes, newest first.
  var latest: [String] = []
  package internal(set) var isComplete: Bool = false
  /// What was asked about; nil for the whole cluster.
  var question: Symptom?

  /// Whether the first finding is about the very thing that was asked about.
  package var isAboutQuestion: Bool { findings.first?.symptom == question && delay == nil }

  /// Whether the verdict is a remark.
  package var isRemark: Bool { findings.isEmpty && !remarks.isEmpty && isComplete }

  static let listLimit: Int = 8
  private static let limits: String =
    "No test can tell whether data or settings are what you meant, or who ought to have access."

  package init() {}

  /// The whole answer, whatever was asked. Each headline but a verdict belongs to a finding, in order.
  package var report: [Line] {
    func note(_ text: String?) -> [Line] { text.map { [Line(part: .note, text: $0)] } ?? [] }
    let progress = note(isComplete ? nil : "Testing on a copy of the cluster…")
    guard !findings.isEmpty else {
      guard isComplete else { return progress }
      return [Line(part: .headline, text: verdict)] + remarkLines(isVerdict: true).flatMap(note)
        + note(staticPod?.text) + grounds.flatMap(note)
        + note(Self.limits)
        + (latest.isEmpty ? [] : note("The latest changes:") + latest.flatMap { note("  " + $0) })
    }
    var lines = note(
      delay.map { "Nothing fails yet. This is what a copy shows \($0.inRoundSeconds) from now:" })
    for (index, finding) in findings.prefix(Self.listLimit).enumerated() {
      let number =
        question == nil && findings.count > 1 ? "\(index + 1). " : index > 0 ? "Also: " : ""
      lines += [Line(part: .headline, text: number + finding.headline)] + finding.lines
    }
    if findings.count > Self.listLimit {
      lines += note("There are \(findings.count - Self.listLimit) more.")
    }
    return lines + remarkLines(isVerdict: false).flatMap(note) + note(staticPod?.text)
      + note(list("Not tried", untried))
      + progress
  }

  /// What to say when no test has failed.
  var verdict: String {
    if let remark = remarks.first { return "No test fails, but \(remark)." }
    if let fault = faults.last { return "Nothing fails so far, but a fault is active: \(fault)." }
    return assumed.isEmpty && untried.isEmpty && !passed.isEmpty
      ? "Orrery's tests find nothing wrong\(question == nil ? "" : " with it")."
      : "No test fails, but not everything was seen working."
  }

  /// - Parameter isVerdict: the headline has told the first one.
  private func remarkLines(isVerdict: Bool) -> [String?] {
    remarks.prefix(Self.listLimit).dropFirst(isVerdict ? 1 : 0).map { "Also, \($0)." }
  }

  var grounds: [String?] {
    let areNamed = question != nil && passed.count <= Self.listLimit
    let seen = passed.map { areNamed ? $0.examined : $0.topic }.unique
    return [
      seen.isEmpty ? nil : "Seen working: \(seen.joined(separator: ", ")).",
      list("Assumed", assumed), list("Not tried", untried),
    ]
  }

  private func list(_ label: String, _ items: [String]) -> String? {
    let more = items.count > 4 ? "; and \(items.count - 4) more" : ""
    return items.isEmpty ? nil : "\(label): \(items.prefix(4).joined(separator: "; "))\(more)."
  }
}

extension Cause {
  /// What is left to say where no replay, reason or repair explains a finding.
  var admission: String {
    if case .notChecked = kind { return "Not checked: the run is too large to replay." }
    return "No replay has found a change that caused it."
  }

  /// The acts that caused it; nil if none is known.
  ///
  /// - Parameter changes: what each act changed, where that is known.
  func account(by actor: String, changes: [[ObjectChange]]) -> String? {
    let told = acts.enumerated().map { index, act in
      (
        time: act.at.clock,
        action: act.clause(by: actor, changes: index < changes.count ? changes[index] : [])
      )
    }
    let list = told.map { "at \($0.time) \($0.action)" }.joined(separator: "; ")
    switch kind {
    case .oneOfSeveral,
      .eachNeeded where acts.count == 1:
      if let seen = lastWorking {
        return "At \(told[0].time) \(told[0].action), though it still worked at \(seen.clock)."
      }
      let opening = hasWorked ? "It worked until \(told[0].time), when" : "At \(told[0].time)"
      return "\(opening) \(told[0].action)."
    case .eachNeeded: return "It took \(acts.count) steps: \(list)."
    case .eachEnough: return "It has \(acts.count) causes: \(list)."
    case .unexplained, .none, .notChecked: return nil
    }
  }

  /// What the replays have shown.
  var proof: String? {
    guard !leavesAnotherFailure else {
      return "A replay without \(acts.count == 1 ? "that" : "them") fails for another reason."
    }
    return switch kind {
    case .eachNeeded where acts.count == 1: "A replay without that works."
    case .eachNeeded: "Leave out any one of them, and a replay works."
    case .oneOfSeveral: "A replay without that fails for another reason."
    case .eachEnough: "Only a replay without all of them works."
    case .unexplained(let time):
      "It still worked at \(time.clock). No replay has found what broke it."
    case .none, .notChecked: nil
    }
  }
}

extension Span {
  /// To the second: `8s`, `5m50s`, `12m`.
  var inRoundSeconds: String {
    let seconds = Int((microseconds + 500_000) / 1_000_000)
    return seconds < 60
      ? "\(seconds)s" : "\(seconds / 60)m" + (seconds % 60 == 0 ? "" : "\(seconds % 60)s")
  }
}

extension Tick {
  /// As `:goto` reads it.
  var goToArgument: String {
    let milliseconds = microseconds / 1000
    return "\(milliseconds / 1000).\(String(1000 + milliseconds % 1000).dropFirst())s"
  }
}
