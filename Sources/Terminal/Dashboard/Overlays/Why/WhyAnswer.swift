import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import SessionInterface
import Story
import TerminalCore
import Troubleshooting

/// What a why sheet shows at once, and what it tests on copies.
struct WhyAnswer: Sendable {
  /// The opening sentence, as far as the present state and the trace give it.
  var summary: String = ""
  /// Whether the summary names an obstacle, and so takes precedence over what the tests find.
  var isObstacle: Bool = false
  /// What the summary blames.
  var culprit: Culprit?
  /// The chains, below the opening.
  var body: [SheetLine] = []
  /// Nil for the whole cluster.
  var symptoms: (@Sendable (World) -> [Symptom])?

  static let untested: String = "No test covers this, so Orrery has tried no repair."

  mutating func addTests(of objects: [ObjectReference]) {
    guard let own = symptoms else { return }
    symptoms = { world in own(world) + objects.flatMap { Checklist(world).symptoms(about: $0) } }
  }

  /// What introduces a finding that was not asked about.
  var linkToOtherFinding: String { isObstacle ? "Also: " : "However: " }

  /// Whether the summary can stand above the first finding's cause and repair.
  func isHeadline(of diagnosis: Diagnosis) -> Bool {
    guard isObstacle, diagnosis.isAboutQuestion else { return false }
    guard let culprit, let found = diagnosis.findings.first?.culprit else { return true }
    return culprit == found
  }

  /// The whole answer: the summary, the report and the chains.
  func lines(_ diagnosis: Diagnosis) -> [SheetLine] {
    guard symptoms != nil else { return Self.lines(diagnosis.report, diagnosis) }
    var report = diagnosis.report
    var lines = [SheetLine(summary, .title)]
    if diagnosis.findings.isEmpty, diagnosis.isComplete, isObstacle, !diagnosis.isRemark {
      // An obstacle that no test covers, such as a pod that is not moved back.

      let notes = [Self.untested, diagnosis.staticPod?.text].compactMap(\.self)
      return lines + notes.map { SheetLine("  " + $0, .info) } + [SheetLine("")] + body
    }
    // The chains below repeat the details of the object's own finding.
    if isHeadline(of: diagnosis) { report.removeAll { $0.part == .detail } }
    var printed = Self.lines(report, diagnosis)
    // As plain text, the first finding is two paragraphs: what fails, and what follows from that.
    let own = report.dropFirst().prefix { $0.part != .headline && $0.part != .diff }
    for index in own.indices where report[0].part == .headline {
      // A detail is no sentence, so it has a line of its own.
      let isBesideDetail = report[index].part == .detail || report[index - 1].part == .detail
      printed[index].continuesParagraph =
        !isBesideDetail && index != own.firstIndex { $0.part != .evidence }
    }
    if diagnosis.isAboutQuestion {
      if isHeadline(of: diagnosis) { printed.removeFirst() } else { lines = [] }
    } else if summary.isEmpty || diagnosis.isRemark {
      lines = []
    } else if report.first?.part == .headline {
      let link = diagnosis.findings.isEmpty ? "" : linkToOtherFinding
      printed[0] = SheetLine("  " + link + (report.first?.text ?? ""), .info)
    }
    return lines + printed + [SheetLine("")] + body
  }

  private static func lines(_ report: [Diagnosis.Line], _ diagnosis: Diagnosis) -> [SheetLine] {
    var (lines, findings) = ([SheetLine](), diagnosis.findings[...])
    var finding: Finding?
    for line in report {
      if line.part == .headline {
        finding = findings.popFirst()
        if !lines.isEmpty { lines.append(SheetLine("")) }
      }
      lines.append(self.line(line, of: finding))
      if line.part == .headline, diagnosis.delay == nil {
        lines[lines.count - 1].claims = finding?.symptom.claims ?? []
      }
    }
    return lines
  }

