import Explain
import Inspection
import Screens
import TerminalCore
import Troubleshooting

/// Why's first answer: what is wrong, why, and what to do, in a sentence each.
struct FirstAnswer {
  let answer: WhyAnswer
  let diagnosis: Diagnosis

  var lines: [SheetLine] {
    let source = diagnosis.staticPod.map { [line($0.text, .text)] } ?? []
    return (sentences + source).map { [$0] }.joined(separator: [SheetLine("")]) + list
  }

  /// All of `Triage`'s list, unless the answer has told the only entry.
  private var list: [SheetLine] {
    let troubles = diagnosis.troubles
    guard troubles.count > 1 || troubles.first?.isWorkInProgress == true else { return [] }
    let rows = troubles.map { trouble in
      var row = line("- " + trouble.statement.text, .text)
      row.claims = trouble.statement.claims
      return row
    }
    return [SheetLine(""), line("The whole list:", .dim)] + rows
  }

  private var sentences: [SheetLine] {
    guard let finding = diagnosis.findings.first else { return withoutFinding }
    let isOwn = diagnosis.isAboutQuestion || answer.summary.isEmpty
    guard
      let brief = diagnosis.brief(opening: answer.isHeadline(of: diagnosis) ? answer.summary : nil)
    else { return [] }
    var remedy = line(brief.remedy, .info, meanwhile: "Looking for a repair…")
    remedy.opens = finding.cure?.commands.map(SheetLink.commands)
    // The tests have found something that is not what was asked about.
    let link = answer.linkToOtherFinding
    var problem = isOwn ? line(brief.problem, .title) : line(link + brief.problem, .text)
    if diagnosis.delay == nil { problem.claims = finding.symptom.claims }
    guard isOwn else { return [line(answer.summary, .title), problem, remedy] }
    return [problem, line(brief.cause, .text, meanwhile: "Looking for the cause…"), remedy]
  }

  private var withoutFinding: [SheetLine] {
    let isUntested = diagnosis.isComplete && answer.isObstacle && !diagnosis.isRemark
    let verdict = isUntested ? WhyAnswer.untested : diagnosis.allClear
    let examined = isUntested ? [] : diagnosis.examined.map { line($0, .dim) }
    let testing = "Testing on a copy of the cluster…"
    guard !answer.summary.isEmpty, !diagnosis.isRemark else {
      return [line(verdict, .title, meanwhile: testing)] + examined
    }
    return [line(answer.summary, .title), line(verdict, .info, meanwhile: testing)] + examined
  }

  private func line(_ sentence: String?, _ role: Role, meanwhile: String = "") -> SheetLine {
    SheetLine("  " + (sentence ?? meanwhile), sentence == nil ? .dim : role)
  }
}
