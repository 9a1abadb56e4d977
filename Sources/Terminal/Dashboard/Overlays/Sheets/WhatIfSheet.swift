import Branching
import Engine
import Screens
import SessionInterface
import TerminalCore
import WhatIf

/// The analysis of single failures, which the main loop runs in the background.
struct WhatIfState: Sendable {
  /// The cluster that was analysed. Any input or a switch of branch makes the result stale.
  let branch: BranchID
  let inputs: Int
  var progress: Analysis.Progress = Analysis.Progress()
  var report: Report?
  var critical: Set<String> = []

  func isStale(in timeline: WorldTimeline) -> Bool {
    branch != timeline.branchID || inputs != timeline.world.recordedInputs.count
  }

  var lines: [SheetLine] {
    guard let report else {
      return [
        SheetLine("Each failure is tried on a copy of the cluster; this one is not touched."),
        SheetLine(progress.text, .pending), SheetLine("Esc stops it.", .dim),
      ]
    }
    let marks =
      report.criticalMachines.isEmpty
      ? "No machine's loss takes a workload or the control plane down."
      : "RISK now marks each machine whose loss takes something down."
    return [SheetLine(marks, .info)] + report.lines.compactMap(Self.sheetLine)
  }

  private static func sheetLine(_ line: Report.Line) -> SheetLine? {
    switch line {
    case .plain(let text): SheetLine(text)
    case .failure(let failure): .heading("If \(failure.text)")
    case .finding(let text, let severity):
      SheetLine("  " + text, severity >= .controlPlaneDown ? .error : .warn)
    case .detail(let label, let text):
      SheetLine([TextRun("    " + (label.isEmpty ? "" : label + ": "), .dim), TextRun(text)])
    case .end: nil
    }
  }
}

/// What every single failure would take down.
struct WhatIfSheet: SheetOverlay {
  var sheet: Sheet

  private init(_ analysis: WhatIfState) {
    sheet = Sheet("What if? Every single failure, worst first", analysis.lines)
  }

  /// Starts the analysis, or shows the one that there is.
  static func open(in context: LayerContext) -> [LayerAction] {
    guard !context.status.opening.isBooting else { return [.sayBooting] }
    guard !context.timeline.world.masterHosts.isEmpty else {
      return [.say("what-if needs a Kubernetes cluster", .warn)]
    }
    if let analysis = context.whatIf { return [.open(WhatIfSheet(analysis))] }
    let analysis = WhatIfState(
      branch: context.timeline.branchID, inputs: context.timeline.world.recordedInputs.count)
    return [.startWhatIf(analysis), .open(WhatIfSheet(analysis))]
  }

  /// A finished analysis stays, for its marks on the machines.
  func close(in context: LayerContext) -> [LayerAction] {
    [.closeTopOverlay] + (context.whatIf?.report == nil ? [.stopWhatIf] : [])
  }
}