  private static func line(_ line: Diagnosis.Line, of finding: Finding?) -> SheetLine {
    func labelled(_ role: Role) -> SheetLine {
      SheetLine([TextRun("  \(line.label ?? ""): ", .dim), TextRun(line.text, role)])
    }
    switch line.part {
    case .headline: return SheetLine(line.text, .title)
    case .evidence: return SheetLine("  " + line.text, .warn)
    case .detail: return SheetLine("  " + line.text)
    case .note: return SheetLine("  " + line.text, .info)
    case .diff: return SheetLine("    " + line.text, line.text.first == "+" ? .ok : .error)
    case .cause: return labelled(.changed)
    case .prognosis, .also: return labelled(.text)
    case .repair:
      var repair = labelled(.info)
      repair.opens = finding?.cure?.commands.map(SheetLink.commands)
      return repair
    }
  }
}

extension WhyAnswers {
  /// Summarizes the first unmet goal, or else an active fault that no chain mentions, or else the
  /// first chain of causes.
  func answer(_ questions: [WhyQuestion], faults: [FaultImpact] = []) -> WhyAnswer {
    var answer = WhyAnswer(symptoms: { world in
      questions.flatMap { question in
        switch question {
        case .whyNot(let goal): Checklist(world).symptoms(of: goal)
        case .why(let subject): Checklist(world).symptoms(of: subject)
        }
      }
    })
    var summaries: [String] = []
    for case .whyNot(let goal) in questions {
      let chain = WhyNot(goal, in: timeline.world)
      summaries.append(chain.summary)
      guard chain.unmet != nil else { continue }
      answer.summary = chain.summary
      answer.isObstacle = chain.isFailing
      answer.culprit = Culprit(of: goal, in: timeline.world)
      return answer
    }
    let chains = questions.lazy.compactMap {
      if case .why(let subject) = $0 { timeline.why(subject) } else { nil }
    }
    answer.summary =
      faults.first?.summary ?? chains.first { !$0.steps.isEmpty && !$0.summary.isEmpty }?.summary
      ?? summaries.first ?? chains.first?.summary ?? ""
    return answer
  }

  /// Opens the sheet, and has the main loop start its tests.
  func open(_ title: String, _ answer: WhyAnswer) -> [LayerAction] {
    let actor = !status.activity.isDrill ? "you" : "someone"
    var timeline = timeline
    if timeline.world.isPlanted(.whyTestsThePast) {
      timeline.rewind(to: timeline.now - .seconds(70))
    }
    let investigation = Investigation(timeline, actor: actor, symptoms: answer.symptoms)
    return [
      .open(WhySheet(title, answer, investigation, keys: context.keys)), .effect(.investigate),
    ]
  }

  func openForCluster() -> [LayerAction] {
    guard !status.opening.isBooting else { return [.sayBooting] }
    return open("What is wrong? Asked at \(clockText(timeline.now))", WhyAnswer())
  }

  /// - Parameter step: what to ask about in place of the selection.
  func openForSelection(or step: Step?) -> [LayerAction] {
    if let step, var answer = whyAnswer(about: .action(step.record)) {
      answer.addTests(of: step.affectedObjects)
      let caption = step.captionsWithoutReason.last ?? step.caption
      return open("Why? " + caption.text.dropLast(), answer)
    }
    if let row = context.subject { return open(about: row) }
    return context.overlays.isEmpty ? openForCluster() : [.say("Press Esc first, and then press w")]
  }

  func open(about selected: RowID) -> [LayerAction] {
    let details = DetailLines(context: context)
    guard let row = subject(of: selected) else {
      return [.say("\(details.title(of: selected)): select one of its pods and press w")]
    }
    guard let answer = whyAnswer(about: row) else {
      return [.say("no recent writes or decisions about \(details.title(of: row))")]
    }
    return open("Why? \(details.title(of: row)), asked at \(clockText(timeline.now))", answer)
  }

}

extension Step {
  /// What it is about, where its record names only a node or an Event.
  fileprivate var affectedObjects: [ObjectReference] {
    switch kind {
    case .updatesRules(let changes): changes.map { ObjectReference(.service, $0.service) }
    case .warns: subjects
    default: []
    }
  }
}
