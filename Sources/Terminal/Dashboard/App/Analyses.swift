import Troubleshooting
import WhatIf

/// What-if and Why's tests, which work on copies of the cluster in the background.
extension AppState {
  package var isWhatIfRunning: Bool { whatIf != nil && whatIf?.report == nil }

  /// The machines to mark.
  var criticalMachines: Set<String> { whatIf?.critical ?? [] }

  mutating func dropStaleWhatIf() {
    guard whatIf?.isStale(in: timeline) == true else { return }
    if isWhatIfRunning { say("what-if was stopped, because the cluster was changed", .warn) }
    whatIf = nil
    overlays.removeAll { $0 is WhatIfSheet }
  }

  package mutating func abandonWhatIf(because problem: String) {
    whatIf = nil
    report(problem, isProblem: true)
  }

  package mutating func show(_ progress: Analysis.Progress, _ report: Report?) {
    whatIf?.progress = progress
    whatIf?.report = report
    whatIf?.critical = Set(report?.criticalMachines ?? [])
    let lines = whatIf?.lines ?? []
    overlays.update(WhatIfSheet.self) { $0.sheet.update(lines) }
    if report != nil, !(overlays.last is WhatIfSheet) {
      say("what-if is done; press W for the report")
    }
  }

  /// The tests that open sheets are waiting for.
  package var investigations: [Investigation] {
    overlays.compactMap { ($0 as? WhySheet)?.investigation }
  }

  /// What the open Why has found, once its tests have ended.
  package var diagnosis: Diagnosis? {
    guard let why = overlays.last as? WhySheet, why.diagnosis.isComplete else { return nil }
    return why.diagnosis
  }

  /// Runs the tests on this thread.
  package mutating func finishWhy() {
    effects.removeAll { $0 == .investigate }
    for investigation in investigations { investigation.run() }
    pollWhy()
  }

  package var hasWhyOpen: Bool { overlays.contains { $0 is WhySheet } }

  /// Shows the results that are new.
  package mutating func pollWhy() { overlays.update(WhySheet.self) { $0.poll() } }
}
