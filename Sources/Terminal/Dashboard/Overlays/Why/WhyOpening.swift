import Basics
import Engine
import Explain
import Inspection
import TerminalCore
import Troubleshooting

/// What a why sheet shows at once, and what it tests on copies.
struct WhyAnswer: Sendable {
  /// The opening sentence, as far as the present state and the trace give it.
  var summary: String = ""
  /// Whether the summary names an obstacle, and so takes precedence over what the tests find.
  var isObstacle: Bool = false
  /// The chains, below the opening.
  var body: [SheetLine] = []
  /// Nil for the whole cluster.
  var symptoms: (@Sendable (World) -> [Symptom])?

  /// The report, between the summary and the chains.
  func lines(_ diagnosis: Diagnosis) -> [SheetLine] {
    guard symptoms != nil else { return Self.lines(diagnosis.report, diagnosis) }
    var report = diagnosis.report
    var lines = [SheetLine(summary, .title)]
    if diagnosis.findings.isEmpty, diagnosis.isComplete, isObstacle, !diagnosis.isRemark {
      // An obstacle that no test covers, such as a pod that is not moved back.
      let limit = "  No test covers this, so Orrery has tried no repair."
      return lines + [SheetLine(limit, .info), SheetLine("")] + body
    }
    // The chains below repeat the details of the object's own finding.
    if isObstacle, diagnosis.isAboutQuestion { report.removeAll { $0.part == .detail } }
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
      if isObstacle { printed.removeFirst() } else { lines = [] }
    } else if summary.isEmpty || diagnosis.isRemark {
      lines = []
    } else if report.first?.part == .headline {
      let link = diagnosis.findings.isEmpty ? "" : isObstacle ? "Related: " : "However: "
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
    case .outlook, .also: return labelled(.text)
    case .repair:
      var repair = labelled(.info)
      repair.opens = finding?.cure?.commands.map(SheetLink.commands)
      return repair
    }
  }
}

/// An open why sheet whose tests are running.
struct WhyInProgress: Sendable {
  let answer: WhyAnswer
  let investigation: Investigation
  /// The sheet's place among the overlays.
  let place: Int
  var version: Int = 0
}

extension AppState {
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
  mutating func openWhy(_ row: RowID, _ title: String, _ answer: WhyAnswer) {
    whyInProgress?.investigation.cancel()
    let actor = session.drill == nil ? "you" : "someone"
    var timeline = timeline
    if timeline.world.isPlanted(.whyTestsThePast) {
      timeline.rewind(to: timeline.now - .seconds(70))
    }
    whyInProgress = WhyInProgress(
      answer: answer,
      investigation: Investigation(timeline, actor: actor, symptoms: answer.symptoms),
      place: overlays.count)
    openSheet(.why(row), title, answer.lines(Diagnosis()))
    effects.append(.investigate)
  }

  mutating func whyCluster() {
    guard !isBooting else { return sayBooting() }
    openWhy(.group("cluster"), "What is wrong? Asked at \(clockText(timeline.now))", WhyAnswer())
  }

  /// Shows new results, and stops the tests once their sheet is closed.
  mutating func pollWhy() {
    guard let open = whyInProgress else { return }
    guard overlays.indices.contains(open.place), case .sheet(var sheet) = overlays[open.place],
      case .why = sheet.content
    else {
      open.investigation.cancel()
      return whyInProgress = nil
    }
    let (diagnosis, version) = open.investigation.progress
    guard version != open.version else { return }
    whyInProgress?.version = version
    // Until the user moves, the selection goes to the first link, which may be new.
    if !sheet.followsSelection { sheet.selected = nil }
    sheet.update(open.answer.lines(diagnosis))
    overlays[open.place] = .sheet(sheet)
    guard diagnosis.isComplete else { return }
    self.diagnosis = diagnosis
    whyInProgress = nil
  }

  /// Runs the tests on this thread.
  mutating func finishWhy() {
    effects.removeAll { $0 == .investigate }
    whyInProgress?.investigation.run()
    pollWhy()
  }
}
