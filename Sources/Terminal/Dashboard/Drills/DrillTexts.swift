import Basics
import Inspection
import Lessons
import Screens
import TerminalCore

/// What a drill says, for the banner, the sheets and plain mode.
extension DrillPlayer {
  var heading: String {
    let source: DrillSource = incident.drill.source
    let exam: String = isExam ? "Exam \(index + 1)/\(drills.count)  " : ""
    guard !isMock || !isSealed else {
      // Like the real exam, it says where `ssh` can go.
      let spec = incident.timeline.world.spec
      return exam + "Nodes: " + (spec.masters + spec.workers).map(\.name).joined(separator: " ")
    }
    // The ID and the title would narrow the search.
    return exam
      + (debrief == nil || isSealed
        ? "\(source.isTask ? "Task" : "On call"), level \(source.level)"
        : "\(source.id)  \(source.title)")
  }

  var skipTitle: String { isMock ? "Next question" : "Skip" }

  var hintLines: [SheetLine] {
    hints.enumerated().map { SheetLine("Hint \($0 + 1): " + $1, .changed) }
  }

  var statementLines: [SheetLine] { incident.statement.map { SheetLine($0, .title) } }

  var checkRuns: [TextRun] {
    (isSealed ? [] : debrief?.verdicts ?? judge.verdicts).filter { !$0.isGuard || !$0.holds }.map {
      TextRun(($0.holds ? "[x] " : "[ ] ") + $0.name, $0.holds ? .ok : $0.isGuard ? .error : .warn)
    }
  }

  /// It stands with the question at which the exam has ended.
  var showsScore: Bool { isExam && !isSealed && endedAt == index }

  var scoreLines: [SheetLine] {
    [.heading(score[0])] + score.dropFirst().map { SheetLine($0) }
  }
  var verdict: SheetLine? {
    guard let result: DrillResult = debrief?.result else { return nil }
    guard !isSealed || result.outcome == .solved && !isMock else {
      return SheetLine("Handed in. The marks and solutions come at the end of the exam.", .info)
    }
    let summary = summary(of: result)
    return SheetLine(
      summary.prefix(1).uppercased() + summary.dropFirst() + ".",
      result.outcome == .solved ? .ok : .warn)
  }

  private func summary(of result: DrillResult) -> String {
    isMock
      ? "\(result.credit)% of the marks, in \(DrillResult.clock(result.seconds))" : result.summary
  }

  var causeLines: [SheetLine] {
    (isSealed ? [] : incident.explanations).map {
      SheetLine((incident.drill.source.isTask ? "" : "Cause: ") + $0)
    }
  }

  /// The latest change that the replay has reached.
  package func chapter(at now: Tick) -> SheetLine {
    let latest = chapters.last { $0.change.at <= now }
    return SheetLine(
      latest.map { "\($0.label): \($0.change.text)" } ?? "Before the incident", .info)
  }

  /// Where the drill stands.
  var brief: [SheetLine] {
    if let verdict { return [.heading(heading), verdict] + causeLines }
    let left: String = secondsLeft.map { ", \(DrillResult.clock($0)) left" } ?? ""
    return [.heading(heading + left)] + incident.statement.map { SheetLine($0) } + hintLines
      + checkRuns.map { SheetLine([$0]) }
  }

  /// The whole debrief.
  package var report: [SheetLine] {
    guard let debrief, !isSealed else { return brief }
    func section(_ title: String, _ changes: [Incident.Change], isTimed: Bool) -> [SheetLine] {
      guard !changes.isEmpty else { return [] }
      return [SheetLine(""), .heading(title)]
        + changes.flatMap { change -> [SheetLine] in
          let time: String = isTimed ? clockText(change.at).prefix { $0 != "." } + "  " : ""
          return change.text.split(separator: "\n").map {
            SheetLine([TextRun("  " + time, .dim), TextRun(String($0), .info)])
          }
            + (change.clue.map { [SheetLine("    " + $0)] } ?? [])
        }
    }
    var lines: [SheetLine] = brief
    if isExam {
      // An exam that has just ended begins with its result.
      if showsScore { lines.insert(contentsOf: marks + [SheetLine(""), .heading(heading)], at: 1) }
      lines += [SheetLine(""), .heading("The question")] + incident.statement.map { SheetLine($0) }
    }
    if isExam || debrief.result.outcome != .solved, !checkRuns.isEmpty {
      lines += [SheetLine(""), .heading("The checks")] + checkRuns.map { SheetLine([$0]) }
    }
    lines += section("What broke it", incident.causes, isTimed: true)
    lines += section("How to find it", debrief.evidence, isTimed: false)
    lines += section("What you did", debrief.changes, isTimed: true)
    lines += section(
      incident.drill.source.isTask ? "The model solution" : "The model repair", debrief.repair,
      isTimed: false)
    if let problem: String = debrief.problem { lines.append(SheetLine(problem, .error)) }
    return lines
  }

  private var marks: [SheetLine] {
    scoreLines + [SheetLine(""), .heading("The questions; :drill question N opens one")]
      + drills.enumerated().compactMap { place, drill in
        result(of: place).map {
          SheetLine("  \(place + 1). \(drill.title) (\(drill.id)): \(summary(of: $0))")
        }
      }
  }
}

extension SheetLine {
  var escaped: SheetLine { SheetLine(runs.map { TextRun($0.text.escapingControls, $0.role) }) }
}
